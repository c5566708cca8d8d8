package dev.kelpfs.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.cli.client.InProcessCluster.Node;
import dev.kelpfs.cli.client.InProcessCluster.ShellResult;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.master.repair.EncodingSettings;
import dev.kelpfs.master.repair.RebalanceSettings;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ShardRatios;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestDirectories.class)
class RebalancingIT {
    private static final int FILES = 6;

    @Test
    void newServerReceivesItsShareAndDrainedServerStaysEmpty(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(
                directory,
                config -> InProcessCluster.repairAfter(Duration.ofMillis(500))
                        .apply(config)
                        .with(MasterConfig.ENCODING, new EncodingSettings(Map.of(), 95, Duration.ofHours(1), false, 0))
                        .with(MasterConfig.REBALANCE, new RebalanceSettings(100 << 20, 1)))) {
            cluster.startServer("v0", "rack");
            cluster.startServer("v1", "rack");
            cluster.startStopped();
            List<StoredFiles> all = new ArrayList<>();
            for (String collection : List.of("a", "b", "c", "d", "shards"))
                all.add(StoredFiles.store(cluster, FILES, "001", collection));
            run(cluster, "ec.encode -ratio=2+2 -volumeId=" + all.getLast().volume());

            Node added = cluster.startServer("v2", "rack");
            cluster.startStopped();
            awaitShare(cluster, added);
            for (StoredFiles files : all) files.awaitAsStored("after rebalancing");
            assertThat(cluster.shell("cluster.repairs").out()).contains("more than its share", "move shard");

            run(cluster, "volumeServer.drain -apply -node=" + added.address());
            added.stop();
            cluster.startStopped();
            all.add(StoredFiles.store(cluster, FILES, "001", "later"));
            StorageServer drained = server(cluster, added);
            assertThat(drained.slots().values()).allMatch(slots -> slots.max() == 0 && slots.used() == 0);
            assertThat(drained.shards()).isZero();
            for (StoredFiles files : all) files.awaitAsStored("after the drain");

            ShellResult impossible = cluster.shell(
                    "volumeServer.drain -node=" + cluster.servers().getFirst().address());
            assertThat(impossible.out()).contains("cannot be evacuated", "would tolerate the loss of no server");

            run(cluster, "volumeServer.drain -undo -node=" + added.address());
            awaitShare(cluster, added);
        }
    }

    private static void awaitShare(InProcessCluster cluster, Node node) throws InterruptedException {
        Await.until("the server has its share", Await.MAX_TIMEOUT, () -> {
            ClusterView view = ClusterView.of(cluster.topology(), ShardRatios.DEFAULT);
            StorageServer server = server(cluster, node);
            return server.shards() > 0
                    && view.replicas()
                                    .filter(replica ->
                                            replica.server().isNamed(node.address()) && replica.liveFiles() > 0)
                                    .count()
                            >= 2;
        });
    }

    private static StorageServer server(InProcessCluster cluster, Node node) {
        return ClusterView.of(cluster.topology(), ShardRatios.DEFAULT).servers().stream()
                .filter(server -> server.isNamed(node.address()))
                .findFirst()
                .orElseThrow();
    }

    private static void run(InProcessCluster cluster, String command) throws Exception {
        ShellResult result = cluster.shell("lock; " + command + "; unlock");
        assertThat(result.succeeded())
                .as(command + ": " + result.out() + result.err())
                .isTrue();
    }
}
