package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.system.GatewayCluster.Node;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.SimulatedNetwork;
import dev.kelpfs.wire.kelp.ConfigureRetentionRequest;
import dev.kelpfs.wire.kelp.RecoveryGrpc;
import dev.kelpfs.wire.kelp.RecoveryStatusRequest;
import dev.kelpfs.wire.kelp.RestoreId;
import dev.kelpfs.wire.kelp.RestoreJob;
import dev.kelpfs.wire.kelp.RestoreJob.Phase;
import dev.kelpfs.wire.kelp.RestoreRequest;
import dev.kelpfs.wire.kelp.SnapshotName;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Applies random writes, renames, deletes, snapshots, vacuums and {@code kill -9} to real servers, restores to random
 * times, and compares every byte with a model. In the end all space must be returned.
 *
 * <pre>
 * kelp.recovery.steps    the number of steps
 * kelp.recovery.nodes    the number of servers, 3 by default
 * kelp.recovery.stores   the metadata stores, such as EMBEDDED,POSTGRES; those that are not installed are skipped
 * </pre>
 */
@ExtendWith(TestDirectories.class)
@EnabledIfSystemProperty(named = "kelp.recovery.steps", matches = "[0-9]+")
class RecoveryKillIT {
    private static final String EMBEDDED = "EMBEDDED";
    private static final int MAX_EMPTY_BYTES = 100;
    private static final int WRITERS = 4;
    private static final String ROOT = "/data";
    private static final List<String> DIRECTORIES = List.of("/a", "/b", "/c");
    private static final List<String> FILES = DIRECTORIES.stream()
            .flatMap(directory -> Stream.of(directory + "/0", directory + "/1", directory + "/2"))
            .toList();

    private final Seed seed = Seed.announced("RecoveryKillIT");
    private final SplittableRandom random = seed.random();
    private final HttpFiles http = new HttpFiles();
    private final RpcRuntime rpc = RpcRuntime.start(1, Runnable::run);

    /** The files at each time after a step, and in each snapshot. A content is named by the number of its seed. */
    private final NavigableMap<Long, Map<String, Integer>> history = new TreeMap<>();

    private final NavigableMap<String, Map<String, Integer>> snapshots = new TreeMap<>();
    private Map<String, Integer> model = new TreeMap<>();
    private GatewayCluster cluster;
    private Node leader;
    private int step;

    private int requests;

    static List<String> stores() {
        return List.of(System.getProperty("kelp.recovery.stores", EMBEDDED).split(","));
    }

    @AfterEach
    void stop() {
        http.close();
        rpc.close();
    }

    @ParameterizedTest
    @MethodSource("stores")
    void restoresEveryStateAndReturnsAllSpace(String store, TestDirectory directory, TestDirectory data)
            throws Exception {
        try (SharedDatabase database = store.equals(EMBEDDED)
                        ? null
                        : SharedDatabase.start(SharedDatabase.Kind.valueOf(store), data.path());
                GatewayCluster started = new GatewayCluster(
                        directory, Optional.ofNullable(database), Integer.getInteger("kelp.recovery.nodes", 3))) {
            cluster = started;
            cluster.nodes().forEach(cluster::start);
            leader = cluster.awaitHealthy();
            call(stub -> stub.configure(
                    ConfigureRetentionRequest.newBuilder().setStrict(true).build()));
            write(FILES.getFirst());
            int steps = Integer.getInteger("kelp.recovery.steps");
            for (step = 1; step <= steps; step++) {
                change();
                assertFiles(ROOT, model);
                history.put(
                        call(stub -> stub.status(RecoveryStatusRequest.getDefaultInstance()))
                                .getNowNanos(),
                        Map.copyOf(model));
                if (snapshots.isEmpty()) continue;
                String name = any(snapshots.keySet());
                assertFiles(ROOT + "/.snapshot/" + name, snapshots.get(name));
            }
            // No later write prompts the restarted filers to clean up.
            if (steps % 50 != 20) killDuringWrite();
            assertSpaceIsReturned();
        }
    }

