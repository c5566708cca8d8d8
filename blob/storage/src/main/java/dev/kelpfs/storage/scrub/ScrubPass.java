package dev.kelpfs.storage.scrub;

import dev.kelpfs.disk.DeviceErrorException;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexFile;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.index.RowsByOffset;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.RecordVersion;
import dev.kelpfs.storage.repair.DroppedRecordCheck;
import dev.kelpfs.storage.throttle.ByteRateLimiter;
import dev.kelpfs.storage.volume.PinnedFiles;
import dev.kelpfs.storage.volume.PinnedFiles.Lengths;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A single check of one volume's files. Single use; not thread-safe. */
final class ScrubPass {
    private static final int MAX_DETAILS = 100;

    private final PinnedFiles files;
    private final RecordVersion version;
    private final ByteRateLimiter rate;
    private final ByteRateLimiter.Checkpoint checkpoint;
    private final List<String> details = new ArrayList<>();
    private final List<Long> corruptKeys = new ArrayList<>();
    private long problems;
    private long records;

    /** The previous row in data file order, and the end offset of its record. */
    private long previousKey;

    private long previousEnd;

    ScrubPass(PinnedFiles files, ByteRateLimiter rate, ByteRateLimiter.Checkpoint checkpoint) {
        this.files = files;
        this.version = files.version();
        this.rate = rate;
        this.checkpoint = checkpoint;
    }

    ScrubResult run(ScrubDepth depth) throws IOException {
        long rows = Math.min(files.expected().idx(), files.found().idx()) / IndexRow.BYTES;
        checkLengths();
        IndexFile.walk(files.idx(), 0, rows, (number, keyBits, entry) -> checkValid(number, keyBits, entry));
        switch (depth) {
            case INDEX -> RowsByOffset.walk(files.idx(), rows, (_, keyBits, entry) -> checkOverlap(keyBits, entry));
            case RECORDS -> records(rows);
        }
        return new ScrubResult.Scrubbed(records, problems, details, corruptKeys);
    }

    private void checkLengths() throws IOException {
        Lengths expected = files.expected();
        Lengths found = files.found();
        if (found.idx() != expected.idx()) {
            problem(files.files().idx() + " has " + found.idx() + " bytes, expected " + expected.idx());
        }
        // The last record may be missing some of its padding.
        if (found.dat() > expected.dat() || found.dat() <= expected.dat() - RecordVersion.UNIT_BYTES) {
            problem(files.files().dat() + " has " + found.dat() + " bytes, expected " + expected.dat());
        }
        if (expected.idx() == 0 && expected.dat() > files.firstRecordAt()) {
            problem(files.files().idx() + " is empty, but " + files.files().dat() + " has " + expected.dat()
                    + " bytes");
        }
    }

    /** Checks that the row is well-formed. */
    private void checkValid(long number, long keyBits, long entry) throws IOException {
        rate.acquire(IndexRow.BYTES);
        int bodyBytes = IndexEntry.bodyBytes(entry);
        if (bodyBytes >= 0) records++;
        if (bodyBytes < IndexEntry.DELETED_BODY_BYTES || (IndexEntry.offset(entry) == 0 && bodyBytes >= 0)) {
            problem(files.files().idx() + " at " + number * IndexRow.BYTES + ": invalid row for key "
                    + Long.toHexString(keyBits) + " with offset " + IndexEntry.offset(entry) + " and size "
                    + bodyBytes);
        }
    }

    /** Checks that the row's record does not overlap another. */
    private void checkOverlap(long keyBits, long entry) throws IOException {
        checkpoint.check();
        long offset = IndexEntry.offset(entry);
        int bodyBytes = IndexEntry.bodyBytes(entry);
        // An index row has a limited offset range, so the offsets of deletions beyond that limit wrap around to 0.
        boolean mayHaveWrapped = bodyBytes == IndexEntry.DELETED_BODY_BYTES
                && offset + IndexEntry.OFFSET_LIMIT_BYTES < files.expected().dat();
        if (mayHaveWrapped) return;
        long end = offset + version.recordBytes(bodyBytes);
        if (offset < previousEnd) {
            problem(files.files().idx() + ": the records for keys " + Long.toHexString(previousKey) + " and "
                    + Long.toHexString(keyBits) + " overlap at offset " + offset);
        }
        if (end > files.expected().dat()) {
            problem(files.files().idx() + ": the record for key " + Long.toHexString(keyBits) + " at offset " + offset
                    + " extends past the end of the data at " + files.expected().dat());
        }
        if (end < previousEnd) return;
        previousKey = keyBits;
        previousEnd = end;
    }

    private void records(long rows) throws IOException {
        DroppedRecordCheck.ReadListener reading = bytes -> {
            checkpoint.check();
            rate.acquire(bytes);
        };
        try (DroppedRecordCheck audit = files.checkDroppedRecords(reading)) {
            RowsByOffset.walk(files.idx(), rows, (_, keyBits, entry) -> {
                checkOverlap(keyBits, entry);
                boolean valid = isValid(keyBits, entry);
                if (valid && IndexEntry.bodyBytes(entry) >= 0) audit.addLive(entry);
                else audit.addDead(keyBits, entry);
                reading.read(version.recordBytes(IndexEntry.bodyBytes(entry)));
            });
            audit.finish(files.idx(), rows, (_, detail) -> problem(detail));
        }
    }

    private boolean isValid(long keyBits, long entry) throws IOException {
        try {
            files.verify(keyBits, entry);
            return true;
        } catch (CorruptRecordException | DeviceErrorException e) {
            boolean dead = IndexEntry.bodyBytes(entry) >= 0 && !files.isLive(keyBits, entry);
            if (IndexEntry.isLive(entry) && !dead && corruptKeys.size() < ScrubResult.MAX_KEYS)
                corruptKeys.add(keyBits);
            problem(e.getMessage()
                    + (dead
                            ? "; harmless, because the file was deleted or overwritten and the next vacuum will drop it"
                            : ""));
            return false;
        }
    }

    private void problem(String detail) {
        if (problems++ < MAX_DETAILS) details.add(detail);
    }
}
