package dev.kelpfs.filer.http;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.Entry;
import java.util.HashMap;
import java.util.Map;

/**
 * The state of a resumable upload. Until complete, an upload is a hidden file containing the bytes received so far,
 * with this state in its extended attributes.
 *
 * @param target the path of the resulting file
 * @param bytes the declared length
 * @param mime the file's media type, or empty if unknown
 * @param ttl the file's TTL
 * @param headers headers to store with the file, keyed by extended attribute name
 * @param isPartial whether it will be concatenated with other uploads
 */
record TusUpload(
        EntryPath target, long bytes, String mime, Ttl ttl, Map<String, ByteString> headers, boolean isPartial) {
    static final EntryPath DIRECTORY = EntryPath.parse("/.uploads.tus");

    private static final String TARGET = "x-seaweedfs-tus-target";
    private static final String BYTES = "x-seaweedfs-tus-length";
    private static final String MIME = "x-seaweedfs-tus-type";
    private static final String TTL = "x-seaweedfs-tus-ttl";
    private static final String PARTIAL = "x-seaweedfs-tus-partial";
    private static final String HEADER_PREFIX = "x-seaweedfs-tus-header-";

    static TusUpload of(Entry entry) {
        Map<String, ByteString> headers = new HashMap<>();
        entry.getExtendedMap().forEach((name, value) -> {
            if (name.startsWith(HEADER_PREFIX)) headers.put(name.substring(HEADER_PREFIX.length()), value);
        });
        return new TusUpload(
                EntryPath.parse(text(entry, TARGET)),
                Long.parseLong(text(entry, BYTES)),
                text(entry, MIME),
                Ttl.parse(text(entry, TTL)),
                headers,
                entry.containsExtended(PARTIAL));
    }

    static boolean isUpload(Entry entry) {
        return entry.containsExtended(TARGET) && entry.containsExtended(BYTES);
    }

    /** Returns the number of bytes received. */
    static long offset(Entry entry) {
        return EntryContent.size(entry);
    }

    /** Returns the state encoded as extended attributes. */
    Map<String, ByteString> attributes() {
        Map<String, ByteString> attributes = new HashMap<>();
        attributes.put(TARGET, ByteString.copyFromUtf8(target.toString()));
        attributes.put(BYTES, ByteString.copyFromUtf8(Long.toString(bytes)));
        attributes.put(MIME, ByteString.copyFromUtf8(mime));
        attributes.put(TTL, ByteString.copyFromUtf8(ttl.toString()));
        headers.forEach((name, value) -> attributes.put(HEADER_PREFIX + name, value));
        if (isPartial) attributes.put(PARTIAL, ByteString.copyFromUtf8("true"));
        return attributes;
    }

    private static String text(Entry entry, String name) {
        return entry.getExtendedOrDefault(name, ByteString.EMPTY).toStringUtf8();
    }
}
