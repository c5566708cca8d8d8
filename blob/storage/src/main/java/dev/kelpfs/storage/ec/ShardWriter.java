package dev.kelpfs.storage.ec;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Writes a shard sequentially under a temporary name, computing its checksums along the way. Not thread-safe. */
final class ShardWriter implements Closeable {
    private final Disk disk;
    private final Path path;
    private final Path staged;
    private final DiskFile file;
    private final BlockChecksums checksums;
    private long written;
    private boolean installed;

    /**
     * Creates the temporary file.
     *
     * @param bytes the final length of the shard
     */
    ShardWriter(Disk disk, Path path, long bytes, int blockBytes) throws IOException {
        this.disk = disk;
        this.path = path;
        this.staged = EcFiles.staged(path);
        this.checksums = new BlockChecksums(bytes, blockBytes);
        disk.delete(staged);
        this.file = disk.open(staged, Open.CREATE_NEW);
        file.reserve(bytes);
    }

    void write(byte[] source, int bytes) throws IOException {
        checksums.add(source, bytes);
        file.write(ByteBuffer.wrap(source, 0, bytes), written);
        written += bytes;
    }

    /** Returns the checksums of all blocks. Call after everything has been written. */
    int[] checksums() {
        return checksums.all();
    }

    void sync() throws IOException {
        file.sync();
    }

    /** Renames the shard to its final name, replacing any existing file. The caller must sync the directory. */
    void install() throws IOException {
        disk.rename(staged, path);
        installed = true;
    }

    /** Closes the file, and deletes it unless {@link #install} was called. */
    @Override
    public void close() throws IOException {
        file.close();
        if (!installed) disk.delete(staged);
    }
}
