package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.system.GatewayCluster.Node;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.Flow;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that three servers behave as one store while the metadata leader fails. The other two must keep accepting
 * writes during each fault, and the history of all requests through S3, HTTP and mounts must be linearizable.
 *
 * <p>By default, two faults hit the embedded store. These properties select more:
 *
 * <pre>
 * kelp.nemesis.rounds    the number of rounds of all faults, in random order
 * kelp.nemesis.faults    the faults of a round, such as KILL,CLOCK_AHEAD
 * kelp.nemesis.stores    the metadata stores, such as EMBEDDED,POSTGRES; those that are not installed are skipped
 * </pre>
 */
@ExtendWith(TestDirectories.class)
class LinearizabilityIT {
    private static final int ROUNDS = Integer.getInteger("kelp.nemesis.rounds", 0);
    private static final String EMBEDDED = "EMBEDDED";
    private static final Duration SKEW = Duration.ofMinutes(10);

    private enum Nemesis {
        KILL,
        PAUSE,
        RESTART,
        WIPE,
        ISOLATE,
        STALL,
        DROP_OUTBOUND,
        DROP_INBOUND,
        /** The clock stays wrong during the faults that follow. */
        CLOCK_AHEAD,
        CLOCK_BEHIND
    }

    private final Seed seed = Seed.announced("LinearizabilityIT");
    private final Map<Node, SkewedClock> clocks = new HashMap<>();
    private int faultyRuns;

    static List<String> stores() {
        return List.of(System.getProperty("kelp.nemesis.stores", EMBEDDED).split(","));
    }

    @ParameterizedTest
    @MethodSource("stores")
    void historyIsLinearizableWhileTheMetadataLeaderFails(String store, TestDirectory directory, TestDirectory data)
            throws Exception {
        List<Nemesis> schedule = schedule();
        try (SharedDatabase database = store.equals(EMBEDDED)
                        ? null
                        : SharedDatabase.start(SharedDatabase.Kind.valueOf(store), data.path());
                GatewayCluster cluster = new GatewayCluster(directory, Optional.ofNullable(database))) {
            for (Node node : cluster.nodes()) {
                if (schedule.contains(Nemesis.CLOCK_AHEAD) || schedule.contains(Nemesis.CLOCK_BEHIND))
                    clocks.put(node, new SkewedClock(node.machine(), directory));
                cluster.start(node);
            }

            ObjectHistory history = run(schedule, cluster, directory);

            System.out.println("checking " + history);
            assertThat(history.violations()).isEmpty();
            assertDetected("stale-reads", Transport::withStaleReads, cluster);
            assertDetected("early-acknowledgements", Transport::withEarlyAcknowledgements, cluster);
        }
    }

    private ObjectHistory run(List<Nemesis> schedule, GatewayCluster cluster, TestDirectory directory)
            throws Exception {
        ObjectHistory history = new ObjectHistory();
        try (MountedDirectory mount = mount(cluster, directory);
                ObjectClients clients = new ObjectClients(cluster.nodes(), "history", history)) {
            clients.start(seed, UnaryOperator.identity());
            if (mount != null) clients.startMounted(mount, seed);
            for (Nemesis nemesis : schedule) {
                clients.replaceSharedObjects();
                clients.awaitWrites(cluster.nodes());
                Node leader = cluster.awaitHealthy();
                System.out.println(
                        LocalTime.now(ZoneOffset.UTC) + " " + nemesis + " " + leader.filer() + " after " + history);
                inject(nemesis, cluster, leader);
                clients.awaitWrites(cluster.others(leader));
                System.out.println(LocalTime.now(ZoneOffset.UTC) + " the others accept writes");
                recover(nemesis, cluster, leader);
                clients.awaitWrites(cluster.nodes());
            }
            clients.finish();
            if (mount != null) mount.stop();
        }
        return history;
    }

