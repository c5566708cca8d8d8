package dev.kelpfs.cli.client;

import static dev.kelpfs.cli.client.ErasureCodingIT.awaitShards;
import static dev.kelpfs.cli.client.ErasureCodingIT.fiveServers;
import static dev.kelpfs.cli.client.ErasureCodingIT.shell;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.cli.client.InProcessCluster.Node;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ShardRatios;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.ec.EcContext;
import dev.kelpfs.repair.ec.ShardBalance;
import dev.kelpfs.repair.ec.ShardBalancing;
import dev.kelpfs.repair.ec.ShardPlacement;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.volume.BatchDeleteRequest;
import dev.kelpfs.wire.volume.VolumeEcBlobDeleteRequest;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that a deletion from an erasure-coded volume propagates to servers that missed it. */
@ExtendWith(TestDirectories.class)
class EcDeletionsIT {
    private InProcessCluster cluster;
    private StoredFiles files;
    private List<String> ids;
    /**
     * Server that holds the first shard. The files are so small that they all fit in that shard, so it reads them
     * without contacting other servers.
     */
    private Node reader;

    private Node other;

    @BeforeEach
    void encode(TestDirectory directory) throws Exception {
        cluster = fiveServers(directory, InProcessCluster.NO_REPAIR);
        files = StoredFiles.store(cluster, 4, "000", "");
        ids = List.copyOf(files.live().keySet());
        shell(cluster, "lock; ec.encode -volumeId=" + files.volume());
        Path firstShard = files.onDisk("\\.ec00").getFirst();
        reader = cluster.servers().stream()
                .filter(node -> firstShard.startsWith(node.data()))
                .findAny()
                .orElseThrow();
        other = cluster.servers().stream()
                .filter(node -> node != reader)
                .findAny()
                .orElseThrow();
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    /** Simulates a power outage: when the first server starts, there are no peers to query. */
    @Test
    void propagatesToServerThatStartsFirst() throws Exception {
        reader.stop();
        files.delete(other.address(), ids.get(0));
        cluster.servers().forEach(Node::stop);

        reader.start();
        awaitShards(cluster, files.onDisk(reader, "\\.ec[0-9]+").size());
        assertThat(status("GET", reader, ids.get(1)))
                .as("a file that was not deleted")
                .isEqualTo(200);
        cluster.startStopped();

        Await.until("the deleted file is gone", Await.MAX_TIMEOUT, () -> status("GET", reader, ids.get(0)) == 404);
    }

    @Test
    void propagatesWhenClientRetries() throws Exception {
        assertThat(status("GET", reader, ids.get(0))).isEqualTo(200);

        deleteOnlyAt(other, ids.get(0));
        assertThat(status("DELETE", other, ids.get(0))).isEqualTo(404);
        assertThat(status("GET", reader, ids.get(0)))
                .as("after an HTTP request")
                .isEqualTo(404);

        deleteOnlyAt(other, ids.get(1));
        stub(other)
                .batchDelete(BatchDeleteRequest.newBuilder()
                        .addFileIds(ids.get(1))
                        .setSkipCookieCheck(true)
                        .build());
        assertThat(status("GET", reader, ids.get(1))).as("after a batch delete").isEqualTo(404);
    }

    @Test
    void batchReachesAllHolders() throws Exception {
        assertThat(status("GET", reader, ids.get(0))).isEqualTo(200);

        assertThat(stub(other)
                        .batchDelete(BatchDeleteRequest.newBuilder()
                                .addAllFileIds(ids.subList(0, 3))
                                .build())
                        .getResultsList())
                .allMatch(result -> result.getStatus() == 202);

        assertThat(files.onDisk("\\.ecj"))
                .hasSize(5)
                .allSatisfy(journal -> assertThat(journal).hasSize(3 * Long.BYTES));
        assertThat(status("GET", reader, ids.get(3))).isEqualTo(200);
    }

    /** The source server discards its deletion journal along with its last shard. */
    @Test
    void propagatesDuringShardMove() throws Exception {
        VolumeShards volume = view().ecVolumes().get(VolumeId.parse(files.volume()));
        int shards = volume.on(other.grpc());
        List<ShardPlacement.Move> moves = IntStream.range(0, Integer.SIZE)
                .filter(shard -> (shards >> shard & 1) == 1)
                .mapToObj(shard -> new ShardPlacement.Move(shard, other.grpc(), reader.grpc()))
                .toList();
        // A move fetches the cluster view once the shards are copied and mounted.
        EcContext deleting = new EcContext(
                cluster.channels(),
                cluster.random(),
                () -> {
                    deleteOnlyAt(other, ids.get(0));
                    return view();
                },
                () -> true,
                Ticker.system(),
                _ -> {});

        new ShardBalancing(deleting).apply(new ShardBalance.Steps(volume, List.of(), Map.of(), moves));

        assertThat(files.onDisk(other, "\\.ecj")).isEmpty();
        assertThat(status("GET", reader, ids.get(0))).isEqualTo(404);
    }

    /** Simulates a deletion that reached no other server. */
    private void deleteOnlyAt(Node server, String id) {
        FileId file = FileId.parse(id);
        stub(server)
                .volumeEcBlobDelete(VolumeEcBlobDeleteRequest.newBuilder()
                        .setVolumeId(file.volume().bits())
                        .setFileKey(file.key().bits())
                        .build());
    }

    private VolumeServerGrpc.VolumeServerBlockingStub stub(Node server) {
        return VolumeServerGrpc.newBlockingStub(cluster.channels().to(server.grpc()));
    }

    private int status(String method, Node server, String id) throws IOException, InterruptedException {
        return files.send(method, server.address() + "/" + id, new byte[0]).statusCode();
    }

    private ClusterView view() {
        return ClusterView.of(cluster.topology(), ShardRatios.DEFAULT);
    }
}
