package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** Faults in which processes are killed, paused, stopped and restarted. Each method restores the cluster. */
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
        killAndRestart(cluster.awaitLeader());
    }

    void followerKilled() throws Exception {
        List<Machine> followers = cluster.others(cluster.awaitLeader());
        killAndRestart(followers.get(random.nextInt(followers.size())));
    }

    private void killAndRestart(Machine master) throws Exception {
        master.kill();
        history.expectMoreWrites("writes continue without " + master);
        cluster.startMaster(master);
        cluster.awaitHealthy();
    }

    /** The server's volumes are unavailable in the meantime, so writes go to other volumes. */
    void volumeServerKilled() throws Exception {
        Machine server = cluster.volumeServers()
                .get(random.nextInt(cluster.volumeServers().size()));
        server.kill();
        history.expectMoreWrites("writes continue without " + server);
        cluster.startVolumeServer(server);
        cluster.awaitHealthy();
        history.expectMoreWrites("writes continue after " + server + " restarts");
    }

    void leaderPaused() throws Exception {
        Machine leader = cluster.awaitLeader();
        leader.pause();
        long since = System.nanoTime();
        try {
            // Pause for longer than every timeout, so that the others consider it dead by the time it resumes.
            do {
                history.expectMoreWrites("a new leader serves writes while " + leader + " is paused");
            } while (System.nanoTime() - since < PAUSE_NANOS);
        } finally {
            leader.resume();
        }
        Await.until(
                leader + " steps down",
                SpreadCluster.TIMEOUT,
                () -> cluster.status(leader)
                        .map(status -> !status.path("IsLeader").asBoolean(false))
                        .orElse(false));
        cluster.awaitHealthy();
    }

    /** Restarts all masters one at a time, the leader last. */
    void rollingRestart() throws Exception {
        Machine leader = cluster.awaitLeader();
        List<Machine> order = new ArrayList<>(cluster.others(leader));
        order.add(leader);
        for (Machine master : order) {
            master.requestStop();
            assertThat(master.awaitExit()).as("exit code of %s", master).isZero();
            history.expectMoreWrites("writes continue while " + master + " restarts");
            cluster.startMaster(master);
            cluster.awaitHealthy();
        }
    }

    /** Stops all processes at the same time, then restarts them. */
    void allRestarted() throws Exception {
        List<Machine> all = all();
        all.forEach(Machine::requestStop);
        for (Machine machine : all)
            assertThat(machine.awaitExit()).as("exit code of %s", machine).isZero();
        cluster.startAll();
        history.expectMoreWrites("the cluster recovers");
        cluster.awaitHealthy();
    }

    /** Kills all processes at the same time, then restarts them. */
    void allKilled() throws Exception {
        for (Machine machine : all()) machine.kill();
        cluster.startAll();
        history.expectMoreWrites("the cluster recovers");
        cluster.awaitHealthy();
    }

    private List<Machine> all() {
        List<Machine> all = new ArrayList<>(cluster.masters());
        all.addAll(cluster.volumeServers());
        return all;
    }
}
