package dev.kelpfs.entry;

import com.google.protobuf.ByteString;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.SSEType;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The extended attributes in which S3 gateways describe an object's content: ETag, checksums, parts, keys and metadata. Stateless.
 *
 * <p>Source: docs/protocol/s3.md, Object attributes.
 */
public final class ContentAttributes {
    private static final List<String> PREFIXES =
            List.of("seaweed-x-amz-etag", "x-seaweedfs-checksum-", "x-seaweedfs-multipart-", "x-seaweedfs-upload-id");

    private static final List<String> NOT_COPIED =
            List.of("seaweed-x-amz-", "x-seaweedfs-", "kelp-", "x-amz-server-side-encryption");

    /** Keys, versions, locks and events, which only the filer and S3 gateways may set. */
    private static final List<String> VERSION_PREFIXES = List.of(
            "x-seaweedfs-sse-",
            "x-amz-server-side-encryption",
            "kelp-encrypted-parts",
            "seaweed-x-amz-version-id",
            "seaweed-x-amz-delete-marker",
            "seaweed-x-amz-noncurrent-",
            "seaweed-x-amz-object-lock-mode",
            "seaweed-x-amz-retention-",
            "seaweed-x-amz-legal-hold",
            "kelp-event-origin",
            "kelp-write-");

    private static final List<String> ENCRYPTION_PREFIXES =
            List.of("x-seaweedfs-sse-", "x-amz-server-side-encryption", "kelp-encrypted-parts");

    private static final String ETAG = "Seaweed-X-Amz-ETag";

    /** What the writer of an object states about it. */
    private static final List<String> METADATA_PREFIXES = List.of(
            "content-encoding",
            "content-disposition",
            "content-language",
            "cache-control",
            "expires",
            "x-amz-",
            "seaweed-x-amz-acl",
            "seaweed-x-amz-owner");

    /** Holds the wrapped key of an SSE-S3 object. */
    public static final String SERVER_KEY = "x-seaweedfs-sse-s3-key";
    /** Holds the wrapped key of an SSE-KMS object. */
    public static final String KMS_KEY = "x-seaweedfs-sse-kms-key";
    /** Holds the digest of an SSE-C object's key. Gateways differ in how they capitalize it. */
    public static final String CUSTOMER_MD5 = "X-Amz-Server-Side-Encryption-Customer-Key-MD5";

    private ContentAttributes() {}

    /** Returns the encryption that an object's attributes name, which is what S3 gateways go by. */
    public static SSEType encryption(Entry object) {
        if (object.getExtendedCount() == 0) return SSEType.NONE;
        for (Map.Entry<String, ByteString> attribute : object.getExtendedMap().entrySet()) {
            if (attribute.getKey().equalsIgnoreCase(CUSTOMER_MD5)
                    && !attribute.getValue().isEmpty()) return SSEType.SSE_C;
        }
        if (object.containsExtended(KMS_KEY)) return SSEType.SSE_KMS;
        return object.containsExtended(SERVER_KEY) ? SSEType.SSE_S3 : SSEType.NONE;
    }

    /** Returns whether an object was encrypted by a gateway that sets {@code sse_type} on chunks: older ones wrote neither a key commitment nor a list of parts. */
    public static boolean hasRecentKey(Entry object) {
        return object.containsExtended("Kelp-Encrypted-Parts")
                || object.getExtendedOrDefault(KMS_KEY, object.getExtendedOrDefault(SERVER_KEY, ByteString.EMPTY))
                        .toStringUtf8()
                        .contains("\"keyCommitment\"");
    }

    /** Returns whether an object has an ETag or a write id. Kelp has always removed or renewed them when it changed the content. */
    public static boolean identifiesContent(Entry object) {
        return object.containsExtended(ETAG) || object.containsExtended(WriteAttributes.ID);
    }

    /** Removes the keys and the encryption settings. */
    public static Entry.Builder withoutEncryption(Entry.Builder file) {
        return remove(file, ENCRYPTION_PREFIXES);
    }

    /**
     * Removes these attributes from a file whose content is modified outside an S3 gateway. Otherwise the stale ETag
     * would make caches serve the old content, and clients that verify checksums would reject the new content.
     */
    public static Entry.Builder remove(Entry.Builder file) {
        return remove(file, PREFIXES);
    }

    /** Removes the attributes that belong to one stored version, and so never apply to a copy or a later version. */
    public static Entry.Builder withoutVersion(Entry.Builder file) {
        return remove(remove(file), VERSION_PREFIXES);
    }

    /** Removes all that described the old content from a file whose content is replaced. The file's own extended attributes and WebDAV properties remain. */
    public static Entry.Builder forNewContent(Entry.Builder file) {
        return remove(withoutVersion(file), METADATA_PREFIXES);
    }

    /** Returns whether {@link #withoutVersion} removes an attribute. */
    public static boolean belongsToVersion(String name) {
        return matches(name, PREFIXES) || matches(name, VERSION_PREFIXES);
    }

    private static Entry.Builder remove(Entry.Builder file, List<String> prefixes) {
        for (String name : List.copyOf(file.getExtendedMap().keySet())) {
            if (matches(name, prefixes)) file.removeExtended(name);
        }
        return file;
    }

    private static boolean matches(String name, List<String> prefixes) {
        String lower = name.toLowerCase(Locale.ROOT);
        return prefixes.stream().anyMatch(lower::startsWith);
    }

    /**
     * Returns the extended attributes that a copy inherits: headers, user metadata, tags and extended attributes, but
     * nothing that describes how the original is stored, versioned, encrypted, owned or locked.
     */
    public static Map<String, ByteString> ofCopy(Entry original) {
        Map<String, ByteString> kept = new HashMap<>(original.getExtendedMap());
        kept.keySet().removeIf(name -> NOT_COPIED.stream().anyMatch(name.toLowerCase(Locale.ROOT)::startsWith));
        return kept;
    }
}
