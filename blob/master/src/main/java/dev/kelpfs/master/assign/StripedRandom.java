package dev.kelpfs.master.assign;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.ByteBuffer;
import java.util.random.RandomGenerator;

/**
 * A fast, low-contention source of random numbers. It reads blocks from one secure generator, because cookies must be
 * unpredictable, and spreads threads over a few stripes. Thread-safe.
 */
public final class StripedRandom {
    private static final int STRIPES = 16;
    private static final int STRIPE_BYTES = 4096;

    private static final class Stripe {
        /** Guarded by the stripe's monitor. */
        @GuardedBy("this")
        final ByteBuffer bytes = ByteBuffer.allocate(STRIPE_BYTES).limit(0);
    }

    private final RandomGenerator source;
    private final Stripe[] stripes;

    /**
     * Creates an instance with the default number of stripes.
     *
     * @param source the generator; accessed by one thread at a time
     */
    public StripedRandom(RandomGenerator source) {
        this(source, STRIPES);
    }

    /**
     * Creates an instance.
     *
     * @param stripes a power of two; with 1, the output depends only on the call order
     */
    public StripedRandom(RandomGenerator source, int stripes) {
        this.source = source;
        this.stripes = new Stripe[stripes];
        for (int i = 0; i < stripes; i++) this.stripes[i] = new Stripe();
    }

    /** Returns 32 random bits. */
    public int bits() {
        Stripe stripe = stripes[(int) Thread.currentThread().threadId() & stripes.length - 1];
        synchronized (stripe) {
            if (stripe.bytes.remaining() < Integer.BYTES) refill(stripe.bytes);
            return stripe.bytes.getInt();
        }
    }

    /** Returns a number from 0 (inclusive) to {@code bound} (exclusive), as uniformly distributed as 32 bits allow. */
    public int below(int bound) {
        return (int) ((Integer.toUnsignedLong(bits()) * bound) >>> Integer.SIZE);
    }

    @SuppressWarnings("ByteBufferBackingArray") // Safe: ByteBuffer.allocate always returns an array-backed buffer.
    private void refill(ByteBuffer bytes) {
        bytes.clear();
        synchronized (source) {
            source.nextBytes(bytes.array());
        }
    }
}
