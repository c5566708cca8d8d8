package dev.kelpfs.s3.object;

import com.google.protobuf.ByteString;
import dev.kelpfs.s3.protocol.QueryParameters;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.TagSet;
import dev.kelpfs.s3.protocol.XmlWriter;
import java.util.LinkedHashMap;
import java.util.Map;

/** The tags of an object: one attribute for each. Pure. Source: docs/protocol/s3.md, Attributes of objects. */
public final class ObjectTags {
    static final String PREFIX = "X-Amz-Tagging-";

    /** Most tags of an object. */
    public static final int MAX_TAGS = 10;

    private ObjectTags() {}

    /** Parses the header {@code x-amz-tagging}, which has the form of a URL query. */
    static Map<String, ByteString> ofHeader(String header) {
        QueryParameters parameters = QueryParameters.parse(header);
        Map<String, String> tags = new LinkedHashMap<>();
        for (String key : parameters.names()) {
            if (parameters.all(key).size() > 1) throw S3Error.INVALID_TAG.failure("duplicate tag key " + key);
            TagSet.add(tags, key, parameters.text(key), MAX_TAGS);
        }
        return attributes(tags);
    }

    /** Parses the XML document {@code Tagging}. */
    public static Map<String, ByteString> ofDocument(byte[] document) {
        return attributes(TagSet.parse(document, MAX_TAGS));
    }

    private static Map<String, ByteString> attributes(Map<String, String> tags) {
        Map<String, ByteString> attributes = new LinkedHashMap<>();
        tags.forEach((key, value) -> attributes.put(PREFIX + key, ByteString.copyFromUtf8(value)));
        return attributes;
    }

    /** The tags among the attributes of an object. */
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
