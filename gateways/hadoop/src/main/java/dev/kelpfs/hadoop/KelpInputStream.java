package dev.kelpfs.hadoop;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.fs.BlockPool;
import dev.kelpfs.fs.OpenFile;
import dev.kelpfs.wire.filer.Entry;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.apache.hadoop.fs.ByteBufferPositionedReadable;
import org.apache.hadoop.fs.ByteBufferReadable;
import org.apache.hadoop.fs.CanSetDropBehind;
import org.apache.hadoop.fs.CanSetReadahead;
import org.apache.hadoop.fs.CanUnbuffer;
import org.apache.hadoop.fs.FSExceptionMessages;
import org.apache.hadoop.fs.FSInputStream;
import org.apache.hadoop.fs.FileRange;
import org.apache.hadoop.fs.StreamCapabilities;
import org.apache.hadoop.fs.VectoredReadUtils;
import org.apache.hadoop.fs.impl.CombinedFileRange;
import org.apache.hadoop.fs.statistics.IOStatistics;
import org.apache.hadoop.fs.statistics.IOStatisticsSource;
import org.jspecify.annotations.Nullable;

/**
 * Reads a snapshot of one file, taken when it was opened. Small reads are served from a {@value #BUFFER_BYTES}-byte buffer.
 * Positioned and vectored reads fetch only the requested ranges and run in parallel.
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
    private static final int BUFFER_BYTES = 64 << 10;

    /** Maximum gap between merged ranges. Up to this size, one larger read is cheaper than two requests. */
    private static final int MAX_GAP_BYTES = 64 << 10;

    /** Maximum size of one request for merged ranges. */
    private static final int MAX_MERGED_BYTES = 4 << 20;

    private static final Set<String> RANDOM_POLICIES =
            Set.of("random", "vector", "parquet", "orc", "columnar", "hbase");
    private static final Set<String> OTHER_POLICIES =
            Set.of("adaptive", "default", "sequential", "whole-file", "csv", "json", "avro");

    private final EntryPath path;
    private final Executor threads;
    private final StreamStatistics statistics;

    /** The file for reads at the position, which reads ahead unless access is random. */
    private final OpenFile streamed;

    /** The file for positioned reads. Its monitor guards it. */
    private final OpenFile exact;

    private long position;
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private long bufferStart;
    private volatile boolean closed;

    /**
     * Creates a stream.
     *
     * @param policies the expected access patterns, comma-separated in order of preference; unknown names are ignored
     */
    KelpInputStream(Filer filer, EntryPath path, Entry entry, String policies, StreamStatistics statistics) {
        boolean isRandom = Stream.of(policies.toLowerCase(Locale.ROOT).split(","))
                .map(String::strip)
                .filter(name -> RANDOM_POLICIES.contains(name) || OTHER_POLICIES.contains(name))
                .limit(1)
                .anyMatch(RANDOM_POLICIES::contains);
        this.path = path;
        this.threads = filer.reads();
        this.statistics = statistics;
        this.streamed = filer.open(path, entry, isRandom ? BlockPool.none() : BlockPool.forOneFile());
        this.exact = filer.open(path, entry, BlockPool.none());
    }

    @Override
    public synchronized void seek(long target) throws IOException {
        requireOpen();
        if (target < 0) throw new EOFException(FSExceptionMessages.NEGATIVE_SEEK + " " + target);
        if (target > exact.size()) {
            throw new EOFException(FSExceptionMessages.CANNOT_SEEK_PAST_EOF + " " + target + " of " + exact.size());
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
        return (int) Math.min(Integer.MAX_VALUE, exact.size() - position);
    }

    @Override
    public synchronized int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public synchronized int read(byte[] to, int offset, int length) throws IOException {
        return read(ByteBuffer.wrap(to, offset, length));
    }

    @Override
    public synchronized int read(ByteBuffer to) throws IOException {
        requireOpen();
        if (!to.hasRemaining()) return 0;
        if (position >= exact.size()) return -1;
        boolean isBuffered = position >= bufferStart && position < bufferStart + buffer.limit();
        if (!isBuffered && to.remaining() < BUFFER_BYTES) fillBuffer();
        int count = isBuffered || to.remaining() < BUFFER_BYTES
                ? readBuffer(to)
                : streamed.read(position, to.remaining()).copyTo(to);
        position += count;
        statistics.add(count);
        return count;
    }

    private void fillBuffer() throws IOException {
        // Near the end, buffer the whole tail: many formats have a footer that is read backwards in small pieces.
        long start = Math.max(0, Math.min(position, exact.size() - BUFFER_BYTES));
        ByteBuffer filled = ByteBuffer.allocate((int) Math.min(BUFFER_BYTES, exact.size()));
        streamed.read(start, filled.capacity()).copyTo(filled);
        buffer = filled;
        bufferStart = start;
    }

    private int readBuffer(ByteBuffer to) {
        int from = (int) (position - bufferStart);
        int count = Math.min(to.remaining(), buffer.limit() - from);
        to.put(buffer.array(), from, count);
        return count;
    }

    @Override
    public int read(long from, byte[] to, int offset, int length) throws IOException {
        validatePositionedReadArgs(from, to, offset, length);
        return read(from, ByteBuffer.wrap(to, offset, length));
    }

    @Override
    public int read(long from, ByteBuffer to) throws IOException {
        if (from < 0) throw new EOFException(FSExceptionMessages.NEGATIVE_SEEK + " " + from);
        int count = fetch(from, to);
        statistics.add(count);
        return count == 0 && to.hasRemaining() ? -1 : count;
    }

    /** Fills a buffer, unless the file ends first. */
    private int fetch(long from, ByteBuffer to) throws IOException {
        requireOpen();
        OpenFile.Read read;
        synchronized (exact) {
            read = exact.read(from, to.remaining());
        }
        return read.copyTo(to);
    }

    @Override
    public void readFully(long from, ByteBuffer to) throws IOException {
        read(from, to);
        if (to.hasRemaining()) throw new EOFException(FSExceptionMessages.EOF_IN_READ_FULLY);
    }

    @Override
    public int minSeekForVectorReads() {
        return MAX_GAP_BYTES;
    }

    @Override
    public int maxReadSizeForVectorReads() {
        return MAX_MERGED_BYTES;
    }

    @Override
    public void readVectored(List<? extends FileRange> ranges, IntFunction<ByteBuffer> allocate) throws IOException {
        requireOpen();
        Objects.requireNonNull(allocate, "allocate");
        List<FileRange> sorted = new ArrayList<>(ranges);
        sorted.sort(Comparator.comparingLong(FileRange::getOffset));
        long end = 0;
        for (FileRange range : sorted) {
            if (range.getLength() < 0)
                throw new IllegalArgumentException("range length must not be negative: " + range);
            if (range.getOffset() < 0 || range.getOffset() + range.getLength() > exact.size())
                throw new EOFException(range + " is out of bounds for " + path + " (" + exact.size() + " bytes)");
            if (range.getOffset() < end)
                throw new IllegalArgumentException("ranges overlap at byte " + range.getOffset());
            end = range.getOffset() + range.getLength();
            range.setData(new CompletableFuture<>());
        }
        for (CombinedFileRange merged :
                VectoredReadUtils.mergeSortedRanges(sorted, 1, MAX_GAP_BYTES, MAX_MERGED_BYTES)) {
            threads.execute(() -> complete(merged, allocate));
            statistics.add(merged.getLength());
        }
    }

    private void complete(CombinedFileRange merged, IntFunction<ByteBuffer> allocate) {
        try {
            ByteBuffer bytes = ByteBuffer.allocate(merged.getLength());
            fetch(merged.getOffset(), bytes);
            for (FileRange range : merged.getUnderlying()) {
                ByteBuffer part = bytes.slice((int) (range.getOffset() - merged.getOffset()), range.getLength());
                range.getData()
                        .complete(allocate.apply(range.getLength()).put(part).flip());
            }
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            // Fail the futures so that the caller does not wait forever, even if buffer allocation runs out of memory.
            merged.getUnderlying().forEach(range -> range.getData().completeExceptionally(e));
        }
    }

    /** Releases the buffers. The next read allocates them again. */
    @Override
    public synchronized void unbuffer() {
        buffer = ByteBuffer.allocate(0);
        streamed.close();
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
    public synchronized void close() {
        closed = true;
        unbuffer();
    }

    private void requireOpen() throws IOException {
        if (closed) throw new IOException(path + ": " + FSExceptionMessages.STREAM_IS_CLOSED);
    }
}
