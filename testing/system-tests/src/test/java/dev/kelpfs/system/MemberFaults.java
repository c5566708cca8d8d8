package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import java.util.List;
import java.util.SplittableRandom;

/** Faults in which masters lose their directories or are replaced. Each method restores the cluster. */
final class MemberFaults {
    private final SpreadCluster cluster;
    private final HttpFiles http;
    private final ClientHistory history;
    private final SplittableRandom random;

    MemberFaults(SpreadCluster cluster, HttpFiles http, ClientHistory history, SplittableRandom random) {
        this.cluster = cluster;
        this.http = http;
        this.history = history;
        this.random = random;
    }

    /** A random master, possibly the leader, loses its directory, then rejoins and votes again. */
    void directoryLost() throws Exception {
        List<Machine> masters = cluster.masters();
        Machine wiped = masters.get(random.nextInt(masters.size()));
        wiped.kill();
        wiped.wipe();
        history.expectMoreWrites("writes continue after " + wiped + " lost its directory");
        cluster.startMaster(wiped);
        cluster.awaitHealthy();

        Machine other = cluster.others(wiped).get(random.nextInt(masters.size() - 1));
        other.kill();
        history.expectMoreWrites(wiped + " forms a quorum while " + other + " is down");
        cluster.startMaster(other);
        cluster.awaitHealthy();
    }

    /** One master is wiped while another is down; nothing is assigned until the latter is back. */
    void wipedWhileAnotherIsDown() throws Exception {
        Machine survivor = cluster.awaitLeader();
        Machine wiped = cluster.others(survivor).getFirst();
        Machine down = cluster.others(survivor).getLast();
        down.kill();
        wiped.kill();
        wiped.wipe();
        cluster.startMaster(wiped);
        Await.until(
                wiped + " reports what it is waiting for",
                SpreadCluster.TIMEOUT,
                () -> cluster.status(wiped)
                        .map(status -> !status.path("WaitsFor").asString("").isEmpty())
                        .orElse(false));
        Await.until(
                survivor + " stops assigning",
                SpreadCluster.TIMEOUT,
                () -> http.get(survivor.address() + "/dir/assign").status() == 503);
        assertUnavailable(survivor, "/dir/assign");
        assertUnavailable(wiped, "/dir/assign");
        assertUnavailable(wiped, "/dir/lookup?volumeId=" + history.someVolume());
        FullResponse found = http.get(survivor.address() + "/dir/lookup?volumeId=" + history.someVolume());
        assertThat(found.status())
                .as("lookup via the master that kept its state: %s", found)
                .isEqualTo(200);

        cluster.startMaster(down);
        history.expectMoreWrites("the two masters with state restore the quorum");
        cluster.awaitHealthy();
    }

    private void assertUnavailable(Machine master, String target) throws Exception {
        FullResponse response = http.get(master.address() + target);
        assertThat(response.status())
                .as("%s without a quorum: %s", master, response)
                .isEqualTo(503);
        assertThat(response.header("Retry-After")).isNotEmpty();
        assertThat(response.json().path("error").asString(""))
                .as("error message")
                .isNotEmpty();
    }

    /** Adds two masters, removes all the old ones including the leader, and then adds a third. */
    void allReplaced() throws Exception {
        List<Machine> old = cluster.masters();
        Machine fourth = add();
        Machine fifth = add();
        for (Machine master : old) {
            runUntilSuccess("cluster.raft.remove -id=" + master.address());
            cluster.removed(master);
            history.expectMoreWrites("writes continue without " + master);
        }
        assertThat(cluster.masters()).containsExactly(fourth, fifth);
        add();
        cluster.awaitHealthy();

        // A volume server whose configured masters are all gone finds the cluster through its saved master list.
        Machine server = cluster.volumeServers().getFirst();
        server.requestStop();
        server.awaitExit();
        cluster.startVolumeServer(server);
        cluster.awaitHealthy();
        history.expectMoreWrites("masters and volume servers form one cluster");
    }

    private Machine add() throws Exception {
        Machine master = cluster.startAnother();
        runUntilSuccess("cluster.raft.add -id=" + master.address());
        cluster.added(master);
        cluster.awaitMember(master);
        history.expectMoreWrites("writes continue after adding " + master);
        return master;
    }

    private void runUntilSuccess(String line) throws InterruptedException {
        ToolResult.awaitSuccess(line, () -> cluster.shell(line));
    }
}
