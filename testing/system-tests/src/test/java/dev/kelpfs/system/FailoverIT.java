package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.Signal;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Kills, pauses, stops and restarts three masters under load. All tests share one cluster and run in order; each
 * restores it.
 */
@ExtendWith(TestDirectories.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FailoverIT {
    private static final int CLIENTS = 6;
    /** Longer than any test takes. */
    private static final int PRE_STOP_SECONDS = 600;

    private static final Seed SEED = Seed.announced("FailoverIT");
    private static HttpFiles http;
    private static HttpFiles shortTimeoutHttp;
    private static MasterCluster cluster;
    private static ClientHistory history;

    @BeforeAll
    static void startMastersConcurrently(TestDirectory directory) throws InterruptedException {
        http = new HttpFiles();
        cluster = new MasterCluster(directory, http, PRE_STOP_SECONDS);
        cluster.startAll();
        shortTimeoutHttp = new HttpFiles(Duration.ofSeconds(2));
        history = new ClientHistory(shortTimeoutHttp, cluster);
        history.start(CLIENTS, SEED);
    }

    @AfterAll
    static void close() throws InterruptedException {
        history.stop();
        cluster.close();
        http.close();
        shortTimeoutHttp.close();
    }

    @Test
    @Order(1)
    void threeMastersFormAClusterAndEachServesAllRequests() throws Exception {
        history.expectMoreWrites("the cluster is bootstrapped and writes succeed");
        for (int i = 0; i < cluster.size(); i++) {
            String master = cluster.master(i);
            Await.until(
                    "the master knows the leader",
                    MasterCluster.TIMEOUT,
                    () -> http.get(master + "/readyz").status() == 200);
            HttpFiles.Assignment place = http.assign(master);
            awaitStatus(200, master + "/dir/lookup?volumeId=" + place.id().volume());
            awaitStatus(404, master + "/dir/lookup?volumeId=4000");
            Await.until(
                    "the master reports the topology",
                    MasterCluster.TIMEOUT,
                    () -> http.get(master + "/dir/status")
                                    .json()
                                    .at("/Topology/DataCenters")
                                    .size()
                            == 1);
        }
        Await.until("all masters report the same leader", MasterCluster.TIMEOUT, () -> {
            Set<String> leaders = new HashSet<>();
            for (String master : cluster.masters()) {
                leaders.add(http.get(master + "/cluster/status")
                        .json()
                        .path("Leader")
                        .asString(""));
            }
            return leaders.size() == 1 && !leaders.contains("");
        });
    }

    @Test
    @Order(2)
    void killedLeaderIsReplacedAndRejoins() throws Exception {
        int leader = cluster.awaitLeader();
        cluster.process(leader).kill();
        history.expectMoreWrites("a new leader is elected");
        assertThat(cluster.awaitLeader()).isNotEqualTo(leader);
        cluster.start(leader);
        awaitHealthy();
    }

    @Test
    @Order(3)
    void pausedLeaderIsReplacedAndStopsAssigning() throws Exception {
        int leader = cluster.awaitLeader();
        cluster.process(leader).signal(Signal.STOP);
        try {
            history.expectMoreWrites("a new leader is elected");
        } finally {
            cluster.process(leader).signal(Signal.CONT);
        }
        Await.until(
                "the paused master steps down",
                MasterCluster.TIMEOUT,
                () -> !http.get(cluster.master(leader) + "/cluster/status")
                        .json()
                        .path("IsLeader")
                        .asBoolean(false));
        awaitHealthy();
    }

    @Test
    @Order(4)
    void stoppedLeaderTransfersLeadership() throws Exception {
        int leader = cluster.awaitLeader();
        ManagedProcess process = cluster.process(leader);
        process.signal(Signal.TERM);
        Await.until(
                "a new leader is elected",
                MasterCluster.TIMEOUT,
                () -> cluster.leader().filter(other -> other != leader).isPresent());
        history.expectMoreWrites("a new leader is elected");
        // Its volume server keeps serving clients for {@code preStopSeconds}.
        assertThat(process.isAlive())
                .as("the stopping process is still running")
                .isTrue();
        process.kill();
        cluster.start(leader);
        awaitHealthy();
    }

    @Test
    @Order(5)
    void allMastersRecoverAfterAKill() throws Exception {
        for (int i = 0; i < cluster.size(); i++) cluster.process(i).kill();
        cluster.startAll();
        history.expectMoreWrites("the cluster recovers");
        awaitHealthy();
        history.stop();
        assertThat(history.violations()).isEmpty();
        assertThat(history.lost(http)).isEmpty();
    }

    /** Retries, because the leader may change during startup. */
    private static void awaitStatus(int status, String url) throws InterruptedException {
        Await.until(
                status + " from " + url,
                MasterCluster.TIMEOUT,
                () -> http.get(url).status() == status);
    }

    /** Waits until all masters know the leader and all volume servers are connected to it. */
    private static void awaitHealthy() throws InterruptedException {
        for (int i = 0; i < cluster.size(); i++) {
            String master = cluster.master(i);
            List<String> servers = List.of(cluster.volume(0), cluster.volume(1), cluster.volume(2));
            Await.until(master + " knows the leader and all servers", MasterCluster.TIMEOUT, () -> {
                String page = http.get(master + "/").text();
                return servers.stream().allMatch(page::contains)
                        && !page.contains("presumed")
                        && !page.contains("reachable, but")
                        && !page.contains("Offline volume servers");
            });
        }
    }
}
