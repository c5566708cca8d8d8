package dev.kelpfs.cli.client;

import static dev.kelpfs.cli.client.ErasureCodingIT.shell;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.master.repair.EncodingSettings;
import dev.kelpfs.master.repair.RepairSettings;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.ec.ReportedRatios;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.volume.VolumeEcBlobDeleteRequest;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests what the leader does to volumes by itself. The clusters have the default settings, apart from shorter waits. */
@ExtendWith(TestDirectories.class)
class AutomaticEncodingIT {
    private static final String SHARDS = "\\.ec[0-9]+";
    private static final Duration WAIT = Duration.ofSeconds(1);

    private static InProcessCluster start(TestDirectory directory, int servers) throws Exception {
        InProcessCluster cluster = new InProcessCluster(
                directory,
                config -> config.with(MasterConfig.REPAIR, new RepairSettings(WAIT.multipliedBy(2), 0, 1))
                        .with(MasterConfig.ENCODING, new EncodingSettings(Map.of(), 95, WAIT, true, 1 << 20)));
        for (int i = 0; i < servers; i++) cluster.startServer("v" + i, "rack");
        cluster.startStopped();
        return cluster;
    }

    /** Stores 20 MB while the leader is not encoding. */
    private static StoredFiles store(InProcessCluster cluster) throws Exception {
        assertThat(cluster.shell("ec.auto").out()).as("the default").contains("is on");
        assertThat(cluster.shell("ec.auto -disable").out()).contains("is off");
        StoredFiles files = StoredFiles.store(cluster, 50, "001", "pics");
        shell(cluster, "ec.auto -enable");
        return files;
    }

    private static ClusterView view(InProcessCluster cluster) {
        return ClusterView.of(cluster.topology(), new ReportedRatios(cluster.channels()));
    }

    private static VolumeShards awaitRatio(InProcessCluster cluster, StoredFiles files, String ratio, long after)
            throws Exception {
        VolumeId id = VolumeId.parse(files.volume());
        return Await.value("the volume is encoded as " + ratio, Await.MAX_TIMEOUT, () -> {
            ClusterView now = view(cluster);
            return Optional.ofNullable(now.ecVolumes().get(id))
                    .filter(volume -> volume.ratio().toString().equals(ratio)
                            && volume.missing() == 0
                            && volume.outdated().isEmpty()
                            && volume.encodeEpochNanos() > after
                            && !now.plain().containsKey(id));
        });
    }

