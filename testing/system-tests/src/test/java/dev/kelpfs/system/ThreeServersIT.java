package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.Signal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/** Tests placement, uploads, collections and vacuum with one master and three volume servers in two racks. */
@ExtendWith(TestDirectories.class)
class ThreeServersIT {
    private static final String HOST = "127.0.0.1";
    private static final Duration TIMEOUT = Await.MAX_TIMEOUT;
    private static final int SERVERS = 3;

    private final HttpFiles http = new HttpFiles();
    private final List<PortPair> ports = new ArrayList<>();
    private final List<ManagedProcess> processes = new ArrayList<>();

    @BeforeEach
    void start(TestDirectory directory) throws Exception {
        for (int i = 0; i <= SERVERS; i++) ports.add(PortPair.reserve());
        processes.add(ManagedProcess.start(WeedLauncher.plan(
                "master",
                directory.path(),
                List.of(
                        "master",
                        "-ip=" + HOST,
                        "-port=" + ports.getFirst().http(),
                        "-mdir=" + directory.resolve("mdir"),
                        "-volumeSizeLimitMB=64"))));
        for (int i = 1; i <= SERVERS; i++) {
            processes.add(ManagedProcess.start(WeedLauncher.plan(
                    "volume" + i,
                    directory.path(),
                    List.of(
                            "volume",
                            "-ip=" + HOST,
                            "-port=" + ports.get(i).http(),
                            "-dir=" + directory.resolve("data" + i),
                            "-mserver=" + server(0),
                            "-rack=r" + (i == SERVERS ? 2 : 1),
                            "-max=50",
                            "-preStopSeconds=0"))));
        }
        processes
                .getFirst()
                .awaitUntil(
                        "all three servers are registered",
                        TIMEOUT,
                        () -> servers().size() == SERVERS);
    }

    @AfterEach
    void stop() {
        processes.forEach(ManagedProcess::close);
        ports.forEach(PortPair::close);
        http.close();
    }

    @Test
    void threeServerClusterWorks() throws Exception {
        verifyReplicaPlacement();
        verifySubmitAndRedirect();
        verifyCollectionDeletion();
        verifyVacuumReclaimsSpace();
        verifyHungServerDoesNotBlockAssigns();
    }

    private void verifyReplicaPlacement() throws Exception {
        assertThat(http.get(server(0) + "/vol/grow?replication=010&collection=spread&count=6")
                        .status())
                .isEqualTo(200);
        Await.until(
                "all replicas in the collection exist",
                TIMEOUT,
                () -> replicasOf("spread").size() == 12);
        for (List<String> racks : racksByVolume("spread")) assertThat(racks).containsExactlyInAnyOrder("r1", "r2");
        FullResponse impossible = http.get(server(0) + "/dir/assign?replication=100");
        assertThat(impossible.status()).isEqualTo(406);
        assertThat(impossible.text())
                .contains(
                        "replication 100 needs 2 data centers, but only 1 is known; start a volume server with -dataCenter");
    }

    private void verifySubmitAndRedirect() throws Exception {
        byte[] content = new Seed(11).bytes(300_000);
        FullResponse submitted =
                http.postForm(server(0) + "/submit", "p\u00e4per.bin", "application/octet-stream", content);
        assertThat(submitted.status()).as(submitted.toString()).isEqualTo(201);
        assertThat(submitted.json().get("fileName").asString()).isEqualTo("p\u00e4per.bin");
        assertThat(submitted.json().get("size").asLong()).isEqualTo(content.length);
        String fid = submitted.json().get("fid").asString();
        FullResponse redirect = http.get(server(0) + "/" + fid);
        assertThat(redirect.status()).isEqualTo(308);
        FullResponse file = http.get(redirect.header("Location").substring("http://".length()));
        assertThat(file.body()).isEqualTo(content);
        assertThat(file.header("ETag"))
                .isEqualTo("\"" + submitted.json().get("eTag").asString() + "\"");
        assertThat(http.get(submitted.json().get("fileUrl").asString()).body()).isEqualTo(content);
    }

    private void verifyCollectionDeletion() throws Exception {
        String fid = submit("?collection=doomed", new Seed(12).bytes(1000));
        String url = url(fid);
        assertThat(http.get(url).status()).isEqualTo(200);
        assertThat(http.get(server(0) + "/col/delete").status()).isEqualTo(400);
        assertThat(http.get(server(0) + "/col/delete?collection=doomed").status())
                .isEqualTo(204);
        assertThat(http.get(url).status()).isEqualTo(404);
        // A late heartbeat from before the deletion may report the volumes again.
        Await.until(
                "the master lists no volumes for the collection",
                TIMEOUT,
                () -> replicasOf("doomed").isEmpty());
        Await.until(
                "the collection is unknown",
                TIMEOUT,
                () -> http.get(server(0) + "/col/delete?collection=doomed").status() == 400);
    }

