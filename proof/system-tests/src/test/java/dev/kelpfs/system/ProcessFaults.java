package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** Processes are killed, paused, stopped and restarted. Each method restores the cluster. */
final class ProcessFaults {
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final SpreadCluster cluster;
    private final ClientHistory history;
    private final SplittableRandom random;

    ProcessFaults(SpreadCluster cluster, ClientHistory history, SplittableRandom random) {
        this.cluster = cluster;
        this.history = history;
        this.random = random;
    }

    void leaderKilled() throws Exception {
        killed(cluster.awaitLeader());
    }

    void followerKilled() throws Exception {
        List<Machine> followers = cluster.others(cluster.awaitLeader());
        killed(followers.get(random.nextInt(followers.size())));
    }

    private void killed(Machine master) throws Exception {
        master.kill();
        history.expectMoreWrites("writes continue without " + master);
        cluster.startMaster(master);
        cluster.awaitWhole();
    }

    /** Its volumes are unavailable meanwhile, and others are written. */
    void volumeServerKilled() throws Exception {
        Machine server = cluster.volumeServers().get(random.nextInt(cluster.volumeServers().size()));
        server.kill();
        history.expectMoreWrites("writes continue without " + server);
        cluster.startVolumeServer(server);
        cluster.awaitWhole();
        history.expectMoreWrites("writes continue after " + server + " restarts");
    }

    void leaderPaused() throws Exception {
        Machine leader = cluster.awaitLeader();
        leader.pause();
        long since = System.nanoTime();
        try {
            // Long enough for all timeouts, so that the others have given it up when it continues.
            do {
                history.expectMoreWrites("a new leader serves writes while " + leader + " is paused");
            } while (System.nanoTime() - since < PAUSE_NANOS);
        } finally {
            leader.goOn();
        }
        Await.until(leader + " steps down", SpreadCluster.LIMIT, () ->
                cluster.status(leader).map(status -> !status.path("IsLeader").asBoolean(false)).orElse(false));
        cluster.awaitWhole();
    }

    /** All masters are restarted one after another, the leader last. */
    void rollingRestart() throws Exception {
        Machine leader = cluster.awaitLeader();
        List<Machine> order = new ArrayList<>(cluster.others(leader));
        order.add(leader);
        for (Machine master : order) {
            master.askToStop();
            assertThat(master.awaitExit()).as("exit code of %s", master).isZero();
            history.expectMoreWrites("writes continue while " + master + " restarts");
            cluster.startMaster(master);
            cluster.awaitWhole();
        }
    }

    /** All processes are stopped at the same time. */
    void allRestarted() throws Exception {
        List<Machine> all = all();
        all.forEach(Machine::askToStop);
        for (Machine machine : all) assertThat(machine.awaitExit()).as("exit code of %s", machine).isZero();
        cluster.startAll();
        history.expectMoreWrites("the cluster recovers");
        cluster.awaitWhole();
    }

    /** All processes are killed at the same time. */
    void allKilled() throws Exception {
        for (Machine machine : all()) machine.kill();
        cluster.startAll();
        history.expectMoreWrites("the cluster recovers");
        cluster.awaitWhole();
    }

    private List<Machine> all() {
        List<Machine> all = new ArrayList<>(cluster.masters());
        all.addAll(cluster.volumeServers());
        return all;
    }
}
