package dev.kelpfs.cli.server;

import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Keeps the heap in proportion to its live data. The parallel collector leaves the old generation alone until it has
 * reached its maximum size, so a server with 50 MB of live data would grow to gigabytes of garbage on a large machine.
 * This class requests a full collection once the heap has doubled, but spends at most 2% of the time on that. Not
 * thread-safe.
 *
 * <p>Source: docs/memory.md, The limit.
 */
final class HeapGrowth {
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
    private static final long HEADROOM_BYTES_PER_CORE = 48L << 20;
    private static final int PAUSES_BETWEEN_COLLECTIONS = 50;

    /** Collecting more than this could pause a Raft leader for longer than the election timeout. */
    private static final long MAX_LIVE_BYTES = 256L << 20;

    private final LongSupplier usedBytes;
    private final Runnable collector;
    private final Ticker ticker;
    private final long minHeadroomBytes;

    /** The lowest usage since the last full collection, which is an upper bound of the data that was live then. */
    private long liveBytes;

    private long earliestNanos;

    /**
     * Creates the policy.
     *
     * @param collector runs a full collection, and returns when it is complete
     * @param minHeadroomBytes how much a heap may grow in any case
     */
    HeapGrowth(LongSupplier usedBytes, Runnable collector, Ticker ticker, long minHeadroomBytes) {
        this.usedBytes = usedBytes;
        this.collector = collector;
        this.ticker = ticker;
        this.minHeadroomBytes = minHeadroomBytes;
        this.liveBytes = usedBytes.getAsLong();
        this.earliestNanos = ticker.nanos();
    }

    /** Returns a task, not yet started, that applies the policy to this JVM. */
    static PeriodicTask task(Ticker ticker) {
        Runtime runtime = Runtime.getRuntime();
        HeapGrowth policy = new HeapGrowth(
                () -> runtime.totalMemory() - runtime.freeMemory(),
                runtime::gc,
                ticker,
                headroomBytes(runtime.availableProcessors(), Long.getLong("kelp.memory.young", 0) << 20));
        return new PeriodicTask(
                "heap growth check",
                Thread.ofVirtual().name("kelp-heap").factory(),
                ticker,
                CHECK_INTERVAL,
                policy::check);
    }

    /**
     * Returns how much a heap may grow in any case. The usage includes the young generation, whose garbage needs no full
     * collection, and which is large on a master and under a CPU quota.
     */
    static long headroomBytes(int cores, long youngBytes) {
        return Math.max(HEADROOM_BYTES_PER_CORE * cores, 2 * youngBytes);
    }

    /** Runs a full collection if one is due. */
    void check() {
        long used = usedBytes.getAsLong();
        liveBytes = Math.min(liveBytes, used);
        if (liveBytes > MAX_LIVE_BYTES) return;
        long startNanos = ticker.nanos();
        if (used - liveBytes < Math.max(liveBytes, minHeadroomBytes) || startNanos - earliestNanos < 0) return;
        collector.run();
        liveBytes = usedBytes.getAsLong();
        earliestNanos = startNanos + PAUSES_BETWEEN_COLLECTIONS * (ticker.nanos() - startNanos);
    }
}
