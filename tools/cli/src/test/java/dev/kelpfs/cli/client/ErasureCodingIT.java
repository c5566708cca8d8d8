package dev.kelpfs.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.master.repair.EncodingSettings;
import dev.kelpfs.master.repair.RepairSettings;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests erasure coding in a cluster, triggered by shell commands and by the master. */
@ExtendWith(TestDirectories.class)
class ErasureCodingIT {
    private static final String SHARDS = "\\.ec[0-9]+";

    private final Seed seed = new Seed(9);

    @Test
    void encodesRebuildsFourShardsAndDecodes(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = fiveServers(directory, UnaryOperator.identity())) {
            StoredFiles files = StoredFiles.store(cluster, 30, "000", "");
            shell(cluster, "lock; ec.encode -volumeId=" + files.volume());
            assertThat(files.onDisk("\\.dat")).as("the plain volume").isEmpty();
            assertThat(files.onDisk(SHARDS)).hasSize(14);
            files.assertAsStored("encoded");

            // One server is down while files are deleted, and catches up on the deletions when it returns.
            cluster.servers().getLast().stop();
            List<String> unwanted = List.copyOf(files.live().keySet()).subList(3, 12);
            for (int i = 0; i < unwanted.size(); i++)
                files.delete(cluster.servers().get(i % 4).address(), unwanted.get(i));
            cluster.servers().getLast().start();
            awaitShards(cluster, 14);
            files.assertAsStored("after deletions");

            for (Path shard : files.onDisk("\\.ec(00|03|07|12)")) Files.delete(shard);
            restart(cluster);
            awaitShards(cluster, 10);
            files.assertAsStored("with ten shards");

            shell(cluster, "lock; ec.rebuild -apply");
            assertThat(files.onDisk(SHARDS)).hasSize(14);
            files.assertAsStored("rebuilt");

            shell(cluster, "lock; ec.decode -volumeId=" + files.volume());
            assertThat(files.onDisk("\\.ec.*")).isEmpty();
            assertThat(files.onDisk("\\.dat")).hasSize(1);
            files.assertAsStored("decoded");
        }
    }

    /** The returning replica is older than the shards and has missed the deletions made since encoding. */
    @Test
    void removesReplicaThatWasOfflineDuringEncoding(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = fiveServers(directory, UnaryOperator.identity())) {
            StoredFiles files = StoredFiles.store(cluster, 12, "001", "");
            List<InProcessCluster.Node> holders = holders(cluster, files);
            assertThat(holders).hasSize(2);
            holders.getFirst().stop();

            shell(cluster, "lock; ec.encode -volumeId=" + files.volume());
            files.delete(holders.getLast().address(), files.first());

            holders.getFirst().start();
            Await.until(
                    "the stale replica is removed",
                    Await.MAX_TIMEOUT,
                    () -> files.onDisk("\\.dat").isEmpty());
            files.assertAsStored("after the stale replica returned");
        }
    }

    /** Simulates writes that reached only one replica. */
    @Test
    void encodesFilesPresentOnOnlyOneReplica(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = fiveServers(directory, UnaryOperator.identity())) {
            StoredFiles files = StoredFiles.store(cluster, 3, "001", "");
            List<InProcessCluster.Node> holders = holders(cluster, files);
            for (int i = 0; i < 2; i++) {
                files.post(
                        holders.get(i).address(),
                        files.freshId(7 + i) + "?type=replicate",
                        seed.bytes(1_000 * (i + 1)));
            }
            shell(cluster, "lock; ec.encode -volumeId=" + files.volume());
            assertThat(files.onDisk("\\.dat")).isEmpty();
            files.assertAsStored("encoded");
        }
    }

    @Test
    void limitsShardsPerServerToParityCount(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory)) {
            for (int i = 0; i < 6; i++) cluster.startServer("v" + i, "rack" + i / 2);
            cluster.startStopped();
            StoredFiles files = StoredFiles.store(cluster, 10, "010", "");
            shell(cluster, "lock; ec.encode -volumeId=" + files.volume());
            assertThat(files.onDisk(SHARDS)).hasSize(14);
            assertThat(cluster.servers())
                    .allSatisfy(
                            server -> assertThat(files.onDisk(server, SHARDS)).hasSizeBetween(1, 4));
            files.assertAsStored("encoded");
        }
    }

    /** One server goes down temporarily, then four new ones join. No read may fail in the meantime. */
    @Test
    void rebalancesShardsDuringReads(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = fiveServers(directory, UnaryOperator.identity())) {
            StoredFiles files = StoredFiles.store(cluster, 20, "000", "");
            shell(cluster, "lock; ec.encode -volumeId=" + files.volume());

            InProcessCluster.Node lost = cluster.servers().getLast();
            int lostShards = files.onDisk(lost, SHARDS).size();
            lost.stop();
            awaitShards(cluster, 14 - lostShards);
            shell(cluster, "lock; ec.rebuild -apply");
            lost.start();
            awaitShards(cluster, 14 + lostShards);
            shell(cluster, "lock; ec.balance -apply");
            assertThat(files.onDisk(SHARDS)).hasSize(14);
            files.assertAsStored("balanced");

            List<InProcessCluster.Node> old = cluster.servers();
            for (int i = 5; i < 9; i++) cluster.startServer("v" + i, "rack");
            Await.until("all servers have registered", Await.MAX_TIMEOUT, () -> {
                String known = cluster.shell("volume.list -o=json").out();
                return cluster.servers().stream().allMatch(server -> known.contains(server.address()));
            });
            AtomicBoolean moved = new AtomicBoolean();
            try (ExecutorService reader = Executors.newSingleThreadExecutor()) {
                Future<Integer> reads = reader.submit(() -> readUntil(moved, files, old));
                try {
                    shell(cluster, "lock; ec.balance -apply");
                } finally {
                    moved.set(true);
                }
                assertThat(reads.get()).isPositive();
            }
            for (InProcessCluster.Node server : cluster.servers()) {
                assertThat(files.onDisk(server, SHARDS).size())
                        .as(server.address())
                        .isIn(1, 2);
            }
            assertThat(cluster.shell("ec.balance").out()).contains("nothing to do");
        }
    }

    private static int readUntil(AtomicBoolean end, StoredFiles files, List<InProcessCluster.Node> servers)
            throws Exception {
        int count = 0;
        while (!end.get() || count < files.live().size()) {
            for (Map.Entry<String, byte[]> file : files.live().entrySet()) {
                String url = servers.get(count++ % servers.size()).address() + "/" + file.getKey();
                HttpResponse<byte[]> response = files.send("GET", url, new byte[0]);
                assertThat(response.statusCode()).as(url).isEqualTo(200);
                assertThat(response.body()).as(url).isEqualTo(file.getValue());
            }
        }
        return count;
    }

    /** The read is reconstructed from the other shards, and the corrupt shard is repaired shortly afterwards. */
    @Test
    void repairsFlippedBit(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = fiveServers(directory, UnaryOperator.identity())) {
            StoredFiles files = StoredFiles.store(cluster, 20, "000", "");
            shell(cluster, "lock; ec.encode -volumeId=" + files.volume());
            Path first = files.onDisk("\\.ec00").getFirst();
            byte[] stored = Files.readAllBytes(first);

            flip(first, stored.length / 50);
            files.assertAsStored("with a flipped bit");
            Await.until(
                    "the shard is repaired", Await.MAX_TIMEOUT, () -> Arrays.equals(Files.readAllBytes(first), stored));
            flip(first, stored.length / 40);
            files.assertAsStored("with a second flipped bit");
            Await.until(
                    "the shard is repaired again",
                    Await.MAX_TIMEOUT,
                    () -> Arrays.equals(Files.readAllBytes(first), stored));

            // Reads never touch a parity shard, so only a scrub finds this corruption.
            Path parity = files.onDisk("\\.ec11").getFirst();
            byte[] intact = Files.readAllBytes(parity);
            flip(parity, 17);
            InProcessCluster.ShellResult scrub = cluster.shell("lock; ec.scrub -details");
            assertThat(scrub.succeeded()).as(scrub.err()).isTrue();
            assertThat(scrub.out()).contains("shard 11 was corrupt").contains("has been repaired");
            assertThat(Files.readAllBytes(parity)).isEqualTo(intact);
        }
    }

    /** Uses nine shards, tolerating the loss of three. The master learns the ratio from the volume servers. */
    @Test
    void supportsCustomRatioEndToEnd(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = fiveServers(directory, UnaryOperator.identity())) {
            StoredFiles files = StoredFiles.store(cluster, 20, "000", "");
            assertThat(cluster.shell("ec.encode -ratio=6+3 -apply=false -o=json -volumeId=" + files.volume())
                            .out())
                    .contains("\"ratio\":\"6+3\",\"servers\":5,\"survives\":{\"servers\":1,");
            for (String ratio : List.of("6+0", "0+3", "12+4", "six")) {
                assertThat(cluster.shell("lock; ec.encode -ratio=" + ratio + " -volumeId=" + files.volume())
                                .err())
                        .contains("-ratio: ");
            }
            assertThat(cluster.shell("lock; ec.encode -ratio=9+1 -volumeId=" + files.volume())
                            .err())
                    .contains("a single server failure would lose");
            assertThat(files.onDisk("\\.ec.*")).as("after rejected commands").isEmpty();
            assertThat(cluster.topology().toString())
                    .as("after rejected commands")
                    .doesNotContain("read_only: true");
            assertThat(files.onDisk("\\.dat"))
                    .as("the plain volume after a dry run")
                    .hasSize(1);
            assertThat(cluster.shell("lock; ec.encode -ratio=6+3 -o=json -volumeId=" + files.volume())
                            .out())
                    .as("JSON output")
                    .isEqualTo("[{\"volume\":" + files.volume() + ",\"done\":true,\"text\":\"\"}]\n");
            assertThat(files.onDisk(SHARDS)).hasSize(9);
            assertThat(cluster.shell("ec.check.replication").out()).contains("EC volumes are healthy.");

            for (Path shard : files.onDisk("\\.ec(00|04|08)")) Files.delete(shard);
            restart(cluster);
            awaitShards(cluster, 6);
            files.assertAsStored("with six shards");
            InProcessCluster.ShellResult check = cluster.shell("ec.check.replication -o=json");
            assertThat(check.succeeded()).isFalse();
            assertThat(check.out()).contains("\"missing\":[0,4,8],\"surplus\":[]");
            shell(cluster, "lock; ec.rebuild -apply");
            assertThat(files.onDisk(SHARDS)).hasSize(9);
            files.assertAsStored("rebuilt");
            shell(cluster, "lock; ec.decode -volumeId=" + files.volume());
            assertThat(files.onDisk("\\.ec.*")).isEmpty();
            files.assertAsStored("decoded");
        }
    }

    /** All servers have the same index, so shards that have lost theirs can be recovered. */
    @Test
    void recoversShardsAfterIndexLoss(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = fiveServers(directory, UnaryOperator.identity())) {
            StoredFiles files = StoredFiles.store(cluster, 20, "000", "");
            shell(cluster, "lock; ec.encode -volumeId=" + files.volume());
            InProcessCluster.Node affected = cluster.servers().getFirst();
            List<Path> shards = files.onDisk(affected, SHARDS);
            affected.stop();
            for (Path file : files.onDisk(affected, "\\.(ecx|ecj|vif|ecsum)")) Files.delete(file);
            affected.start();
            awaitShards(cluster, 14 - shards.size());

            InProcessCluster.ShellResult rebuild = cluster.shell("lock; ec.rebuild -apply");
            assertThat(rebuild.succeeded()).as(rebuild.err()).isTrue();
            assertThat(rebuild.out())
                    .contains("recovered " + shards.size() + " unserved shards")
                    .doesNotContain("rebuilt");
            awaitShards(cluster, 14);
            files.assertAsStored("with all shards again");
        }
    }

    @Test
    void masterEncodesByPolicyAndRebuildsLostShards(TestDirectory directory) throws Exception {
        UnaryOperator<MasterConfig> eager = config -> config.with(
                        MasterConfig.REPAIR, new RepairSettings(Duration.ofSeconds(1), 0, 1))
                .with(
                        MasterConfig.ENCODING,
                        new EncodingSettings(Map.of("warm", ShardRatio.DEFAULT), 0, Duration.ofSeconds(5), false, 0));
        try (InProcessCluster cluster = fiveServers(directory, eager)) {
            StoredFiles files = StoredFiles.store(cluster, 5, "000", "warm");
            Await.until(
                    "the first shards are created",
                    Await.MAX_TIMEOUT,
                    () -> !files.onDisk(SHARDS).isEmpty());
            Await.until(
                    "the volume is encoded",
                    Await.MAX_TIMEOUT,
                    () -> files.onDisk("\\.dat").isEmpty());
            assertThat(files.onDisk(SHARDS)).hasSize(14);

            InProcessCluster.Node lost = cluster.servers().getFirst();
            lost.stop();
            Await.until(
                    "all shards are rebuilt",
                    Await.MAX_TIMEOUT,
                    () -> files.onDisk(SHARDS).size()
                                    - files.onDisk(lost, SHARDS).size()
                            == 14);
            lost.start();
            Await.until(
                    "duplicate shards are removed",
                    Await.MAX_TIMEOUT,
                    () -> files.onDisk(SHARDS).size() == 14);
            files.assertAsStored("repaired");
        }
    }

    static InProcessCluster fiveServers(TestDirectory directory, UnaryOperator<MasterConfig> maintenance)
            throws IOException, InterruptedException {
        InProcessCluster cluster = new InProcessCluster(directory, maintenance);
        for (int i = 0; i < 5; i++) cluster.startServer("v" + i, "rack");
        // Shards are only placed on servers that have registered with the master.
        cluster.startStopped();
        return cluster;
    }

    private static void restart(InProcessCluster cluster) throws IOException {
        for (InProcessCluster.Node server : cluster.servers()) {
            server.stop();
            server.start();
        }
    }

    /** Returns the servers that hold a plain replica. */
    private static List<InProcessCluster.Node> holders(InProcessCluster cluster, StoredFiles files) {
        return cluster.servers().stream()
                .filter(server -> Files.exists(server.data().resolve(files.volume() + ".dat")))
                .toList();
    }

    private static void flip(Path file, int at) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[at] ^= 4;
        Files.write(file, bytes, StandardOpenOption.WRITE);
    }

    static void awaitShards(InProcessCluster cluster, int count) throws Exception {
        Await.until("the master lists " + count + " shards", Await.MAX_TIMEOUT, () -> {
            Matcher shards = Pattern.compile("\"shards\":\\[([0-9,]*)\\]")
                    .matcher(cluster.shell("volume.list -o=json").out());
            int found = 0;
            while (shards.find()) found += shards.group(1).split(",").length;
            return found == count;
        });
    }

    static void shell(InProcessCluster cluster, String line) throws Exception {
        InProcessCluster.ShellResult result = cluster.shell(line);
        assertThat(result.succeeded()).as(result.out() + result.err()).isTrue();
    }
}
