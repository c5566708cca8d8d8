package dev.kelpfs.testkit;

import java.security.SecureRandom;
import java.util.SplittableRandom;

/**
 * A test's random seed. {@link #announced(String)} prints the value, so that any run can be reproduced with
 * {@code -Dkelp.seed=<value>}, which also works on the Maven command line.
 *
 * @param value the seed value; equal seeds produce identical runs
 */
public record Seed(long value) {
    /** System property that fixes the seed: a decimal number, or hexadecimal with a {@code 0x} prefix. */
    public static final String PROPERTY = "kelp.seed";

    /**
     * Returns the seed from {@value #PROPERTY}, or a random one, and prints it to standard output with the given label.
     *
     * @throws NumberFormatException if the property is set but is not a number
     */
    public static Seed announced(String label) {
        String configured = System.getProperty(PROPERTY, "");
        Seed seed = new Seed(configured.isEmpty() ? new SecureRandom().nextLong() : Long.decode(configured));
        System.out.println(label + ": seed " + seed + " (reproduce with -D" + PROPERTY + "=" + seed.value + ")");
        return seed;
    }

    /** Returns a new generator with this seed. It is not thread-safe; {@link #derive} a seed for each thread. */
    public SplittableRandom random() {
        return new SplittableRandom(value);
    }

    /** Returns the {@code index}-th child seed, which is deterministic and independent of its siblings. */
    public Seed derive(long index) {
        // The splitmix64 finalizer keeps adjacent indices from producing overlapping streams.
        long z = value + (index + 1) * 0x9E3779B97F4A7C15L;
        z = (z ^ z >>> 30) * 0xBF58476D1CE4E5B9L;
        z = (z ^ z >>> 27) * 0x94D049BB133111EBL;
        return new Seed(z ^ z >>> 31);
    }

    /**
     * Returns {@code length} pseudorandom bytes determined by this seed. They are cheap enough to regenerate instead of
     * keeping an expected copy.
     */
    public byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random().nextBytes(bytes);
        return bytes;
    }

    @Override
    public String toString() {
        return Long.toString(value);
    }
}