    @Test
    void ratioFollowsTheServers(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = start(directory, 3)) {
            StoredFiles files = store(cluster);
            awaitRatio(cluster, files, "2+1", 0);
            files.assertAsStored("encoded");

            InProcessCluster.Node lost = cluster.servers().getFirst();
            lost.stop();
            Await.until(
                    "two servers have replicas instead",
                    Await.MAX_TIMEOUT,
                    () -> files.onDisk("\\.dat").size() == 2
                            && files.onDisk(SHARDS).size() == 1
                            && view(cluster)
                                    .volume(VolumeId.parse(files.volume()))
                                    .filter(ReplicatedVolume::isWritable)
                                    .isPresent());
            String other = cluster.servers().getLast().address();
            files.post(other, files.first(), new byte[] {7});
            files.delete(other, files.freshId(3));
            cluster.startStopped();
            files.awaitAsStored("after a server returned with stale shards");
            awaitRatio(cluster, files, "2+1", 0);

            cluster.startServer("v3", "rack");
            awaitRatio(cluster, files, "3+1", 0);
            files.assertAsStored("on four servers");

            assertThat(cluster.shell("ec.decode -all -apply=false").out()).contains("SeaweedFS cannot read 3+1 shards");
            lockAndRun(cluster, "ec.decode -all");
            assertThat(cluster.shell("ec.auto").out()).contains("is off");
            assertThat(files.onDisk("\\.ec.*")).isEmpty();
            assertThat(files.onDisk("\\.dat")).hasSize(2);
            files.assertAsStored("decoded");
        }
    }

    @Test
    void deletedSpaceIsReclaimed(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = start(directory, 3)) {
            StoredFiles files = store(cluster);
            VolumeShards first = awaitRatio(cluster, files, "2+1", 0);
            String server = cluster.servers().getFirst().address();

            files.post(server, files.freshId(49), new Seed(1).bytes(1_000_000));
            VolumeShards second = awaitRatio(cluster, files, "2+1", first.encodeEpochNanos());
            files.assertAsStored("after an overwrite");

            // Below the threshold, the garbage stays and is reported.
            files.delete(server, files.freshId(48));
            String missed = files.freshId(1);
            VolumeServerGrpc.newBlockingStub(
                            cluster.channels().to(cluster.servers().getLast().grpc()))
                    .volumeEcBlobDelete(VolumeEcBlobDeleteRequest.newBuilder()
                            .setVolumeId(second.id().bits())
                            .setFileKey(FileId.parse(missed).key().bits())
                            .build());
            Await.until("all servers know the deletion that only one had", Await.MAX_TIMEOUT, () -> {
                for (Path journal : files.onDisk("\\.ecj")) {
                    if (Files.size(journal) != 2 * Long.BYTES) return false;
                }
                return true;
            });
            files.live().remove(missed);
            assertThat(cluster.shell("collection.list").out()).containsPattern("deletedBytes:23[0-9]{5}\tdeletion:2");
            assertThat(cluster.shell("cluster.status").out())
                    .contains(
                            "18 MiB stored in 33 MiB on disk, of which 3 MiB is garbage; tolerates the loss of any 1 server");

            lockAndRun(cluster, "volume.vacuum.disable");
            files.deleteInBatch(IntStream.range(30, 48).mapToObj(files::freshId).toArray(String[]::new));
            lockAndRun(cluster, "volume.vacuum.enable");
            awaitRatio(cluster, files, "2+1", second.encodeEpochNanos());
            assertThat(files.bytesOnDisk()).isEqualTo(9 << 20);
            files.assertAsStored("vacuumed");

            lockAndRun(cluster, "collection.delete -collection=pics -apply");
            assertThat(files.onDisk("\\..*")).isEmpty();
        }
    }

    /** Earlier releases stored records on the filer's own server that are shorter than on the other replicas. */
    @Test
    void healthyIdleClusterWritesNothing(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(
                directory, config -> config.with(MasterConfig.DEFAULT_REPLICATION, ReplicaPlacement.parse("001")))) {
            for (int i = 0; i < 3; i++) cluster.startServer("v" + i, "rack");
            cluster.startStopped();
            StoredFiles files = StoredFiles.store(cluster, 3, "001", "");
            List<VolumeReplica> replicas = view(cluster).replicas(VolumeId.parse(files.volume()));
            String legacy = files.freshId(5);
            files.post(replicas.getFirst().address().http(), legacy + "?type=replicate", new byte[] {1, 2});
            files.post(replicas.getLast().address().http(), legacy + "?type=replicate&ttl=9y", new byte[] {1, 2});
            cluster.startFiler(true);
            for (int i = 0; i < 20; i++) {
                assertThat(files.send("PUT", cluster.filer().http() + "/file" + i, new Seed(i).bytes(100_000))
                                .statusCode())
                        .isEqualTo(201);
            }
            Map<Path, Long> before = volumeFiles(cluster);

            shell(
                    cluster,
                    "lock; volume.check.disk -apply; volume.fix.replication -apply; volume.vacuum; ec.vacuum -apply");

            assertThat(volumeFiles(cluster)).isEqualTo(before);
            shell(cluster, "lock; ec.encode -ratio=2+1 -volumeId=" + files.volume());
            files.assertAsStored("encoded");
        }
    }

    private static Map<Path, Long> volumeFiles(InProcessCluster cluster) throws IOException {
        Map<Path, Long> sizes = new TreeMap<>();
        for (InProcessCluster.Node server : cluster.servers()) {
            try (Stream<Path> all = Files.list(server.data())) {
                for (Path file : all.filter(each -> each.toString().matches(".*\\.(dat|idx)"))
                        .toList()) sizes.put(file, Files.size(file));
            }
        }
        return sizes;
    }

    /** The leader may still hold the lock. */
    private static void lockAndRun(InProcessCluster cluster, String command) throws InterruptedException {
        Await.until(command + " succeeds", Await.MAX_TIMEOUT, () -> {
            shell(cluster, "lock; " + command);
            return true;
        });
    }
}
