package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import java.time.Duration;

/** A {@link SpreadCluster} under constant client load, with methods for injecting faults. */
final class ClusterUnderLoad {
    private static final int CLIENTS = 6;
    /** Client timeout, kept short so that a hung master does not block clients. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final HttpFiles http = new HttpFiles();
    private final HttpFiles shortTimeoutHttp = new HttpFiles(TIMEOUT);
    private final SpreadCluster cluster;
    private final ClientHistory history;
    final NetworkFaults network;
    final ProcessFaults processes;
    final MemberFaults members;

    private ClusterUnderLoad(TestDirectory directory, Seed seed) throws Exception {
        cluster = new SpreadCluster(directory, http);
        history = new ClientHistory(shortTimeoutHttp, cluster::masterAddresses);
        network = new NetworkFaults(cluster, http, history);
        processes = new ProcessFaults(cluster, history, seed.derive(-1).random());
        members = new MemberFaults(cluster, http, history, seed.derive(-2).random());
    }

    /** Starts all servers and clients concurrently, and returns once writes succeed and all servers are connected. */
    static ClusterUnderLoad start(TestDirectory directory, Seed seed) throws Exception {
        ClusterUnderLoad created = new ClusterUnderLoad(directory, seed);
        try {
            created.cluster.startAll();
            created.history.start(CLIENTS, seed);
            created.history.expectMoreWrites("the cluster is bootstrapped and writes succeed");
            created.cluster.awaitHealthy();
            return created;
        } catch (Exception | AssertionError e) {
            created.history.stop();
            created.shutDown();
            throw e;
        }
    }

    /** Fails if the clients found any violations. */
    void assertNoViolations() {
        assertThat(history.violations()).isEmpty();
    }

    /** Stops the clients, reads all acknowledged files, and stops the cluster. */
    void stopAndVerify() throws InterruptedException {
        history.stop();
        try {
            assertNoViolations();
            assertThat(history.lost(http)).isEmpty();
            System.out.println(history.acknowledged() + " writes were acknowledged and none were lost");
        } finally {
            shutDown();
        }
    }

    private void shutDown() {
        cluster.close();
        http.close();
        shortTimeoutHttp.close();
    }
}
