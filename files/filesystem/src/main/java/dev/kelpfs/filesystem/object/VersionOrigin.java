package dev.kelpfs.filesystem.object;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.WriteAttributes;
import dev.kelpfs.wire.filer.Entry;
import java.time.Instant;
import java.util.Optional;

/**
 * What a version keeps when it is imported from another store. Immutable.
 *
 * <p>Source: docs/protocol/s3.md, Imported versions.
 *
 * @param id the version ID, in any format; {@code null} for an unversioned object
 * @param modified the modification time, from which lifecycle rules count
 * @param orderNanos the position among the object's versions, in nanoseconds since the epoch
 * @param etag the unquoted ETag; empty to keep the computed one
 * @param source identifies the other store; may be empty
 */
public record VersionOrigin(String id, Instant modified, long orderNanos, Optional<String> etag, String source) {
    private static final String IMPORTED = "Kelp-Imported";

    /** Returns whether a version was imported from a source, and has not been rewritten or renamed since. */
    public static boolean isImported(StoredObject version, String source) {
        return stamp(version.key(), version.modified(), source)
                .equals(version.entry().getExtendedOrDefault(IMPORTED, ByteString.EMPTY));
    }

    /** Other writers may copy the attribute to a new entry, so its value is tied to this one. */
    private static ByteString stamp(String key, Instant modified, String source) {
        return ByteString.copyFromUtf8(modified + " " + Integer.toHexString(key.hashCode()) + " " + source);
    }

    /** Returns the entry with these times and this ETag, but without a version ID. */
    Entry applyTo(String key, Entry object) {
        Entry.Builder version = object.toBuilder()
                .clearName()
                .putExtended(IMPORTED, stamp(key, modified, source))
                .putExtended(WriteAttributes.TIME, ByteString.copyFromUtf8(Long.toString(orderNanos)));
        version.getAttributesBuilder()
                .clearMtimeNs()
                .clearCtimeNs()
                .mergeFrom(StoredObject.times(modified).build());
        etag.ifPresent(text -> version.putExtended(StoredObject.ETAG, ByteString.copyFromUtf8(text)));
        return version.build();
    }
}
