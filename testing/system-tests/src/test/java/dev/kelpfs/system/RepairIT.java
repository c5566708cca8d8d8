package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests repair with three volume servers, two replicas of every file, and servers that are killed permanently. */
@ExtendWith(TestDirectories.class)
class RepairIT {
    private static final int FILES = 60;

    private final HttpFiles http = new HttpFiles();
    private final Map<HttpFiles.Assignment, byte[]> files = new HashMap<>();
    private TestDirectory directory;
    private VolumeCluster cluster;

    @BeforeEach
    void start(TestDirectory testDirectory) throws Exception {
        directory = testDirectory;
        cluster = new VolumeCluster(testDirectory, http);
        cluster.startMaster("-defaultReplication=001", "-repairAfter=0");
        for (String name : List.of("one", "two", "three")) cluster.startServer(name, "r1");
        HttpFiles.Assignment first = http.assign(cluster.master());
        // A new cluster briefly has only one volume.
        Await.until(
                "several volumes exist",
                VolumeCluster.TIMEOUT,
                () -> !http.assign(cluster.master())
                        .id()
                        .volume()
                        .equals(first.id().volume()));
        Seed seed = new Seed(20);
        for (int i = 0; i < FILES; i++) {
            HttpFiles.Assignment file = http.assign(cluster.master());
            byte[] content = seed.bytes(100 + 997 * i);
            // If the first attempt reached one of the replicas, the retry finds the file unchanged there and returns
            // 204.
            Await.until(
                    "a file is stored",
                    VolumeCluster.TIMEOUT,
                    () -> http.post(file.url() + "/" + file.id(), "a/b", content)
                                            .status()
                                    / 100
                            == 2);
            files.put(file, content);
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
        http.close();
    }

    @Test
    void restoresAndVerifiesReplicasOfDeadServer() throws Exception {
        VolumeCluster.Server dead = cluster.at(holders().first());
        dead.process().kill();
        Await.until(
                "the master drops the dead server",
                VolumeCluster.TIMEOUT,
                () -> !holders().contains(dead.address()));
        ToolResult plan = shell("volume.fix.replication");
        assertThat(plan.code()).as(plan.err()).isZero();
        assertThat(plan.out()).contains("has 1 of 2 replicas").contains("use -apply to execute them");
        ToolResult applied = shell("lock; volume.fix.replication -apply; unlock");
        assertThat(applied.code()).as(applied.err()).isZero();
        assertThat(applied.out()).contains(" is in sync on ");
        assertEveryFileHasTwoIdenticalReplicas();
        assertThat(holders()).doesNotContain(dead.address());
    }

    private Map<String, String> records(String server, String volume) throws IOException {
        return VolumeFileRecords.live(cluster.at(server).data(), volume);
    }

    private ToolResult shell(String line) throws IOException, InterruptedException {
        return ToolResult.run(directory, line, "shell", "-master=" + cluster.master());
    }

    private TreeSet<String> holders() throws IOException, InterruptedException {
        TreeSet<String> holders = new TreeSet<>();
        for (String volume : volumes()) holders.addAll(cluster.locations(volume));
        return holders;
    }

    private TreeSet<String> volumes() {
        TreeSet<String> volumes = new TreeSet<>();
        files.keySet().forEach(file -> volumes.add(file.id().volume().toString()));
        return volumes;
    }

    private void assertEveryFileHasTwoIdenticalReplicas() throws Exception {
        assertThat(volumes()).hasSizeGreaterThan(1);
        for (String volume : volumes()) {
            Await.until(
                    "volume " + volume + " has two replicas",
                    VolumeCluster.TIMEOUT,
                    () -> cluster.locations(volume).size() == 2);
            List<String> replicas = cluster.locations(volume);
            Await.until(
                    "both replicas of volume " + volume + " are identical",
                    VolumeCluster.TIMEOUT,
                    () -> records(replicas.get(0), volume).equals(records(replicas.get(1), volume)));
        }
        for (Map.Entry<HttpFiles.Assignment, byte[]> file : files.entrySet()) {
            for (String server : cluster.locations(file.getKey().id().volume())) {
                FullResponse response = http.get(server + "/" + file.getKey().id() + "?proxied=true");
                assertThat(response.status())
                        .as("%s on %s", file.getKey().id(), server)
                        .isEqualTo(200);
                assertThat(response.body()).isEqualTo(file.getValue());
            }
        }
    }
}
