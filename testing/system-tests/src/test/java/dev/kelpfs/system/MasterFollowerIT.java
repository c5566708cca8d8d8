package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests {@code weed master.follower} alongside three masters, one of which is killed. */
@ExtendWith(TestDirectories.class)
class MasterFollowerIT {
    @Test
    void lookupsNeverFailWhenLeaderIsKilled(TestDirectory directory) throws Exception {
        try (HttpFiles http = new HttpFiles();
                PortPair ports = PortPair.reserve();
                MasterCluster cluster = new MasterCluster(directory, http);
                ManagedProcess follower = ManagedProcess.start(WeedLauncher.plan(
                        "follower",
                        directory.path(),
                        List.of(
                                "master.follower",
                                "-ip.bind=localhost",
                                "-port=" + ports.http(),
                                "-master=" + String.join(",", cluster.masters()))));
                ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            String at = "localhost:" + ports.http();
            follower.awaitUntil(
                    "the follower is up before any master",
                    MasterCluster.TIMEOUT,
                    () -> http.get(at + "/healthz").status() == 200);
            assertThat(http.get(at + "/readyz").status()).isEqualTo(503);
            assertThat(http.get(at + "/dir/lookup?volumeId=1").status())
                    .as("no master can confirm that the volume is missing")
                    .isEqualTo(503);

            cluster.startAll();
            int leader = cluster.awaitLeader();
            HttpFiles.Assignment place =
                    Await.value("a file id is assigned outside the leader's process", MasterCluster.TIMEOUT, () -> {
                        Optional<HttpFiles.Assignment> given = http.tryAssign(cluster.master(leader));
                        return given.filter(one -> !one.url().equals(cluster.volume(leader)));
                    });
            String lookup = at + "/dir/lookup?volumeId=" + place.id().volume();
            Await.until(
                    "the follower's volume map is complete",
                    MasterCluster.TIMEOUT,
                    () -> http.get(at + "/readyz").status() == 200);
            Await.until(
                    "the follower knows the volume",
                    MasterCluster.TIMEOUT,
                    () -> http.get(at + "/cluster/status")
                                    .json()
                                    .path("Volumes")
                                    .asInt()
                            > 0);

            AtomicInteger found = new AtomicInteger();
            AtomicBoolean stopped = new AtomicBoolean();
            Future<Optional<FullResponse>> failed = clients.submit(() -> {
                while (!stopped.get()) {
                    FullResponse response = http.get(lookup);
                    if (response.status() != 200 || !response.text().contains(place.url()))
                        return Optional.of(response);
                    found.incrementAndGet();
                }
                return Optional.<FullResponse>empty();
            });
            Await.until("lookups succeed", MasterCluster.TIMEOUT, () -> found.get() > 10 || failed.isDone());
            cluster.process(leader).kill();
            Await.until("the follower tracks the new leader", MasterCluster.TIMEOUT, () -> {
                Optional<Integer> next = cluster.leader().filter(index -> index != leader);
                String follows =
                        http.get(at + "/cluster/status").json().path("Leader").asString("");
                return next.isPresent() && follows.startsWith(cluster.master(next.get()) + ".");
            });
            int before = found.get();
            Await.until(
                    "lookups keep succeeding",
                    MasterCluster.TIMEOUT,
                    () -> found.get() > before + 10 || failed.isDone());
            stopped.set(true);
            assertThat(failed.get()).as("failed lookup").isEmpty();
            Await.until(
                    "all servers have reconnected and the leader reports unknown volumes as missing",
                    MasterCluster.TIMEOUT,
                    () -> http.get(at + "/dir/lookup?volumeId=4000").status() == 404);

            ToolResult members = ToolResult.run(
                    directory, "cluster.raft.ps\n", "shell", "-master=" + String.join(",", cluster.masters()));
            assertThat(members.out()).contains("has 3 servers").doesNotContain(":" + ports.http());
        }
    }
}
