package dev.kelpfs.hadoop;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.IntFunction;
import org.apache.hadoop.fs.ByteBufferPositionedReadable;
import org.apache.hadoop.fs.ByteBufferReadable;
import org.apache.hadoop.fs.CanSetDropBehind;
import org.apache.hadoop.fs.CanSetReadahead;
import org.apache.hadoop.fs.CanUnbuffer;
import org.apache.hadoop.fs.FSExceptionMessages;
import org.apache.hadoop.fs.FSInputStream;
import org.apache.hadoop.fs.FileRange;
import org.apache.hadoop.fs.StreamCapabilities;
import org.apache.hadoop.fs.statistics.IOStatistics;
import org.apache.hadoop.fs.statistics.IOStatisticsSource;
import org.jspecify.annotations.Nullable;

/**
 * Reads a snapshot of one file, taken when it was opened. Small reads are served from a {@value #BLOCK_BYTES}-byte
 * buffer, and sequential reads use a stream with read-ahead. Positioned reads fetch only the requested range and run in
 * parallel.
 *
 * <p>Thread-safe.
 */
final class KelpInputStream extends FSInputStream
        implements ByteBufferReadable,
                ByteBufferPositionedReadable,
                CanUnbuffer,
                CanSetReadahead,
                CanSetDropBehind,
                StreamCapabilities,
                IOStatisticsSource {
    static final int BLOCK_BYTES = 64 << 10;

    /**
     * Maximum forward seek that reuses the open stream. Up to this distance, skipping bytes is cheaper than a new
     * request.
     */
    private static final int MAX_SKIP_BYTES = 256 << 10;

    private final OpenedFile file;
    private final ReadPolicy policy;
    private final StreamStatistics statistics;
    private long position;
    /** End offset of the last read, or -1 before the first. */
    private long lastEnd = -1;

    private volatile Block block = Block.NONE;
    private @Nullable InputStream ahead;
    private long aheadPosition;
    private volatile boolean closed;

    /** A buffered range of the file. */
    private record Block(long start, byte[] bytes) {
        static final Block NONE = new Block(0, new byte[0]);

        int read(long position, byte[] to, int offset, int length) {
            long from = position - start;
            if (from < 0 || from >= bytes.length) return 0;
            int count = (int) Math.min(length, bytes.length - from);
            System.arraycopy(bytes, (int) from, to, offset, count);
            return count;
        }
    }

    KelpInputStream(OpenedFile file, ReadPolicy policy, StreamStatistics statistics) {
        this.file = file;
        this.policy = policy;
        this.statistics = statistics;
    }

    @Override
    public synchronized void seek(long target) throws IOException {
        requireOpen();
        if (target < 0) throw new EOFException(FSExceptionMessages.NEGATIVE_SEEK + " " + target);
        if (target > file.length()) {
            throw new EOFException(FSExceptionMessages.CANNOT_SEEK_PAST_EOF + " " + target + " of " + file.length());
        }
        position = target;
    }

    @Override
    public synchronized long getPos() {
        return position;
    }

    /** Returns false, because every read already tries all replicas. */
    @Override
    public boolean seekToNewSource(long target) {
        return false;
    }

    @Override
    public synchronized int available() throws IOException {
        requireOpen();
        return (int) Math.min(Integer.MAX_VALUE, file.length() - position);
    }

    @Override
    public synchronized int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public synchronized int read(byte[] to, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, to.length);
        requireOpen();
        if (length == 0) return 0;
        if (position >= file.length()) return -1;
        int count = block.read(position, to, offset, length);
        if (count == 0) count = fetch(to, offset, length);
        position += count;
        lastEnd = position;
        statistics.add(count);
        return count;
    }

    private int fetch(byte[] to, int offset, int length) throws IOException {
        InputStream stream = streamAt(position);
        if (stream == null) {
            if (length >= BLOCK_BYTES) return file.read(position, to, offset, length);
            // Near the end of the file, buffer the whole last block: many formats have a footer index that is read
            // backwards in small pieces.
            long start = Math.max(0, Math.min(position, file.length() - BLOCK_BYTES));
            byte[] bytes = new byte[(int) Math.min(BLOCK_BYTES, file.length() - start)];
            file.readFully(start, bytes, 0, bytes.length);
            block = new Block(start, bytes);
            return block.read(position, to, offset, length);
        }
        if (length >= BLOCK_BYTES) {
            int count = stream.read(to, offset, length);
            if (count < 0)
                throw new EOFException(file + " ended unexpectedly at byte " + position + " of " + file.length());
            aheadPosition += count;
            return count;
        }
        byte[] bytes = stream.readNBytes((int) Math.min(BLOCK_BYTES, file.length() - position));
        if (bytes.length == 0)
            throw new EOFException(file + " ended unexpectedly at byte " + position + " of " + file.length());
        block = new Block(position, bytes);
        aheadPosition += bytes.length;
        return block.read(position, to, offset, length);
    }

    /** Returns the read-ahead stream positioned at the target, or null if the reads are not sequential. */
    private @Nullable InputStream streamAt(long target) throws IOException {
        if (ahead != null && target >= aheadPosition && target - aheadPosition <= MAX_SKIP_BYTES) {
            ahead.skipNBytes(target - aheadPosition);
            aheadPosition = target;
            return ahead;
        }
        closeAhead();
        boolean isSequential = policy == ReadPolicy.SEQUENTIAL || (policy == ReadPolicy.ADAPTIVE && target == lastEnd);
        if (!isSequential || file.length() - target <= BLOCK_BYTES) return null;
        ahead = file.open(target, file.length() - target);
        aheadPosition = target;
        return ahead;
    }

    private void closeAhead() throws IOException {
        InputStream stream = ahead;
        ahead = null;
        if (stream != null) stream.close();
    }

    @Override
    public int read(long from, byte[] to, int offset, int length) throws IOException {
        validatePositionedReadArgs(from, to, offset, length);
        requireOpen();
        if (length == 0) return 0;
        if (from >= file.length()) return -1;
        int count = block.read(from, to, offset, length);
        if (count == 0) count = file.read(from, to, offset, length);
        statistics.add(count);
        return count;
    }

    @Override
    public synchronized int read(ByteBuffer to) throws IOException {
        if (!to.hasRemaining()) return 0;
        if (to.hasArray()) {
            int count = read(to.array(), to.arrayOffset() + to.position(), to.remaining());
            if (count > 0) to.position(to.position() + count);
            return count;
        }
        byte[] bytes = new byte[Math.min(to.remaining(), MergedRange.MAX_BYTES)];
        int count = read(bytes, 0, bytes.length);
        if (count > 0) to.put(bytes, 0, count);
        return count;
    }

    @Override
    public int read(long from, ByteBuffer to) throws IOException {
        byte[] bytes = new byte[Math.min(to.remaining(), MergedRange.MAX_BYTES)];
        int count = read(from, bytes, 0, bytes.length);
        if (count > 0) to.put(bytes, 0, count);
        return count;
    }

    @Override
    public void readFully(long from, ByteBuffer to) throws IOException {
        long next = from;
        while (to.hasRemaining()) {
            int count = read(next, to);
            if (count < 0) throw new EOFException(FSExceptionMessages.EOF_IN_READ_FULLY);
            next += count;
        }
    }

    @Override
    public int minSeekForVectorReads() {
        return MergedRange.MAX_GAP_BYTES;
    }

    @Override
    public int maxReadSizeForVectorReads() {
        return MergedRange.MAX_BYTES;
    }

    @Override
    public void readVectored(List<? extends FileRange> ranges, IntFunction<ByteBuffer> allocate) throws IOException {
        requireOpen();
        Objects.requireNonNull(allocate, "allocate");
        for (FileRange range : ranges) {
            if (range.getLength() < 0)
                throw new IllegalArgumentException("range length must not be negative: " + range);
            if (range.getOffset() < 0 || range.getOffset() + range.getLength() > file.length()) {
                throw new EOFException(range + " is out of bounds for " + file + " (" + file.length() + " bytes)");
            }
        }
        statistics.add(VectoredRead.start(file, ranges, allocate, this::requireOpen));
    }

    /** Releases buffers and connections. The next read reacquires them. */
    @Override
    public synchronized void unbuffer() {
        block = Block.NONE;
        try {
            closeAhead();
        } catch (IOException ignored) {
            // Closing a read-only stream cannot lose data.
        }
    }

    /** Ignored, because read-ahead adapts to the access pattern. */
    @Override
    public void setReadahead(@Nullable Long bytes) {}

    /** Ignored, because data is not cached after a read. */
    @Override
    public void setDropBehind(@Nullable Boolean drops) {}

    @Override
    public boolean hasCapability(String capability) {
        return switch (capability.toLowerCase(Locale.ROOT)) {
            case StreamCapabilities.READAHEAD,
                    StreamCapabilities.DROPBEHIND,
                    StreamCapabilities.UNBUFFER,
                    StreamCapabilities.READBYTEBUFFER,
                    StreamCapabilities.PREADBYTEBUFFER,
                    StreamCapabilities.VECTOREDIO,
                    StreamCapabilities.IOSTATISTICS -> true;
            default -> false;
        };
    }

    @Override
    public IOStatistics getIOStatistics() {
        return statistics.own();
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        block = Block.NONE;
        closeAhead();
    }

    private void requireOpen() throws IOException {
        if (closed) throw new IOException(file + ": " + FSExceptionMessages.STREAM_IS_CLOSED);
    }
}
