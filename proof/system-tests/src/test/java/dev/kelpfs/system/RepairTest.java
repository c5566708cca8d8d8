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
class RepairTest {
    private static final int FILES = 60;

    private final HttpFiles http = new HttpFiles();
    private final Map<HttpFiles.Place, byte[]> files = new HashMap<>();
    private TestDirectory directory;
    private VolumeCluster cluster;

    @BeforeEach
    void start(TestDirectory place) throws Exception {
        directory = place;
        cluster = new VolumeCluster(place, http);
        cluster.startMaster("-defaultReplication=001", "-repairAfter=0");
        for (String name : List.of("one", "two", "three")) cluster.startServer(name, "r1");
        HttpFiles.Place first = http.assign(cluster.master());
        // A new cluster briefly has only one volume.
        Await.until("several volumes exist", VolumeCluster.LIMIT,
                () -> !http.assign(cluster.master()).id().volume().equals(first.id().volume()));
        Seed seed = new Seed(20);
        for (int i = 0; i < FILES; i++) {
            HttpFiles.Place file = http.assign(cluster.master());
            byte[] content = seed.bytes(100 + 997 * i);
            // If the first attempt reached one of the replicas, the retry finds the file unchanged there and returns
            // 204.
            Await.until("a file is stored", VolumeCluster.LIMIT,
                    () -> http.post(file.url() + "/" + file.id(), "a/b", content).status() / 100 == 2);
            files.put(file, content);
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
        http.close();
    }

    @Test
    void copiesOfADeadServerAreRestoredAndShownEqual() throws Exception {
        VolumeCluster.Server dead = cluster.at(holders().first());
        dead.process().kill();
        Await.until("the master drops the dead server", VolumeCluster.LIMIT, () -> !holders().contains(dead.address()));
        EndedTool plan = shell("volume.fix.replication");
        assertThat(plan.code()).as(plan.err()).isZero();
        assertThat(plan.out()).contains("has 1 of 2 replicas").contains("use -apply to execute them");
        EndedTool applied = shell("lock; volume.fix.replication -apply; unlock");
        assertThat(applied.code()).as(applied.err()).isZero();
        assertThat(applied.out()).contains(" is in sync on ");
        everyFileHasTwoEqualCopies();
        assertThat(holders()).doesNotContain(dead.address());
    }

    private Map<String, String> records(String server, String volume) throws IOException {
        return VolumeFileRecords.live(cluster.at(server).data(), volume);
    }

    private EndedTool shell(String line) throws IOException, InterruptedException {
        return EndedTool.run(directory, line, "shell", "-master=" + cluster.master());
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

    private void everyFileHasTwoEqualCopies() throws Exception {
        assertThat(volumes()).hasSizeGreaterThan(1);
        for (String volume : volumes()) {
            Await.until("volume " + volume + " has two replicas", VolumeCluster.LIMIT, () -> cluster.locations(volume).size() == 2);
            List<String> copies = cluster.locations(volume);
            Await.until("both replicas of volume " + volume + " are identical", VolumeCluster.LIMIT,
                    () -> records(copies.get(0), volume).equals(records(copies.get(1), volume)));
        }
        for (Map.Entry<HttpFiles.Place, byte[]> file : files.entrySet()) {
            for (String server : cluster.locations(file.getKey().id().volume())) {
                FullResponse answer = http.get(server + "/" + file.getKey().id() + "?proxied=true");
                assertThat(answer.status()).as("%s on %s", file.getKey().id(), server).isEqualTo(200);
                assertThat(answer.body()).isEqualTo(file.getValue());
            }
        }
    }
}
