package dev.kelpfs.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests pausing, throttling, prioritizing and cancelling the master's repairs. */
@ExtendWith(TestDirectories.class)
class RepairOverridesIT {
    private static final int FILES = 3;
    private static final int LARGE = 24 << 20;

    @Test
    void repairsFollowOperatorCommands(TestDirectory directory) throws Exception {
        // Without intervention, the repair would wait an hour for the server to return.
        try (InProcessCluster cluster =
                new InProcessCluster(directory, InProcessCluster.repairAfter(Duration.ofHours(1)))) {
            for (int i = 0; i < 3; i++) cluster.startServer("v" + i, "rack");
            StoredFiles files = StoredFiles.store(cluster, FILES, "001", "");
            files.post(cluster.servers().getFirst().address(), files.freshId(FILES), new byte[LARGE]);
            String volume = files.volume();
            // While the replicas are being created, one of them is briefly missing.
            Await.until(
                    "the volume needs no repair",
                    Await.MAX_TIMEOUT,
                    () -> cluster.shell("cluster.repairs -first=" + volume)
                            .err()
                            .contains("has no pending repair"));
            assertThat(cluster.shell("cluster.repairs -pause").out()).contains("repairs paused");
            InProcessCluster.Node empty = server(cluster, files, true);
            server(cluster, files, false).stop();
            Await.until(
                    "the missing replica is detected",
                    Await.MAX_TIMEOUT,
                    () -> cluster.shell("cluster.repairs").out().contains("waiting: volume " + volume));
            assertThat(cluster.shell("cluster.check").out()).contains("repairs have been paused since");
            assertThat(cluster.shell("cluster.repairs -first=" + volume).out()).contains("once repairs resume");
            assertThat(cluster.shell("cluster.repairs").out())
                    .contains("waiting, next: volume " + volume, "all repairs paused");

            // At this rate the copy takes several seconds, long enough to cancel it.
            assertThat(cluster.shell("cluster.repairs -MBps=1").out()).contains("limited to 1 MiB/s");
            assertThat(cluster.shell("cluster.repairs -resume").out()).contains("repairs resumed");
            Await.until(
                    "the copy is in progress",
                    Await.MAX_TIMEOUT,
                    () -> cluster.shell("cluster.repairs").out().contains("running: volume " + volume)
                            && countIncoming(empty) > 0);
            assertThat(cluster.shell("cluster.repairs -cancel=" + volume + " -for=12h")
                            .out())
                    .contains("cancelled; it will not start before");
            Await.until("the partial copy is removed", Await.MAX_TIMEOUT, () -> countIncoming(empty) == 0);
            assertThat(files.onDisk(empty, ".*")).isEmpty();
            Await.until(
                    "the repair is postponed",
                    Await.MAX_TIMEOUT,
                    () -> cluster.shell("cluster.repairs").out().contains("postponed until"));
            assertThat(cluster.shell("cluster.repairs").out()).contains("cancelled");

            assertThat(cluster.shell("cluster.repairs -MBps=0").out()).contains("-repairMBps");
            assertThat(cluster.shell("cluster.repairs -first=" + volume).out()).contains("will be repaired next");
            Await.until(
                    "there are two replicas again",
                    Await.MAX_TIMEOUT,
                    () -> cluster.shell("cluster.repairs").out().contains("done"));
            assertThat(cluster.shell("volume.fix.replication").out()).contains("nothing to do");
        }
    }

    /** Counts the files of incomplete copies. */
    private static long countIncoming(InProcessCluster.Node server) throws IOException {
        Path directory = server.data().resolve(".kelp-incoming");
        if (!Files.isDirectory(directory)) return 0;
        try (Stream<Path> files = Files.list(directory)) {
            return files.count();
        }
    }

    private static InProcessCluster.Node server(InProcessCluster cluster, StoredFiles files, boolean isEmpty)
            throws IOException {
        for (InProcessCluster.Node server : cluster.servers()) {
            if (files.onDisk(server, "\\.dat").isEmpty() == isEmpty) return server;
        }
        throw new AssertionError("expected a replica on two of the three servers");
    }
}
