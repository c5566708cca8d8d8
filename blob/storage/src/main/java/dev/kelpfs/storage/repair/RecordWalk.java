package dev.kelpfs.storage.repair;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.RecordReader;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleHeader;
import dev.kelpfs.storage.needle.RecordEncoder;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Scans a range of a data file for records without using an index. A record is accepted if it is complete and its
 * checksum is valid. A header without a valid record counts as a corrupt record if its length leads to the end of the
 * range or the start of a valid record. Anything else ends a strict scan, whereas a searching scan continues at the
 * next alignment boundary.
 *
 * <p>Searching is allowed only when the index is completely lost: uploaded data can look like a record, and must not be
 * mistaken for one in the remains of a torn write.
 *
 * <p>A bodiless record has no checksum, so it is accepted only if its key is non-zero, its padding is zero or the
 * live-empty mark, and (in version 3) it has a timestamp. In a strict scan only, that timestamp must be later than the
 * previous record's, since a SeaweedFS vacuum sorts records by key. In versions 1 and 2 it needs the mark, the marker
 * cookie, or an index row that points to it.
 */
final class RecordWalk {
    private final DiskFile file;
    private final Path path;
    private final RecordVersion version;
    private final long end;
    private final LongPredicate indexed;
    private final ByteBuffer headerBuffer;
    private long lastEpochNanos;
    private boolean ordered;

    /**
     * Creates a scan.
     *
     * @param end the end of the range, usually the file length
     * @param indexed tests whether an index row points to a bodiless record at an offset; always true if there is no
     *     index
     */
    RecordWalk(DiskFile file, Path path, RecordVersion version, long end, LongPredicate indexed) {
        this.indexed = indexed;
        this.file = file;
        this.path = path;
        this.version = version;
        this.end = end;
        this.headerBuffer = ByteBuffer.allocate((int) version.recordBytes(0));
    }

    enum Kind {
        /** A record with data. */
        DATA,
        /** A bodiless record marked as a live empty file. */
        LIVE_EMPTY,
        /** A bodiless record with a deleted needle's checksum or the marker cookie. */
        DELETION,
        /**
         * Either a deletion or an empty file: SeaweedFS does not mark empty files, and a torn write may have lost
         * Kelp's mark.
         */
        DELETION_OR_EMPTY
    }

    /** A record found by the scan. */
    record Found(long offset, long keyBits, int bodyBytes, Kind kind, long appendEpochNanos) {
        long end(RecordVersion version) {
            return offset + version.recordBytes(bodyBytes);
        }
    }

    /** Receives the scan's findings in ascending offset order. */
    interface Visitor {
        void record(Found found) throws IOException;

        /**
         * Called for a record that has a header but fails verification. The record extends to the next record or the
         * end of the range.
         */
        void corrupt(Found found) throws IOException;

        /** Called for a region that contains no record; {@code to} may be the end of the range. */
        void gap(long from, long to) throws IOException;
    }

    /** Scans from a record boundary to the end of the range. */
    void walk(long from, long lastEpochNanosBefore, boolean searching, Visitor visitor) throws IOException {
        lastEpochNanos = lastEpochNanosBefore;
        ordered = !searching;
        long at = from;
        long gapFrom = -1;
        while (at < end) {
            Found found = recordAt(at, gapFrom >= 0);
            Found corruptRecord = found == null ? corruptRecordAt(at, gapFrom >= 0) : null;
            if (found == null && corruptRecord == null) {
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
            } else if (corruptRecord != null) {
                visitor.corrupt(corruptRecord);
                at = corruptRecord.end(version);
            }
        }
        if (gapFrom >= 0) visitor.gap(gapFrom, end);
    }

    // Inside a gap, random bytes could pass for a corrupt record, so require the following record to have a valid
    // checksum.
    private @Nullable Found corruptRecordAt(long at, boolean inGap) throws IOException {
        if (end - at < NeedleHeader.BYTES) return null;
        headerBuffer.clear().limit(NeedleHeader.BYTES);
        RecordReader.readFully(file, path, headerBuffer, at, at);
        NeedleHeader header = NeedleHeader.decode(headerBuffer, 0);
        if (header.key().bits() == 0 || header.bodyBytes() <= 0) return null;
        Found corruptRecord = new Found(at, header.key().bits(), header.bodyBytes(), Kind.DATA, 0);
        long next = corruptRecord.end(version);
        if (next == end) return corruptRecord;
        return next < end && recordAt(next, inGap) != null ? corruptRecord : null;
    }

