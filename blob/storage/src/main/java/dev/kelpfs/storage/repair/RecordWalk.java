package dev.kelpfs.storage.repair;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.RecordReader;
import dev.kelpfs.storage.needle.DamagedRecordException;
import dev.kelpfs.storage.needle.NeedleHeader;
import dev.kelpfs.storage.needle.RecordEncoder;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the records in a part of a data file without an index. A record is accepted if it is complete and its checksum
 * is valid. If there is no valid record but a header whose length leads to the end of the part or to the start of a
 * valid record, it is a damaged record. Anything else ends a careful walk; a searching walk goes on at the next
 * boundary.
 *
 * <p>Only the search for a completely lost index may go on: uploaded data can look like a record, and must not become
 * one in the remains of a torn write.
 *
 * <p>A record without body has no checksum, so it is accepted only if its key is not 0, if (version 3) it has a time,
 * in a careful walk later than that of the previous record (a vacuum of SeaweedFS sorts records by key), and if its
 * padding is zero or the mark of a live empty file. In versions 1 and 2 it needs the mark, or the cookie of a marker,
 * or a row that points to it.
 */
final class RecordWalk {
    private final DiskFile file;
    private final Path path;
    private final RecordVersion version;
    private final long end;
    private final LongPredicate named;
    private final ByteBuffer small;
    private long lastEpochNanos;
    private boolean ordered;

    /**
     * @param end where the part ends, usually the length of the file
     * @param named true for an offset at which an index row has a record without body, or if there is no index left
     */
    RecordWalk(DiskFile file, Path path, RecordVersion version, long end, LongPredicate named) {
        this.named = named;
        this.file = file;
        this.path = path;
        this.version = version;
        this.end = end;
        this.small = ByteBuffer.allocate((int) version.recordBytes(0));
    }

    enum Kind {
        /** A record with data. */
        DATA,
        /** No data, and marked as a live empty file. */
        LIVE_EMPTY,
        /** No data, and the checksum of a deleted needle or the cookie of a marker. */
        DELETION,
        /**
         * No data, and either of the two: SeaweedFS does not mark them, and a torn write may have lost the mark.
         */
        DELETION_OR_EMPTY
    }

    /** A record that was found. */
    record Found(long offset, long keyBits, int bodyBytes, Kind kind, long appendEpochNanos) {
        long end(RecordVersion version) {
            return offset + version.recordBytes(bodyBytes);
        }
    }

    /** Called for what is found, in ascending order. */
    interface Visitor {
        void record(Found found) throws IOException;

        /** A header whose record fails its check; it extends to the next record or to the end. */
        void damaged(Found found) throws IOException;

        /** Bytes that form no record; {@code to} may be the end of the part. */
        void gap(long from, long to) throws IOException;
    }

    /** Walks from a boundary to the end of the part. */
    void walk(long from, long lastEpochNanosBefore, boolean searching, Visitor visitor) throws IOException {
        lastEpochNanos = lastEpochNanosBefore;
        ordered = !searching;
        long at = from;
        long gapFrom = -1;
        while (at < end) {
            Found found = recordAt(at, gapFrom >= 0);
            Found damagedRecord = found == null ? damagedAt(at, gapFrom >= 0) : null;
            if (found == null && damagedRecord == null) {
                if (gapFrom < 0) gapFrom = at;
                if (!searching) break;
                at += RecordVersion.UNIT_BYTES;
                continue;
            }
            if (gapFrom >= 0) visitor.gap(gapFrom, at);
            gapFrom = -1;
            if (found != null) {
                visitor.record(found);
                lastEpochNanos = Math.max(lastEpochNanos, found.appendEpochNanos());
                at = found.end(version);
            } else if (damagedRecord != null) {
                visitor.damaged(damagedRecord);
                at = damagedRecord.end(version);
            }
        }
        if (gapFrom >= 0) visitor.gap(gapFrom, end);
    }

