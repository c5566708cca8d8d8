package dev.kelpfs.volume.file;

import dev.kelpfs.http.BodySink;
import dev.kelpfs.http.FileBytes;
import dev.kelpfs.storage.needle.NeedleChecksum;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.volume.FoundNeedle;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Streams the data of a record that is too large to hold in memory. When the whole record is sent, its checksum is
 * computed on the fly. On a mismatch, the last piece is withheld and the connection is closed, so that a client never
 * mistakes corrupt data for a complete response.
 */
final class NeedleStream implements NeedleContent {
    private static final int PIECE_BYTES = 256 << 10;
    /** Heap buffer size of an open stream. */
    private static final int STREAM_BYTES = 32 << 10;

    /** Minimum size for using {@code sendfile}, which is slower for smaller data. */
    private static final int MIN_SENDFILE_BYTES = 256 << 10;

    private static final int SENDFILE_PIECE_BYTES = 512 << 10;

    private final FoundNeedle needle;
    private final NeedleMetadata metadata;
    private final DiskThreadPool disk;
    private final ByteBufAllocator buffers;

    private final Runnable onClose;

    /**
     * The needle's reference count: one for this stream until it is closed, plus one for each piece that the kernel has
     * not yet sent.
     */
    private final AtomicInteger refCount = new AtomicInteger(1);

    private boolean closed;

    /**
     * Creates the stream.
     *
     * @param onClose called once by {@link #close}
     */
    NeedleStream(
            FoundNeedle needle,
            NeedleMetadata metadata,
            DiskThreadPool disk,
            ByteBufAllocator buffers,
            Runnable onClose) {
        this.onClose = onClose;
        this.needle = needle;
        this.metadata = metadata;
        this.disk = disk;
        this.buffers = buffers;
    }

    @Override
    public NeedleMetadata metadata() {
        return metadata;
    }

    @Override
    public long bytes() {
        return metadata.dataBytes();
    }

    @Override
    public byte[] peek(long from, int count) throws IOException {
        byte[] start = new byte[(int) Math.min(count, bytes() - from)];
        try (InputStream in = open(from)) {
            int bytesRead = in.readNBytes(start, 0, start.length);
            if (bytesRead < start.length) throw new IOException("unexpected end of data after " + bytesRead + " bytes");
        }
        return start;
    }

    @Override
    public void writeTo(BodySink sink, long from, long count) throws IOException, InterruptedException {
        CRC32C crc = from == 0 && count == bytes() ? new CRC32C() : null;
        if (count >= MIN_SENDFILE_BYTES && sink.acceptsFiles() && needle.canSend()) send(sink, from, count, crc);
        else copy(sink, from, count, crc);
    }

    /**
     * Sends the data in pieces with {@code sendfile}. Each piece is read first, to compute the checksum and to load it
     * into the page cache so that the event loop does not wait for the disk. The buffer is small enough to fit in the
     * CPU cache.
     */
    private void send(BodySink sink, long from, long count, @Nullable CRC32C crc)
            throws IOException, InterruptedException {
        long end = from + count;
        for (long at = from; at < end; ) {
            long start = at;
            int bytes = (int) Math.min(SENDFILE_PIECE_BYTES, end - at);
            disk.call(() -> readAhead(start, bytes, crc));
            at += bytes;
            if (crc != null && at == end) check(crc);
            refCount.incrementAndGet();
            sink.write(new Piece(start, bytes));
        }
    }

    /** Reads a piece into a pooled buffer, which is released before this thread waits for the client. */
    private int readAhead(long from, int bytes, @Nullable CRC32C crc) throws IOException {
        ByteBuf window = buffers.directBuffer(PIECE_BYTES, PIECE_BYTES);
        try {
            for (int done = 0; done < bytes; ) {
                ByteBuffer part = window.nioBuffer(0, Math.min(PIECE_BYTES, bytes - done));
                done += needle.readData(part, from + done);
                if (crc != null) crc.update(part.flip());
            }
            return bytes;
        } finally {
            window.release();
        }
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
            return needle.readData(target, start + from);
        }

        @Override
        public void release() {
            releaseReference();
        }
    }

    private void copy(BodySink sink, long from, long count, @Nullable CRC32C crc)
            throws IOException, InterruptedException {
        long end = from + count;
        for (long at = from; at < end; ) {
            ByteBuf piece = piece(at, (int) Math.min(sink.pieceBytes(), end - at));
            at += piece.readableBytes();
            if (crc != null) {
                crc.update(piece.nioBuffer());
                if (at == end) verify(crc, piece);
            }
            sink.write(piece);
        }
    }

    /** Verifies the checksum by reading all the data without sending it. */
    @Override
    public void verify() throws IOException {
        CRC32C crc = new CRC32C();
        for (long at = 0; at < bytes(); ) {
            ByteBuf piece = piece(at, (int) Math.min(PIECE_BYTES, bytes() - at));
            crc.update(piece.nioBuffer());
            at += piece.readableBytes();
            if (at == bytes()) verify(crc, piece);
            piece.release();
        }
    }

    private void verify(CRC32C crc, ByteBuf last) throws CorruptDataException {
        boolean valid = false;
        try {
            check(crc);
            valid = true;
        } finally {
            if (!valid) last.release();
        }
    }

    private void check(CRC32C crc) throws CorruptDataException {
        if (NeedleChecksum.matches(metadata.checksum(), (int) crc.getValue())) return;
        throw new CorruptDataException("checksum of key " + metadata.key() + " is " + metadata.etag() + ", expected "
                + NeedleChecksum.etag((int) crc.getValue()));
    }

    private ByteBuf piece(long at, int bytes) throws IOException {
        ByteBuf piece = buffers.directBuffer(bytes, bytes);
        boolean read = false;
        try {
            ByteBuffer target = piece.nioBuffer(0, bytes);
            piece.writerIndex(disk.call(() -> needle.readData(target, at)));
            read = true;
            return piece;
        } finally {
            if (!read) piece.release();
        }
    }

    @Override
    public InputStream open(long from) {
        return new InputStream() {
            private final ByteBuffer window = ByteBuffer.allocate(STREAM_BYTES).limit(0);
            private long next = from;

            @Override
            public int read() throws IOException {
                return fill() ? window.get() & 0xff : -1;
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                if (length == 0) return 0;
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
                window.clear().limit((int) Math.min(STREAM_BYTES, bytes() - next));
                next += disk.call(() -> needle.readData(window, next));
                window.flip();
                return true;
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
