package dev.kelpfs.volume.file;

import dev.kelpfs.http.BodySink;
import dev.kelpfs.http.FileBytes;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.volume.BlockChecksumCache;
import dev.kelpfs.storage.volume.FoundNeedle;
import dev.kelpfs.storage.volume.VerifiedData;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Streams the data of a record that is too large to hold in memory. Every byte is verified before it is sent; see {@link
 * VerifiedData}. Blocks that have become unreadable since the record was verified are taken from elsewhere.
 */
final class NeedleStream implements NeedleContent {
    private static final int PIECE_BYTES = 256 << 10;
    /** Heap buffer size of an open stream. */
    private static final int STREAM_BYTES = 32 << 10;

    /** Minimum size for using {@code sendfile}, which is slower for smaller data. */
    private static final int MIN_SENDFILE_BYTES = 256 << 10;

    private static final int SENDFILE_PIECE_BYTES = 512 << 10;

    /**
     * Limits the buffers that readers use outside the disk threads. Any number of virtual threads can be suspended in
     * the allocator while they hold one.
     */
    private static final Semaphore INLINE_WINDOWS =
            new Semaphore(2 * Runtime.getRuntime().availableProcessors());

    private final FoundNeedle needle;
    private final VerifiedData data;
    private final Recovery recovery;
    private final DiskThreadPool disk;
    private final ByteBufAllocator buffers;

    private final Runnable onClose;

    /**
     * The needle's reference count: one for this stream until it is closed, plus one for each piece that the kernel has
     * not yet sent.
     */
    private final AtomicInteger refCount = new AtomicInteger(1);

    private boolean closed;

    /** Supplies the blocks that cannot be read from the record itself. */
    interface Recovery {
        /**
         * Reads whole blocks from another replica or from other shards. Called on the reader's thread; may block.
         *
         * @param blocks to be filled from index 0 to its limit
         * @param failure why the blocks are needed
         * @return false if no intact copy is available
         */
        boolean read(VerifiedData data, ByteBuffer blocks, long start, IOException failure) throws IOException;
    }

    /**
     * Reads the record's metadata and creates the stream; may block.
     *
     * @param onClose called once by {@link #close}
     */
    NeedleStream(
            FoundNeedle needle,
            BlockChecksumCache checksums,
            Recovery recovery,
            DiskThreadPool disk,
            ByteBufAllocator buffers,
            Runnable onClose)
            throws IOException {
        this.onClose = onClose;
        this.needle = needle;
        this.data = disk.call(() -> needle.data(checksums));
        this.recovery = recovery;
        this.disk = disk;
        this.buffers = buffers;
    }

    @Override
    public NeedleMetadata metadata() {
        return data.metadata();
    }

    @Override
    public long bytes() {
        return metadata().dataBytes();
    }

    @Override
    public byte[] peek(long from, int count) throws IOException {
        byte[] start = new byte[(int) Math.min(count, bytes() - from)];
        read(from, start, 0, start.length);
        return start;
    }

    @Override
    public void writeTo(BodySink sink, long from, long count) throws IOException, InterruptedException {
        if (count >= MIN_SENDFILE_BYTES && sink.acceptsFiles() && needle.canSend()) send(sink, from, from + count);
        else copy(sink, from, from + count);
    }

    /**
     * Sends the data in pieces with {@code sendfile}. Each piece is read first, to verify it and to load it into the
     * page cache so that the event loop does not wait for the disk. The buffer is small enough to fit in the CPU cache.
     */
    private void send(BodySink sink, long from, long end) throws IOException, InterruptedException {
        verify();
        for (long at = from; at < end; ) {
            long start = at;
            long stop = pieceEnd(start, SENDFILE_PIECE_BYTES, end);
            if (isCachedAndIntact(start, stop) || disk.call(() -> isIntact(start, stop, false))) {
                refCount.incrementAndGet();
                sink.write(new Piece(start, (int) (stop - start)));
            } else {
                copy(sink, start, stop);
            }
            at = stop;
        }
    }

    private boolean isCachedAndIntact(long from, long end) {
        if (!INLINE_WINDOWS.tryAcquire()) return false;
        try {
            return isIntact(from, end, true);
        } finally {
            INLINE_WINDOWS.release();
        }
    }

    /**
     * Reads a piece into a pooled buffer, which is released before this thread waits for the client.
     *
     * @param cachedOnly return false instead of waiting for the disk
     */
    private boolean isIntact(long from, long end, boolean cachedOnly) {
        ByteBuf window = buffers.directBuffer(PIECE_BYTES, PIECE_BYTES);
        try {
            long stop = data.blockEnd(end);
            for (long at = VerifiedData.blockStart(from); at < stop; at += PIECE_BYTES) {
                ByteBuffer blocks = window.nioBuffer(0, (int) Math.min(PIECE_BYTES, stop - at))
                        .slice();
                if (!cachedOnly) data.read(blocks, at);
                else if (!data.readBlocksNow(blocks, at)) return false;
            }
            return true;
        } catch (IOException e) {
            // The copying path reads the piece again, and then reports and recovers from the failure.
            return false;
        } finally {
            window.release();
        }
    }

