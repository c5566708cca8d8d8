package dev.kelpfs.master.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.ShardUsage;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConversionPlannerTest {
    private static final VolumeId ONE = new VolumeId(1);
    private static final long NOW = 10_000;
    private static final long BYTES = 1L << 30;

    private boolean isAuto = true;
    private boolean isSteady = true;
    private Set<ShardTask.Key> failed = Set.of();
    private boolean hasAbsentHolders;

    /** Servers take turns on the machines, and machines in the racks. */
    private static List<StorageServer> servers(int count, int hosts, int racks) {
        return IntStream.range(0, count)
                .mapToObj(i -> {
                    ServerAddress address = ServerAddress.of("10.0.0." + i % hosts, 8080 + i);
                    return new StorageServer(
                            address.http(),
                            address,
                            "dc",
                            "r" + i % hosts % racks,
                            Map.of(DiskType.HDD, new StorageServer.Slots(10, 0)),
                            0,
                            100);
                })
                .toList();
    }

    private ShardTask.Plan plan(ClusterView cluster) {
        return ConversionPlanner.plan(
                ShardTask.plan(cluster, Optional.empty(), BYTES, NOW),
                cluster,
                new ConversionPlanner.Facts(
                        EncodingSettings.DEFAULT, isAuto, isSteady, 0.3, Set.of(), failed, _ -> hasAbsentHolders, NOW));
    }

    private String tasks(ClusterView cluster) {
        return plan(cluster).tasks().stream()
                .map(task -> task.kind() + " "
                        + task.ratio().map(ShardRatio::toString).orElse("replicas"))
                .collect(Collectors.joining(", "));
    }

    private static ClusterView replicated(
            List<StorageServer> servers, String replication, Consumer<VolumeInformationMessage.Builder> change) {
        ReplicaPlacement placement = ReplicaPlacement.parse(replication);
        VolumeInformationMessage.Builder info = VolumeInformationMessage.newBuilder()
                .setId(ONE.bits())
                .setReplicaPlacement(placement.toByte())
                .setFileCount(9)
                .setSize(BYTES);
        change.accept(info);
        return new ClusterView(
                servers,
                List.of(ReplicatedVolume.of(servers.stream()
                        .limit(placement.replicaCount())
                        .map(server -> new VolumeReplica(server, DiskType.HDD, info.build()))
                        .toList())));
    }

    /** Puts one shard on each server, as far as both last. */
    private static ClusterView encoded(int count, String ratio, String replication, long liveBytes) {
        List<StorageServer> servers = servers(count, count, 1);
        ShardRatio shards = ShardRatio.parse(ratio);
        Map<ServerAddress, Integer> held = new HashMap<>();
        for (int i = 0; i < Math.min(count, shards.total()); i++)
            held.put(servers.get(i).address(), 1 << i);
        return new ClusterView(
                        servers,
                        List.of(),
                        Map.of(ONE, new VolumeShards(ONE, CollectionName.DEFAULT, shards, 1, held, Set.of())))
                .withUsage(Map.of(
                        ONE,
                        new ShardUsage(ReplicaPlacement.parse(replication), BYTES, liveBytes, liveBytes >> 20, true)));
    }

    @ParameterizedTest
    @CsvSource({
        "2, 2, 1, 001, ''",
        "3, 3, 1, 001, ENCODE 2+1",
        "4, 4, 1, 001, ENCODE 3+1",
        "6, 6, 1, 001, ENCODE 5+1",
        "3, 3, 1, 002, ''",
        "4, 4, 1, 002, ENCODE 2+2",
        "6, 6, 1, 002, ENCODE 4+2",
        "6, 6, 3, 010, ENCODE 4+2",
        "6, 6, 2, 010, ''",
        "20, 20, 1, 001, ENCODE 10+2",
        "20, 20, 1, 002, ENCODE 10+2",
        "4, 1, 1, 001, ENCODE 3+1",
        "12, 3, 1, 001, ENCODE 8+4",
        "8, 2, 1, 001, ''",
        "6, 6, 1, 000, ''"
    })
    void ratioFollowsFromTheFailureDomains(int count, int hosts, int racks, String replication, String expected) {
        assertThat(tasks(replicated(servers(count, hosts, racks), replication, _ -> {})))
                .isEqualTo(expected);
    }

    @Test
    void skipsVolumesThatAreBusySmallExpiringOrDueForVacuum() {
        List<Consumer<VolumeInformationMessage.Builder>> changes = List.of(
                info -> info.setModifiedAtSecond(NOW - 60),
                info -> info.setSize(1 << 20),
                info -> info.setTtl(Ttl.parse("3d").toWire()),
                info -> info.setDeleteCount(4).setDeletedByteCount(BYTES / 2),
                info -> info.setRemoteStorageName("s3.default"));
        assertThat(changes)
                .allSatisfy(change -> assertThat(tasks(replicated(servers(3, 3, 1), "001", change)))
                        .isEmpty());
    }

    @Test
    void waitsForServersAndForTheOperator() {
        ClusterView cluster = replicated(servers(3, 3, 1), "001", _ -> {});
        hasAbsentHolders = true;
        assertThat(tasks(cluster)).isEmpty();
        hasAbsentHolders = false;
        isSteady = false;
        assertThat(tasks(cluster)).isEmpty();
        isSteady = true;
        isAuto = false;
        assertThat(tasks(cluster)).isEmpty();
        assertThat(tasks(encoded(6, "2+1", "001", BYTES))).isEmpty();
        assertThat(tasks(encoded(6, "2+1", "001", BYTES / 2)))
                .as("vacuum keeps the ratio")
                .isEqualTo("RECODE 2+1");
    }

    @ParameterizedTest
    @CsvSource({
        "3, 2+1, 001, 100, ''",
        "3, 2+1, 001, 75, ''",
        "3, 2+1, 001, 65, RECODE 2+1",
        "2, 3+1, 001, 0, RECODE 3+1",
        "6, 2+1, 001, 100, RECODE 5+1",
        "6, 2+2, 001, 100, RECODE 4+2",
        "12, 5+1, 001, 100, ''",
        "2, 2+1, 001, 100, PROTECT replicas",
        "5, 4+2, 002, 100, PROTECT 3+2",
        "11, 10+2, 001, 100, REBUILD 10+2"
    })
    void encodedVolumesFollowTheServersAndTheirGarbage(
            int count, String ratio, String replication, int livePercent, String expected) {
        assertThat(tasks(encoded(count, ratio, replication, BYTES * livePercent / 100)))
                .isEqualTo(expected);
    }

    @Test
    void lostShardsAreRebuiltWhileAFailedConversionWaits() {
        ClusterView cluster = encoded(5, "4+2", "002", BYTES);
        failed = Set.of(plan(cluster).tasks().getFirst().key());
        assertThat(tasks(cluster)).isEqualTo("PROTECT 3+2, REBUILD 4+2");
    }

    @Test
    void reportsRedundancyThatCannotBeRestored() {
        assertThat(plan(encoded(2, "2+2", "002", BYTES)).stuck())
                .singleElement()
                .asString()
                .contains("must tolerate the loss of any 2 servers");
    }
}
