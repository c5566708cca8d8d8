package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.net.Flow;
import java.util.List;

/**
 * Network faults between masters. Isolated masters must not assign, the others must continue, and all must agree again
 * afterwards. Volume servers and clients can always reach every master. Each method restores the cluster.
 */
final class NetworkFaults {
    private final SpreadCluster cluster;
    private final HttpFiles http;
    private final ClientHistory history;

    NetworkFaults(SpreadCluster cluster, HttpFiles http, ClientHistory history) {
        this.cluster = cluster;
        this.http = http;
        this.history = history;
    }

    /** Drops all packets between the leader and the other masters; connections stay open. */
    void leaderIsolated() throws Exception {
        partitionLeader(Flow.DROP);
    }

    /** Like {@link #leaderIsolated}, but the packets are delivered once the network heals. */
    void leaderStalled() throws Exception {
        partitionLeader(Flow.STALL);
    }

    private void partitionLeader(Flow flow) throws Exception {
        Machine leader = cluster.awaitLeader();
        List<Machine> others = cluster.others(leader);
        cluster.setFlow(leader, others, flow, flow);
        try {
            cluster.awaitLeader(others);
            assertCannotAssign(leader);
            assertServesLookups(leader);
            history.expectMoreWrites("writes continue without " + leader);
        } finally {
            cluster.network().heal();
        }
        cluster.awaitHealthy();
    }

    /** Drops packets from the leader, but not packets to it. */
    void leaderOutboundDropped() throws Exception {
        Machine leader = cluster.awaitLeader();
        List<Machine> others = cluster.others(leader);
        cluster.setFlow(leader, others, Flow.DROP, Flow.PASS);
        awaitFailover(leader, others);
    }

    /** Drops packets to the leader, but not packets from it. */
    void leaderInboundDropped() throws Exception {
        Machine leader = cluster.awaitLeader();
        List<Machine> others = cluster.others(leader);
        cluster.setFlow(leader, others, Flow.PASS, Flow.DROP);
        awaitFailover(leader, others);
    }

    /**
     * Resets and refuses connections to the leader, as if its process had exited; its outbound connections stay open.
     */
    void leaderConnectionsRefused() throws Exception {
        Machine leader = cluster.awaitLeader();
        List<Machine> others = cluster.others(leader);
        others.forEach(other -> cluster.network().refuse(other.number(), leader.number()));
        try {
            history.expectMoreWrites("writes continue while connections to " + leader + " are refused");
        } finally {
            cluster.network().heal();
        }
        cluster.awaitHealthy();
        history.expectMoreWrites("writes continue after the network heals");
    }

    private void awaitFailover(Machine leader, List<Machine> others) throws Exception {
        try {
            Machine next = cluster.awaitLeader(others);
            Await.until(
                    leader + " steps down",
                    SpreadCluster.TIMEOUT,
                    () -> cluster.status(leader)
                            .map(status -> !status.path("IsLeader").asBoolean(false))
                            .orElse(false));
            history.expectMoreWrites("writes continue under leader " + next);
        } finally {
            cluster.network().heal();
        }
        cluster.awaitHealthy();
    }

    /** Isolates a follower: the others continue, and it still serves lookups. */
    void followerIsolated() throws Exception {
        Machine leader = cluster.awaitLeader();
        Machine isolated = cluster.others(leader).getFirst();
        cluster.setFlow(isolated, cluster.others(isolated), Flow.DROP, Flow.DROP);
        try {
            history.expectMoreWrites("writes continue without " + isolated);
            assertServesLookups(isolated);
            assertCannotAssign(isolated);
        } finally {
            cluster.network().heal();
        }
        cluster.awaitHealthy();
    }

    /** Isolates all masters from each other: none may assign, and all still serve lookups. */
    void allIsolated() throws Exception {
        Machine leader = cluster.awaitLeader();
        List<Machine> others = cluster.others(leader);
        cluster.setFlow(leader, others, Flow.DROP, Flow.DROP);
        cluster.setFlow(others.getFirst(), List.of(others.getLast()), Flow.DROP, Flow.DROP);
        try {
            for (Machine master : cluster.masters()) {
                // The leader may assign until its lease expires.
                Await.until(
                        master + " stops assigning",
                        SpreadCluster.TIMEOUT,
                        () -> http.get(master.address() + "/dir/assign").status() == 503);
                assertCannotAssign(master);
                assertServesLookups(master);
            }
        } finally {
            cluster.network().heal();
        }
        cluster.awaitHealthy();
        history.expectMoreWrites("the masters reconnect");
    }

    private void assertCannotAssign(Machine master) throws Exception {
        FullResponse response = http.get(master.address() + "/dir/assign");
        assertThat(response.status()).as("%s is isolated: %s", master, response).isEqualTo(503);
        assertThat(response.header("Retry-After")).isNotEmpty();
        assertThat(response.json().path("error").asString("")).contains("lead");
    }

    private void assertServesLookups(Machine master) throws Exception {
        FullResponse response = http.get(master.address() + "/dir/lookup?volumeId=" + history.someVolume());
        assertThat(response.status())
                .as("volume lookup on isolated master %s: %s", master, response)
                .isEqualTo(200);
    }
}