    // Inside a gap, accept only records with a checksum: any 32 bytes could look like a record without one.
    private @Nullable Found recordAt(long at, boolean inGap) throws IOException {
        int minBytes = (int) version.recordBytes(0);
        // The last record may be missing some of its padding.
        if (end - at < minBytes - RecordVersion.UNIT_BYTES) return null;
        headerBuffer.clear().limit((int) Math.min(minBytes, end - at));
        RecordReader.readFully(file, path, headerBuffer, at, at);
        NeedleHeader header = NeedleHeader.decode(headerBuffer, 0);
        long keyBits = header.key().bits();
        int bodyBytes = header.bodyBytes();
        if (keyBits == 0 || bodyBytes < 0) return null;
        long unpadded = version.recordBytes(bodyBytes) - version.paddingBytes(bodyBytes);
        if (at + unpadded > end) return null;
        return bodyBytes == 0 ? empty(at, keyBits, inGap) : withBody(at, keyBits, bodyBytes);
    }

    private @Nullable Found withBody(long at, long keyBits, int bodyBytes) throws IOException {
        try {
            long nanos = RecordReader.verify(file, path, version, at, keyBits, bodyBytes)
                    .appendEpochNanos();
            return new Found(at, keyBits, bodyBytes, Kind.DATA, nanos);
        } catch (CorruptRecordException e) {
            return null;
        }
    }

    private @Nullable Found empty(long at, long keyBits, boolean inGap) throws IOException {
        int paddedBytes = (int) version.recordBytes(0);
        if (inGap || headerBuffer.limit() < paddedBytes) return null;
        Kind kind = switch (EmptyRecord.of(headerBuffer, version)) {
            case LIVE_EMPTY -> Kind.LIVE_EMPTY;
            case DELETION -> Kind.DELETION;
            case EITHER -> Kind.DELETION_OR_EMPTY;
            case TORN -> null;
        };
        if (kind == null) return null;
        if (version != RecordVersion.V3) return isBodiless(at, kind) ? new Found(at, keyBits, 0, kind, 0) : null;
        int padding = headerBuffer.getInt(paddedBytes - Integer.BYTES);
        long nanos = headerBuffer.getLong(NeedleHeader.BYTES + Integer.BYTES);
        if ((padding != 0 && kind != Kind.LIVE_EMPTY) || (ordered && nanos <= lastEpochNanos)) return null;
        return new Found(at, keyBits, 0, kind, nanos);
    }

    // Versions 1 and 2 have no timestamp, and SeaweedFS pads their records with arbitrary bytes, so the remains of a
    // torn write can look like a bodiless record. Unlike a real record, such remains are not directly followed by
    // another record.
    private boolean isBodiless(long at, Kind kind) throws IOException {
        if (hasOwnMark(kind)) return true;
        return indexed.test(at) && (kind == Kind.DELETION || isFollowed(at + version.recordBytes(0)));
    }

    /** Returns whether this is a marked live empty file or, in versions 1 and 2, a marker written by Kelp. */
    private boolean hasOwnMark(Kind kind) {
        return kind == Kind.LIVE_EMPTY
                || NeedleHeader.decode(headerBuffer, 0).cookie().equals(RecordEncoder.MARKER_COOKIE);
    }

    private boolean isFollowed(long at) throws IOException {
        int minBytes = (int) version.recordBytes(0);
        if (end - at < minBytes) return at >= end;
        headerBuffer.clear();
        RecordReader.readFully(file, path, headerBuffer, at, at);
        NeedleHeader header = NeedleHeader.decode(headerBuffer, 0);
        long keyBits = header.key().bits();
        int bodyBytes = header.bodyBytes();
        if (keyBits == 0 || bodyBytes < 0) return false;
        if (bodyBytes > 0)
            return at + version.recordBytes(bodyBytes) <= end && withBody(at, keyBits, bodyBytes) != null;
        return EmptyRecord.of(headerBuffer, version) == EmptyRecord.LIVE_EMPTY
                || hasOwnMark(Kind.DELETION)
                || indexed.test(at);
    }
}
