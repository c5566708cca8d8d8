package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/** End-to-end test of erasure coding: files stay readable after shards are lost. */
@Tag("heavy")
@ExtendWith(TestDirectories.class)
class ErasureCodingIT {
    private static final int FILES = 100;
    private static final String SHARDS = "[0-9]+\\.ec[0-9]+";

    private final Seed seed = new Seed(8);

    @Test
    void volumeSurvivesLossOfFourShards(TestDirectory directory) throws Exception {
        try (HttpFiles http = new HttpFiles();
                VolumeCluster cluster = new VolumeCluster(directory, http)) {
            cluster.startMaster();
            List<VolumeCluster.Server> servers = new ArrayList<>();
            for (int i = 0; i < 5; i++) servers.add(cluster.startServer("v" + i, "rack"));
            Map<String, byte[]> files = store(http, cluster);
            String volume = files.keySet().iterator().next().split(",")[0];

            boolean isEncoded = killShellDuringEncoding(directory, cluster, servers, volume);
            assertAllReadable(http, servers, files);
            // The killed shell's lock expires automatically.
            String next = isEncoded ? "lock; unlock" : "lock; ec.encode -volumeId=" + volume;
            Await.until(
                    "another shell encodes it",
                    Await.MAX_TIMEOUT,
                    () -> ToolResult.run(directory, next, "shell", "-master=" + cluster.master())
                                    .code()
                            == 0);
            assertThat(list(servers, volume + ".dat")).as("the original volume").isEmpty();
            assertThat(list(servers, volume + ".ec[0-9]+")).hasSize(14);
            for (VolumeCluster.Server server : servers) {
                assertThat(list(List.of(server), volume + ".ec[0-9]+"))
                        .as(server.address())
                        .hasSizeLessThanOrEqualTo(4);
            }
            assertAllReadable(http, servers, files);

            List<Path> lost = list(servers, volume + ".ec(00|03|07|12)");
            for (Path shard : lost) Files.delete(shard);
            for (VolumeCluster.Server server : servers) {
                assertThat(server.process().stop(VolumeCluster.TIMEOUT)).isZero();
                server.start();
            }
            Await.until(
                    "the master lists the ten remaining shards",
                    Await.MAX_TIMEOUT,
                    () -> shards(directory, cluster) == 10);
            assertAllReadable(http, servers, files);

            shell(directory, cluster, "lock; ec.rebuild -apply");
            assertThat(list(servers, volume + ".ec[0-9]+")).hasSize(14);
            assertAllReadable(http, servers, files);

            rebuildShardsOfDeadServer(http, directory, cluster, servers, files);
            spreadOverNewServers(http, directory, cluster, servers, files);

            shell(directory, cluster, "lock; ec.decode -volumeId=" + volume);
            assertThat(list(servers, volume + ".ec.*")).isEmpty();
            assertThat(list(servers, volume + ".dat")).hasSize(1);
            assertAllReadable(http, servers, files);
        }
    }

    /** When the server comes back, its shards are duplicated on other servers. */
    private static void rebuildShardsOfDeadServer(
            HttpFiles http,
            TestDirectory directory,
            VolumeCluster cluster,
            List<VolumeCluster.Server> servers,
            Map<String, byte[]> files)
            throws Exception {
        VolumeCluster.Server dead = servers.getFirst();
        List<VolumeCluster.Server> others = servers.subList(1, servers.size());
        int lost = list(List.of(dead), SHARDS).size();
        assertThat(lost).isBetween(1, 4);
        dead.process().kill();
        Await.until(
                "the master drops the dead server's shards",
                Await.MAX_TIMEOUT,
                () -> shards(directory, cluster) == 14 - lost);
        assertAllReadable(http, others, files);
        shell(directory, cluster, "lock; ec.rebuild -apply");
        assertThat(list(others, SHARDS)).hasSize(14);

        dead.start();
        Await.until(
                "the master lists the duplicate shards",
                Await.MAX_TIMEOUT,
                () -> shards(directory, cluster) == 14 + lost);
        shell(directory, cluster, "lock; ec.balance -apply");
        assertThat(list(servers, SHARDS))
                .extracting(Path::getFileName)
                .hasSize(14)
                .doesNotHaveDuplicates();
        assertAllReadable(http, servers, files);
    }

