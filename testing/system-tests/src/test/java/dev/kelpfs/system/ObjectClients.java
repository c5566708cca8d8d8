package dev.kelpfs.system;

import dev.kelpfs.system.GatewayCluster.Node;
import dev.kelpfs.system.ObjectHistory.Outcome;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Clients that read, write, compare-and-set and delete the same few objects, one through each node's S3 gateway and one
 * through each node's filer, and optionally through mounts. They also create objects that are never overwritten, which would hide a lost write.
 */
final class ObjectClients implements AutoCloseable {
    private static final int WRITES_PER_PHASE = 8;
    private static final int FAILURES_PER_OBJECT_SET = 12;
    private static final Duration BACKOFF = Duration.ofMillis(200);

    private final ObjectHistory history;
    private final List<Node> nodes;
    private final String bucket;
    private final List<String> mounts = new ArrayList<>();
    private final Map<String, Transport> transports = new ConcurrentHashMap<>();
    private final HttpFiles http = new HttpFiles(Duration.ofSeconds(5));

    /** Platform threads, because a call to a mount would block the carrier of a virtual thread. */
    private final ExecutorService threads = Executors.newCachedThreadPool();

    private final List<Future<?>> running = new ArrayList<>();
    private final Map<String, AtomicLong> acknowledged = new ConcurrentHashMap<>();
    private final Map<String, String> lastFailures = new ConcurrentHashMap<>();
    private final Queue<String> otherKeys = new ConcurrentLinkedQueue<>();
    private final AtomicLong failures = new AtomicLong();
    private final AtomicLong lastValue = new AtomicLong();
    private volatile List<String> sharedKeys = List.of("a", "b", "c");
    private volatile boolean isStopped;

    ObjectClients(List<Node> nodes, String bucket, ObjectHistory history) {
        this.bucket = "/" + bucket;
        this.nodes = nodes;
        this.history = history;
    }

    private List<String> endpoints(List<Node> nodes) {
        List<String> endpoints = new ArrayList<>();
        nodes.forEach(node -> endpoints.addAll(List.of(node.s3() + bucket, node.filer() + "/buckets" + bucket)));
        return endpoints;
    }

    /**
     * Creates the bucket and starts the HTTP clients.
     *
     * @param defect decorates the transport of one client
     */
    void start(Seed seed, UnaryOperator<Transport> defect) throws InterruptedException {
        Await.until("the bucket exists", Await.MAX_TIMEOUT, () -> {
            FullResponse response =
                    http.send(http.request(nodes.getFirst().s3() + bucket).PUT(BodyPublishers.noBody()));
            if (response.status() != 200 && response.status() != 409) throw new IOException(response.toString());
            return true;
        });
        for (String endpoint : endpoints(nodes)) {
            SplittableRandom random = seed.derive(running.size()).random();
            transports.put(endpoint, running.isEmpty() ? defect.apply(http::send) : http::send);
            repeat(endpoint, () -> step(endpoint, random));
        }
    }

    /** Starts a client that uses a mount of the whole namespace. */
    void startMounted(MountedDirectory mount, Seed seed) {
        MountClient client = new MountClient(mount.resolve("buckets" + bucket), history);
        SplittableRandom random = seed.derive(running.size()).random();
        mounts.add(client.bucket().toString());
        repeat(client.bucket().toString(), () -> step(client, random));
    }

    private void repeat(String endpoint, Callable<Boolean> step) {
        acknowledged.put(endpoint, new AtomicLong());
        running.add(threads.submit(() -> {
            while (!isStopped) {
                if (step.call()) continue;
                if (failures.incrementAndGet() % FAILURES_PER_OBJECT_SET == 0) replaceSharedObjects();
                Thread.sleep(BACKOFF);
            }
            return null;
        }));
    }

    /** Moves on to new shared objects, because each unknown outcome slows the check of an object's later requests. */
    synchronized void replaceSharedObjects() {
        otherKeys.addAll(sharedKeys);
        long number = lastValue.incrementAndGet();
        sharedKeys = List.of("a" + number, "b" + number, "c" + number);
    }

    /** Waits until each of the nodes has acknowledged further writes through both protocols, and so has each mount. */
    void awaitWrites(List<Node> through) throws InterruptedException {
        Map<String, Long> goals = new ConcurrentHashMap<>();
        for (String endpoint :
                Stream.concat(endpoints(through).stream(), mounts.stream()).toList())
            goals.put(endpoint, acknowledged.get(endpoint).get() + WRITES_PER_PHASE);
        for (String endpoint : goals.keySet()) {
            Await.until(endpoint + " acknowledges writes", Await.MAX_TIMEOUT, () -> {
                if (acknowledged.get(endpoint).get() >= goals.get(endpoint)) return true;
                throw new IOException(lastFailures.getOrDefault(endpoint, "no error"));
            });
        }
    }

