package dev.kelpfs.storage.ec;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.CodingInfo;
import dev.kelpfs.storage.files.Superblock;
import dev.kelpfs.storage.files.Tombstones;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeInfo;
import dev.kelpfs.storage.files.VolumeInfoFile;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.throttle.ByteRateLimiter;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Writes the live files of an erasure-coded volume to a regular volume, as a vacuum would: the records keep their order
 * and timestamps, the compaction revision increases, and the deleted keys become {@link Tombstones}. Not thread-safe.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Vacuum.
 */
public final class CompactDecoder {
    private static final int BUFFER_BYTES = 1 << 20;

    /** The index is sorted by key, so it is read once for about this many rows to sort them by offset. */
    private static final int ROWS_PER_PASS = 1 << 20;

    private record Row(long key, long entry) {}

    private final EcEnvironment environment;
    private final EcVolume volume;
    private final DiskFile source;
    private final ByteRateLimiter limiter;
    private final ByteBuffer records = ByteBuffer.allocate(BUFFER_BYTES);

    /** The length of the new data file, including the bytes in {@link #records}. */
    private long datBytes;

    CompactDecoder(EcEnvironment environment, EcVolume volume, ShardSource source, ByteRateLimiter limiter) {
        this.environment = environment;
        this.volume = volume;
        this.source = new WindowedFile(new StripedFile(volume, source));
        this.limiter = limiter;
    }

    /**
     * Durably writes the volume's files. The volume is read-only except for deletions.
     *
     * @param minPlacement replaces the placement of a volume that had no other replicas
     * @throws IOException on a disk error or if the shards cannot be read; the caller must delete the files
     */
    public void write(VolumeFiles files, ReplicaPlacement minPlacement) throws IOException {
        Disk disk = environment.disk();
        EcParameters parameters = volume.parameters();
        Superblock old = Superblock.read(source, files.dat());
        ReplicaPlacement placement =
                parameters.replication().isEmpty() ? old.placement() : ReplicaPlacement.parse(parameters.replication());
        if (placement.replicaCount() == 1) placement = minPlacement;
        Superblock superblock = Superblock.vacuumed(parameters.version(), placement, old.ttl(), old.revision());
        long startEpochNanos = EpochNanos.now(environment.clock());
        LongSet removed = new LongSet();
        try (DiskFile dat = disk.open(files.dat(), Open.CREATE_NEW);
                DiskFile idx = disk.open(files.idx(), Open.CREATE_NEW)) {
            records.put(superblock.encode());
            datBytes = Superblock.BYTES;
            long span = Math.ceilDiv(source.size(), volume.files() / ROWS_PER_PASS + 1);
            for (long from = 0; from < source.size(); from += span)
                copy(liveRows(from, from + span, removed), dat, idx);
            flush(dat);
            dat.sync();
            idx.sync();
        }
        if (removed.size() <= Tombstones.MAX_KEYS) {
            long[] keys = removed.toArray();
            Arrays.sort(keys);
            Tombstones.write(disk, files, keys, superblock.revision(), datBytes, startEpochNanos);
        }
        // The local shards share this file, so it keeps their parameters. They also name the run that the replica came
        // from.
        CodingInfo coding =
                new CodingInfo(parameters.ratio().data(), parameters.ratio().parity(), parameters.encodeEpochNanos());
        VolumeInfoFile.write(
                disk,
                files.vif(),
                VolumeInfo.fresh(parameters.version(), 0)
                        .withCoding(
                                coding,
                                parameters.version().number(),
                                parameters.datBytes(),
                                parameters.expireAtEpochSeconds())
                        .withReplication(placement.toString())
                        .withReadOnly(true, true, parameters.expireAtEpochSeconds()));
    }

    /** Returns the live rows in a range of offsets, ordered by offset, and adds the other keys to {@code removed}. */
    private List<Row> liveRows(long from, long to, LongSet removed) throws IOException {
        List<Row> rows = new ArrayList<>();
        volume.forEachRow((_, key, entry) -> {
            if (IndexEntry.offset(entry) < from || IndexEntry.offset(entry) >= to) return;
            if (IndexEntry.isLive(entry) && !volume.journal().contains(key)) rows.add(new Row(key, entry));
            else removed.add(key);
        });
        rows.sort(Comparator.comparingLong(row -> IndexEntry.offset(row.entry)));
        return rows;
    }

    private void copy(List<Row> rows, DiskFile dat, DiskFile idx) throws IOException {
        ByteBuffer index = ByteBuffer.allocate(Math.multiplyExact(rows.size(), IndexRow.BYTES));
        for (Row row : rows) {
            int bodyBytes = IndexEntry.bodyBytes(row.entry);
            IndexRow.encode(index, row.key, IndexEntry.of(datBytes, bodyBytes));
            long at = IndexEntry.offset(row.entry);
            long end = at + volume.parameters().version().recordBytes(bodyBytes);
            while (at < end) {
                if (!records.hasRemaining()) flush(dat);
                int read = source.read(
                        records.slice(records.position(), (int) Math.min(records.remaining(), end - at)), at);
                if (read <= 0) throw corrupt(row.key, "it extends past the end of the shards");
                records.position(records.position() + read);
                at += read;
                datBytes += read;
            }
        }
        idx.write(index.flip(), idx.size());
    }

    private void flush(DiskFile dat) throws IOException {
        limiter.acquire(records.position());
        long offset = datBytes - records.position();
        dat.write(records.flip(), offset);
        records.clear();
    }

    /**
     * Checks that the new volume has an intact record of every file that is not deleted, because the shards that could
     * repair one are deleted afterwards.
     */
    public void verify(Volume plain) throws IOException {
        volume.forEachRow((_, key, entry) -> {
            if (!IndexEntry.isLive(entry) || volume.journal().contains(key)) return;
            if (!(plain.find(new NeedleKey(key)) instanceof FindResult.Hit hit))
                throw corrupt(key, "it is missing from the new volume");
            try (hit) {
                limiter.acquire(IndexEntry.bodyBytes(entry));
                hit.needle().verify();
            } catch (CorruptRecordException e) {
                throw corrupt(key, String.valueOf(e.getMessage()));
            }
        });
    }

    /** Applies the deletions that the shards have recorded to the new volume, without syncing it. */
    public void replayDeletions(Volume plain) throws IOException {
        for (long key : volume.deletedKeys()) {
            if (!(plain.find(new NeedleKey(key)) instanceof FindResult.Hit hit)) continue;
            hit.close();
            EcDecoder.delete(plain, key);
        }
    }

    private IOException corrupt(long key, String detail) {
        return new IOException(
                "key " + new NeedleKey(key) + " of " + volume
                        + " is corrupt, so nothing was decoded; run ec.scrub, then cluster.check",
                new IOException(detail));
    }
}
