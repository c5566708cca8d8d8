package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.ForwardingDisk;
import dev.kelpfs.disk.ForwardingFile;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.storage.volume.AppendResult;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures durable write throughput with one writer per volume, which needs one sync per write, and with many writers,
 * whose syncs are batched by group commit.
 */
final class DurableWrites {
    private static final int DATA_BYTES = 1024;

    private final Path parent;
    private final Ticker ticker;
    private final AtomicLong keys = new AtomicLong();

    DurableWrites(Path parent, Ticker ticker) {
        this.parent = parent;
        this.ticker = ticker;
    }

    /**
     * Results of one run.
     *
     * @param perSecond durable writes per second
     * @param writesPerSync average number of writes per sync
     * @param syncMillis average sync latency
     */
    record Rate(double perSecond, double writesPerSync, double syncMillis) {}

    /** Runs the writers for the given duration. */
    Rate measure(int writers, int volumes, Duration delay, Duration duration) throws IOException, InterruptedException {
        LongAdder syncs = new LongAdder();
        LongAdder syncNanos = new LongAdder();
        Path directory = Files.createTempDirectory(parent, "writes-");
        ForwardingDisk disk = new ForwardingDisk(RealDisk.create(), file -> new ForwardingFile(file) {
            @Override
            public void sync() throws IOException {
                long start = ticker.nanos();
                super.sync();
                long end = ticker.nanos() + delay.toNanos();
                while (end - ticker.nanos() > 0) LockSupport.parkNanos(end - ticker.nanos());
                syncs.increment();
                syncNanos.add(ticker.nanos() - start);
            }
        });
        try (OpenedStore store = OpenedStore.open(disk, directory, ticker);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Volume> all = new ArrayList<>();
            for (int i = 1; i <= volumes; i++) all.add(store.create(i));
            run(threads, writers, all, duration.dividedBy(4));
            syncs.reset();
            syncNanos.reset();
            long start = ticker.nanos();
            long writes = run(threads, writers, all, duration);
            double seconds = ticker.since(start).toNanos() / 1e9;
            double count = (double) Math.max(1, syncs.sum());
            return new Rate(writes / seconds, writes / count, syncNanos.sum() / 1e6 / count);
        }
    }

    private long run(ExecutorService threads, int writers, List<Volume> volumes, Duration duration)
            throws IOException, InterruptedException {
        long start = ticker.nanos();
        List<Future<Long>> running = new ArrayList<>();
        for (int i = 0; i < writers; i++) {
            Volume volume = volumes.get(i % volumes.size());
            running.add(threads.submit(() -> {
                ByteBuffer data = ByteBuffer.allocateDirect(DATA_BYTES);
                long done = 0;
                for (; ticker.since(start).compareTo(duration) < 0; done++) {
                    long key = keys.incrementAndGet();
                    AppendResult result =
                            volume.append(OpenedStore.draft(key, data.putLong(0, key)), Durability.POWER_LOSS);
                    if (!(result instanceof AppendResult.Stored)) throw new IOException("write failed: " + result);
                }
                return done;
            }));
        }
        long writes = 0;
        for (Future<Long> writer : running) {
            try {
                writes += writer.get();
            } catch (ExecutionException e) {
                throw new IOException("a writer failed", e.getCause());
            }
        }
        return writes;
    }
}