    private void change() throws Exception {
        int choice = random.nextInt(100);
        if (step % 50 == 20) killDuringWrite();
        else if (step % 50 == 40) restore(true);
        else if (choice < 35 || history.isEmpty()) write(any(FILES));
        else if (choice < 48) delete(any(random.nextInt(4) == 0 ? DIRECTORIES : FILES));
        else if (choice < 62) rename(random.nextBoolean() ? DIRECTORIES : FILES);
        else if (choice < 74) changeSnapshots();
        else if (choice < 80) vacuum();
        else restore(false);
    }

    private void log(String action) {
        System.out.println("step " + step + ": " + action);
    }

    private byte[] content(int number) {
        Seed own = seed.derive(number);
        return own.bytes(own.random().nextInt(8) == 0 ? 5 << 20 : own.random().nextInt(1, 100_000));
    }

    private String url(String path) {
        return cluster.nodes().get(requests++ % cluster.nodes().size()).filer() + path;
    }

    private FullResponse put(String url) throws IOException, InterruptedException {
        return http.send(http.request(url).PUT(BodyPublishers.ofByteArray(content(step))));
    }

    private void write(String file) throws InterruptedException {
        log("write " + file);
        Await.until(
                file + " is written",
                Await.MAX_TIMEOUT,
                () -> put(url(ROOT + file)).status() == 201);
        model.put(file, step);
    }

    private void delete(String path) throws InterruptedException {
        log("delete " + path);
        Await.until(
                path + " is deleted",
                Await.MAX_TIMEOUT,
                () -> http.delete(url(ROOT + path + "?recursive=true")).status() == 204);
        model.keySet().removeIf(file -> file.startsWith(path));
    }

    private void rename(List<String> names) throws Exception {
        String from = any(names);
        String to = any(names);
        Map<String, Integer> moved = new HashMap<>(model);
        moved.keySet().removeIf(file -> !file.startsWith(from));
        if (moved.isEmpty() || from.equals(to)) return;
        if (names.equals(DIRECTORIES)) delete(to);
        log("rename " + from + " to " + to);
        FullResponse response = http.post(url(ROOT + to + "?mv.from=" + ROOT + from), "text/plain", new byte[0]);
        assertThat(response.status()).as(response.toString()).isEqualTo(204);
        model.keySet().removeAll(moved.keySet());
        moved.forEach((file, content) -> model.put(to + file.substring(from.length()), content));
    }

    private void changeSnapshots() throws InterruptedException {
        if (snapshots.size() > random.nextInt(4)) {
            deleteSnapshot(any(snapshots.keySet()));
            return;
        }
        log("snapshot");
        call(stub -> stub.createSnapshot(
                SnapshotName.newBuilder().setPath(ROOT).setName("s" + step).build()));
        snapshots.put("s" + step, Map.copyOf(model));
    }

    private void deleteSnapshot(String name) throws InterruptedException {
        log("delete snapshot " + name);
        call(stub -> stub.deleteSnapshot(
                SnapshotName.newBuilder().setPath(ROOT).setName(name).build()));
        snapshots.remove(name);
    }

    private void vacuum() throws InterruptedException {
        log("vacuum");
        Await.until(
                "a vacuum succeeds",
                Await.MAX_TIMEOUT,
                () -> http.get(leader.machine().address() + "/vol/vacuum?garbageThreshold=0.000001")
                                .status()
                        == 200);
    }

    /** The outcome of the interrupted writes is unknown, so they are repeated. */
    private void killDuringWrite() throws Exception {
        String file = any(FILES);
        String url = leader.filer() + ROOT + file;
        AtomicInteger written = new AtomicInteger();
        AtomicBoolean isKilled = new AtomicBoolean();
        List<Thread> writers = Stream.generate(() -> Thread.startVirtualThread(new FutureTask<>(() -> {
                    while (!isKilled.get()) {
                        if (put(url).status() == 201) written.incrementAndGet();
                    }
                    return null;
                })))
                .limit(WRITERS)
                .toList();
        try {
            Await.until("the writers are running", Await.MAX_TIMEOUT, () -> written.get() >= WRITERS);
            kill(cluster.nodes());
        } finally {
            isKilled.set(true);
        }
        for (Thread writer : writers) writer.join();
        write(file);
    }

