package dev.kelpfs.benchmarks.harness;

import java.time.Duration;

/**
 * Workload sizes for {@link S3Harness}.
 *
 * @param objects number of small objects to read
 * @param freshPerSecond number of keys to prepare per second of writes; enough that no key is written twice
 * @param pieces size of the large object, in units of 64 MiB
 * @param listedKeys number of keys in the listed bucket
 * @param warmUp warm-up time for each workload before the first measured round
 * @param putWarmUps number of warm-up periods for object writes, whose code path takes a minute to JIT-compile when the
 *     JVM shares two cores with the load generator
 */
record S3Scale(
        int objects, int freshPerSecond, int pieces, int listedKeys, int idleClients, Duration warmUp, int putWarmUps) {
    static final S3Scale FULL = new S3Scale(20_000, 40_000, 16, 100_000, 1000, Duration.ofSeconds(8), 7);
    /** Sizes for a one-minute smoke test, whose results are not meaningful. */
    static final S3Scale SHORT = new S3Scale(500, 10_000, 2, 3000, 100, Duration.ofSeconds(1), 1);
}
