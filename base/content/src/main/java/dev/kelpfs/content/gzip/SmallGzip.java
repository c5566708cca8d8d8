package dev.kelpfs.content.gzip;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * Compresses and inflates small payloads on the calling thread, which may be an event loop: a call takes tens of
 * microseconds. Native compressors are pooled, because creating one costs more than processing a small file.
 * Thread-safe.
 *
 * <pre>
 * 1f 8b | method 8 | flags 0 | time u32 | extra, system | deflated data | CRC-32 u32 LE | length u32 LE
 * </pre>
 *
 * <p>Source: RFC 1952.
 */
public final class SmallGzip {
    /** Maximum input size, for both compression and inflation. */
    public static final int MAX_BYTES = 16 << 10;

    private static final int MAX_PLAIN_BYTES = 64 << 10;
    private static final int HEADER_BYTES = 10;
    private static final int TRAILER_BYTES = 8;
    private static final int MAGIC = 0x1f8b;
    private static final byte DEFLATED = 8;
    private static final int POOL_SIZE = 8;
    private static final BlockingQueue<Deflater> DEFLATERS = new ArrayBlockingQueue<>(POOL_SIZE);
    private static final BlockingQueue<Inflater> INFLATERS = new ArrayBlockingQueue<>(POOL_SIZE);

    private SmallGzip() {}

    /**
     * Compresses the remaining bytes of the buffers without changing their positions.
     *
     * @param data at most {@link #MAX_BYTES} in total
     * @return empty if the data did not shrink enough
     */
    public static Optional<ByteBuffer> compress(List<ByteBuffer> data) {
        int bytes = 0;
        for (ByteBuffer part : data) bytes += part.remaining();
        // Cap the output at the input size, since a larger result would be discarded anyway.
        ByteBuffer compressed =
                ByteBuffer.allocate(HEADER_BYTES + TRAILER_BYTES + bytes).order(ByteOrder.LITTLE_ENDIAN);
        compressed
                .put((byte) (MAGIC >> Byte.SIZE))
                .put((byte) MAGIC)
                .put(DEFLATED)
                .position(HEADER_BYTES);
        CRC32 crc = new CRC32();
        Deflater pooled = DEFLATERS.poll();
        // Higher compression levels take up to three times as long and save only a few percent.
        Deflater deflater = pooled != null ? pooled : new Deflater(Deflater.BEST_SPEED, true);
        try {
            for (ByteBuffer part : data) {
                crc.update(part.duplicate());
                deflater.setInput(part.duplicate());
                while (!deflater.needsInput() && compressed.remaining() > TRAILER_BYTES) deflate(deflater, compressed);
            }
            deflater.finish();
            while (!deflater.finished() && compressed.remaining() > TRAILER_BYTES) deflate(deflater, compressed);
            if (!deflater.finished()) return Optional.empty();
        } finally {
            deflater.reset();
            if (!DEFLATERS.offer(deflater)) deflater.end();
        }
        compressed.putInt((int) crc.getValue()).putInt(bytes).flip();
        return Gzip.isWorthKeeping(compressed.remaining(), bytes) ? Optional.of(compressed) : Optional.empty();
    }

    private static void deflate(Deflater deflater, ByteBuffer compressed) {
        int end = compressed.limit();
        compressed.limit(end - TRAILER_BYTES);
        deflater.deflate(compressed);
        compressed.limit(end);
    }

    /**
     * Inflates gzip data into a new buffer.
     *
     * @param compressed the input; not modified, and the caller retains ownership
     * @return empty if the data is too large, corrupt, or an unusual gzip variant; fall back to {@link Gzip#inflating}
     *     to find out which
     */
    public static Optional<ByteBuf> inflate(ByteBuf compressed, ByteBufAllocator buffers) {
        int start = compressed.readerIndex();
        int bytes = compressed.readableBytes();
        boolean isSupported = bytes >= HEADER_BYTES + TRAILER_BYTES
                && bytes <= MAX_BYTES
                && compressed.getUnsignedShort(start) == MAGIC
                && compressed.getByte(start + 2) == DEFLATED
                && compressed.getByte(start + 3) == 0;
        if (!isSupported) return Optional.empty();
        int plainBytes = compressed.getIntLE(start + bytes - Integer.BYTES);
        if (plainBytes < 0 || plainBytes > MAX_PLAIN_BYTES) return Optional.empty();
        // Allocate one spare byte so that a single inflate call can detect the end of the stream.
        ByteBuf plain = buffers.directBuffer(plainBytes + 1);
        boolean isComplete = false;
        try {
            ByteBuffer target = plain.nioBuffer(0, plainBytes + 1);
            isComplete = inflate(compressed.nioBuffer(start + HEADER_BYTES, bytes - HEADER_BYTES), target)
                    && target.position() == plainBytes
                    && crc(target.flip()) == compressed.getIntLE(start + bytes - TRAILER_BYTES);
            return isComplete ? Optional.of(plain.writerIndex(plainBytes)) : Optional.empty();
        } finally {
            if (!isComplete) plain.release();
        }
    }

    /** Inflates into the target buffer and returns whether the stream ended with only the gzip trailer left unread. */
    private static boolean inflate(ByteBuffer compressed, ByteBuffer target) {
        Inflater pooled = INFLATERS.poll();
        Inflater inflater = pooled != null ? pooled : new Inflater(true);
        try {
            inflater.setInput(compressed);
            inflater.inflate(target);
            return inflater.finished() && inflater.getRemaining() == TRAILER_BYTES;
        } catch (DataFormatException e) {
            return false;
        } finally {
            inflater.reset();
            if (!INFLATERS.offer(inflater)) inflater.end();
        }
    }

    private static int crc(ByteBuffer plain) {
        CRC32 crc = new CRC32();
        crc.update(plain);
        return (int) crc.getValue();
    }
}
