package dev.kelpfs.storage.ec;

import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeInfo;
import dev.kelpfs.storage.files.VolumeInfoFile;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.volume.DeleteResult;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.storage.volume.VolumeOpener;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Converts shards back to a regular volume, which is built in a temporary directory. Deletions since the encoding are
 * replayed as normal deletes, which write tombstones to the data file, so that rebuilding the index does not resurrect
 * the files. Not thread-safe.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Decoding.
 */
final class EcDecoder {
    private static final int SUPERBLOCK_BYTES = 8;
    private static final int WINDOW_BYTES = 1 << 20;

    private final EcVolume volume;
    private final ShardSource source;
    private final EcDirectory target;
    private final Disk disk;
    private final BooleanSupplier cancelled;

    EcDecoder(EcVolume volume, ShardSource source, EcDirectory target, BooleanSupplier cancelled) {
        this.volume = volume;
        this.source = source;
        this.target = target;
        this.disk = target.context().disk();
        this.cancelled = cancelled;
    }

    /**
     * Writes the volume's files without mounting it. The shards are kept.
     *
     * @return the number of live files; if 0, nothing is written
     * @throws IOException on a disk error, an unreadable shard, a corrupt record or cancellation, in which case nothing is written
     */
    long decode() throws IOException {
        long[] live = {0};
        long[] end = {SUPERBLOCK_BYTES};
        volume.forEachRow((_, key, entry) -> {
            if (!IndexEntry.isLive(entry)) return;
            if (!volume.journal().contains(key)) live[0]++;
            end[0] = Math.max(
                    end[0],
                    IndexEntry.offset(entry) + volume.parameters().version().recordBytes(IndexEntry.bodyBytes(entry)));
        });
        if (live[0] == 0) return 0;
        // Use the full length if known, because deletion markers may follow the last live record.
        long datBytes = Math.max(end[0], volume.parameters().datBytes());
        Path work = target.data().resolve("." + volume.name() + ".decoding");
        disk.deleteTree(work);
        disk.createDirectories(work);
        try {
            VolumeFiles files = new VolumeFiles(volume.name(), work, work);
            writeData(files.dat(), datBytes);
            writeIndex(files.idx());
            replayDeletions(files);
            moveIntoPlace(files, new VolumeFiles(volume.name(), target.data(), target.data()));
            return live[0];
        } finally {
            disk.deleteTree(work);
        }
    }

    private void writeData(Path dat, long bytes) throws IOException {
        ByteBuffer window = ByteBuffer.allocateDirect(WINDOW_BYTES);
        try (DiskFile file = disk.open(dat, Open.CREATE_NEW)) {
            file.reserve(bytes);
            for (long at = 0; at < bytes; at += window.limit()) {
                if (cancelled.getAsBoolean()) throw new IOException("decoding of " + volume + " was cancelled");
                window.clear().limit((int) Math.min(WINDOW_BYTES, bytes - at));
                for (StripeLayout.Range range : volume.layout().ranges(at, window.remaining())) {
                    ByteBuffer part = window.slice(window.position(), (int) range.bytes());
                    source.read(range.shard(), range.offset(), part);
                    window.position(window.position() + part.capacity());
                }
                file.write(window.flip(), at);
            }
            file.sync();
        }
    }

    private void writeIndex(Path idx) throws IOException {
        try (DiskFile file = disk.open(idx, Open.CREATE_NEW)) {
            ByteBuffer rows = ByteBuffer.allocateDirect(WINDOW_BYTES);
            long[] written = {0};
            volume.forEachRow((_, key, entry) -> {
                if (!IndexEntry.isLive(entry)) return;
                IndexRow.encode(rows, key, entry);
                if (!rows.hasRemaining()) written[0] += flush(file, rows, written[0]);
            });
            flush(file, rows, written[0]);
            file.sync();
        }
    }

    private static int flush(DiskFile file, ByteBuffer rows, long offset) throws IOException {
        int bytes = rows.flip().remaining();
        file.write(rows, offset);
        rows.clear();
        return bytes;
    }

    private void replayDeletions(VolumeFiles files) throws IOException {
        Volume plain = VolumeOpener.open(target.context(), files)
                .orElseThrow(() -> new IOException(files.dat() + " disappeared during decoding"));
        try {
            if (!plain.readOnly().isWritable()) {
                throw new IOException("decoded " + plain + " is corrupt: "
                        + plain.readOnly().writeRejection().orElse(""));
            }
            for (long key : volume.deletedKeys()) delete(plain, key);
            verify(plain);
        } finally {
            plain.unmount(true);
        }
    }

    static void delete(Volume plain, long key) throws IOException {
        DeleteResult result = plain.delete(new NeedleKey(key), Optional.empty(), Durability.PROCESS_DEATH);
        if (!(result instanceof DeleteResult.Deleted || result instanceof DeleteResult.NotFound)) {
            throw new IOException(
                    "failed to delete key " + Long.toHexString(key) + " from decoded " + plain + ": " + result);
        }
    }

    /** Verifies every live record, because the shards that could repair a corrupt one are deleted after decoding. */
    private void verify(Volume plain) throws IOException {
        volume.forEachRow((_, key, _) -> {
            if (cancelled.getAsBoolean()) throw new IOException("decoding of " + volume + " was cancelled");
            if (!(plain.find(new NeedleKey(key)) instanceof FindResult.Hit hit)) return;
            try (hit) {
                hit.needle().verify();
            } catch (CorruptRecordException e) {
                throw new IOException(
                        "key " + new NeedleKey(key) + " of " + volume
                                + " is corrupt, so nothing was decoded; run ec.scrub, then cluster.check",
                        e);
            }
        });
    }

    /**
     * Moves the files into place. The data file is moved first, which is crash-safe because a data file without an
     * index is never mounted.
     */
    private void moveIntoPlace(VolumeFiles from, VolumeFiles to) throws IOException {
        VolumeInfo info = VolumeInfoFile.read(disk, to.vif()).orElse(VolumeInfo.NONE);
        // Clear the read-only flag that was set for encoding.
        VolumeInfoFile.write(disk, to.vif(), info.withReadOnly(false, false, info.expireAtEpochSeconds()));
        disk.rename(from.dat(), to.dat());
        disk.syncDirectory(target.data());
        disk.rename(from.idx(), to.idx());
        disk.syncDirectory(target.data());
    }
}