    /** Mounts the namespace through all filers, starting with the leader. Returns null if this machine cannot mount. */
    private static @Nullable MountedDirectory mount(GatewayCluster cluster, TestDirectory directory)
            throws IOException, InterruptedException {
        Node leader = cluster.awaitHealthy();
        if (MountedDirectory.missing().isPresent()) {
            System.out.println("running without a mount, because /dev/fuse is not available");
            return null;
        }
        String filers = Stream.concat(Stream.of(leader), cluster.others(leader).stream())
                .map(Node::filer)
                .collect(Collectors.joining(","));
        return MountedDirectory.startAt(
                "mount",
                directory,
                filers,
                cluster.network().javaOptionOutside(),
                "-cacheDirWrite=" + Files.createDirectory(directory.resolve("spool")));
    }

    /** Runs the workload with a defect between one client and its gateway, until the checker reports a violation. */
    private void assertDetected(String bucket, UnaryOperator<Transport> defect, GatewayCluster cluster)
            throws Exception {
        Await.until("the checker detects " + bucket, Await.MAX_TIMEOUT, () -> {
            ObjectHistory history = new ObjectHistory();
            List<Node> one = cluster.nodes().subList(0, 1);
            try (ObjectClients clients = new ObjectClients(one, bucket + "-" + ++faultyRuns, history)) {
                clients.start(seed.derive(faultyRuns), defect);
                clients.awaitWrites(one);
                clients.finish();
            }
            return !history.violations().isEmpty();
        });
    }

    private List<Nemesis> schedule() {
        if (ROUNDS == 0) return List.of(Nemesis.DROP_INBOUND, Nemesis.WIPE);
        String names = System.getProperty("kelp.nemesis.faults", "");
        List<Nemesis> round = names.isEmpty()
                ? List.of(Nemesis.values())
                : Stream.of(names.split(",")).map(Nemesis::valueOf).toList();
        List<Nemesis> schedule = new ArrayList<>();
        for (int i = 0; i < ROUNDS; i++) schedule.addAll(round);
        Collections.shuffle(schedule, seed.random());
        return schedule;
    }

    private void inject(Nemesis nemesis, GatewayCluster cluster, Node leader) throws Exception {
        Machine machine = leader.machine();
        switch (nemesis) {
            case KILL -> machine.kill();
            case PAUSE -> machine.pause();
            case RESTART -> {
                machine.requestStop();
                assertThat(machine.awaitExit()).as("exit code of " + machine).isZero();
            }
            case WIPE -> {
                machine.kill();
                machine.wipe();
            }
            case ISOLATE -> cluster.setFlow(leader, Flow.DROP, Flow.DROP);
            case STALL -> cluster.setFlow(leader, Flow.STALL, Flow.STALL);
            case DROP_OUTBOUND -> cluster.setFlow(leader, Flow.DROP, Flow.PASS);
            case DROP_INBOUND -> cluster.setFlow(leader, Flow.PASS, Flow.DROP);
            case CLOCK_AHEAD -> skew(cluster, leader, SKEW);
            case CLOCK_BEHIND -> skew(cluster, leader, SKEW.negated());
        }
    }

    private void skew(GatewayCluster cluster, Node node, Duration skew) throws IOException, InterruptedException {
        clocks.get(node).shift(skew);
        Await.until(
                "the clock of " + node.machine() + " has jumped",
                Await.MAX_TIMEOUT,
                () -> cluster.skew(node).minus(skew).abs().toMinutes() == 0);
    }

    private static void recover(Nemesis nemesis, GatewayCluster cluster, Node node) {
        switch (nemesis) {
            case KILL, RESTART, WIPE -> cluster.start(node);
            case PAUSE -> node.machine().resume();
            case STALL -> cluster.setFlow(node, Flow.PASS, Flow.PASS);
            case ISOLATE, DROP_OUTBOUND, DROP_INBOUND -> cluster.reconnect(node);
            case CLOCK_AHEAD, CLOCK_BEHIND -> {}
        }
    }
}
