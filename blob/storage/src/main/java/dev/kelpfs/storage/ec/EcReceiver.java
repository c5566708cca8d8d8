package dev.kelpfs.storage.ec;

import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.CodingInfo;
import dev.kelpfs.storage.files.VolumeInfo;
import dev.kelpfs.storage.files.VolumeInfoFile;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Copies an erasure-coded volume's files from another server into one directory. Shards are verified against the
 * encoder's checksums before being renamed into place, and deletions are merged into the local journal. Not
 * thread-safe.
 */
final class EcReceiver {
    private static final int MAX_SMALL_BYTES = 64 << 20;

    private static final AtomicLong FETCHES = new AtomicLong();

    private final Disk disk;
    private final EcFiles files;
    private final EcFileSource source;

    EcReceiver(Disk disk, EcFiles files, EcFileSource source) {
        this.disk = disk;
        this.files = files;
        this.source = source;
    }

    /**
     * Copies the volume info file, which identifies the encoder run.
     *
     * @param plain a mounted volume of the same name in this directory, whose flags are preserved
     */
    void info(Optional<Volume> plain) throws IOException {
        Optional<byte[]> content = fetchSmallFile(".vif");
        if (content.isEmpty()) return;
        VolumeInfo info = VolumeInfoFile.parse(content.get(), files.vif());
        CodingInfo coding = info.coding();
        if (plain.isPresent() && coding != null) {
            // A writable replica that names an encoder run is taken for its successor.
            if (plain.get().readOnly().isWritable()) plain.get().markReadOnly(true, true);
            plain.get().markEncoded(coding, info.datFileBytes());
        } else if (plain.isEmpty()) {
            VolumeInfoFile.write(disk, files.vif(), info.withReadOnly(false, false, info.expireAtEpochSeconds()));
        }
    }

    /**
     * Copies the index.
     *
     * @throws IOException if the source has none
     */
    void index() throws IOException {
        Path staged = EcFiles.staged(files.ecx());
        if (!stage(".ecx", staged)) throw new IOException("source server has no index for volume " + files.name());
        disk.rename(staged, files.ecx());
        disk.syncDirectory(files.data());
    }

    /** Fetches the source's deletion journal and returns the deleted keys. */
    long[] deletions() throws IOException {
        ByteBuffer keys = ByteBuffer.wrap(fetchSmallFile(".ecj").orElse(new byte[0]));
        long[] deleted = new long[keys.remaining() / Long.BYTES];
        keys.asLongBuffer().get(deleted);
        return deleted;
    }

    /** Returns the source's volume info, which names the encoder run that generated its shards. */
    VolumeInfo sourceInfo() throws IOException {
        Optional<byte[]> content = fetchSmallFile(".vif");
        return content.isEmpty() ? VolumeInfo.NONE : VolumeInfoFile.parse(content.get(), files.vif());
    }

    void checksums() throws IOException {
        Optional<byte[]> content = fetchSmallFile(".ecsum");
        if (content.isPresent()) StagedFile.write(disk, files.ecsum(), ByteBuffer.wrap(content.get()));
    }

    /**
     * Copies and verifies a shard.
     *
     * @throws IOException if the source does not have the shard, or the copy is corrupt
     */
    void shard(int number, ShardRatio ratio) throws IOException {
        Path path = files.shard(number);
        Path staged = EcFiles.staged(path);
        String suffix =
                path.getFileName().toString().substring(files.name().toString().length());
        if (!stage(suffix, staged))
            throw new IOException("source server has no shard " + number + " of volume " + files.name());
        boolean installed = false;
        try {
            verify(staged, number, ratio);
            disk.rename(staged, path);
            disk.syncDirectory(files.data());
            installed = true;
        } finally {
            if (!installed) disk.delete(staged);
        }
    }

    private void verify(Path staged, int number, ShardRatio ratio) throws IOException {
        Optional<ShardChecksums> expected = ShardChecksums.read(disk, files.ecsum(), ratio);
        if (expected.isEmpty()) return;
        try (DiskFile file = disk.open(staged, Open.READ)) {
            if (file.size() == expected.get().shardBytes()
                    && Arrays.equals(
                            BlockChecksums.of(file, expected.get().blockBytes()),
                            expected.get().shards().get(number))) return;
        }
        throw new IOException("checksum mismatch in shard " + number + " of volume " + files.name()
                + "; the shard is corrupt on the source server");
    }

    private Optional<byte[]> fetchSmallFile(String suffix) throws IOException {
        // The name must be unique, because files from several servers may be received concurrently.
        Path staged = EcFiles.staged(files.data().resolve(files.name() + suffix + "." + FETCHES.incrementAndGet()));
        if (!stage(suffix, staged)) return Optional.empty();
        try (DiskFile file = disk.open(staged, Open.READ)) {
            if (file.size() > MAX_SMALL_BYTES) {
                throw new IOException(files.name() + suffix + " is unexpectedly large: " + file.size() + " bytes");
            }
            ByteBuffer content = ByteBuffer.allocate((int) file.size());
            while (content.hasRemaining()) {
                if (file.read(content, content.position()) < 0) break;
            }
            return Optional.of(content.array());
        } finally {
            disk.delete(staged);
        }
    }

    private boolean stage(String suffix, Path staged) throws IOException {
        disk.delete(staged);
        return source.copy(suffix, staged);
    }
}