    private void verifyVacuumReclaimsSpace() throws Exception {
        byte[] content = new Seed(13).bytes(100_000);
        List<String> fids = new ArrayList<>();
        for (int i = 0; i < 30; i++) fids.add(submit("?collection=dirty", content));
        for (String fid : fids.subList(0, 25))
            assertThat(http.delete(url(fid)).status()).isEqualTo(202);
        Await.until(
                "the master learns of the garbage",
                TIMEOUT,
                () -> sizes("dirty", "DeletedByteCount") > 0 && sizes("dirty", "DeleteCount") == 25);
        long before = sizes("dirty", "Size");
        FullResponse vacuumed = http.get(server(0) + "/vol/vacuum?garbageThreshold=0.01");
        assertThat(vacuumed.status()).as(vacuumed.toString()).isEqualTo(200);
        // A late heartbeat may still report the old size.
        Await.until("the space is reclaimed", TIMEOUT, () -> sizes("dirty", "Size") < before / 3);
        Await.until("heartbeats report no garbage", TIMEOUT, () -> sizes("dirty", "DeleteCount") == 0);
        for (String fid : fids.subList(25, 30))
            assertThat(http.get(url(fid)).body()).isEqualTo(content);
        for (String fid : fids.subList(0, 25))
            assertThat(http.get(url(fid)).status()).isEqualTo(404);
    }

    private void verifyHungServerDoesNotBlockAssigns() throws Exception {
        ManagedProcess stopped = processes.get(1);
        VolumeCluster.hang(stopped);
        try {
            Set<Integer> ids = new TreeSet<>();
            for (int i = 0; i < 5; i++) {
                FullResponse response = http.get(server(0) + "/dir/assign?collection=urgent" + i);
                assertThat(response.status()).as(response.toString()).isEqualTo(200);
                assertThat(response.json().get("url").asString()).isNotEqualTo(server(1));
                ids.add(Integer.parseInt(response.json().get("fid").asString().split(",")[0]));
            }
            assertThat(ids).hasSize(5);
        } finally {
            stopped.signal(Signal.CONT);
        }
    }

    private String submit(String query, byte[] content) throws Exception {
        FullResponse submitted = http.post(server(0) + "/submit" + query, "application/octet-stream", content);
        assertThat(submitted.status()).as(submitted.toString()).isEqualTo(201);
        return submitted.json().get("fid").asString();
    }

    private String url(String fid) throws Exception {
        return http.get(server(0) + "/dir/lookup?volumeId=" + fid)
                        .json()
                        .get("locations")
                        .get(0)
                        .get("url")
                        .asString() + "/" + fid;
    }

    private Set<String> servers() throws Exception {
        Set<String> urls = new HashSet<>();
        for (JsonNode center :
                http.get(server(0) + "/dir/status").json().path("Topology").path("DataCenters")) {
            for (JsonNode rack : center.get("Racks"))
                rack.get("DataNodes").forEach(node -> urls.add(node.get("Url").asString()));
        }
        return urls;
    }

    private record Replica(long volume, String rack, JsonNode info) {}

    private List<Replica> replicasOf(String collection) throws Exception {
        List<Replica> replicas = new ArrayList<>();
        JsonNode centers =
                http.get(server(0) + "/vol/status").json().path("Volumes").path("DataCenters");
        centers.forEach(center -> center.properties()
                .forEach(rack -> rack.getValue()
                        .forEach(node -> node.forEach(volume -> {
                            if (volume.get("Collection").asString().equals(collection)) {
                                replicas.add(new Replica(volume.get("Id").asLong(), rack.getKey(), volume));
                            }
                        }))));
        return replicas;
    }

    private List<List<String>> racksByVolume(String collection) throws Exception {
        List<Replica> replicas = replicasOf(collection);
        return replicas.stream()
                .map(Replica::volume)
                .distinct()
                .map(id -> replicas.stream()
                        .filter(replica -> replica.volume == id)
                        .map(Replica::rack)
                        .toList())
                .toList();
    }

    private long sizes(String collection, String member) throws Exception {
        return replicasOf(collection).stream()
                .mapToLong(replica -> replica.info.get(member).asLong())
                .sum();
    }

    private String server(int index) {
        return HOST + ":" + ports.get(index).http();
    }
}
