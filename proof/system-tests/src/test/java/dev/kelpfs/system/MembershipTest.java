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
class MembershipTest {
    private static final int CLIENTS = 4;
    private static final int TRIES_OF_A_MINORITY = 4;

    private static final Seed SEED = Seed.announced("MembershipTest");
    private static HttpFiles http;
    private static HttpFiles impatient;
    private static TestDirectory directory;
    private static MasterCluster cluster;
    private static ClientHistory history;

    @BeforeAll
    static void startThree(TestDirectory made) throws InterruptedException {
        directory = made;
        http = new HttpFiles();
        impatient = new HttpFiles(Duration.ofSeconds(2));
        cluster = new MasterCluster(made, http);
        cluster.startAll();
        history = new ClientHistory(impatient, cluster);
        history.start(CLIENTS, SEED);
        history.expectMoreWrites("the cluster is bootstrapped and writes succeed");
    }

    @AfterAll
    static void close() throws InterruptedException {
        history.end();
        cluster.close();
        http.close();
        impatient.close();
    }

    @Test
    @Order(1)
    void aMasterWithoutItsDirectoryRejoinsAndVotes() throws Exception {
        int leader = cluster.awaitLeader();
        int wiped = (leader + 1) % cluster.size();
        int other = (leader + 2) % cluster.size();
        cluster.process(wiped).kill();
        cluster.wipe(wiped);
        cluster.start(wiped);
        isMember(wiped);

        cluster.process(other).kill();
        history.expectMoreWrites("the wiped master forms a quorum with one other master");
        cluster.start(other);
        isMember(other);
    }

    @Test
    @Order(2)
    void withOneMasterWipedAndOneDownTheClusterWaits() throws Exception {
        int leader = cluster.awaitLeader();
        int wiped = (leader + 1) % cluster.size();
        int down = (leader + 2) % cluster.size();
        cluster.process(down).kill();
        cluster.process(wiped).kill();
        cluster.wipe(wiped);
        cluster.start(wiped);
        Await.until("the wiped master reports what it is waiting for", MasterCluster.LIMIT, () -> !waitsFor(wiped).isEmpty());
        for (int i = 0; i < TRIES_OF_A_MINORITY; i++) {
            assertThat(assigned(leader)).as("id assigned by a master without a quorum").isEmpty();
            assertThat(assigned(wiped)).as("id assigned by a master without state").isEmpty();
        }

        cluster.start(down);
        history.expectMoreWrites("the two masters with state restore the quorum");
        isMember(wiped);
        isMember(down);
    }

    @Test
    @Order(3)
    void aMasterIsAddedAndTheLeaderRemoved() throws Exception {
        int leader = cluster.awaitLeader();
        int added = cluster.startAnother();
        EndedTool more = succeeds("cluster.raft.add -id=" + cluster.master(added));
        assertThat(more.out()).contains("the raft cluster has 4 servers", cluster.master(added));

        succeeds("cluster.raft.remove -id=" + cluster.master(leader));
        EndedTool fewer = succeeds("cluster.raft.ps");
        assertThat(fewer.out()).contains("the raft cluster has 3 servers").doesNotContain("* " + cluster.master(leader));
        cluster.process(leader).kill();
        history.expectMoreWrites("writes continue with the two remaining masters and the new one");

        int before = cluster.awaitLeader();
        int next = before == added ? (leader + 1) % added : added;
        EndedTool handed = succeeds("cluster.raft.transferLeader -id=" + cluster.master(next));
        assertThat(handed.out()).contains(" to " + cluster.master(next));
        cluster.process(before).kill();
        history.expectMoreWrites("two of the three remaining masters form a quorum");
        history.end();
        assertThat(history.wrong()).isEmpty();
    }

    private static EndedTool succeeds(String line) throws InterruptedException {
        String masters = cluster.master(0) + "," + cluster.master(1) + "," + cluster.master(2);
        return EndedTool.awaitSuccess(line, () -> EndedTool.run(directory, line, "shell", "-master=" + masters));
    }

    private static void isMember(int index) throws InterruptedException {
        Await.until("master " + index + " follows the leader", MasterCluster.LIMIT, () -> {
            JsonNode status = status(index);
            return !status.path("Leader").asString("").isEmpty() && status.path("WaitsFor").asString("").isEmpty();
        });
    }

    private static String waitsFor(int index) throws IOException, InterruptedException {
        return status(index).path("WaitsFor").asString("");
    }

    private static JsonNode status(int index) throws IOException, InterruptedException {
        return http.get(cluster.master(index) + "/cluster/status").json();
    }

    private static Optional<HttpFiles.Place> assigned(int index) throws InterruptedException {
        try {
            return impatient.tryAssign(cluster.master(index));
        } catch (IOException refused) {
            return Optional.empty();
        }
    }
}
