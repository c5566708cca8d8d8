package dev.kelpfs.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.wire.master.Location;
import dev.kelpfs.wire.master.LookupVolumeRequest;
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.volume.BatchDeleteRequest;
import dev.kelpfs.wire.volume.BatchDeleteResponse;
import dev.kelpfs.wire.volume.VacuumVolumeCommitRequest;
import dev.kelpfs.wire.volume.VacuumVolumeCompactRequest;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Test files in a single volume of a cluster, with their expected content. */
final class StoredFiles {
    private static final Pattern ASSIGNED = Pattern.compile("\"fid\":\"([^\"]+)\",\"url\":\"([^\"]+)\"");

    private final InProcessCluster cluster;
    private final String prefix;
    private final HttpClient http = HttpClient.newHttpClient();
    /** Content of the live files, by file id. Deleted files move to {@code deleted}. */
    private final Map<String, byte[]> live = new TreeMap<>();

    private final Map<String, byte[]> deleted = new TreeMap<>();

    private StoredFiles(InProcessCluster cluster, String collection) {
        this.cluster = cluster;
        this.prefix = collection.isEmpty() ? "" : collection + "_";
    }

    /**
     * Stores {@code count} files in one volume.
     *
     * @param replication three-digit replication setting
     */
    static StoredFiles store(InProcessCluster cluster, int count, String replication, String collection)
            throws Exception {
        StoredFiles files = new StoredFiles(cluster, collection);
        String assignUrl = cluster.master() + "/dir/assign?writableVolumeCount=1&count=" + count + "&replication="
                + replication + "&collection=" + collection;
        Matcher assignment = Await.value(
                "a volume",
                Await.MAX_TIMEOUT,
                () -> Optional.of(ASSIGNED.matcher(new String(
                                files.send("GET", assignUrl, new byte[0]).body(), StandardCharsets.UTF_8)))
                        .filter(Matcher::find));
        Seed seed = new Seed(8);
        for (int i = 0; i < count; i++) {
            String id = assignment.group(1) + (i == 0 ? "" : "_" + i);
            files.post(assignment.group(2), id, seed.bytes(1 + i * i * 500));
        }
        return files;
    }

    /**
     * Stores a file through the given server.
     *
     * @param idAndQuery file id with an optional query, such as {@code ?type=replicate} to write to this server only
     */
    void post(String server, String idAndQuery, byte[] content) throws Exception {
        HttpResponse<byte[]> reply = send("POST", server + "/" + idAndQuery, content);
        assertThat(reply.statusCode())
                .as(idAndQuery + ": " + new String(reply.body(), StandardCharsets.UTF_8))
                .isEqualTo(201);
        live.put(idAndQuery.replaceFirst("\\?.*", ""), content);
    }

    /** Returns the id of the volume that holds the files. */
    String volume() {
        return live.keySet().iterator().next().split(",")[0];
    }

    /**
     * Returns an unused file id in the volume.
     *
     * @param number must be above those of the initially stored files
     */
    String freshId(int number) {
        return first().replaceFirst("_.*", "") + "_" + number;
    }

    String first() {
        return live.keySet().iterator().next();
    }

    Map<String, byte[]> live() {
        return live;
    }

    /** Returns the ids of the deleted files. */
    Set<String> deleted() {
        return deleted.keySet();
    }

    void delete(String server, String id) throws Exception {
        assertThat(send("DELETE", server + "/" + id, new byte[0]).statusCode())
                .as("deletion of " + id)
                .isEqualTo(202);
        deleted.put(id, live.remove(id));
    }

    /** Deletes a file as the client library does: in a batch, on every server that the master lists for its volume. */
    void deleteInBatch(String... ids) {
        for (Location server : SeaweedGrpc.newBlockingStub(cluster.channels().to(cluster.masterAddress()))
                .lookupVolume(LookupVolumeRequest.newBuilder()
                        .addVolumeOrFileIds(volume())
                        .build())
                .getVolumeIdLocations(0)
                .getLocationsList()) {
            BatchDeleteResponse response = VolumeServerGrpc.newBlockingStub(
                            cluster.channels().to(ServerAddress.parse(server.getUrl(), server.getGrpcPort())))
                    .batchDelete(BatchDeleteRequest.newBuilder()
                            .addAllFileIds(List.of(ids))
                            .build());
            assertThat(response.getResultsList())
                    .as(server.getUrl())
                    .hasSize(ids.length)
                    .allMatch(result -> Set.of(202, 304, 404).contains(result.getStatus()));
        }
        for (String id : ids) deleted.put(id, live.remove(id));
    }

