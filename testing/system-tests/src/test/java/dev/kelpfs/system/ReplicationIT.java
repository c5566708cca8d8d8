package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests replicated files on three volume servers in two racks while servers are killed, paused and restarted. */
class ReplicationIT {
    private static final HttpFiles HTTP = new HttpFiles();
    private static final TestDirectory DIRECTORY = TestDirectory.create("replication");
    private static final VolumeCluster CLUSTER = new VolumeCluster(DIRECTORY, HTTP);
    private static final int CLIENTS = 8;

    private static VolumeCluster.Server left;
    private static VolumeCluster.Server middle;
    private static VolumeCluster.Server right;

    @BeforeAll
    static void start() throws InterruptedException {
        CLUSTER.startMaster();
        left = CLUSTER.startServer("left", "r1");
        middle = CLUSTER.startServer("middle", "r1");
        right = CLUSTER.startServer("right", "r2");
    }

    @AfterAll
    static void stop() {
        CLUSTER.close();
        HTTP.close();
        DIRECTORY.close();
    }

    private static HttpFiles.Assignment assign(String replication) throws InterruptedException {
        return Await.value(
                "a file id is assigned for replication " + replication,
                VolumeCluster.TIMEOUT,
                () -> CLUSTER.tryAssign(replication));
    }

    private static List<String> replicas(HttpFiles.Assignment place) throws InterruptedException {
        return Await.value(
                "both replicas of volume " + place.id().volume() + " are registered", VolumeCluster.TIMEOUT, () -> {
                    List<String> urls = CLUSTER.locations(place.id().volume());
                    return urls.size() == 2 ? Optional.of(urls) : Optional.empty();
                });
    }

    /** Reads a file from one server only, without forwarding. */
    private static FullResponse local(String server, HttpFiles.Assignment place)
            throws IOException, InterruptedException {
        return HTTP.get(server + "/" + place.id() + "?proxied=true");
    }

    @Test
    void placesReplicasByReplicationSetting() throws Exception {
        assertThat(replicas(assign("001"))).containsExactlyInAnyOrder(left.address(), middle.address());
        assertThat(replicas(assign("010"))).contains(right.address());
        assertThat(replicas(assign("010"))).containsAnyOf(left.address(), middle.address());
    }

    @Test
    void replicasMatchAfterKillUnderLoad() throws Exception {
        ReplicatedLoad load = new ReplicatedLoad(CLUSTER, HTTP, List.of("001", "010"));
        load.start(CLIENTS, Seed.announced("replicated load"));
        awaitMore(load, 300);
        middle.process().kill();
        Await.until(
                "writes fail because a replica is down",
                VolumeCluster.TIMEOUT,
                () -> load.failures() > 5 || !load.errors().isEmpty());
        middle.start();
        awaitMore(load, 300);
        load.finish();

        assertThat(load.errors()).isEmpty();
        Map<String, List<String>> volumes = new TreeMap<>();
        for (Map.Entry<HttpFiles.Assignment, Optional<byte[]>> file :
                load.contents().entrySet()) {
            HttpFiles.Assignment place = file.getKey();
            List<String> servers = replicas(place);
            volumes.put(place.id().volume().toString(), servers);
            for (String server : servers) {
                FullResponse response = local(server, place);
                assertThat(response.status())
                        .as("%s on %s", place.id(), server)
                        .isEqualTo(file.getValue().isPresent() ? 200 : 404);
                if (file.getValue().isPresent())
                    assertThat(response.body()).isEqualTo(file.getValue().get());
            }
        }
        assertThat(volumes).as("volumes written to").hasSizeGreaterThan(1);
        for (Map.Entry<String, List<String>> volume : volumes.entrySet()) {
            Map<String, String> one =
                    VolumeFileRecords.live(CLUSTER.at(volume.getValue().get(0)).data(), volume.getKey());
            Map<String, String> other =
                    VolumeFileRecords.live(CLUSTER.at(volume.getValue().get(1)).data(), volume.getKey());
            assertThat(other)
                    .as("records of volume " + volume.getKey() + ", byte for byte")
                    .isEqualTo(one)
                    .isNotEmpty();
        }
    }

    private static void awaitMore(ReplicatedLoad load, int changes) throws InterruptedException {
        long before = load.acknowledged();
        Await.until(
                "more changes are acknowledged",
                VolumeCluster.TIMEOUT,
                () -> load.acknowledged() >= before + changes || !load.errors().isEmpty());
    }

