package dev.kelpfs.master;

import java.util.random.RandomGenerator;

/** Thread-safe wrapper for a random generator. */
final class SynchronizedRandom implements RandomGenerator {
    /** Guarded by {@code this}. */
    private final RandomGenerator source;

    SynchronizedRandom(RandomGenerator source) {
        this.source = source;
    }

    @Override
    public synchronized long nextLong() {
        return source.nextLong();
    }

    @Override
    public synchronized void nextBytes(byte[] bytes) {
        source.nextBytes(bytes);
    }
}
