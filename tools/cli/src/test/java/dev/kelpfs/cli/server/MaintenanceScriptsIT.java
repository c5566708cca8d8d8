package dev.kelpfs.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.cli.client.InProcessCluster;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.SeaweedGrpc;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestDirectories.class)
class MaintenanceScriptsIT {
    /** The command requires the admin lock, which the script does not take explicitly. */
    @Test
    void leaderRunsScripts(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory)) {
            cluster.startServer("v", "rack");
            SeaweedGrpc.newBlockingStub(cluster.channels().to(cluster.masterAddress()))
                    .assign(AssignRequest.newBuilder()
                            .setCount(1)
                            .setCollection("old")
                            .build());
            assertThat(cluster.shell("collection.list").out()).contains("old");
            MasterConfig settings = MasterConfig.defaults("127.0.0.1", Path.of("unused"))
                    .with(MasterConfig.SCRIPTS, "\n  collection.delete -collection=old -apply\n");
            try (MaintenanceScripts scripts =
                    MaintenanceScripts.start(cluster.masterServer(), settings, accelerated(cluster.environment()))) {
                assertThat(scripts).isNotNull();
                Await.until(
                        "the collection is deleted",
                        Await.MAX_TIMEOUT,
                        () -> !cluster.shell("collection.list").out().contains("old"));
            }
        }
    }

    /** Returns an environment in which minutes of sleep take milliseconds. */
    private static ServerEnvironment accelerated(ServerEnvironment base) {
        Ticker ticker = new Ticker() {
            @Override
            public long nanos() {
                return System.nanoTime();
            }

            @Override
            public void sleep(Duration time) throws InterruptedException {
                Ticker.system().sleep(time.dividedBy(10_000));
            }
        };
        return new ServerEnvironment(
                base.clock(),
                ticker,
                base.random(),
                base.disk(),
                base.http(),
                base.rpc(),
                base.metrics(),
                base.tls(),
                base.fatal());
    }
}
