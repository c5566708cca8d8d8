package dev.kelpfs.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ShardRatios;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.ec.ShardBalance;
import dev.kelpfs.repair.ec.ShardPlacement;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.wire.master.DataCenterInfo;
import dev.kelpfs.wire.master.DataNodeInfo;
import dev.kelpfs.wire.master.DiskInfo;
import dev.kelpfs.wire.master.RackInfo;
import dev.kelpfs.wire.master.TopologyInfo;
import dev.kelpfs.wire.master.VolumeEcShardInformationMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShardBalanceTest {
    private static final int SHARD_SLOTS = 1_000;
    private static final int ALL = ShardRatio.DEFAULT.allBits();

    /** Losing one server must not cost more shards than can be rebuilt. */
    @Test
    void keepsAtMostFourShardsPerServerAcrossThreeRacks() {
        List<StorageServer> servers = new ArrayList<>();
        for (int i = 0; i < 6; i++) servers.add(server(i, "dc", "r" + i / 2));
        for (int source = 0; source < 6; source++) {
            ClusterView cluster = cluster(servers, volume(1, Map.of(servers.get(source), ALL)));
            Map<ServerAddress, Integer> after = applyPlan(cluster).get(1);
            assertThat(after).hasSize(6);
            assertThat(after.values()).allMatch(bits -> Integer.bitCount(bits) <= 4);
        }
    }

    @Test
    void singleServerRackGetsAtMostFourShards() {
        List<StorageServer> servers = List.of(
                server(0, "dc", "r0"),
                server(1, "dc", "r0"),
                server(2, "dc", "r1"),
                server(3, "dc", "r1"),
                server(4, "dc", "r2"));
        Map<ServerAddress, Integer> after = applyPlan(cluster(servers, volume(1, Map.of(servers.get(4), ALL))))
                .get(1);
        assertThat(after.values()).allMatch(bits -> Integer.bitCount(bits) <= 4);
    }

    @Test
    void keepsDuplicateShardOnLessLoadedServer() {
        List<StorageServer> servers =
                List.of(server(0, "dc", "r"), server(1, "dc", "r"), server(2, "dc", "r"), server(3, "dc", "r"));
        ClusterView cluster = cluster(
                servers,
                volume(
                        1,
                        Map.of(
                                servers.get(0),
                                0b1111,
                                servers.get(1),
                                0b1110000,
                                servers.get(2),
                                0b1110000000,
                                servers.get(3),
                                0b11110000000001)));
        List<ShardBalance.Steps> plan = ShardBalance.plan(cluster, _ -> true);
        assertThat(plan).hasSize(1);
        assertThat(plan.getFirst().surplus()).isEqualTo(Map.of(servers.get(3).address(), 1));
        assertThat(plan.getFirst().moves()).isEmpty();
    }

    @Test
    void removesShardsOfEarlierEncoding() {
        List<StorageServer> servers = List.of(server(0, "dc", "r"), server(1, "dc", "r"));
        ServerAddress old = servers.get(1).address();
        VolumeShards volume = new VolumeShards(
                new VolumeId(1),
                CollectionName.DEFAULT,
                ShardRatio.DEFAULT,
                7,
                Map.of(servers.get(0).address(), ALL),
                Set.of(old));
        assertThat(ShardBalance.plan(cluster(servers, volume), _ -> true)
                        .getFirst()
                        .outdated())
                .containsExactly(old);
    }

    /**
     * For any cluster, one plan leaves each shard exactly once and the servers about equally full, and a second plan is
     * empty.
     */
    @Test
    void convergesInOnePlan() {
        SplittableRandom random = Seed.announced("ShardBalanceTest").random();
        for (int round = 0; round < 200; round++) {
            List<StorageServer> empty = new ArrayList<>();
            int count = 4 + random.nextInt(20);
            int racks = 1 + random.nextInt(4);
            for (int i = 0; i < count; i++) empty.add(server(i, "dc" + i % racks % 2, "r" + i % racks));
            List<VolumeShards> volumes = new ArrayList<>();
            for (int id = 1; id <= 1 + random.nextInt(12); id++) {
                Map<StorageServer, Integer> shards = new HashMap<>();
                for (int shard = 0; shard < 14; shard++) {
                    for (int copies = random.nextInt(10) == 0 ? 2 : 1; copies > 0; copies--) {
                        shards.merge(empty.get(random.nextInt(count)), 1 << shard, (one, more) -> one | more);
                    }
                }
                volumes.add(volume(id, shards));
            }
            ClusterView cluster = cluster(empty, volumes.toArray(VolumeShards[]::new));
            Map<Integer, Map<ServerAddress, Integer>> after = applyPlan(cluster);
            after.forEach((id, shards) -> {
                assertThat(shards.values().stream().mapToInt(Integer::bitCount).sum())
                        .as("shards of volume " + id)
                        .isEqualTo(14);
                assertThat(shards.values().stream().reduce(0, (one, more) -> one | more))
                        .isEqualTo(ALL);
                assertThat(shards.values()).allMatch(bits -> Integer.bitCount(bits) <= 4);
            });
            VolumeShards[] then = after.entrySet().stream()
                    .map(entry ->
                            new VolumeShards(new VolumeId(entry.getKey()), CollectionName.DEFAULT, entry.getValue()))
                    .toArray(VolumeShards[]::new);
            assertThat(ShardBalance.plan(cluster(empty, then), _ -> true))
                    .as("second plan, round " + round)
                    .isEmpty();
        }
    }

    /** New servers receive shards of existing volumes, even if those are already well spread. */
    @Test
    void newServersGetTheirShare() {
        List<StorageServer> servers = new ArrayList<>();
        for (int i = 0; i < 20; i++) servers.add(server(i, "dc", "r"));
        List<VolumeShards> volumes = new ArrayList<>();
        for (int id = 1; id <= 10; id++) {
            Map<StorageServer, Integer> shards = new HashMap<>();
            for (int shard = 0; shard < 14; shard++) shards.put(servers.get(shard), 1 << shard);
            volumes.add(volume(id, shards));
        }
        Map<ServerAddress, Integer> counts = new HashMap<>();
        applyPlan(cluster(servers, volumes.toArray(VolumeShards[]::new)))
                .values()
                .forEach(shards -> shards.keySet().forEach(server -> counts.merge(server, 1, Integer::sum)));
        assertThat(counts)
                .hasSize(20)
                .allSatisfy((server, shards) ->
                        assertThat(shards).as(server.toString()).isEqualTo(7));
    }

    @Test
    void unattendedPlanKeepsToleranceWhenOneServerIsAddedInAnotherRack() {
        List<StorageServer> servers = new ArrayList<>();
        Map<StorageServer, Integer> shards = new HashMap<>();
        for (int i = 0; i < 14; i++) {
            servers.add(server(i, "dc", "r0"));
            shards.put(servers.get(i), 1 << i);
        }
        servers.add(server(14, "dc", "r1"));
        ClusterView cluster = cluster(
                servers,
                IntStream.rangeClosed(1, 15).mapToObj(id -> volume(id, shards)).toArray(VolumeShards[]::new));
        assertThat(ShardBalance.planUnattended(cluster, _ -> true))
                .as("the new server gets its share, but never two shards of a volume")
                .hasSize(14)
                .allSatisfy(steps -> assertThat(steps.moves()).hasSize(1));
    }

    @Test
    void unattendedPlanKeepsShardsOnTheirDiskType() {
        RackInfo.Builder rack = RackInfo.newBuilder()
                .addDataNodeInfos(node("10.0.0.1:8080", "", ALL))
                .addDataNodeInfos(node("10.0.0.2:8080", "ssd", 0))
                .addDataNodeInfos(node("10.0.0.3:8080", "", 0));
        TopologyInfo topology = TopologyInfo.newBuilder()
                .addDataCenterInfos(DataCenterInfo.newBuilder().addRackInfos(rack))
                .build();
        assertThat(ShardBalance.planUnattended(ClusterView.of(topology, ShardRatios.DEFAULT), _ -> true)
                        .getFirst()
                        .moves())
                .hasSize(7)
                .allMatch(move -> move.to().host().equals("10.0.0.3"));
    }

    private static DataNodeInfo node(String id, String diskType, int shards) {
        DiskInfo.Builder disk = DiskInfo.newBuilder().setMaxVolumeCount(10);
        if (shards != 0)
            disk.addEcShardInfos(VolumeEcShardInformationMessage.newBuilder()
                    .setId(1)
                    .setEcIndexBits(shards)
                    .setDiskType(diskType));
        return DataNodeInfo.newBuilder()
                .setId(id)
                .putDiskInfos(diskType, disk.build())
                .build();
    }

    private static StorageServer server(int number, String dataCenter, String rack) {
        return new StorageServer(
                new ServerAddress("10.0.0." + number, 8080, 18080).http(),
                new ServerAddress("10.0.0." + number, 8080, 18080),
                dataCenter,
                rack,
                Map.of(),
                0,
                SHARD_SLOTS);
    }

    private static VolumeShards volume(int id, Map<StorageServer, Integer> shards) {
        Map<ServerAddress, Integer> locations = new HashMap<>();
        shards.forEach((server, bits) -> locations.put(server.address(), bits));
        return new VolumeShards(new VolumeId(id), CollectionName.DEFAULT, locations);
    }

    /**
     * Builds a cluster.
     *
     * @param servers servers without shards; the shards of the given volumes are added to their counts
     */
    private static ClusterView cluster(List<StorageServer> servers, VolumeShards... volumes) {
        Map<VolumeId, VolumeShards> ecVolumes = new TreeMap<>();
        for (VolumeShards volume : volumes) ecVolumes.put(volume.id(), volume);
        List<StorageServer> counted = servers.stream()
                .map(server -> {
                    int shards = ecVolumes.values().stream()
                            .mapToInt(volume -> Integer.bitCount(volume.on(server.address())))
                            .sum();
                    return new StorageServer(
                            server.address().http(),
                            server.address(),
                            server.dataCenter(),
                            server.rack(),
                            Map.of(),
                            shards,
                            SHARD_SLOTS - shards);
                })
                .toList();
        return new ClusterView(counted, List.of(), ecVolumes);
    }

    /** Returns the shards on each server, by volume, after executing the plan. */
    private static Map<Integer, Map<ServerAddress, Integer>> applyPlan(ClusterView cluster) {
        Map<Integer, Map<ServerAddress, Integer>> after = new TreeMap<>();
        cluster.ecVolumes().forEach((id, volume) -> after.put(id.bits(), new HashMap<>(volume.shards())));
        for (ShardBalance.Steps steps : ShardBalance.plan(cluster, _ -> true)) {
            Map<ServerAddress, Integer> shards = after.get(steps.volume().id().bits());
            steps.surplus().forEach((server, bits) -> shards.merge(server, ~bits, (one, keep) -> one & keep));
            for (ShardPlacement.Move move : steps.moves()) {
                assertThat(shards.get(move.from()) & 1 << move.shard())
                        .as(move.toString())
                        .isNotZero();
                shards.merge(move.from(), ~(1 << move.shard()), (one, keep) -> one & keep);
                shards.merge(move.to(), 1 << move.shard(), (one, more) -> one | more);
            }
            shards.values().removeIf(bits -> bits == 0);
        }
        return after;
    }
}
