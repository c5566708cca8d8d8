package dev.kelpfs.content.upload;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.http.BodyReader;
import dev.kelpfs.http.HttpException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds the data of one large upload in pooled buffers. Reserves {@link UploadMemory} before the buffers are filled:
 * all at once if the length is known, else in steps. For one thread; closing frees buffers and memory.
 */
public final class UploadBuffers implements AutoCloseable {
    private static final int PIECE_BYTES = 256 << 10;
    /** Reservations and buffers are multiples of this. */
    private static final int UNIT_BYTES = 64 << 10;
    /** Size of one reservation for a body of unknown length. */
    public static final long STEP_BYTES = 1 << 20;

    private final UploadMemory memory;
    private final InetAddress client;
    private final ByteBufAllocator buffers;
    private final long limitBytes;
    private final Duration maxWait;
    private final Ticker ticker;
    private final List<ByteBuf> pieces = new ArrayList<>();
    private final List<Long> shares = new ArrayList<>();
    private long sharedBytes;
    /** Reserved bytes without a buffer yet. */
    private long roomBytes;
    private long bytes;
    /** All bytes read, including other parts of a form. */
    private long receivedBytes;
    /** Time of the first reservation, on the monotonic clock. */
    private long sharedSinceNanos;

    /**
     * @param client address of the client
     * @param limitBytes maximum size of the data
     * @param maxWait how long to wait for memory
     */
    public UploadBuffers(
            UploadMemory memory, InetAddress client, ByteBufAllocator buffers, long limitBytes, Duration maxWait, Ticker ticker) {
        this.memory = memory;
        this.client = client;
        this.ticker = ticker;
        this.buffers = buffers;
        this.limitBytes = limitBytes;
        this.maxWait = maxWait;
    }

    /**
     * Reserves memory in advance.
     *
     * @throws BusyException if it did not become free in time
     */
    public void reserve(long bytesAhead) throws InterruptedException, BusyException {
        long share = (bytesAhead + UNIT_BYTES - 1) / UNIT_BYTES * UNIT_BYTES;
        if (!memory.acquire(client, share, maxWait)) {
            throw new BusyException("upload memory is exhausted; try again shortly");
        }
        if (shares.isEmpty()) sharedSinceNanos = ticker.nanos();
        shares.add(share);
        roomBytes += share;
        sharedBytes += bytesAhead;
    }

    /**
     * Reads a body to its end.
     *
     * @throws HttpException 400 above the limit
     * @throws BusyException if no memory became free in time, or the upload is too slow while others wait for memory
     */
    void readAll(BodyReader body) throws IOException, InterruptedException, BusyException {
        while (true) {
            if (bytes >= sharedBytes) reserve(STEP_BYTES);
            int size = Math.clamp(roomBytes, UNIT_BYTES, PIECE_BYTES);
            roomBytes -= size;
            ByteBuf piece = buffers.directBuffer(size, size);
            pieces.add(piece);
            ByteBuffer space = piece.nioBuffer(0, size);
            while (space.hasRemaining()) {
                int got = body.read(space);
                if (got < 0) {
                    piece.writerIndex(space.position());
                    return;
                }
                bytes += got;
                receivedBytes += got;
                if (memory.mustRelease(sharedBytes, receivedBytes, sharedSinceNanos)) throw tooSlow();
                if (bytes > limitBytes) throw overLimit(limitBytes);
            }
            piece.writerIndex(size);
        }
    }

    private BusyException tooSlow() {
        return new BusyException("upload too slow while other uploads are waiting for memory: received " + receivedBytes + " of " + sharedBytes + " bytes in " + ticker.since(sharedSinceNanos).toSeconds() + " s; nothing was stored; retry, in smaller pieces if the connection is slow");
    }

    /** The error for a file above the limit. */
    public static HttpException overLimit(long limitBytes) {
        return new HttpException(400, "file over the limited " + limitBytes + " bytes; split it, or raise"
                + " -fileSizeLimitMB (-volume.fileSizeLimitMB of weed server)");
    }

    /** Discards the data; the memory stays reserved. */
    void clear() {
        for (ByteBuf piece : pieces) roomBytes += piece.capacity();
        pieces.forEach(ByteBuf::release);
        pieces.clear();
        bytes = 0;
    }

    /** The data read so far. */
    List<ByteBuffer> data() {
        return pieces.stream().filter(ByteBuf::isReadable).map(ByteBuf::nioBuffer).toList();
    }

    @Override
    public void close() {
        clear();
        shares.forEach(share -> memory.release(client, share));
        shares.clear();
    }

    /** No memory is free for this upload; the client must send it again. */
    public static final class BusyException extends Exception {
        private static final long serialVersionUID = 1L;

        BusyException(String reason) {
            super(reason);
        }
    }
}
