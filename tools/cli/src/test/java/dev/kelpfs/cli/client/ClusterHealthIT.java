package dev.kelpfs.cli.client;

import dev.kelpfs.admin.health.Problem.Check;
import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.NewFile;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.master.PeerSettings;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.wire.volume.VolumeEcShardsUnmountRequest;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the problems that no test of a fault covers; see also the callers of {@link HealthViews}. */
@ExtendWith(TestDirectories.class)
class ClusterHealthIT {
    @Test
    void masterWithoutQuorum(TestDirectory directory) throws Exception {
        try (PortPair own = PortPair.reserve();
                PortPair second = PortPair.reserve();
                PortPair third = PortPair.reserve();
                InProcessCluster runtime = new InProcessCluster(directory)) {
            List<ServerAddress> peers = Stream.of(own, second, third)
                    .map(ports -> new ServerAddress("127.0.0.1", ports.http(), ports.grpc()))
                    .toList();
            runtime.add(ClusterBuilder.master(
                    directory.resolve("lonely"),
                    config -> config.withListeners(Listeners.on("127.0.0.1", own.http()))
                            .with(MasterConfig.PEERS, PeerSettings.of(peers))));

            HealthViews.assertAllReport(peers.getFirst(), runtime.channels(), runtime.environment(), Check.MASTERS);
        }
    }

    @Test
    void missingReplicasAndShards(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory, InProcessCluster.NO_REPAIR)) {
            InProcessCluster.Node server = cluster.startServer("only", "r1");
            cluster.startStopped();
            try (KelpClient client = KelpClient.connect(ClientOptions.of(cluster.masterAddress()))) {
                VolumeId volume = client.put(NewFile.of(new byte[] {1}), Placement.DEFAULT)
                        .id()
                        .volume();
                ErasureCodingIT.shell(
                        cluster, "lock; volume.configure.replication -replication=001 -volumeId=" + volume);
                HealthViews.assertAllReport(cluster, Check.REPLICATION);

                ErasureCodingIT.shell(cluster, "lock; ec.encode -force -volumeId=" + volume);
                VolumeServerGrpc.newBlockingStub(cluster.channels().to(server.grpc()))
                        .volumeEcShardsUnmount(VolumeEcShardsUnmountRequest.newBuilder()
                                .setVolumeId(volume.bits())
                                .addShardIds(3)
                                .build());
                HealthViews.assertAllReport(cluster, Check.ERASURE_CODING);
            }
        }
    }
}
