package dev.kelpfs.s3.object;

import com.google.protobuf.ByteString;
import dev.kelpfs.content.upload.UserMetadata;
import dev.kelpfs.entry.TableAttributes;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.s3.acl.AccessControlList;
import dev.kelpfs.s3.acl.AclRules;
import dev.kelpfs.s3.body.ChecksumAlgorithm;
import dev.kelpfs.s3.body.ObjectChecksum;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.wire.filer.Entry;
import io.netty.handler.codec.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Converts object metadata to and from the extended attributes of an entry. Stateless.
 *
 * <p>Source: docs/protocol/s3.md, Object attributes.
 */
public final class ObjectAttributes {
    public static final String DEFAULT_TYPE = "binary/octet-stream";

    static final String REDIRECT = "x-amz-website-redirect-location";
    static final String METADATA = "X-Amz-Meta-";
    /** Headers that are stored unchanged. */
    static final List<String> HEADERS = List.of(
            "Cache-Control", "Expires", "Content-Disposition", "Content-Encoding", "Content-Language", REDIRECT);

    private static final String CHECKSUM_HEADER = "x-seaweedfs-checksum-algorithm";
    private static final String CHECKSUM_VALUE = "x-seaweedfs-checksum-value";
    private static final String CHECKSUM_TYPE = "x-seaweedfs-checksum-type";
    private static final Set<String> CONTENT_ATTRIBUTES =
            Set.of(StoredObject.ETAG, CHECKSUM_HEADER, CHECKSUM_VALUE, CHECKSUM_TYPE, TableAttributes.REFERENCE);
    private static final int MAX_METADATA_BYTES = 2048;
    private static final Set<String> STORAGE_CLASSES = Set.of(
            "STANDARD",
            "REDUCED_REDUNDANCY",
            "STANDARD_IA",
            "ONEZONE_IA",
            "INTELLIGENT_TIERING",
            "GLACIER",
            "DEEP_ARCHIVE",
            "OUTPOSTS",
            "GLACIER_IR",
            "SNOW");

    private ObjectAttributes() {}

    /**
     * Converts the headers of an upload to attributes.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if a header is invalid
     */
    public static Map<String, ByteString> of(HttpHeaders headers) {
        Map<String, ByteString> attributes = new LinkedHashMap<>();
        for (String name : HEADERS) {
            String value = headers.get(name);
            if (value == null) continue;
            String kept = name.equals("Content-Encoding") ? withoutAwsChunked(value) : value;
            if (name.equals(REDIRECT) && !kept.matches("(?s)(/|https?://).*"))
                throw S3Error.INVALID_REDIRECT_LOCATION.failure();
            if (!kept.isEmpty()) attributes.put(name, bytes(kept));
        }
        int metadataBytes = 0;
        for (Map.Entry<String, String> header : headers) {
            boolean isMetadata = header.getKey().regionMatches(true, 0, METADATA, 0, METADATA.length());
            if (!isMetadata || header.getKey().length() == METADATA.length()) continue;
            String name = UserMetadata.canonicalName(header.getKey());
            ByteString value = bytes(EncodedWord.decode(header.getValue()));
            metadataBytes += name.length() - METADATA.length() + value.size();
            attributes.merge(name, value, (one, other) -> one.concat(bytes(",")).concat(other));
        }
        if (metadataBytes > MAX_METADATA_BYTES) {
            throw S3Error.METADATA_TOO_LARGE
                    .failure()
                    .with("Size", metadataBytes)
                    .with("MaxSizeAllowed", MAX_METADATA_BYTES);
        }
        String storageClass = headers.get(StoredObject.STORAGE_CLASS);
        if (storageClass != null) {
            if (!STORAGE_CLASSES.contains(storageClass)) {
                throw S3Error.INVALID_STORAGE_CLASS.failure().with("StorageClassRequested", storageClass);
            }
            attributes.put(StoredObject.STORAGE_CLASS, bytes(storageClass));
        }
        String tags = headers.get("x-amz-tagging");
        if (tags != null) attributes.putAll(ObjectTags.ofHeader(tags));
        return attributes;
    }

    /** Returns the attributes that a copy inherits. */
    static Map<String, ByteString> copied(Map<String, ByteString> attributes) {
        Map<String, ByteString> kept = new LinkedHashMap<>();
        attributes.forEach((name, value) -> {
            if (HEADERS.contains(name) || name.startsWith(METADATA)) kept.put(name, value);
        });
        return kept;
    }

    /** Returns the attributes that describe an object's content, including its parts. */
    static Map<String, ByteString> contentAttributes(Map<String, ByteString> attributes) {
        Map<String, ByteString> kept = new LinkedHashMap<>();
        attributes.forEach((name, value) -> {
            if (CONTENT_ATTRIBUTES.contains(name) || name.startsWith("X-Seaweedfs-")) kept.put(name, value);
        });
        return kept;
    }

    /**
     * Strips {@code aws-chunked} from a {@code Content-Encoding} value, since it applies to the request body, not to
     * the object.
     */
    private static String withoutAwsChunked(String encodings) {
        return Arrays.stream(encodings.split(","))
                .map(String::strip)
                .filter(each ->
                        !each.isEmpty() && !each.toLowerCase(Locale.ROOT).equals("aws-chunked"))
                .collect(Collectors.joining(","));
    }

    /**
     * Stores a checksum in the attributes.
     *
     * @param checksum the checksum of the whole object
     */
    public static void putChecksum(Map<String, ByteString> attributes, ObjectChecksum checksum) {
        attributes.put(CHECKSUM_HEADER, bytes(checksum.algorithm().header()));
        attributes.put(CHECKSUM_VALUE, bytes(checksum.value()));
        attributes.put(CHECKSUM_TYPE, bytes(checksum.type()));
    }

    public static Optional<ObjectChecksum> checksum(Map<String, ByteString> attributes) {
        return ChecksumAlgorithm.ofHeader(text(attributes, CHECKSUM_HEADER))
                .map(algorithm -> new ObjectChecksum(
                        algorithm,
                        text(attributes, CHECKSUM_VALUE),
                        ObjectChecksum.isComposite(text(attributes, CHECKSUM_TYPE))));
    }

    /** Returns the ID of the account that owns a bucket or object, or an empty string if unknown. */
    public static String owner(Entry entry) {
        return entry.getExtendedOrDefault(StoredObject.OWNER, ByteString.EMPTY).toStringUtf8();
    }

    /** Returns a bucket's ACL settings. */
    public static AclRules rules(Entry bucket) {
        return AclRules.of(bucket.getExtendedMap(), owner(bucket));
    }

    /** Returns the ACL of a bucket or object. */
    public static AccessControlList acl(Entry entry) {
        return AccessControlList.parse(
                owner(entry), entry.getExtendedOrDefault(AccessControlList.ATTRIBUTE, ByteString.EMPTY));
    }

    /** Returns an attribute as text with one character per byte, or an empty string if it is missing. */
    public static String text(Map<String, ByteString> attributes, String name) {
        ByteString value = attributes.get(name);
        return value == null ? "" : value.toString(StandardCharsets.ISO_8859_1);
    }

    /**
     * Converts text to an attribute value.
     *
     * @param text one character per byte, as in headers
     */
    public static ByteString bytes(String text) {
        return ByteString.copyFrom(text, StandardCharsets.ISO_8859_1);
    }
}
