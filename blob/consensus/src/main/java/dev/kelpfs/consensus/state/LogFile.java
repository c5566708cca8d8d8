package dev.kelpfs.consensus.state;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * A standalone master's log file: a header followed by {@link LogBatch}es. Big-endian header:
 *
 * <pre>
 *  0  8 bytes  "KELPMLOG"
 *  8  u32      format version, 1
 * 12  u64      index of the first command in this file
 * 20  u32      CRC-32C of bytes 0 to 19
 * </pre>
 *
 * <p>A new log is written under a temporary name and renamed once its header is durable, so a header is never
 * incomplete. Not thread-safe.
 */
final class LogFile implements Closeable {
    static final int HEADER_BYTES = 24;

    private static final long MAGIC = 0x4B454C504D4C4F47L;
    private static final int VERSION = 1;
    private static final int CRC_AT = 20;
    /**
     * Maximum size of a log file that can be read. A valid log never gets this large, because it is compacted into a
     * snapshot long before.
     */
    private static final long MAX_BYTES = 1L << 30;

    private final DiskFile file;
    private long bytes;

    private LogFile(DiskFile file, long bytes) {
        this.file = file;
        this.bytes = bytes;
    }

    /** An open log and its content. {@code tailTruncated} is true if a torn write was removed from its end. */
    record Opened(LogFile log, long firstIndex, List<LogBatch> batches, boolean tailTruncated) {}

    /** Creates an empty log starting at the given index, atomically replacing any existing log. */
    static LogFile create(Disk disk, Path path, long firstIndex) throws IOException {
        Path temporary = path.resolveSibling(path.getFileName() + ".tmp");
        disk.delete(temporary);
        DiskFile file = disk.open(temporary, Disk.Open.CREATE_NEW);
        try {
            file.write(header(firstIndex), 0);
            file.sync();
            disk.rename(temporary, path);
            disk.syncDirectory(Objects.requireNonNull(path.getParent()));
        } catch (IOException | RuntimeException e) {
            closeAfter(file, e);
            throw e;
        }
        return new LogFile(file, HEADER_BYTES);
    }

    /**
     * Opens and fully verifies a log, truncating a torn write at its end.
     *
     * @throws CorruptStateException if it is corrupt in a way that a torn write cannot explain
     */
    static Opened open(Disk disk, Path path) throws IOException {
        DiskFile file = disk.open(path, Disk.Open.READ_WRITE);
        try {
            ByteBuffer content = readAll(file, path);
            long firstIndex = firstIndexOf(content, path);
            List<LogBatch> batches = new ArrayList<>();
            int at = HEADER_BYTES;
            long expected = firstIndex;
            while (at < content.limit()) {
                Optional<LogBatch> batch = LogBatch.decode(content, at);
                if (batch.isEmpty()) break;
                if (batch.get().firstIndex() != expected) {
                    throw new CorruptStateException(
                            path,
                            at,
                            "expected command " + expected + ", found command "
                                    + batch.get().firstIndex());
                }
                batches.add(batch.get());
                expected += batch.get().commands().size();
                at += LogBatch.bytesAt(content, at);
            }
            boolean truncated = at < content.limit();
            if (truncated) truncateTail(file, path, content, at);
            return new Opened(new LogFile(file, at), firstIndex, batches, truncated);
        } catch (IOException | RuntimeException e) {
            closeAfter(file, e);
            throw e;
        }
    }

    private static void truncateTail(DiskFile file, Path path, ByteBuffer content, int at) throws IOException {
        if (LogBatch.anyAfter(content, at))
            throw new CorruptStateException(path, at, "unreadable commands are followed by intact ones");
        file.truncate(at);
        file.sync();
    }

    /** Appends a batch and syncs. After a failure the file's content is unknown, so the caller must close it. */
    void append(LogBatch batch) throws IOException {
        ByteBuffer encoded = batch.encode();
        int length = encoded.remaining();
        file.write(encoded, bytes);
        file.sync();
        bytes += length;
    }

    /** Returns the file size. */
    long bytes() {
        return bytes;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private static ByteBuffer header(long firstIndex) {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
        header.putLong(MAGIC).putInt(VERSION).putLong(firstIndex).putInt(crcOfHeader(header));
        return header.flip();
    }

    private static long firstIndexOf(ByteBuffer content, Path path) throws IOException {
        if (content.limit() < HEADER_BYTES || content.getLong(0) != MAGIC) {
            throw new CorruptStateException(path, 0, "this is not a Kelp master log");
        }
        if (content.getInt(CRC_AT) != crcOfHeader(content))
            throw new CorruptStateException(path, 0, "header checksum mismatch");
        if (content.getInt(8) != VERSION) {
            throw new IOException(path + " has format " + content.getInt(8) + ", but this release reads format "
                    + VERSION + "; run the release that wrote it, or a newer one");
        }
        return content.getLong(12);
    }

    private static int crcOfHeader(ByteBuffer content) {
        CRC32C crc = new CRC32C();
        crc.update(content.slice(0, CRC_AT));
        return (int) crc.getValue();
    }

    static ByteBuffer readAll(DiskFile file, Path path) throws IOException {
        long size = file.size();
        if (size > MAX_BYTES)
            throw new CorruptStateException(
                    path, MAX_BYTES, "its size of " + size + " bytes exceeds the maximum for a valid state file");
        ByteBuffer content = ByteBuffer.allocate((int) size);
        if (!file.fill(content, 0)) throw new CorruptStateException(path, content.position(), "unexpected end of file");
        return content.flip();
    }

    static void closeAfter(Closeable file, Exception failed) {
        try {
            file.close();
        } catch (IOException e) {
            failed.addSuppressed(e);
        }
    }
}
