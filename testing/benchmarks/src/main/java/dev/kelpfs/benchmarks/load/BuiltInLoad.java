package dev.kelpfs.benchmarks.load;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.core.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.HdrHistogram.Histogram;

/** The built-in load generator. Needs no installation, but uses somewhat more CPU than {@link WrkLoad}. */
public final class BuiltInLoad implements LoadGenerator {
    private static final int THREADS = 2;

    private final Ticker ticker;

    public BuiltInLoad(Ticker ticker) {
        this.ticker = ticker;
    }

    @Override
    public String describe() {
        return "built-in generator, " + THREADS + " threads";
    }

    @Override
    public LoadResult run(Workload workload, int connections, Duration duration)
            throws IOException, InterruptedException {
        Targets targets = Targets.read(workload);
        int threads = Math.min(THREADS, connections);
        List<LoadThread> parts = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            int share = connections * (i + 1) / threads - connections * i / threads;
            parts.add(new LoadThread(workload, targets.of(i, threads), share, duration.toNanos(), ticker));
        }
        Histogram latencies = new Histogram(2);
        long failures = 0;
        long start = ticker.nanos();
        try (ExecutorService executor = Executors.newFixedThreadPool(threads)) {
            for (Future<LoadThread.ThreadResult> part : executor.invokeAll(parts)) {
                LoadThread.ThreadResult count = part.get();
                latencies.add(count.latencies());
                failures += count.failures();
            }
        } catch (ExecutionException e) {
            Throwable cause = requireNonNull(e.getCause());
            throw new IOException("load run against " + workload.address() + " failed: " + cause.getMessage(), cause);
        }
        return new LoadResult(
                latencies.getTotalCount(),
                failures,
                ticker.since(start),
                latencies.getValueAtPercentile(50),
                latencies.getValueAtPercentile(99));
    }
}
