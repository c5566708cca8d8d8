package dev.kelpfs.http;

import dev.kelpfs.core.EpochNanos;
import io.netty.util.AsciiString;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/**
 * Generates request ids: the time in nanoseconds as upper-case hex, followed by 8 random hex digits. Thread-safe and
 * lock-free.
 *
 * <p>Source: docs/protocol/volume-server.md, Common headers.
 */
public final class RequestIds {
    /** The header that carries the request id. */
    public static final AsciiString HEADER = AsciiString.cached("X-Amz-Request-Id");

    private static final byte[] HEX = "0123456789ABCDEF".getBytes(StandardCharsets.US_ASCII);
    private static final int RANDOM_DIGITS = 8;
    /** SplitMix64 increment and mixing constants. A single atomic add gives each caller a distinct number. */
    private static final long STEP = 0x9e3779b97f4a7c15L;

    private static final long FIRST_MIXER = 0xbf58476d1ce4e5b9L;
    private static final long SECOND_MIXER = 0x94d049bb133111ebL;

    private final InstantSource clock;
    private final AtomicLong state;

    /**
     * Creates a generator.
     *
     * @param random used once, to seed the sequence
     */
    public RequestIds(InstantSource clock, RandomGenerator random) {
        this.clock = clock;
        this.state = new AtomicLong(random.nextLong());
    }

    /** Returns a new id. */
    public AsciiString next() {
        long nanos = EpochNanos.now(clock);
        int clockDigits = Math.max(1, (Long.SIZE - Long.numberOfLeadingZeros(nanos) + 3) / 4);
        byte[] text = new byte[clockDigits + RANDOM_DIGITS];
        writeHex(nanos, text, 0, clockDigits);
        writeHex(random(), text, clockDigits, RANDOM_DIGITS);
        return new AsciiString(text, false);
    }

    private long random() {
        long mixed = state.addAndGet(STEP);
        mixed = (mixed ^ mixed >>> 30) * FIRST_MIXER;
        mixed = (mixed ^ mixed >>> 27) * SECOND_MIXER;
        return mixed ^ mixed >>> 31;
    }

    private static void writeHex(long value, byte[] target, int offset, int digits) {
        long rest = value;
        for (int i = offset + digits - 1; i >= offset; i--) {
            target[i] = HEX[(int) rest & 15];
            rest >>>= 4;
        }
    }
}
