package dev.kelpfs.filer;

import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filer.cluster.Cluster;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.filer.cluster.Member;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.exchanges.RawHttpClient;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Deletes a chunk that reached only one replica, as after a crash, while that replica is offline. */
@ExtendWith(TestDirectories.class)
class InterruptedUploadIT {
    @Test
    void deletionWaitsForTheOfflineReplica(TestDirectory directory) throws Exception {
        try (ClusterRuntime runtime = new ClusterRuntime(RealDisk.create());
                RpcChannels channels = new RpcChannels(runtime.rpc());
                Cluster cluster = new ClusterBuilder(runtime::environment)
                        .add(ClusterBuilder.master(
                                directory.resolve("master"),
                                config -> config.with(MasterConfig.DEFAULT_REPLICATION, ReplicaPlacement.parse("001"))))
                        .add(ClusterBuilder.volumeServer(Files.createDirectory(directory.resolve("a")), identity()))
                        .add(ClusterBuilder.volumeServer(Files.createDirectory(directory.resolve("b")), identity()))
                        .add(ClusterBuilder.filer(directory.resolve("filer"), identity()))
                        .start();
                KelpClient client =
                        KelpClient.connect(ClientOptions.of(cluster.master().address()))) {
            ServerAddress online = cluster.members().get(1).address();
            Member offline = cluster.members().get(2);
            ServerAddress filer = cluster.filer().address();
            FileId complete = client.assign(Placement.DEFAULT, 1).id();
            FileId partial = client.assign(Placement.DEFAULT, 1).id();
            assertThat(send(online, "PUT", "/" + complete)).isEqualTo(201);
            assertThat(send(offline.address(), "PUT", "/" + partial + "?type=replicate"))
                    .isEqualTo(201);
            offline.stop();
            Await.until(
                    "the master misses the replica",
                    Await.MAX_TIMEOUT,
                    () -> !RawHttpClient.send(
                                    cluster.master().address().http(), "GET", "/dir/status", Map.of(), new byte[0])
                            .text()
                            .contains(offline.address().http()));

            Entry.Builder entry = Entry.newBuilder()
                    .setName("file")
                    .setAttributes(FuseAttributes.newBuilder().setFileMode(0644))
                    .addChunks(FileChunk.newBuilder()
                            .setFileId(complete.toString())
                            .setSize(1))
                    .addChunks(FileChunk.newBuilder()
                            .setFileId(partial.toString())
                            .setOffset(1)
                            .setSize(1));
            SeaweedFilerGrpc.newBlockingStub(channels.to(filer))
                    .createEntry(CreateEntryRequest.newBuilder()
                            .setDirectory("/")
                            .setEntry(entry)
                            .build());
            assertThat(send(filer, "DELETE", "/file")).isEqualTo(204);
            Await.until("the deletion has run", Await.MAX_TIMEOUT, () -> send(online, "GET", "/" + complete) == 404);

            offline.start();
            Await.until(
                    "the chunk is deleted on the replica that has returned",
                    Await.MAX_TIMEOUT,
                    () -> send(offline.address(), "GET", "/" + partial) == 404);
        }
    }

    private static int send(ServerAddress server, String method, String path) throws IOException {
        return RawHttpClient.send(server.http(), method, path, Map.of(), new byte[method.equals("PUT") ? 1 : 0])
                .status();
    }
}