    /** Returns where a piece ends: at a block boundary if more follows, so that no block is read twice. */
    private static long pieceEnd(long from, int maxBytes, long end) {
        if (end - from <= maxBytes) return end;
        long boundary = VerifiedData.blockStart(from + maxBytes);
        return boundary > from ? boundary : from + maxBytes;
    }

    /** A range of the record's data to be sent with {@code sendfile}. */
    private final class Piece implements FileBytes {
        private final long start;
        private final int count;

        Piece(long start, int count) {
            this.start = start;
            this.count = count;
        }

        @Override
        public long count() {
            return count;
        }

        @Override
        public long sendTo(int socket, long from) throws IOException {
            return needle.sendData(socket, start + from, count - from);
        }

        @Override
        public int read(ByteBuffer target, long from) throws IOException {
            int bytes = target.remaining();
            data.read(target, start + from);
            return bytes;
        }

        @Override
        public void release() {
            releaseReference();
        }
    }

    private void copy(BodySink sink, long from, long end) throws IOException, InterruptedException {
        for (long at = from; at < end; ) {
            long stop = pieceEnd(at, sink.pieceBytes(), end);
            sink.write(piece(at, stop));
            at = stop;
        }
    }

    @Override
    public void verify() throws IOException {
        while (!data.isVerified()) disk.call(this::verifyNext);
    }

    /** Takes its buffer on the disk thread, so that the readers that are waiting for the disk hold none. */
    private boolean verifyNext() throws IOException {
        ByteBuf window = buffers.directBuffer(PIECE_BYTES, PIECE_BYTES);
        try {
            return data.verifyNext(window.nioBuffer(0, PIECE_BYTES).slice());
        } finally {
            window.release();
        }
    }

    /** Returns a buffer whose readable bytes are the verified range. */
    private ByteBuf piece(long from, long end) throws IOException {
        verify();
        long start = VerifiedData.blockStart(from);
        int bytes = (int) (data.blockEnd(end) - start);
        ByteBuf piece = buffers.directBuffer(bytes, bytes);
        boolean read = false;
        try {
            readBlocks(piece.nioBuffer(0, bytes).slice(), start);
            read = true;
            return piece.setIndex((int) (from - start), (int) (end - start));
        } finally {
            if (!read) piece.release();
        }
    }

    private void readBlocks(ByteBuffer blocks, long start) throws IOException {
        try {
            // Handing a read to a disk thread and back costs as much as copying the blocks from the page cache.
            if (data.readBlocksNow(blocks.slice(), start)) return;
            disk.call(() -> {
                data.read(blocks, start);
                return blocks;
            });
        } catch (IOException e) {
            if (!recovery.read(data, blocks, start, e)) throw e;
        }
    }

    private void read(long from, byte[] target, int offset, int count) throws IOException {
        if (count == 0) return;
        ByteBuf piece = piece(from, from + count);
        piece.readBytes(target, offset, count);
        piece.release();
    }

    @Override
    public InputStream open(long from) {
        return new InputStream() {
            private ByteBuffer window = ByteBuffer.allocate(0);
            private long next = from;

            @Override
            public int read() throws IOException {
                return fill() ? window.get() & 0xff : -1;
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                if (length == 0) return 0;
                if (!window.hasRemaining() && length >= STREAM_BYTES && next < bytes())
                    return readNext(target, offset, Math.min(length, PIECE_BYTES));
                if (!fill()) return -1;
                int count = Math.min(length, window.remaining());
                window.get(target, offset, count);
                return count;
            }

            @Override
            public int available() {
                return (int) Math.min(Integer.MAX_VALUE, window.remaining() + bytes() - next);
            }

            private boolean fill() throws IOException {
                if (window.hasRemaining()) return true;
                if (next >= bytes()) return false;
                if (window.capacity() == 0)
                    window = ByteBuffer.allocate(STREAM_BYTES).limit(0);
                int count = readNext(window.array(), 0, STREAM_BYTES);
                window.clear().limit(count);
                return true;
            }

            private int readNext(byte[] target, int offset, int maxBytes) throws IOException {
                int count = (int) (pieceEnd(next, maxBytes, bytes()) - next);
                NeedleStream.this.read(next, target, offset, count);
                next += count;
                return count;
            }
        };
    }

    @Override
    public void close() {
        if (closed) return;
        closed = true;
        releaseReference();
    }

    private void releaseReference() {
        if (refCount.decrementAndGet() > 0) return;
        needle.close();
        onClose.run();
    }
}
