package dev.kelpfs.s3.object;

import com.google.protobuf.ByteString;
import dev.kelpfs.s3.protocol.QueryParameters;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.TagSet;
import dev.kelpfs.s3.protocol.XmlWriter;
import java.util.LinkedHashMap;
import java.util.Map;

/** Object tags, each stored as one attribute. Stateless. Source: docs/protocol/s3.md, Object attributes. */
public final class ObjectTags {
    static final String PREFIX = "X-Amz-Tagging-";

    /** Maximum number of tags on an object. */
    public static final int MAX_TAGS = 10;

    private ObjectTags() {}

    /** Parses the {@code x-amz-tagging} header, which is formatted as a URL query. */
    static Map<String, ByteString> ofHeader(String header) {
        QueryParameters parameters = QueryParameters.parse(header);
        Map<String, String> tags = new LinkedHashMap<>();
        for (String key : parameters.names()) {
            if (parameters.all(key).size() > 1) throw S3Error.INVALID_TAG.failure("duplicate tag key " + key);
            TagSet.add(tags, key, parameters.text(key), MAX_TAGS);
        }
        return attributes(tags);
    }

    /** Parses a {@code Tagging} XML document. */
    public static Map<String, ByteString> ofDocument(byte[] document) {
        return attributes(TagSet.parse(document, MAX_TAGS));
    }

    private static Map<String, ByteString> attributes(Map<String, String> tags) {
        Map<String, ByteString> attributes = new LinkedHashMap<>();
        tags.forEach((key, value) -> attributes.put(PREFIX + key, ByteString.copyFromUtf8(value)));
        return attributes;
    }

    /** Extracts the tags from an object's attributes. */
    public static Map<String, String> of(Map<String, ByteString> attributes) {
        Map<String, String> tags = new LinkedHashMap<>();
        attributes.forEach((name, value) -> {
            if (name.startsWith(PREFIX)) tags.put(name.substring(PREFIX.length()), value.toStringUtf8());
        });
        return tags;
    }

    static long count(Map<String, ByteString> attributes) {
        long count = 0;
        for (String name : attributes.keySet()) count += name.startsWith(PREFIX) ? 1 : 0;
        return count;
    }

    static XmlWriter document(Map<String, ByteString> attributes) {
        return TagSet.document(of(attributes));
    }
}
