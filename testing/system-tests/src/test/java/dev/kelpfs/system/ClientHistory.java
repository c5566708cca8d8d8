package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Runs clients that assign, write, look up and read files through any master while faults are injected, and records
 * violations of these invariants: keys and volume ids are unique; only one master assigns per term; lookups find every
 * existing volume on the right server; acknowledged files are readable and unchanged. Files have one replica and
 * volumes are never moved. Rejections (503) and broken connections are allowed.
 */
final class ClientHistory {
    private static final int CONTENT_BYTES = 100;
    private static final int PROGRESS_WRITES = 30;
    /** Delay between a client's steps, which leaves CPU time for the servers. */
    private static final long STEP_DELAY_NANOS = 20_000_000;
    /** One in this many assignments uses a new collection, which requires a new volume id. */
    private static final int ASSIGNS_PER_COLLECTION = 100;

    private final HttpFiles http;
    private final Supplier<List<String>> masters;
    private final TermWatch terms;
    private final List<Thread> clients = new ArrayList<>();
    private final AtomicBoolean stopped = new AtomicBoolean();
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong collections = new AtomicLong();
    private final Set<Long> keys = ConcurrentHashMap.newKeySet();
    private final Map<VolumeId, Volume> volumes = new ConcurrentHashMap<>();
    private final List<Written> written = Collections.synchronizedList(new ArrayList<>());
    private final ConcurrentLinkedQueue<String> violations = new ConcurrentLinkedQueue<>();

    private record Written(FileId id, String server, Seed content) {}

    /** The server and collection that a volume id belongs to. */
    private record Volume(String server, String collection) {}

    ClientHistory(HttpFiles http, MasterCluster cluster) {
        this(http, cluster::masters);
    }

    /**
     * Creates a history.
     *
     * @param masters supplies the host and port of all current masters
     */
    ClientHistory(HttpFiles http, Supplier<List<String>> masters) {
        this.http = http;
        this.masters = masters;
        this.terms = new TermWatch(http, masters, place -> recordAssignment(place, ""), violations::add);
    }

    void start(int clientCount, Seed seed) {
        for (int i = 0; i < clientCount; i++) {
            SplittableRandom random = seed.derive(i).random();
            clients.add(Thread.ofVirtual().name("client-" + i).start(() -> work(random)));
        }
        terms.start();
    }

    /** Returns the number of acknowledged writes. */
    long acknowledged() {
        return acknowledged.get();
    }

    /** Waits for more acknowledged writes; fails if an invariant was violated. */
    void expectMoreWrites(String what) throws InterruptedException {
        long before = acknowledged();
        Await.until(what, MasterCluster.TIMEOUT, () -> acknowledged() >= before + PROGRESS_WRITES);
        assertThat(violations()).isEmpty();
    }

    /** Returns the violations found so far. */
    List<String> violations() {
        return List.copyOf(violations);
    }

    /** Returns a volume that holds a previously written file. */
    VolumeId someVolume() {
        return written.getFirst().id.volume();
    }

    void stop() throws InterruptedException {
        stopped.set(true);
        for (Thread client : clients) client.join();
        terms.close();
    }

