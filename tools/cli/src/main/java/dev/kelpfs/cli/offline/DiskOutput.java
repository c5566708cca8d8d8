package dev.kelpfs.cli.offline;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Writes a file as {@code <name>.part}, and renames it to its final name only once it is complete and synced. */
final class DiskOutput extends OutputStream {
    private static final int BUFFER_BYTES = 1 << 18;

    private final Disk disk;
    private final Path target;
    private final Path part;
    private final DiskFile file;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private long written;
    private boolean complete;

    DiskOutput(Disk disk, Path target) throws IOException {
        this.disk = disk;
        this.target = target;
        this.part = target.resolveSibling(target.getFileName() + ".part");
        disk.delete(part);
        this.file = disk.open(part, Open.CREATE_NEW);
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        int at = from;
        int end = from + length;
        while (at < end) {
            if (!buffer.hasRemaining()) flushBuffer();
            int count = Math.min(buffer.remaining(), end - at);
            buffer.put(bytes, at, count);
            at += count;
        }
    }

    private void flushBuffer() throws IOException {
        int bytes = buffer.flip().remaining();
        if (bytes > 0) file.write(buffer, written);
        written += bytes;
        buffer.clear();
    }

    /** Syncs the file and renames it to its final name, replacing any existing file. */
    void complete() throws IOException {
        flushBuffer();
        file.sync();
        file.close();
        disk.rename(part, target);
        Path directory = target.getParent();
        disk.syncDirectory(directory == null ? Path.of(".") : directory);
        complete = true;
    }

    /** Deletes the partial file unless {@link #complete} was called. */
    @Override
    public void close() throws IOException {
        if (complete) return;
        file.close();
        disk.delete(part);
    }
}