    /** Returns the total length of the volume's replicas and shards. */
    long bytesOnDisk() throws IOException {
        long bytes = 0;
        for (Path file : onDisk("\\.(dat|ec[0-9]+)")) bytes += Files.size(file);
        return bytes;
    }

    HttpResponse<byte[]> send(String method, String url, byte[] body) throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(URI.create("http://" + url))
                        .header("Content-Type", "application/octet-stream")
                        .method(method, BodyPublishers.ofByteArray(body))
                        .build(),
                BodyHandlers.ofByteArray());
    }

    /** Asserts that every server returns every live file and no deleted file. */
    void assertAsStored(String when) throws Exception {
        for (InProcessCluster.Node server : cluster.servers()) {
            for (Map.Entry<String, byte[]> file : live.entrySet()) {
                String url = server.address() + "/" + file.getKey();
                HttpResponse<byte[]> reply = send("GET", url, new byte[0]);
                assertThat(reply.statusCode())
                        .as(() -> url + " " + when + ": " + new String(reply.body(), UTF_8))
                        .isEqualTo(200);
                assertThat(reply.body()).as(url + " " + when).isEqualTo(file.getValue());
            }
            for (String id : deleted.keySet()) {
                String url = server.address() + "/" + id;
                assertThat(send("GET", url, new byte[0]).statusCode())
                        .as(url + " " + when)
                        .isEqualTo(404);
            }
        }
    }

    /**
     * Like {@link #assertAsStored}, but checks each file on one server only and waits for it. After a crash a file may
     * be temporarily unreadable, but the cluster must never report a live file as missing or return a deleted one.
     */
    void awaitAsStored(String when) throws Exception {
        int next = 0;
        for (Map.Entry<String, byte[]> file : live.entrySet()) {
            String url = server(next++) + "/" + file.getKey();
            HttpResponse<byte[]> response = Await.value(url + " is readable " + when, Await.MAX_TIMEOUT, () -> {
                HttpResponse<byte[]> reply = send("GET", url, new byte[0]);
                assertThat(reply.statusCode()).as(url + " " + when).isNotEqualTo(404);
                return Optional.of(reply).filter(found -> found.statusCode() == 200);
            });
            assertThat(response.body()).as(url + " " + when).isEqualTo(file.getValue());
        }
        for (String id : deleted.keySet()) {
            String url = server(next++) + "/" + id;
            Await.until(url + " is gone " + when, Await.MAX_TIMEOUT, () -> {
                int status = send("GET", url, new byte[0]).statusCode();
                assertThat(status).as(url + " " + when).isNotEqualTo(200);
                return status == 404;
            });
        }
    }

    private String server(int number) {
        return cluster.servers().get(number % cluster.servers().size()).address();
    }

    static void vacuum(InProcessCluster cluster, InProcessCluster.Node server, int volume) {
        VolumeServerGrpc.VolumeServerBlockingStub stub =
                VolumeServerGrpc.newBlockingStub(cluster.channels().to(server.grpc()));
        stub.vacuumVolumeCompact(VacuumVolumeCompactRequest.newBuilder()
                        .setVolumeId(volume)
                        .build())
                .forEachRemaining(_ -> {});
        stub.vacuumVolumeCommit(
                VacuumVolumeCommitRequest.newBuilder().setVolumeId(volume).build());
    }

    /** Returns the volume's files whose suffix matches the pattern, across all servers. */
    List<Path> onDisk(String suffix) throws IOException {
        List<Path> found = new ArrayList<>();
        for (InProcessCluster.Node server : cluster.servers()) found.addAll(onDisk(server, suffix));
        return found;
    }

    List<Path> onDisk(InProcessCluster.Node server, String suffix) throws IOException {
        String pattern = Pattern.quote(prefix + volume()) + suffix;
        try (Stream<Path> files = Files.list(server.data())) {
            return files.filter(file -> file.getFileName().toString().matches(pattern))
                    .toList();
        }
    }
}