    // Inside a gap two invalid records must not confirm each other, so the next record needs a checksum, too.
    private @Nullable Found damagedAt(long at, boolean inGap) throws IOException {
        if (end - at < NeedleHeader.BYTES) return null;
        small.clear().limit(NeedleHeader.BYTES);
        RecordReader.readFully(file, path, small, at, at);
        NeedleHeader header = NeedleHeader.decode(small, 0);
        if (header.key().bits() == 0 || header.bodyBytes() <= 0) return null;
        Found damagedRecord = new Found(at, header.key().bits(), header.bodyBytes(), Kind.DATA, 0);
        long next = damagedRecord.end(version);
        if (next == end) return damagedRecord;
        return next < end && recordAt(next, inGap) != null ? damagedRecord : null;
    }

    // Inside a gap only a record with a checksum is accepted: any 32 bytes may look like one without.
    private @Nullable Found recordAt(long at, boolean inGap) throws IOException {
        int least = (int) version.recordBytes(0);
        // The last record may miss some of its padding.
        if (end - at < least - RecordVersion.UNIT_BYTES) return null;
        small.clear().limit((int) Math.min(least, end - at));
        RecordReader.readFully(file, path, small, at, at);
        NeedleHeader header = NeedleHeader.decode(small, 0);
        long keyBits = header.key().bits();
        int bodyBytes = header.bodyBytes();
        if (keyBits == 0 || bodyBytes < 0) return null;
        long unpadded = version.recordBytes(bodyBytes) - version.paddingBytes(bodyBytes);
        if (at + unpadded > end) return null;
        return bodyBytes == 0 ? empty(at, keyBits, inGap) : withBody(at, keyBits, bodyBytes);
    }

    private @Nullable Found withBody(long at, long keyBits, int bodyBytes) throws IOException {
        try {
            long nanos = RecordReader.verify(file, path, version, at, keyBits, bodyBytes).appendEpochNanos();
            return new Found(at, keyBits, bodyBytes, Kind.DATA, nanos);
        } catch (DamagedRecordException noRecord) {
            return null;
        }
    }

    private @Nullable Found empty(long at, long keyBits, boolean inGap) throws IOException {
        int whole = (int) version.recordBytes(0);
        if (inGap || small.limit() < whole) return null;
        Kind kind = switch (EmptyRecord.of(small, version)) {
            case LIVE_EMPTY -> Kind.LIVE_EMPTY;
            case DELETION -> Kind.DELETION;
            case EITHER -> Kind.DELETION_OR_EMPTY;
            case TORN -> null;
        };
        if (kind == null) return null;
        if (version != RecordVersion.V3) return isBodiless(at, kind) ? new Found(at, keyBits, 0, kind, 0) : null;
        int padding = small.getInt(whole - Integer.BYTES);
        long nanos = small.getLong(NeedleHeader.BYTES + Integer.BYTES);
        if ((padding != 0 && kind != Kind.LIVE_EMPTY) || (ordered && nanos <= lastEpochNanos)) return null;
        return new Found(at, keyBits, 0, kind, nanos);
    }

    // Versions 1 and 2 have no time, and SeaweedFS fills their padding with arbitrary bytes, so the remains of a
    // torn write can look like one of its records. The remains of a record with data are not directly followed by
    // another record.
    private boolean isBodiless(long at, Kind kind) throws IOException {
        if (hasOwnMark(kind)) return true;
        return named.test(at) && (kind == Kind.DELETION || isFollowed(at + version.recordBytes(0)));
    }

    /** True for a live empty file with a mark, or in versions 1 and 2 for a marker that Kelp wrote. */
    private boolean hasOwnMark(Kind kind) {
        return kind == Kind.LIVE_EMPTY || NeedleHeader.decode(small, 0).cookie().equals(RecordEncoder.MARKER_COOKIE);
    }

    private boolean isFollowed(long at) throws IOException {
        int least = (int) version.recordBytes(0);
        if (end - at < least) return at >= end;
        small.clear();
        RecordReader.readFully(file, path, small, at, at);
        NeedleHeader header = NeedleHeader.decode(small, 0);
        long keyBits = header.key().bits();
        int bodyBytes = header.bodyBytes();
        if (keyBits == 0 || bodyBytes < 0) return false;
        if (bodyBytes > 0) return at + version.recordBytes(bodyBytes) <= end && withBody(at, keyBits, bodyBytes) != null;
        return EmptyRecord.of(small, version) == EmptyRecord.LIVE_EMPTY || hasOwnMark(Kind.DELETION) || named.test(at);
    }
}
