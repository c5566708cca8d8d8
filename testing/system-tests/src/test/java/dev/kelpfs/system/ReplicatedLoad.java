package dev.kelpfs.system;

import dev.kelpfs.testkit.Seed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Clients that write, overwrite and delete replicated files, retrying on any replica until each operation is
 * acknowledged.
 */
final class ReplicatedLoad {
    private static final Duration RETRY_BACKOFF = Duration.ofMillis(100);
    private static final int MAX_ATTEMPTS = 600;

    private final VolumeCluster cluster;
    private final HttpFiles http;
    private final List<String> replications;
    private final List<Thread> clients = new ArrayList<>();
    private final AtomicBoolean stopping = new AtomicBoolean();
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private final ConcurrentLinkedQueue<String> errors = new ConcurrentLinkedQueue<>();
    private final Map<HttpFiles.Assignment, Optional<byte[]>> contents = new ConcurrentHashMap<>();

    ReplicatedLoad(VolumeCluster cluster, HttpFiles http, List<String> replications) {
        this.cluster = cluster;
        this.http = http;
        this.replications = replications;
    }

    void start(int clientCount, Seed seed) {
        for (int i = 0; i < clientCount; i++) {
            SplittableRandom random = seed.derive(i).random();
            clients.add(Thread.ofVirtual().name("client-" + i).start(() -> work(random)));
        }
    }

    long acknowledged() {
        return acknowledged.get();
    }

    /** Returns the number of requests that had to be retried. */
    long failures() {
        return failures.get();
    }

    List<String> errors() {
        return List.copyOf(errors);
    }

    /** Returns the expected content of all files, which is empty for deleted ones. Call this after {@link #finish}. */
    Map<HttpFiles.Assignment, Optional<byte[]>> contents() {
        return contents;
    }

    void finish() throws InterruptedException {
        stopping.set(true);
        for (Thread client : clients) client.join();
    }

    private void work(SplittableRandom random) {
        List<HttpFiles.Assignment> own = new ArrayList<>();
        try {
            while (!stopping.get() && errors.isEmpty()) step(random, own);
        } catch (IOException | RuntimeException e) {
            errors.add(e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void step(SplittableRandom random, List<HttpFiles.Assignment> own)
            throws IOException, InterruptedException {
        int dice = random.nextInt(10);
        if (dice < 8 || own.isEmpty()) {
            Optional<HttpFiles.Assignment> place = tryAssign(random);
            if (place.isEmpty()) {
                Thread.sleep(RETRY_BACKOFF);
                return;
            }
            store(place.get(), random);
            own.add(place.get());
            return;
        }
        HttpFiles.Assignment place = own.get(random.nextInt(own.size()));
        if (dice == 8) {
            store(place, random);
        } else {
            retryUntilAcknowledged(place, "delete", url -> {
                int status = http.delete(url).status();
                return status == 202 || status == 404;
            });
            contents.put(place, Optional.empty());
            own.remove(place);
        }
    }

    /** While a server is down, the master may report too few servers for the replication. */
    private Optional<HttpFiles.Assignment> tryAssign(SplittableRandom random) throws InterruptedException {
        try {
            return cluster.tryAssign(replications.get(random.nextInt(replications.size())));
        } catch (IOException e) {
            failures.incrementAndGet();
            return Optional.empty();
        }
    }

    private void store(HttpFiles.Assignment place, SplittableRandom random) throws IOException, InterruptedException {
        int length = random.nextInt(20) == 0 ? random.nextInt(1, 300_000) : random.nextInt(1, 5_000);
        byte[] content = new Seed(random.nextLong()).bytes(length);
        retryUntilAcknowledged(place, "store", url -> {
            int status = http.post(url, "application/octet-stream", content).status();
            return status == 201 || status == 204;
        });
        contents.put(place, Optional.of(content));
    }

    @FunctionalInterface
    private interface Attempt {
        boolean succeedsAt(String url) throws IOException, InterruptedException;
    }

    private void retryUntilAcknowledged(HttpFiles.Assignment place, String what, Attempt attempt)
            throws InterruptedException, IOException {
        List<String> servers = new ArrayList<>(List.of(place.url()));
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            String server = servers.get(i % servers.size());
            try {
                if (attempt.succeedsAt(server + "/" + place.id())) {
                    acknowledged.incrementAndGet();
                    return;
                }
            } catch (IOException e) {
                // The server was killed and will be restarted.
            }
            failures.incrementAndGet();
            Thread.sleep(RETRY_BACKOFF);
            List<String> known = cluster.locations(place.id().volume());
            if (!known.isEmpty()) servers = known;
        }
        throw new IOException(what + " of " + place + " was never acknowledged");
    }
}
