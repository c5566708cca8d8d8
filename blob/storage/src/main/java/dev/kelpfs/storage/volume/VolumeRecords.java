package dev.kelpfs.storage.volume;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.storage.files.RecordReader;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.RawRecord;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.util.Optional;

/** Gives other replicas access to a mounted volume's raw records. Thread-safe; all methods may block. */
public final class VolumeRecords {
    private final Volume volume;

    VolumeRecords(Volume volume) {
        this.volume = volume;
    }

    /**
     * Returns all records appended after the given time, for replicas that tail this volume. After a SeaweedFS vacuum
     * the records are in key order, so the result starts at the first newer record and may include older ones. Volumes
     * without record timestamps (versions 1 and 2) return all records.
     *
     * @param epochNanos exclusive lower bound on the append time, in nanoseconds since the epoch
     * @return the records, to be closed once they are copied or sent; empty if the volume was unmounted
     */
    public Optional<AppendedRecords> appendedAfter(long epochNanos) throws IOException {
        while (true) {
            if (!volume.isMounted()) return Optional.empty();
            AppendLog log = volume.log();
            // Read the end of the index first, so that the records of all counted rows are fully written.
            long rows = log.idxEnd() / IndexRow.BYTES;
            long end = log.datEnd();
            FileGeneration generation = log.generation;
            if (!generation.acquire()) continue;
            return Optional.of(AppendedRecords.after(epochNanos, volume, generation, rows, end));
        }
    }

    /**
     * Reads the whole record at a data file offset, for replicas that compare indexes; may block.
     *
     * @param bodyBytes the body length; a tombstone row's negative length counts as 0
     * @return empty if the volume was unmounted
     * @throws CorruptRecordException if there is no such record or it fails its checksum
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
     * Durably replaces a corrupt record with one from another replica, even if the volume is read-only for clients; see
     * {@link ReadOnlyCause#repairsAllowed}.
     *
     * @return empty, without storing anything, if the current record is intact, the file was deleted, or the other
     *     replica has a different version of it
     */
    public Optional<AppendResult> restore(NeedleKey key, RawRecord record) throws IOException {
        FileGeneration generation = volume.acquire();
        if (generation == null) return Optional.of(AppendResult.Unmounted.INSTANCE);
        try {
            AppendLog log = volume.log();
            long entry = generation.index.find(key.bits());
            if (log.generation != generation || !IndexEntry.isLive(entry)) return Optional.empty();
            RepairCandidate candidate = new RepairCandidate(generation, log.idxEnd(), key.bits(), entry, record);
            if (!candidate.isNeeded() || !candidate.isSameVersion()) return Optional.empty();
            return storeIf(new IndexState(generation.revision, entry), key, record, volume::repair);
        } finally {
            generation.release();
        }
    }

    /**
     * Stores a record from another replica, unless the file has changed since the index was read.
     *
     * @return empty, without storing anything, if it has changed
     */
    public Optional<AppendResult> store(NeedleKey key, IndexState expected, RawRecord record) throws IOException {
        return storeIf(expected, key, record, work -> volume.append(work, Durability.PROCESS_DEATH));
    }

    /**
     * Deletes a file, unless it has changed since the index was read.
     *
     * @return empty, without deleting anything, if it has changed
     */
    public Optional<DeleteResult> delete(NeedleKey key, IndexState expected) throws IOException {
        boolean[] hasChanged = new boolean[1];
        DeleteResult result = volume.delete(
                () -> {
                    hasChanged[0] = !isCurrent(expected, find(key));
                    return hasChanged[0]
                            ? DeleteResult.NotFound.INSTANCE
                            : volume.writer().delete(key, Optional.empty(), true);
                },
                Durability.PROCESS_DEATH);
        return hasChanged[0] ? Optional.empty() : Optional.of(result);
    }

    /**
     * A key's index state at the time it was read.
     *
     * @param revision the compaction revision, modulo 65,536; needed because a vacuum changes record offsets
     * @param entry see {@link IndexEntry}; a deleted entry matches any other deleted entry
     */
    public record IndexState(int revision, long entry) {}

    /** Runs an append under the write lock. */
    @FunctionalInterface
    private interface Appender {
        AppendResult run(DiskWork<AppendResult> work) throws IOException;
    }

    private Optional<AppendResult> storeIf(IndexState expected, NeedleKey key, RawRecord record, Appender appender)
            throws IOException {
        boolean[] isRejected = new boolean[1];
        AppendResult result = appender.run(() -> {
            isRejected[0] = !isCurrent(expected, find(key));
            return isRejected[0]
                    ? new AppendResult.Unchanged(0, 0)
                    : volume.writer().append(key, record);
        });
        return isRejected[0] ? Optional.empty() : Optional.of(result);
    }

    private long find(NeedleKey key) {
        return volume.log().generation.index.find(key.bits());
    }

    private boolean isCurrent(IndexState expected, long entry) {
        if (volume.log().generation.revision != expected.revision) return false;
        if (IndexEntry.isLive(expected.entry)) return entry == expected.entry;
        return !IndexEntry.isLive(entry) && (entry == IndexEntry.ABSENT) == (expected.entry == IndexEntry.ABSENT);
    }

    /**
     * Returns when the last record was appended, in nanoseconds since the epoch; may block. Any later write to another
     * replica is missing from this replica. Versions 1 and 2 have no record timestamps, so the data file's modification
     * time is returned instead.
     */
    public long lastAppendEpochNanos() throws IOException {
        FileGeneration generation = volume.version() == RecordVersion.V3 ? volume.acquire() : null;
        if (generation == null) return EpochNanos.of(volume.stats().modifiedEpochSeconds(), 0);
        try {
            return volume.guarded(() -> new AppendTimes(generation, volume.log().idxEnd() / IndexRow.BYTES).last());
        } finally {
            generation.release();
        }
    }
}
