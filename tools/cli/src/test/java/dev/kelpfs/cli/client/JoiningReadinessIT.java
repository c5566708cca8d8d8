package dev.kelpfs.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.ClusterReadiness;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that a rolling restart waits for a node that the masters cannot reach yet. */
@ExtendWith(TestDirectories.class)
class JoiningReadinessIT {
    @Test
    void nodeIsReadyOnceMastersReachItsVolumeServer(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory);
                KelpClient masters = KelpClient.connect(
                        ClientOptions.of(List.of(cluster.masterAddress())).withSingleAttempt())) {
            cluster.startServer("other", "r1");
            InProcessCluster.Node own = cluster.startServer("own", "r1");
            own.stop();
            ClusterReadiness readiness =
                    new ClusterReadiness(masters, cluster.channels(), Ticker.system(), Optional.of(own.grpc()));
            assertThat(readiness.get()).contains("the masters have not reached this process's volume server yet");
            own.start();
            Await.until(
                    "the node is ready",
                    Await.MAX_TIMEOUT,
                    () -> readiness.get().isEmpty());
        }
    }
}
