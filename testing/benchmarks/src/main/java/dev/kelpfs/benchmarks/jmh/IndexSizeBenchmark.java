package dev.kelpfs.benchmarks.jmh;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.NeedleIndex;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures an index's memory use and worst-case insert latency while it is filled with ascending or random keys. The
 * results are reported as JMH secondary metrics: bytes per needle during the second half of the fill, and the slowest
 * insert. Each insert time is the minimum of three identical runs, to filter out machine noise. The longest unfiltered
 * time is also reported.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 1)
@Measurement(iterations = 1)
@Fork(1)
public class IndexSizeBenchmark {
    private static final int SAMPLES = 1000;
    private static final int RUNS = 3;

    @Param({"1000", "100000", "1000000", "10000000", "50000000"})
    int keys;

    private final Ticker ticker = Ticker.system();

    /** Auxiliary JMH counters. JMH sums them across iterations, so there is only one iteration. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Counters {
        /** Mean index bytes per needle over the second half of the fill. */
        public double bytesPerNeedle;
        /** Maximum index bytes per needle over the second half of the fill. */
        public double maxBytesPerNeedle;
        /** Index bytes per needle after all inserts. */
        public double finalBytesPerNeedle;

        public double longestInsertMicros;
        public double longestSeenMicros;

        @Setup(Level.Iteration)
        public void reset() {
            bytesPerNeedle = maxBytesPerNeedle = finalBytesPerNeedle = longestInsertMicros = longestSeenMicros = 0;
        }
    }

    @Benchmark
    public long ascending(Counters counters) {
        return fillRepeatedly(counters, () -> null);
    }

    @Benchmark
    public long random(Counters counters) {
        return fillRepeatedly(counters, () -> new SplittableRandom(1));
    }

    private long fillRepeatedly(Counters counters, Supplier<@Nullable SplittableRandom> keyChoice) {
        int[] shortestNanos = new int[keys + 1];
        Arrays.fill(shortestNanos, Integer.MAX_VALUE);
        shortestNanos[0] = 0;
        long count = 0;
        for (int i = 0; i < RUNS; i++) count += fill(counters, shortestNanos, keyChoice.get());
        counters.longestInsertMicros = Arrays.stream(shortestNanos).max().orElse(0) / 1e3;
        return count;
    }

    private long fill(Counters counters, int[] shortestNanos, @Nullable SplittableRandom random) {
        try (NeedleIndex index = new NeedleIndex(0x5eed)) {
            double sum = 0;
            int samples = 0;
            int step = Math.max(1, keys / SAMPLES);
            long before = ticker.nanos();
            for (int i = 1; i <= keys; i++) {
                index.put(random == null ? i : random.nextLong(), IndexEntry.of(8L * i, 1024));
                long now = ticker.nanos();
                long took = now - before;
                before = now;
                shortestNanos[i] = (int) Math.min(shortestNanos[i], took);
                counters.longestSeenMicros = Math.max(counters.longestSeenMicros, took / 1e3);
                if (i < keys / 2 || i % step != 0) continue;
                double bytes = (double) index.memoryBytes() / i;
                counters.maxBytesPerNeedle = Math.max(counters.maxBytesPerNeedle, bytes);
                sum += bytes;
                samples++;
                before = ticker.nanos();
            }
            counters.bytesPerNeedle = sum / samples;
            counters.finalBytesPerNeedle = (double) index.memoryBytes() / index.count();
            return index.count();
        }
    }
}
