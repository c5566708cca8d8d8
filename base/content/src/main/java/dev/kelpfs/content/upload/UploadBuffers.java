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
 * Holds the data of one large upload in pooled buffers. {@link UploadMemory} is reserved before the buffers are filled:
 * up front if the length is known, otherwise incrementally. Closing releases the buffers and the reservation. Not
 * thread-safe.
 */
public final class UploadBuffers implements AutoCloseable {
    private static final int PIECE_BYTES = 256 << 10;
    /** Granularity of reservations and buffer sizes. */
    private static final int UNIT_BYTES = 64 << 10;
    /** Reservation increment for a body of unknown length. */
    public static final long STEP_BYTES = 1 << 20;

    private final UploadMemory memory;
    private final InetAddress client;
    private final ByteBufAllocator buffers;
    private final long limitBytes;
    private final Duration maxWait;
    private final Ticker ticker;
    private final List<ByteBuf> pieces = new ArrayList<>();
    private final List<Long> reservations = new ArrayList<>();
    private long reservedBytes;
    /** Bytes reserved but not yet backed by a buffer. */
    private long unallocatedBytes;

    private long bytes;
    /** Total bytes read, including other form parts. */
    private long receivedBytes;
    /** Time of the first reservation, on the monotonic clock. */
    private long reservedSinceNanos;

    /**
     * Creates buffers for one upload.
     *
     * @param client the client's address
     * @param limitBytes maximum size of the data
     * @param maxWait how long to wait for memory
     */
    public UploadBuffers(
            UploadMemory memory,
            InetAddress client,
            ByteBufAllocator buffers,
            long limitBytes,
            Duration maxWait,
            Ticker ticker) {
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
     * @throws BusyException if the memory did not become available in time
     */
    public void reserve(long bytesAhead) throws InterruptedException, BusyException {
        long reservation = (bytesAhead + UNIT_BYTES - 1) / UNIT_BYTES * UNIT_BYTES;
        if (!memory.acquire(client, reservation, maxWait)) {
            throw new BusyException("upload memory is exhausted; try again shortly");
        }
        if (reservations.isEmpty()) reservedSinceNanos = ticker.nanos();
        reservations.add(reservation);
        unallocatedBytes += reservation;
        reservedBytes += bytesAhead;
    }

    /**
     * Reads a body to its end.
     *
     * @throws HttpException 400 if it exceeds the size limit
     * @throws BusyException if no memory became available in time, or the upload is too slow while others are waiting
     *     for memory
     */
    void readAll(BodyReader body) throws IOException, InterruptedException, BusyException {
        while (true) {
            if (bytes >= reservedBytes) reserve(STEP_BYTES);
            int size = Math.clamp(unallocatedBytes, UNIT_BYTES, PIECE_BYTES);
            unallocatedBytes -= size;
            ByteBuf piece = buffers.directBuffer(size, size);
            pieces.add(piece);
            ByteBuffer space = piece.nioBuffer(0, size);
            while (space.hasRemaining()) {
                int bytesRead = body.read(space);
                if (bytesRead < 0) {
                    piece.writerIndex(space.position());
                    return;
                }
                bytes += bytesRead;
                receivedBytes += bytesRead;
                if (memory.mustRelease(reservedBytes, receivedBytes, reservedSinceNanos)) throw tooSlow();
                if (bytes > limitBytes) throw overLimit(limitBytes);
            }
            piece.writerIndex(size);
        }
    }

    private BusyException tooSlow() {
        return new BusyException("upload too slow while other uploads are waiting for memory: received " + receivedBytes
                + " of " + reservedBytes + " bytes in "
                + ticker.since(reservedSinceNanos).toSeconds()
                + " s; nothing was stored; retry, in smaller pieces if the connection is slow");
    }

    /** Returns the error for a file that exceeds the size limit. */
    public static HttpException overLimit(long limitBytes) {
        return new HttpException(
                400,
                "file over the limited " + limitBytes + " bytes; split it, or raise"
                        + " -fileSizeLimitMB (-volume.fileSizeLimitMB of weed server) and, if necessary, the memory limit");
    }

    /** Discards the data; the memory stays reserved. */
    void clear() {
        for (ByteBuf piece : pieces) unallocatedBytes += piece.capacity();
        pieces.forEach(ByteBuf::release);
        pieces.clear();
        bytes = 0;
    }

    /** Returns the data read so far. */
    List<ByteBuffer> data() {
        return pieces.stream()
                .filter(ByteBuf::isReadable)
                .map(ByteBuf::nioBuffer)
                .toList();
    }

    @Override
    public void close() {
        clear();
        reservations.forEach(reservation -> memory.release(client, reservation));
        reservations.clear();
    }

    /** Thrown when no memory is available for an upload; the client must retry. */
    public static final class BusyException extends Exception {
        private static final long serialVersionUID = 1L;

        BusyException(String reason) {
            super(reason);
        }
    }
}