    /** Stops the clients, then reads the shared objects through every endpoint and looks up every other object. */
    void finish() throws InterruptedException, ExecutionException {
        isStopped = true;
        for (Future<?> client : running) client.get();
        List<String> endpoints = endpoints(nodes);
        for (String endpoint : endpoints) {
            for (String key : sharedKeys)
                Await.value(endpoint + " returns " + key, Await.MAX_TIMEOUT, () -> read(endpoint, key));
        }
        List<Callable<Boolean>> lookups = new ArrayList<>();
        for (String endpoint : endpoints) {
            lookups.add(() -> {
                for (String next = otherKeys.poll(); next != null; next = otherKeys.poll()) {
                    String key = next;
                    Await.until(endpoint + " looks up " + key, Await.MAX_TIMEOUT, () -> lookUp(endpoint, key));
                }
                return true;
            });
        }
        for (Future<Boolean> each : threads.invokeAll(lookups)) each.get();
    }

    /** Returns whether the outcome is known. */
    private boolean step(String endpoint, SplittableRandom random) throws InterruptedException {
        List<String> keys = sharedKeys;
        String key = keys.get(random.nextInt(keys.size()));
        String value = "v" + lastValue.incrementAndGet();
        return switch (random.nextInt(8)) {
            case 0 -> write(endpoint, key, value, "", put(endpoint, key, value), _ -> true);
            case 1 ->
                write(
                        endpoint,
                        key,
                        ObjectHistory.ABSENT,
                        "",
                        http.request(endpoint + "/" + key).DELETE(),
                        _ -> true);
            case 2 -> create(endpoint, key, value);
            case 3 -> otherKeys.add(value) && create(endpoint, value, value);
            case 4, 5 -> compareAndSet(endpoint, key, value);
            default -> read(endpoint, key).isPresent();
        };
    }

    private boolean step(MountClient client, SplittableRandom random) {
        List<String> keys = sharedKeys;
        String key = keys.get(random.nextInt(keys.size()));
        try {
            switch (random.nextInt(5)) {
                case 0, 1 -> {
                    client.write(key, "v" + lastValue.incrementAndGet());
                    acknowledged.get(client.bucket().toString()).incrementAndGet();
                }
                case 2 -> client.delete(key);
                default -> client.read(key);
            }
            return true;
        } catch (IOException e) {
            lastFailures.put(client.bucket().toString(), e.toString());
            return false;
        }
    }

    private boolean create(String endpoint, String key, String value) throws InterruptedException {
        HttpRequest.Builder request = put(endpoint, key, value).header("If-None-Match", "*");
        return write(endpoint, key, value, " if absent", request, ObjectHistory.ABSENT::equals);
    }

    private boolean compareAndSet(String endpoint, String key, String value) throws InterruptedException {
        Optional<FullResponse> old = read(endpoint, key);
        if (old.isEmpty()) return false;
        if (old.get().status() == 404) return create(endpoint, key, value);
        String expected = old.get().text();
        HttpRequest.Builder request =
                put(endpoint, key, value).header("If-Match", old.get().header("ETag"));
        return write(endpoint, key, value, " if " + expected, request, expected::equals);
    }

    private HttpRequest.Builder put(String endpoint, String key, String value) {
        return http.request(endpoint + "/" + key).PUT(BodyPublishers.ofString(value));
    }

    private boolean write(
            String endpoint,
            String key,
            String value,
            String condition,
            HttpRequest.Builder request,
            Predicate<String> holds)
            throws InterruptedException {
        ObjectHistory.Request recorded = history.begin(key, "write " + endpoint + "/" + key + condition);
        Outcome outcome = Outcome.UNKNOWN;
        try {
            FullResponse response = transports.get(endpoint).send(request);
            if (response.status() / 100 == 2) outcome = Outcome.APPLIED;
            else if (response.status() == 412) outcome = Outcome.CONDITION_FAILED;
            else if (response.status() == 404) {
                // S3 responds with 404 to an If-Match request for a missing object.
                recorded.read(ObjectHistory.ABSENT);
                return true;
            } else lastFailures.put(endpoint, response.toString());
        } catch (ConnectException e) {
            lastFailures.put(endpoint, e.toString());
            return false;
        } catch (IOException e) {
            lastFailures.put(endpoint, e.toString());
        }
        recorded.wrote(value, holds, outcome);
        if (outcome == Outcome.APPLIED && !value.equals(ObjectHistory.ABSENT))
            acknowledged.get(endpoint).incrementAndGet();
        return outcome != Outcome.UNKNOWN;
    }

    private Optional<FullResponse> read(String endpoint, String key) throws InterruptedException {
        ObjectHistory.Request recorded = history.begin(key, "read " + endpoint + "/" + key);
        try {
            FullResponse response = transports.get(endpoint).send(http.request(endpoint + "/" + key));
            if (response.status() != 200 && response.status() != 404) return Optional.empty();
            recorded.read(response.status() == 200 ? response.text() : ObjectHistory.ABSENT);
            return Optional.of(response);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Reads only metadata, because repeated disk losses can outpace the repair of the data. */
    private boolean lookUp(String endpoint, String key) throws IOException, InterruptedException {
        ObjectHistory.Request recorded = history.begin(key, "look up " + endpoint + "/" + key);
        int status = http.head(endpoint + "/" + key).status();
        if (status != 200 && status != 404) return false;
        recorded.observed("status " + status, content -> content.equals(ObjectHistory.ABSENT) == (status == 404));
        return true;
    }

    @Override
    public void close() {
        isStopped = true;
        threads.shutdownNow();
        http.close();
    }
}
