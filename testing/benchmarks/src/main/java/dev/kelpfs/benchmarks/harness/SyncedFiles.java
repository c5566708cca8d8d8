package dev.kelpfs.benchmarks.harness;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerclient.ChangeStream;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.wire.filer.SubscribeMetadataRequest;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Writes small files to one cluster and records when they arrive in the other. */
final class SyncedFiles {
    private static final int FILES = 20_000;
    private static final int STEADY_SECONDS = 10;
    private static final int THREADS = 16;
    private static final byte[] CONTENT = new byte[1024];
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final HttpFiles http;
    private final InetSocketAddress from;
    private final InetSocketAddress to;
    private final ManagedProcess sync;
    private final Ticker ticker;

    /**
     * Creates the benchmark.
     *
     * @param sync the process that replicates between the clusters
     */
    SyncedFiles(HttpFiles http, InetSocketAddress from, InetSocketAddress to, ManagedProcess sync, Ticker ticker) {
        this.http = http;
        this.from = from;
        this.to = to;
        this.sync = sync;
        this.ticker = ticker;
    }

    /** Files per second written to the source and replicated to the target, both measured from the first request. */
    record Burst(double writtenPerSecond, double arrivedPerSecond) {}

    Burst burst(String directory) throws IOException, InterruptedException {
        try (Arrivals arrivals = new Arrivals(directory)) {
            long start = ticker.nanos();
            store(directory, FILES, 0);
            long acknowledged = ticker.nanos();
            arrivals.await(FILES);
            long last = arrivals.nanos.values().stream()
                    .mapToLong(nanos -> nanos - start)
                    .max()
                    .orElseThrow();
            return new Burst(FILES * 1e9 / (acknowledged - start), FILES * 1e9 / last);
        }
    }

    /**
     * Stores files at a fixed rate.
     *
     * @return the longest time from a write's response to the file's arrival, in seconds
     */
    double maxLag(String directory, double perSecond) throws IOException, InterruptedException {
        try (Arrivals arrivals = new Arrivals(directory)) {
            Map<String, Long> acknowledged = store(directory, (int) (perSecond * STEADY_SECONDS), perSecond);
            arrivals.await(acknowledged.size());
            long longest = acknowledged.entrySet().stream()
                    .mapToLong(file -> requireNonNull(arrivals.nanos.get(file.getKey())) - file.getValue())
                    .max()
                    .orElseThrow();
            return longest / 1e9;
        }
    }

    /**
     * Stores files in the source cluster.
     *
     * @param perSecond the write rate; 0 for unthrottled
     * @return the time at which each write was acknowledged, by file name
     */
    private Map<String, Long> store(String directory, int files, double perSecond)
            throws IOException, InterruptedException {
        Map<String, Long> acknowledged = new ConcurrentHashMap<>();
        long start = ticker.nanos();
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            List<Future<?>> parts = new ArrayList<>();
            for (int thread = 0; thread < THREADS; thread++) {
                int first = thread;
                parts.add(threads.submit(() -> {
                    for (int i = first; i < files; i += THREADS) {
                        long due = perSecond == 0 ? 0 : start + (long) (i / perSecond * 1e9) - ticker.nanos();
                        if (due > 0) ticker.sleep(Duration.ofNanos(due));
                        http.put(from, directory + "/" + i, CONTENT);
                        acknowledged.put(String.valueOf(i), ticker.nanos());
                    }
                    return null;
                }));
            }
            for (Future<?> part : parts) part.get();
        } catch (ExecutionException e) {
            throw new IOException("failed to store a file", e.getCause());
        }
        return acknowledged;
    }

    /** Records the arrival times of a directory's files. */
    private final class Arrivals implements AutoCloseable {
        private final Map<String, Long> nanos = new ConcurrentHashMap<>();
        private final FilerClient filer =
                FilerClient.connect(FilerClientOptions.of(ServerAddress.parse(HttpFiles.hostPort(to))));
        private final ChangeStream changes;
        private final Thread reader;

        Arrivals(String directory) throws IOException {
            changes = filer.follow(SubscribeMetadataRequest.newBuilder()
                    .setClientName("bench")
                    .setClientId((1 + directory.hashCode()) >>> 1)
                    .setPathPrefix(directory + "/")
                    .setSinceNs(filer.latestChangeNanos())
                    .build());
            reader = Thread.ofVirtual().start(this::read);
        }

        private void read() {
            try {
                for (Optional<SubscribeMetadataResponse> next = changes.next();
                        next.isPresent();
                        next = changes.next()) {
                    String name =
                            next.get().getEventNotification().getNewEntry().getName();
                    if (!name.isEmpty()) nanos.putIfAbsent(name, ticker.nanos());
                }
            } catch (IOException e) {
                // Expected when the measurement ends. If the filer failed instead, await() times out and reports it.
            }
        }

        void await(int files) throws InterruptedException {
            sync.awaitUntil(files + " files have reached the other cluster", TIMEOUT, () -> nanos.size() >= files);
        }

        @Override
        public void close() {
            changes.close();
            reader.interrupt();
            filer.close();
        }
    }
}
