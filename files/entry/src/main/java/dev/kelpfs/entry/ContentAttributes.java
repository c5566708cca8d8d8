package dev.kelpfs.entry;

import com.google.protobuf.ByteString;
import dev.kelpfs.wire.filer.Entry;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The extended attributes in which S3 gateways describe an object's content: ETag, checksums and parts. Stateless.
 *
 * <p>Source: docs/protocol/s3.md, Object attributes.
 */
public final class ContentAttributes {
    private static final List<String> PREFIXES =
            List.of("seaweed-x-amz-etag", "x-seaweedfs-checksum-", "x-seaweedfs-multipart-", "x-seaweedfs-upload-id");

    private static final List<String> NOT_COPIED =
            List.of("seaweed-x-amz-", "x-seaweedfs-", "kelp-", "x-amz-server-side-encryption");

    private ContentAttributes() {}

    /**
     * Removes these attributes from a file whose content is modified outside an S3 gateway. Otherwise the stale ETag
     * would make caches serve the old content, and clients that verify checksums would reject the new content.
     */
    public static Entry.Builder remove(Entry.Builder file) {
        for (String name : List.copyOf(file.getExtendedMap().keySet())) {
            String lower = name.toLowerCase(Locale.ROOT);
            if (PREFIXES.stream().anyMatch(lower::startsWith)) file.removeExtended(name);
        }
        return file;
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
