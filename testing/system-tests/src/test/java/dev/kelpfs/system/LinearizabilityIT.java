package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.system.GatewayCluster.Node;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.Flow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Checks that three servers behave as one store while the metadata leader fails. The other two must keep accepting
 * writes during each fault, and the history of all S3 and HTTP requests must be linearizable. By default each process
 * fault happens once; {@code -Dkelp.nemesis.rounds=N} runs N rounds of all faults in random order.
 */
@ExtendWith(TestDirectories.class)
class LinearizabilityIT {
    private static final int ROUNDS = Integer.getInteger("kelp.nemesis.rounds", 0);

    private enum Nemesis {
        KILL,
        PAUSE,
        RESTART,
        WIPE,
        ISOLATE,
        STALL,
        DROP_OUTBOUND,
        DROP_INBOUND
    }

    @Test
    void historyIsLinearizableWhileTheMetadataLeaderFails(TestDirectory directory) throws Exception {
        Seed seed = Seed.announced("LinearizabilityIT");
        ObjectHistory history = new ObjectHistory();
        try (GatewayCluster cluster = new GatewayCluster(directory);
                ObjectClients clients = new ObjectClients(cluster.nodes(), history)) {
            cluster.nodes().forEach(cluster::start);
            cluster.awaitHealthy();
            clients.start(seed);
            for (Nemesis nemesis : schedule(seed.random())) {
                clients.replaceSharedObjects();
                clients.awaitWrites(cluster.nodes());
                Node leader = cluster.awaitHealthy();
                System.out.println(nemesis + " " + leader.filer() + " after " + history);
                inject(nemesis, cluster, leader);
                clients.awaitWrites(cluster.others(leader));
                recover(nemesis, cluster, leader);
                clients.awaitWrites(cluster.nodes());
            }
            clients.finish();
        }
        System.out.println("checking " + history);
        assertThat(history.violations()).isEmpty();
    }

    private static List<Nemesis> schedule(SplittableRandom random) {
        if (ROUNDS == 0) return List.of(Nemesis.KILL, Nemesis.PAUSE, Nemesis.RESTART, Nemesis.WIPE);
        List<Nemesis> schedule = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) schedule.addAll(List.of(Nemesis.values()));
        Collections.shuffle(schedule, random);
        return schedule;
    }

    private static void inject(Nemesis nemesis, GatewayCluster cluster, Node leader) throws Exception {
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
            case ISOLATE -> partition(cluster, leader, Flow.DROP, Flow.DROP);
            case STALL -> partition(cluster, leader, Flow.STALL, Flow.STALL);
            case DROP_OUTBOUND -> partition(cluster, leader, Flow.DROP, Flow.PASS);
            case DROP_INBOUND -> partition(cluster, leader, Flow.PASS, Flow.DROP);
        }
    }

    /** Clients can still reach the node, so they would notice if it served stale metadata. */
    private static void partition(GatewayCluster cluster, Node node, Flow outbound, Flow inbound) {
        for (Node other : cluster.others(node)) {
            cluster.network().send(node.machine().number(), other.machine().number(), outbound);
            cluster.network().send(other.machine().number(), node.machine().number(), inbound);
        }
    }

    private static void recover(Nemesis nemesis, GatewayCluster cluster, Node node) {
        switch (nemesis) {
            case KILL, RESTART, WIPE -> cluster.start(node);
            case PAUSE -> node.machine().resume();
            case ISOLATE, STALL, DROP_OUTBOUND, DROP_INBOUND ->
                cluster.network().heal();
        }
    }
}