    @Test
    void reconcilesDivergedReplicas() throws Exception {
        HttpFiles.Assignment onlyLeft = assign("001");
        HttpFiles.Assignment onlyMiddle = Await.value(
                "another id in the same volume",
                VolumeCluster.TIMEOUT,
                () -> CLUSTER.tryAssign("001")
                        .filter(other ->
                                other.id().volume().equals(onlyLeft.id().volume())));
        replicas(onlyLeft);
        byte[] content = new Seed(4).bytes(5_000);
        // Stores the file on one server only.
        assertThat(HTTP.post(left.address() + "/" + onlyLeft.id() + "?type=replicate", "a/b", content)
                        .status())
                .isEqualTo(201);
        assertThat(HTTP.post(middle.address() + "/" + onlyMiddle.id() + "?type=replicate", "a/b", content)
                        .status())
                .isEqualTo(201);

        String check = "volume.check.disk -volumeId=" + onlyLeft.id().volume();
        assertThat(ToolResult.run(DIRECTORY, check, "shell", "-master=" + CLUSTER.master())
                        .code())
                .as("replicas differ")
                .isEqualTo(1);
        ToolResult repaired = ToolResult.run(
                DIRECTORY,
                "lock; cluster.status; " + check + " -apply; unlock",
                "shell",
                "-master=" + CLUSTER.master());
        assertThat(repaired.code()).as(repaired.err()).isZero();
        assertThat(repaired.out()).contains("held by");
        for (VolumeCluster.Server server : List.of(left, middle)) {
            assertThat(local(server.address(), onlyLeft).body()).isEqualTo(content);
            assertThat(local(server.address(), onlyMiddle).body()).isEqualTo(content);
        }

        // Overwrites the file with data of the same length, on one server only.
        byte[] later = new Seed(6).bytes(content.length);
        assertThat(HTTP.post(middle.address() + "/" + onlyLeft.id() + "?type=replicate", "a/b", later)
                        .status())
                .isEqualTo(201);
        assertThat(ToolResult.run(DIRECTORY, check, "shell", "-master=" + CLUSTER.master())
                        .code())
                .as("replicas differ again")
                .isEqualTo(1);
        repaired =
                ToolResult.run(DIRECTORY, "lock; " + check + " -apply; unlock", "shell", "-master=" + CLUSTER.master());
        assertThat(repaired.code()).as(repaired.err()).isZero();
        assertThat(local(left.address(), onlyLeft).body()).isEqualTo(later);
    }

    @Test
    void errorIdentifiesHungReplica() throws Exception {
        byte[] small = new Seed(1).bytes(3_000);
        byte[] large = new Seed(2).bytes(3 << 20);
        HttpFiles.Assignment first = assign("001");
        HttpFiles.Assignment second = assign("001");
        String server = left.address();
        replicas(first);
        replicas(second);
        assertThat(HTTP.post(server + "/" + first.id(), "a/b", small).status()).isEqualTo(201);
        middle.hang();
        try {
            FullResponse response = HTTP.post(server + "/" + second.id(), "a/b", small);
            assertThat(response.status()).isEqualTo(500);
            assertThat(response.text()).contains(middle.address());
            assertThat(HTTP.post(server + "/" + second.id(), "a/b", large).status())
                    .as("large write")
                    .isEqualTo(500);
            assertThat(HTTP.get(server + "/" + first.id()).body())
                    .as("reads continue")
                    .isEqualTo(small);
            assertThat(HTTP.delete(server + "/" + first.id()).status())
                    .as("delete")
                    .isEqualTo(500);
        } finally {
            middle.resume();
        }
        Await.until(
                "the retried write succeeds",
                VolumeCluster.TIMEOUT,
                () -> HTTP.post(server + "/" + second.id(), "a/b", large).status() / 100 == 2);
        Await.until("the retried delete succeeds", VolumeCluster.TIMEOUT, () -> {
            int status = HTTP.delete(server + "/" + first.id()).status();
            return status == 202 || status == 404;
        });
        for (VolumeCluster.Server replica : List.of(left, middle)) {
            assertThat(local(replica.address(), second).body()).isEqualTo(large);
            assertThat(local(replica.address(), first).status()).isEqualTo(404);
        }
    }

    @Test
    void replicatedWritesContinueWithoutAMaster() throws Exception {
        byte[] content = new Seed(3).bytes(10_000);
        HttpFiles.Assignment known = assign("010");
        HttpFiles.Assignment place = Await.value(
                "another id in the same volume",
                VolumeCluster.TIMEOUT,
                () -> CLUSTER.tryAssign("010")
                        .filter(other -> other.id().volume().equals(known.id().volume())));
        List<String> servers = replicas(known);
        assertThat(HTTP.post(servers.get(0) + "/" + known.id(), "a/b", content).status())
                .isEqualTo(201);
        CLUSTER.masterProcess().kill();
        try {
            for (VolumeCluster.Server server : List.of(left, middle, right)) {
                assertThat(HTTP.get(server.address() + "/healthz").status()).isEqualTo(200);
                assertThat(HTTP.get(server.address() + "/readyz").status()).isEqualTo(200);
            }
            assertThat(HTTP.post(servers.get(0) + "/" + place.id(), "a/b", content)
                            .status())
                    .isEqualTo(201);
            for (String server : servers)
                assertThat(local(server, place).body()).isEqualTo(content);
            assertThat(HTTP.get(servers.get(1) + "/" + known.id()).body()).isEqualTo(content);
        } finally {
            CLUSTER.startMaster();
        }
        Await.until(
                "the master assigns again",
                VolumeCluster.TIMEOUT,
                () -> CLUSTER.tryAssign("010").isPresent());
    }
}
