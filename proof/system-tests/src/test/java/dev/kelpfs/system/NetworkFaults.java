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
    void leaderAlone() throws Exception {
        leaderCutOff(Flow.DROP);
    }

    /** Like {@link #leaderIsolated}, but the packets are delivered once the network heals. */
    void leaderStalled() throws Exception {
        leaderCutOff(Flow.STALL);
    }

    private void leaderCutOff(Flow flow) throws Exception {
        Machine leader = cluster.awaitLeader();
        List<Machine> others = cluster.others(leader);
        cluster.between(leader, others, flow, flow);
        try {
            cluster.awaitLeader(others);
            doesNotAssign(leader);
            stillFinds(leader);
            history.expectMoreWrites("writes continue without " + leader);
        } finally {
            cluster.network().heal();
        }
        cluster.awaitWhole();
    }

    /** Drops packets from the leader, but not packets to it. */
    void leaderIsNotHeard() throws Exception {
        Machine leader = cluster.awaitLeader();
        List<Machine> others = cluster.others(leader);
        cluster.between(leader, others, Flow.DROP, Flow.PASS);
        anotherLeads(leader, others);
    }

    /** Drops packets to the leader, but not packets from it. */
    void leaderDoesNotHear() throws Exception {
        Machine leader = cluster.awaitLeader();
        List<Machine> others = cluster.others(leader);
        cluster.between(leader, others, Flow.PASS, Flow.DROP);
        anotherLeads(leader, others);
    }

    /**
     * Resets and refuses connections to the leader, as if its process had exited; its outbound connections stay open.
     */
    void leaderIsRefused() throws Exception {
        Machine leader = cluster.awaitLeader();
        List<Machine> others = cluster.others(leader);
        others.forEach(other -> cluster.network().refuse(other.number(), leader.number()));
        try {
            history.expectMoreWrites("writes continue while connections to " + leader + " are refused");
        } finally {
            cluster.network().heal();
        }
        cluster.awaitWhole();
        history.expectMoreWrites("writes continue after the network heals");
    }

    private void anotherLeads(Machine leader, List<Machine> others) throws Exception {
        try {
            Machine next = cluster.awaitLeader(others);
            Await.until(leader + " steps down", SpreadCluster.LIMIT, () ->
                    cluster.status(leader).map(status -> !status.path("IsLeader").asBoolean(false)).orElse(false));
            history.expectMoreWrites("writes continue under leader " + next);
        } finally {
            cluster.network().heal();
        }
        cluster.awaitWhole();
    }

    /** Isolates a follower: the others continue, and it still serves lookups. */
    void followerAlone() throws Exception {
        Machine leader = cluster.awaitLeader();
        Machine alone = cluster.others(leader).getFirst();
        cluster.between(alone, cluster.others(alone), Flow.DROP, Flow.DROP);
        try {
            history.expectMoreWrites("writes continue without " + alone);
            stillFinds(alone);
            doesNotAssign(alone);
        } finally {
            cluster.network().heal();
        }
        cluster.awaitWhole();
    }

    /** Isolates all masters from each other: none may assign, and all still serve lookups. */
    void allAlone() throws Exception {
        Machine leader = cluster.awaitLeader();
        List<Machine> others = cluster.others(leader);
        cluster.between(leader, others, Flow.DROP, Flow.DROP);
        cluster.between(others.getFirst(), List.of(others.getLast()), Flow.DROP, Flow.DROP);
        try {
            for (Machine master : cluster.masters()) {
                // The leader may assign until its lease expires.
                Await.until(master + " stops assigning", SpreadCluster.LIMIT, () ->
                        http.get(master.address() + "/dir/assign").status() == 503);
                doesNotAssign(master);
                stillFinds(master);
            }
        } finally {
            cluster.network().heal();
        }
        cluster.awaitWhole();
        history.expectMoreWrites("the masters reconnect");
    }

    private void doesNotAssign(Machine master) throws Exception {
        FullResponse answer = http.get(master.address() + "/dir/assign");
        assertThat(answer.status()).as("%s is isolated: %s", master, answer).isEqualTo(503);
        assertThat(answer.header("Retry-After")).isNotEmpty();
        assertThat(answer.json().path("error").asString("")).contains("lead");
    }

    private void stillFinds(Machine master) throws Exception {
        FullResponse answer = http.get(master.address() + "/dir/lookup?volumeId=" + history.someVolume());
        assertThat(answer.status()).as("volume lookup on isolated master %s: %s", master, answer).isEqualTo(200);
    }
}
