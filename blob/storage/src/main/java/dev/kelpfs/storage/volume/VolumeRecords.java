package dev.kelpfs.storage.volume;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.storage.files.RecordReader;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.DamagedRecordException;
import dev.kelpfs.storage.needle.RawRecord;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.util.Optional;

/**
 * The records of a mounted volume as stored in its files, for other copies of it. Any thread may call any method; all
 * may block.
 */
public final class VolumeRecords {
    private final Volume volume;

    VolumeRecords(Volume volume) {
        this.volume = volume;
    }

    /**
     * Returns what was appended after a given time, up to now, for copies that follow this one. After a vacuum of
     * SeaweedFS the records are in the order of their keys; then the result begins at the first later record and may
     * include earlier ones. A volume whose records have no times (versions 1 and 2) returns all of them.
     *
     * @param epochNanos append time in nanoseconds since the epoch; later records are returned
     * @return empty if the volume was unmounted meanwhile; close it when its records are copied or sent
     */
    public Optional<AppendedRecords> appendedAfter(long epochNanos) throws IOException {
        while (true) {
            if (!volume.isMounted()) return Optional.empty();
            AppendLog log = volume.log();
            // Reads the end of the index first, so that the records of all counted rows are written.
            long rows = log.idxEnd() / IndexRow.BYTES;
            long end = log.datEnd();
            FileGeneration generation = log.generation;
            if (!generation.acquire()) continue;
            return Optional.of(AppendedRecords.after(epochNanos, volume, generation, rows, end));
        }
    }

    /**
     * Reads the whole record that starts at an offset of the data file; may block. For copies that compare their
     * indexes.
     *
     * @param bodyBytes length of its body; the negative one of a deletion's row counts as 0
     * @return empty if the volume was unmounted meanwhile
     * @throws DamagedRecordException if there is no such record, or its checksum fails
     */
    public Optional<RawRecord> recordAt(long offset, int bodyBytes) throws IOException {
        FileGeneration generation = volume.acquire();
        if (generation == null) return Optional.empty();
        try {
            return Optional.of(volume.guarded(() -> RecordReader.raw(
                    generation.dat, generation.datPath, generation.version, offset, Math.max(0, bodyBytes))));
        } finally {
            generation.release();
        }
    }

    /**
     * Replaces a damaged record by that of another copy, durably.
     *
     * @return empty if the current record is intact, or the file was deleted or got another length; nothing is stored then
     */
    public Optional<AppendResult> restore(NeedleKey key, RawRecord record) throws IOException {
        return storeIf(entry -> IndexEntry.isLive(entry) && IndexEntry.bodyBytes(entry) == record.bodyBytes() && isDamaged(key, entry),
                key, record, Durability.POWER_LOSS);
    }

    /**
     * Stores a record of another copy, unless the file was changed after the index was read.
     *
     * @return empty if it was changed; nothing is stored then
     */
    public Optional<AppendResult> store(NeedleKey key, IndexState expected, RawRecord record) throws IOException {
        return storeIf(entry -> isCurrent(expected, entry), key, record, Durability.PROCESS_DEATH);
    }

    /**
     * Deletes a file, unless it was changed after the index was read.
     *
     * @return empty if it was changed; nothing is deleted then
     */
    public Optional<DeleteResult> delete(NeedleKey key, IndexState expected) throws IOException {
        boolean[] isOther = new boolean[1];
        DeleteResult result = volume.delete(() -> {
            isOther[0] = !isCurrent(expected, find(key));
            return isOther[0] ? DeleteResult.NotFound.ANSWER : volume.writer().delete(key, Optional.empty(), true);
        }, Durability.PROCESS_DEATH);
        return isOther[0] ? Optional.empty() : Optional.of(result);
    }

    /**
     * What an index had for a key when it was read.
     *
     * @param revision how often the volume was vacuumed, modulo 65,536; a vacuum moves records
     * @param entry see {@link IndexEntry}; one that is not live stands for any of these
     */
    public record IndexState(int revision, long entry) {}

    /** A condition on the entry of a key, checked under the write lock. */
    @FunctionalInterface
    private interface Condition {
        boolean holds(long entry) throws IOException;
    }

    private Optional<AppendResult> storeIf(Condition condition, NeedleKey key, RawRecord record, Durability durability) throws IOException {
        boolean[] isRefused = new boolean[1];
        AppendResult result = volume.append(() -> {
            isRefused[0] = !condition.holds(find(key));
            return isRefused[0] ? new AppendResult.Unchanged(0, 0) : volume.writer().append(key, record);
        }, durability);
        return isRefused[0] ? Optional.empty() : Optional.of(result);
    }

    private long find(NeedleKey key) {
        return volume.log().generation.index.find(key.bits());
    }

    private boolean isCurrent(IndexState expected, long entry) {
        if (volume.log().generation.revision != expected.revision) return false;
        if (IndexEntry.isLive(expected.entry)) return entry == expected.entry;
        return !IndexEntry.isLive(entry) && (entry == IndexEntry.ABSENT) == (expected.entry == IndexEntry.ABSENT);
    }

    private boolean isDamaged(NeedleKey key, long entry) throws IOException {
        FileGeneration generation = volume.log().generation;
        try {
            return !RecordReader.raw(generation.dat, generation.datPath, generation.version, IndexEntry.offset(entry),
                    IndexEntry.bodyBytes(entry)).metadata().key().equals(key);
        } catch (DamagedRecordException damaged) {
            return true;
        }
    }

    /**
     * When the last record was appended, in nanoseconds since the epoch; may block. This copy lacks what was written to
     * another copy later. Versions 1 and 2 have no such times; for them it is the time when the data file was last
     * written.
     */
    public long lastAppendEpochNanos() throws IOException {
        FileGeneration generation = volume.version() == RecordVersion.V3 ? volume.acquire() : null;
        if (generation == null) return EpochNanos.of(volume.numbers().modifiedEpochSeconds(), 0);
        try {
            return volume.guarded(() -> new AppendTimes(generation, volume.log().idxEnd() / IndexRow.BYTES).last());
        } finally {
            generation.release();
        }
    }
}
