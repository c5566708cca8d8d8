package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/** Wipes, adds and removes masters while clients write. All tests share one cluster and run in order. */
@Tag("heavy")
@ExtendWith(TestDirectories.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MembershipIT {
    private static final int CLIENTS = 4;
    private static final int MINORITY_ATTEMPTS = 4;

    private static final Seed SEED = Seed.announced("MembershipIT");
    private static HttpFiles http;
    private static HttpFiles shortTimeoutHttp;
    private static TestDirectory directory;
    private static MasterCluster cluster;
    private static ClientHistory history;

    @BeforeAll
    static void startThree(TestDirectory testDirectory) throws InterruptedException {
        directory = testDirectory;
        http = new HttpFiles();
        shortTimeoutHttp = new HttpFiles(Duration.ofSeconds(2));
        cluster = new MasterCluster(testDirectory, http);
        cluster.startAll();
        history = new ClientHistory(shortTimeoutHttp, cluster);
        history.start(CLIENTS, SEED);
        history.expectMoreWrites("the cluster is bootstrapped and writes succeed");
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
    void wipedMasterRejoinsAndVotes() throws Exception {
        int leader = cluster.awaitLeader();
        int wiped = (leader + 1) % cluster.size();
        int other = (leader + 2) % cluster.size();
        cluster.process(wiped).kill();
        cluster.wipe(wiped);
        cluster.start(wiped);
        awaitMember(wiped);

        cluster.process(other).kill();
        history.expectMoreWrites("the wiped master forms a quorum with one other master");
        cluster.start(other);
        awaitMember(other);
    }

    @Test
    @Order(2)
    void clusterWaitsWithOneMasterWipedAndOneDown() throws Exception {
        int leader = cluster.awaitLeader();
        int wiped = (leader + 1) % cluster.size();
        int down = (leader + 2) % cluster.size();
        cluster.process(down).kill();
        cluster.process(wiped).kill();
        cluster.wipe(wiped);
        cluster.start(wiped);
        Await.until(
                "the wiped master reports what it is waiting for",
                MasterCluster.TIMEOUT,
                () -> !waitsFor(wiped).isEmpty());
        for (int i = 0; i < MINORITY_ATTEMPTS; i++) {
            assertThat(assigned(leader))
                    .as("id assigned by a master without a quorum")
                    .isEmpty();
            assertThat(assigned(wiped))
                    .as("id assigned by a master without state")
                    .isEmpty();
        }

        cluster.start(down);
        history.expectMoreWrites("the two masters with state restore the quorum");
        awaitMember(wiped);
        awaitMember(down);
    }

    @Test
    @Order(3)
    void addsMasterAndRemovesLeader() throws Exception {
        int leader = cluster.awaitLeader();
        int added = cluster.startAnother();
        ToolResult more = runUntilSuccess("cluster.raft.add -id=" + cluster.master(added));
        assertThat(more.out()).contains("the raft cluster has 4 servers", cluster.master(added));

        runUntilSuccess("cluster.raft.remove -id=" + cluster.master(leader));
        ToolResult fewer = runUntilSuccess("cluster.raft.ps");
        assertThat(fewer.out())
                .contains("the raft cluster has 3 servers")
                .doesNotContain("* " + cluster.master(leader));
        cluster.process(leader).kill();
        history.expectMoreWrites("writes continue with the two remaining masters and the new one");

        int before = cluster.awaitLeader();
        int next = before == added ? (leader + 1) % added : added;
        ToolResult transfer = runUntilSuccess("cluster.raft.transferLeader -id=" + cluster.master(next));
        assertThat(transfer.out()).contains(" to " + cluster.master(next));
        cluster.process(before).kill();
        history.expectMoreWrites("two of the three remaining masters form a quorum");
        history.stop();
        assertThat(history.violations()).isEmpty();
    }

    private static ToolResult runUntilSuccess(String line) throws InterruptedException {
        String masters = cluster.master(0) + "," + cluster.master(1) + "," + cluster.master(2);
        return ToolResult.awaitSuccess(line, () -> ToolResult.run(directory, line, "shell", "-master=" + masters));
    }

    private static void awaitMember(int index) throws InterruptedException {
        Await.until("master " + index + " follows the leader", MasterCluster.TIMEOUT, () -> {
            JsonNode status = status(index);
            return !status.path("Leader").asString("").isEmpty()
                    && status.path("WaitsFor").asString("").isEmpty();
        });
    }

    private static String waitsFor(int index) throws IOException, InterruptedException {
        return status(index).path("WaitsFor").asString("");
    }

    private static JsonNode status(int index) throws IOException, InterruptedException {
        return http.get(cluster.master(index) + "/cluster/status").json();
    }

    private static Optional<HttpFiles.Assignment> assigned(int index) throws InterruptedException {
        try {
            return shortTimeoutHttp.tryAssign(cluster.master(index));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