    /** Checks that no read fails while shards are moving. */
    private static void spreadOverNewServers(
            HttpFiles http,
            TestDirectory directory,
            VolumeCluster cluster,
            List<VolumeCluster.Server> servers,
            Map<String, byte[]> files)
            throws Exception {
        List<VolumeCluster.Server> old = List.copyOf(servers);
        for (int i = 0; i < 4; i++) servers.add(cluster.startServer("new" + i, "rack"));
        AtomicBoolean done = new AtomicBoolean();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<Integer> reading = threads.submit(() -> {
                int passes = 0;
                for (; !done.get(); passes++) assertAllReadable(http, old, files);
                return passes;
            });
            try {
                shell(directory, cluster, "lock; ec.balance -apply");
            } finally {
                done.set(true);
            }
            assertThat(reading.get()).as("read passes during the rebalance").isPositive();
        }
        assertThat(list(servers, SHARDS))
                .extracting(Path::getFileName)
                .hasSize(14)
                .doesNotHaveDuplicates();
        assertThat(list(servers.subList(old.size(), servers.size()), SHARDS)).isNotEmpty();
        assertAllReadable(http, servers, files);
    }

    /**
     * Kills the shell as soon as shards reach a second server.
     *
     * @return whether encoding finished before the kill, which can happen on a busy machine
     */
    private static boolean killShellDuringEncoding(
            TestDirectory directory, VolumeCluster cluster, List<VolumeCluster.Server> servers, String volume)
            throws Exception {
        ProcessPlan plan = WeedLauncher.plan("tool", directory.path(), List.of("shell", "-master=" + cluster.master()));
        ProcessBuilder builder = new ProcessBuilder(plan.command())
                .directory(directory.path().toFile())
                .redirectErrorStream(true)
                .redirectOutput(
                        Files.createTempFile(directory.path(), "killed", ".txt").toFile());
        builder.environment().putAll(plan.environment());
        Process shell = builder.start();
        try (Writer line = shell.outputWriter()) {
            line.write("lock; ec.encode -volumeId=" + volume + "\n");
            line.flush();
            // Use a second wait to reset the polling backoff, because encoding finishes moments later.
            Await.until("shards are created", Await.MAX_TIMEOUT, () -> holders(servers, volume) > 0);
            Await.until("shards are on two servers", Await.MAX_TIMEOUT, () -> holders(servers, volume) > 1);
            shell.destroyForcibly().waitFor();
        }
        boolean isEncoded = list(servers, volume + ".dat").isEmpty();
        if (isEncoded)
            assertThat(list(servers, volume + ".ec[0-9]+"))
                    .as("shards, since the original volume is gone")
                    .hasSize(14);
        return isEncoded;
    }

    /** Returns the number of servers that hold shards of the volume. */
    private static int holders(List<VolumeCluster.Server> servers, String volume) throws IOException {
        int holders = 0;
        for (VolumeCluster.Server server : servers) {
            if (!list(List.of(server), volume + ".ec[0-9]+").isEmpty()) holders++;
        }
        return holders;
    }

    /** Stores files in a single volume and returns their contents by id. */
    private Map<String, byte[]> store(HttpFiles http, VolumeCluster cluster) throws Exception {
        HttpFiles.Assignment place = Await.value(
                "file ids are assigned", Await.MAX_TIMEOUT, () -> http.tryAssign(cluster.master(), "?count=" + FILES));
        Map<String, byte[]> files = new HashMap<>();
        for (int i = 0; i < FILES; i++) {
            String id = place.id() + (i == 0 ? "" : "_" + i);
            byte[] content = seed.bytes(1 + i * i * 20);
            assertThat(http.post(place.url() + "/" + id, "application/octet-stream", content)
                            .status())
                    .isEqualTo(201);
            files.put(id, content);
        }
        return files;
    }

    private static void assertAllReadable(HttpFiles http, List<VolumeCluster.Server> servers, Map<String, byte[]> files)
            throws Exception {
        int next = 0;
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            String url = servers.get(next++ % servers.size()).address() + "/" + file.getKey();
            FullResponse response = http.get(url);
            assertThat(response.status()).as(url).isEqualTo(200);
            assertThat(response.body()).as(url).isEqualTo(file.getValue());
        }
    }

    private static int shards(TestDirectory directory, VolumeCluster cluster) throws Exception {
        ToolResult listed = ToolResult.run(directory, "volume.list -o=json", "shell", "-master=" + cluster.master());
        int shards = 0;
        for (JsonNode volume : listed.json().findValues("shards")) shards += volume.size();
        return shards;
    }

    private static void shell(TestDirectory directory, VolumeCluster cluster, String line) throws Exception {
        ToolResult shell = ToolResult.run(directory, line, "shell", "-master=" + cluster.master());
        assertThat(shell.code()).as(shell.out() + shell.err()).isZero();
    }

    /** Returns the files on all servers whose names match the pattern. */
    private static List<Path> list(List<VolumeCluster.Server> servers, String pattern) throws IOException {
        List<Path> found = new ArrayList<>();
        for (VolumeCluster.Server server : servers) {
            try (Stream<Path> files = Files.list(server.data())) {
                files.filter(file -> file.getFileName().toString().matches(pattern))
                        .forEach(found::add);
            }
        }
        return found;
    }
}