    private void work(SplittableRandom random) {
        while (!stopped.get()) {
            try {
                step(random);
            } catch (IOException e) {
                // The server is down; the next step uses another one.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
            LockSupport.parkNanos(STEP_DELAY_NANOS);
        }
    }

    private void step(SplittableRandom random) throws IOException, InterruptedException {
        Optional<HttpFiles.Assignment> place = assign(random);
        if (place.isEmpty()) return;
        FileId id = place.get().id();
        Written file = new Written(id, place.get().url(), new Seed(random.nextLong()));
        FullResponse response = http.post(file.server + "/" + id, "application/octet-stream", bytes(file.content));
        if (response.status() == 404)
            violations.add("assigned to a server that does not have the volume: " + id + ": " + response);
        if (response.status() != 201) return;
        written.add(file);
        acknowledged.incrementAndGet();
        lookUp(file, random);
        Written earlier = written.get(random.nextInt(written.size()));
        lookUp(earlier, random);
        readBack(earlier);
    }

    private Optional<HttpFiles.Assignment> assign(SplittableRandom random) throws IOException, InterruptedException {
        boolean fresh = random.nextInt(ASSIGNS_PER_COLLECTION) == 0;
        String collection = fresh ? "c" + collections.incrementAndGet() : "";
        String query = fresh ? "?writableVolumeCount=1&collection=" + collection : "";
        Optional<HttpFiles.Assignment> place = http.tryAssign(any(random), query);
        place.ifPresent(found -> recordAssignment(found, collection));
        return place;
    }

    private void recordAssignment(HttpFiles.Assignment place, String collection) {
        FileId id = place.id();
        if (!keys.add(id.key().bits())) violations.add("the key of " + id + " was assigned twice");
        Volume actual = new Volume(place.url(), collection);
        Volume before = volumes.putIfAbsent(id.volume(), actual);
        if (before != null && !before.equals(actual))
            violations.add("volume id " + id.volume() + " refers to both " + before + " and " + actual);
    }

    private void lookUp(Written file, SplittableRandom random) throws IOException, InterruptedException {
        String master = any(random);
        FullResponse found = http.get(lookup(master, file.id));
        String of = "volume lookup for " + file.id + " on " + file.server + " via " + master + ": ";
        switch (found.status()) {
            case 200 -> {
                if (!listsServer(file, found)) violations.add(of + "wrong servers: " + found.text());
            }
            case 503 -> expectFoundSoon(file, found);
            default -> violations.add(of + found);
        }
    }

    /** Wrong or missing data is always a violation; temporary errors are not. */
    private void readBack(Written file) throws IOException, InterruptedException {
        FullResponse response = http.get(file.server + "/" + file.id);
        boolean same = response.status() == 200 && Arrays.equals(response.body(), bytes(file.content));
        if (!same && response.status() != 503)
            violations.add(file.id + " was acknowledged by " + file.server + ", which now returns: " + response);
    }

    /**
     * A lookup may fail briefly if the file's server was just killed or restarted, or the master just lost its leader.
     * Anything else is a violation.
     */
    private void expectFoundSoon(Written file, FullResponse first) throws InterruptedException {
        try {
            Await.until(
                    "the volume of " + file.id + " is found",
                    MasterCluster.TIMEOUT,
                    () -> !isAlive(file.server) || isFound(file));
        } catch (AssertionError e) {
            violations.add("the volume of " + file.id + " was not found: " + first.text());
        }
    }

    /** Looks up the file on each master in turn, because some may be down or removed. */
    private boolean isFound(Written file) throws InterruptedException {
        for (String master : masters.get()) {
            try {
                FullResponse response = http.get(lookup(master, file.id));
                if (response.status() == 200 && listsServer(file, response)) return true;
            } catch (IOException e) {
                continue;
            }
        }
        return false;
    }

    private boolean isAlive(String server) throws InterruptedException {
        try {
            return http.get(server + "/healthz").status() == 200;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Reads all acknowledged files and returns those that are lost. All servers must be up.
     *
     * @param patient a client with a long timeout, because a timeout counts as a lost file
     */
    List<String> lost(HttpFiles patient) throws InterruptedException {
        List<String> lost = new ArrayList<>();
        for (Written file : written) {
            try {
                FullResponse response = patient.get(file.server + "/" + file.id);
                boolean whole = response.status() == 200 && Arrays.equals(response.body(), bytes(file.content));
                if (!whole) lost.add(file.id + " at " + file.server + ": " + response);
            } catch (IOException e) {
                lost.add(file.id + ": " + e);
            }
        }
        return lost;
    }

    private String any(SplittableRandom random) {
        List<String> now = masters.get();
        return now.get(random.nextInt(now.size()));
    }

    private static String lookup(String master, FileId id) {
        return master + "/dir/lookup?volumeId=" + id.volume();
    }

    private static boolean listsServer(Written file, FullResponse found) {
        for (var location : found.json().path("locations")) {
            if (location.path("url").asString("").equals(file.server)) return true;
        }
        return false;
    }

    private static byte[] bytes(Seed seed) {
        return seed.bytes(CONTENT_BYTES);
    }
}