    private void kill(List<Node> victims) throws InterruptedException {
        log("kill " + victims.stream().map(Node::machine).toList());
        for (Node node : victims) node.machine().kill();
        victims.forEach(cluster::start);
        leader = cluster.awaitHealthy();
    }

    private void restore(boolean killsLeader) throws Exception {
        RestoreRequest.Builder request =
                RestoreRequest.newBuilder().setPath(ROOT).setOverwrite(true).setRemoveNewer(true);
        if (!snapshots.isEmpty() && random.nextInt(3) == 0) request.setSnapshot(any(snapshots.keySet()));
        else request.setAtNanos(any(history.keySet()));
        log("restore "
                + (request.hasSnapshot()
                        ? request.getSnapshot()
                        : "step " + history.headMap(request.getAtNanos(), true).size()));
        RestoreId id = RestoreId.newBuilder()
                .setId(call(stub -> stub.restore(request.build())).getId())
                .build();
        if (killsLeader) kill(List.of(leader));
        RestoreJob job = Await.value(
                "the restore ends",
                Await.MAX_TIMEOUT,
                () -> Optional.of(call(stub -> stub.getRestore(id)))
                        .filter(now -> now.getPhase() == Phase.DONE || now.getPhase() == Phase.FAILED));
        assertThat(job.getPhase()).as(job.toString()).isEqualTo(Phase.DONE);
        model = new TreeMap<>(
                request.hasSnapshot() ? snapshots.get(request.getSnapshot()) : history.get(request.getAtNanos()));
    }

    private void assertFiles(String root, Map<String, Integer> expected) throws InterruptedException {
        for (String file : FILES) {
            FullResponse response = Await.value(
                    root + file + " is served",
                    Await.MAX_TIMEOUT,
                    () -> Optional.of(http.get(url(root + file))).filter(each -> each.status() < 500));
            assertThat(response.status())
                    .as("%s after step %d", root + file, step)
                    .isEqualTo(expected.containsKey(file) ? 200 : 404);
            if (expected.containsKey(file))
                assertThat(Arrays.equals(response.body(), content(expected.get(file))))
                        .as("%s has the content of step %d after step %d", root + file, expected.get(file), step)
                        .isTrue();
        }
    }

    private void assertSpaceIsReturned() throws Exception {
        for (String name : List.copyOf(snapshots.keySet())) deleteSnapshot(name);
        call(stub -> stub.configure(
                ConfigureRetentionRequest.newBuilder().setWindowSeconds(2).build()));
        Await.until(
                "the window has passed",
                Await.MAX_TIMEOUT,
                () -> call(stub -> stub.status(RecoveryStatusRequest.getDefaultInstance()))
                                .getHeldCount()
                        == 0);
        vacuum();
        assertFiles(ROOT, model);
        delete("");
        Await.until("all data files are empty", Await.MAX_TIMEOUT, () -> {
            vacuum();
            for (Node node : cluster.nodes()) {
                try (Stream<Path> files = Files.list(node.machine().data())) {
                    for (Path file : files.filter(each -> each.toString().endsWith(".dat"))
                            .toList()) {
                        if (Files.size(file) > MAX_EMPTY_BYTES)
                            throw new IOException(file + " has " + Files.size(file) + " bytes");
                    }
                }
            }
            return true;
        });
    }

    private <T> T call(Function<RecoveryGrpc.RecoveryBlockingStub, T> call) {
        try (RpcChannels channels = new RpcChannels(rpc)) {
            return call.apply(RecoveryGrpc.newBlockingStub(
                            channels.to(ServerAddress.parse(SimulatedNetwork.reach(leader.filer()))))
                    .withDeadlineAfter(Await.MAX_TIMEOUT.toSeconds(), TimeUnit.SECONDS));
        }
    }

    private <T> T any(Collection<T> items) {
        return List.copyOf(items).get(random.nextInt(items.size()));
    }
}
