package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.kelpfs.core.FileId;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/** Kills and restarts the leader of three {@code weed server} processes, each with a master and a volume server. */
@ExtendWith(TestDirectories.class)
class FailoverSmokeTest {
    private static final String REPLICATION = "001";
    private static final int REPLICA_COUNT = 2;
    private static final int FILES_PER_PHASE = 10;
    private static final int FILE_SIZE = 10_000;

    private final HttpFiles http = new HttpFiles();
    /** Includes the ids of uploads that failed and were retried. */
    private final List<FileId> assignedIds = new ArrayList<>();

    private final List<StoredFile> acknowledged = new ArrayList<>();
    private MasterCluster cluster;

    private record StoredFile(FileId id, byte[] content) {}

    @BeforeEach
    void startCluster(TestDirectory directory) {
        cluster = new MasterCluster(directory, http);
        cluster.startAll();
    }

    @AfterEach
    void stopCluster() {
        cluster.close();
        http.close();
    }

    @Test
    void clusterSurvivesLeaderKillAndLeaderRejoins() throws Exception {
        List<Integer> allNodes = IntStream.range(0, cluster.size()).boxed().toList();
        int firstLeader = awaitAgreedLeader(allNodes);
        awaitVolumeServers(firstLeader);
        writeFiles(firstLeader);
        writeUntilEveryNodeHasData(firstLeader);

        int killed = awaitAgreedLeader(allNodes);
        List<StoredFile> filesOnKilledNode = new ArrayList<>();
        for (StoredFile file : acknowledged) {
            if (awaitReplicas(killed, file.id()).contains(cluster.volume(killed))) {
                filesOnKilledNode.add(file);
            }
        }
        assertThat(filesOnKilledNode).isNotEmpty();
        cluster.process(killed).kill();

        int newLeader = awaitAgreedLeader(
                allNodes.stream().filter(node -> node != killed).toList());
        assertAllFilesReadable(newLeader);
        writeFiles(newLeader);

        cluster.start(killed);
        awaitVolumeServers(awaitAgreedLeader(allNodes));
        for (StoredFile file : filesOnKilledNode) {
            // Without this check, the read could be proxied to the other replica.
            assertThat(awaitReplicas(killed, file.id())).contains(cluster.volume(killed));
            awaitContent(file, () -> read(List.of(cluster.volume(killed)), file.id()));
        }
        writeFiles(killed);
        assertAllFilesReadable(killed);

        // Compare keys only: the random cookie would hide a key that was assigned twice.
        assertThat(assignedIds).extracting(FileId::key).doesNotHaveDuplicates();
    }

    /** Waits until all given nodes report the same leader, which is one of them, and returns that node. */
    private int awaitAgreedLeader(List<Integer> nodes) throws InterruptedException {
        return Await.value("nodes " + nodes + " agree on a leader", Await.MAX_TIMEOUT, () -> {
            Set<String> reported = new HashSet<>();
            List<Integer> leaders = new ArrayList<>();
            for (int node : nodes) {
                JsonNode status = getJson(cluster.master(node) + "/cluster/status");
                reported.add(status.path("Leader").asString(""));
                if (status.path("IsLeader").asBoolean(false)) {
                    leaders.add(node);
                }
            }
            return reported.size() == 1 && leaders.size() == 1 ? Optional.of(leaders.getFirst()) : Optional.empty();
        });
    }

    private void awaitVolumeServers(int node) throws InterruptedException {
        List<String> expected =
                IntStream.range(0, cluster.size()).mapToObj(cluster::volume).toList();
        Await.until(
                "all volume servers are registered",
                Await.MAX_TIMEOUT,
                () -> getJson(cluster.master(node) + "/dir/status")
                        .findValuesAsString("Url")
                        .containsAll(expected));
    }

    private void writeFiles(int node) throws InterruptedException {
        for (int i = 0; i < FILES_PER_PHASE; i++) {
            writeFile(node);
        }
    }

    /**
     * Ensures that the kill takes a replica of an acknowledged file offline, regardless of which node is the leader.
     */
    private void writeUntilEveryNodeHasData(int node) throws InterruptedException {
        Set<String> servers = new HashSet<>();
        Await.until("every volume server stores a file", Await.MAX_TIMEOUT, () -> {
            servers.addAll(awaitReplicas(node, writeFile(node)));
            if (servers.size() == cluster.size()) {
                return true;
            }
            // The existing volumes may all be on the same two servers.
            http.get(cluster.master(node) + "/vol/grow?count=1&replication=" + REPLICATION);
            return false;
        });
    }

    /** Retries with a new file id until an upload is acknowledged, as a client does during a failover. */
    private FileId writeFile(int node) throws InterruptedException {
        byte[] content = new Seed(acknowledged.size()).bytes(FILE_SIZE);
        FileId id = Await.value("a write via node " + node + " is acknowledged", Await.MAX_TIMEOUT, () -> {
            JsonNode assigned = getJson(cluster.master(node) + "/dir/assign?replication=" + REPLICATION);
            FileId candidate = FileId.parse(assigned.get("fid").asString());
            assignedIds.add(candidate);
            String url = assigned.get("url").asString() + "/" + candidate;
            FullResponse response = http.postForm(url, "file", "application/octet-stream", content);
            if (response.status() != 201) {
                throw new IOException("POST " + url + ": " + response);
            }
            return Optional.of(candidate);
        });
        acknowledged.add(new StoredFile(id, content));
        return id;
    }

    private void assertAllFilesReadable(int node) throws InterruptedException {
        for (StoredFile file : acknowledged) {
            awaitContent(file, () -> read(lookUp(node, file.id()), file.id()));
        }
    }

    /** Retries while the file is unavailable, but fails immediately on wrong content. */
    private static void awaitContent(StoredFile file, Callable<Optional<byte[]>> reader) throws InterruptedException {
        assertArrayEquals(
                file.content(),
                Await.value(file.id() + " is readable", Await.MAX_TIMEOUT, reader),
                "content of " + file.id());
    }

    /** Reads from the first replica that is available. */
    private Optional<byte[]> read(List<String> servers, FileId id) throws InterruptedException {
        for (String server : servers) {
            FullResponse response;
            try {
                response = http.get(server + "/" + id);
            } catch (IOException e) {
                // The master may still list the killed server.
                continue;
            }
            if (response.status() == 200) {
                return Optional.of(response.body());
            }
        }
        return Optional.empty();
    }

    private List<String> awaitReplicas(int node, FileId id) throws InterruptedException {
        return Await.value(
                id + " has " + REPLICA_COUNT + " replicas",
                Await.MAX_TIMEOUT,
                () -> Optional.of(lookUp(node, id)).filter(servers -> servers.size() == REPLICA_COUNT));
    }

    private List<String> lookUp(int node, FileId id) throws IOException, InterruptedException {
        return getJson(cluster.master(node) + "/dir/lookup?volumeId=" + id.volume())
                .findValuesAsString("url");
    }

    private JsonNode getJson(String url) throws IOException, InterruptedException {
        FullResponse response = http.get(url);
        if (response.status() != 200) {
            throw new IOException("GET " + url + ": " + response);
        }
        return response.json();
    }
}
