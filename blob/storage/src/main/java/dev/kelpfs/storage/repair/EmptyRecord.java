package dev.kelpfs.storage.repair;

import dev.kelpfs.storage.needle.NeedleHeader;
import dev.kelpfs.storage.needle.RecordEncoder;
import dev.kelpfs.storage.needle.RecordVersion;
import java.nio.ByteBuffer;

/**
 * Classifies a record without a body, which is either an empty file or a deletion. The classification uses only the
 * record and is a hint; the index row is authoritative. Such a record has no checksum, and a crash may have left it
 * partly zeroed.
 */
public enum EmptyRecord {
    /** Explicitly marked as a live empty file. */
    LIVE_EMPTY,
    /** A deletion, identified by the deleted needle's checksum or by its cookie. */
    DELETION,
    /** Either an empty file or a deletion; SeaweedFS writes the same record for both. */
    EITHER,
    /** A torn write that was never acknowledged. */
    TORN;

    /**
     * Classifies a record.
     *
     * @param record the record from position 0 to the limit, with or without padding; {@code version} is its volume's
     *     record version
     */
    public static EmptyRecord of(ByteBuffer record, RecordVersion version) {
        int tailAt = NeedleHeader.BYTES;
        int paddingAt = (int) version.recordBytes(0) - Integer.BYTES;
        boolean hasTimestamp = version == RecordVersion.V3;
        if (hasTimestamp && record.getLong(tailAt + Integer.BYTES) == 0) return TORN;
        boolean marked = record.limit() >= paddingAt + Integer.BYTES
                && record.getInt(paddingAt) == RecordEncoder.LIVE_EMPTY_MARK;
        if (marked) return LIVE_EMPTY;
        if (record.getInt(tailAt) != 0) return DELETION;
        boolean ownMarker =
                !hasTimestamp && NeedleHeader.decode(record, 0).cookie().equals(RecordEncoder.MARKER_COOKIE);
        return ownMarker ? DELETION : EITHER;
    }
}
