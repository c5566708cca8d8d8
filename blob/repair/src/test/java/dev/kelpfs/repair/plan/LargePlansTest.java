package dev.kelpfs.repair.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Plans for a thousand servers in ten racks and prints the duration of each plan. {@code -Dkelp.volumes=1000000} sets
 * the number of volumes, each of which has at least two replicas in different racks.
 */
class LargePlansTest {
    private static final int VOLUMES = Integer.getInteger("kelp.volumes", 20_000);
    private static final int SERVERS = 1_000;
    private static final int RACKS = 10;
    private static final int FIRST_THREE_REPLICA_VOLUME = VOLUMES * 9 / 10;

    private final Ticker ticker = Ticker.system();

    private static List<StorageServer> servers() {
        int slots = VOLUMES * 4 / SERVERS;
        return IntStream.range(0, SERVERS)
                .mapToObj(i -> Clusters.server("1." + i % RACKS + ".s" + i, slots))
                .toList();
    }

    /** Places the volumes on the given servers, with each replica one rack after the previous one. */
    private static ClusterView cluster(List<StorageServer> servers, int used) {
        List<ReplicatedVolume> volumes = new ArrayList<>();
        for (int id = 1; id <= VOLUMES; id++) {
            int copies = id < FIRST_THREE_REPLICA_VOLUME ? 2 : 3;
            VolumeReplica[] replicas = new VolumeReplica[copies];
            for (int copy = 0; copy < copies; copy++)
                replicas[copy] = Clusters.replica(servers.get((id * 7 + copy) % used), 1, 1);
            volumes.add(Clusters.volume(id, copies == 2 ? "010" : "020", replicas));
        }
        return new ClusterView(servers, volumes);
    }

    private <T> T timed(String what, Supplier<T> plan) {
        long startNanos = ticker.nanos();
        T result = plan.get();
        System.out.println(what + " of " + VOLUMES + " volumes: "
                + ticker.since(startNanos).toMillis() + " ms");
        return result;
    }

    @Test
    void repairsLostRackWithFewestReplicasFirst() {
        ClusterView whole = cluster(servers(), SERVERS);
        List<StorageServer> left = whole.servers().stream()
                .filter(server -> !server.rack().equals("r0"))
                .toList();
        List<ReplicatedVolume> volumes = whole.volumes().stream()
                .map(volume -> new ReplicatedVolume(
                        volume.id(),
                        volume.collection(),
                        volume.placement(),
                        volume.ttl(),
                        volume.replicas().stream()
                                .filter(copy -> !copy.server().rack().equals("r0"))
                                .toList(),
                        ""))
                .toList();

        List<VolumeStep> plan = timed("repair", () -> RepairPlanner.plan(new ClusterView(left, volumes), _ -> true));

        assertThat(plan).hasSize((int) volumes.stream()
                .filter(volume -> volume.replicas().size() < volume.placement().replicaCount())
                .count());
        Map<String, Integer> added = new HashMap<>();
        int copiesBefore = 0;
        for (VolumeStep step : plan) {
            StorageServer target = ((VolumeStep.Add) step).target();
            List<StorageServer> then = new ArrayList<>(step.volume().servers());
            then.add(target);
            assertThat(PlacementFit.fits(step.volume().placement(), then)).isTrue();
            assertThat(step.volume().replicas().size()).isGreaterThanOrEqualTo(copiesBefore);
            copiesBefore = step.volume().replicas().size();
            added.merge(target.id(), 1, Integer::sum);
        }
        int max = added.values().stream().mapToInt(Integer::intValue).max().orElseThrow();
        assertThat(max).as("the work is spread across all servers").isLessThan(plan.size() / left.size() * 2 + 2);
    }

    @Test
    void newServersGetTheirShare() {
        List<StorageServer> servers = servers();
        ClusterView uneven = cluster(servers, SERVERS * 3 / 5);
        Map<String, Integer> volumes = new HashMap<>();
        uneven.volumes()
                .forEach(volume -> volume.servers().forEach(server -> volumes.merge(server.id(), 1, Integer::sum)));
        List<StorageServer> counted = servers.stream()
                .map(server -> new StorageServer(
                        server.id(),
                        server.address(),
                        server.dataCenter(),
                        server.rack(),
                        Map.of(
                                DiskType.HDD,
                                new StorageServer.Slots(VOLUMES * 8L / SERVERS, volumes.getOrDefault(server.id(), 0)))))
                .toList();

        List<VolumeStep> plan =
                timed("balance", () -> MovePlanner.balance(new ClusterView(counted, uneven.volumes()), _ -> true));

        assertThat(plan).extracting(step -> step.volume().id()).doesNotHaveDuplicates();
        for (VolumeStep step : plan) {
            VolumeStep.Move move = (VolumeStep.Move) step;
            volumes.merge(move.source().server().id(), -1, Integer::sum);
            volumes.merge(move.target().id(), 1, Integer::sum);
        }
        int min = servers.stream()
                .mapToInt(server -> volumes.getOrDefault(server.id(), 0))
                .min()
                .orElseThrow();
        int max = servers.stream()
                .mapToInt(server -> volumes.getOrDefault(server.id(), 0))
                .max()
                .orElseThrow();
        assertThat(max - min).isLessThanOrEqualTo(2);
    }

    @Test
    void evacuatesServerToAllOthers() {
        ClusterView cluster = cluster(servers(), SERVERS);
        StorageServer leaving = cluster.servers().getFirst();
        List<VolumeId> hosted = cluster.volumes().stream()
                .filter(volume -> volume.isOn(leaving))
                .map(ReplicatedVolume::id)
                .toList();

        List<VolumeStep> plan = timed("evacuation", () -> MovePlanner.evacuate(cluster, leaving, _ -> true));

        assertThat(plan).extracting(step -> step.volume().id()).containsExactlyElementsOf(hosted);
        assertThat(plan).allSatisfy(step -> assertThat(step).isInstanceOf(VolumeStep.Move.class));
    }
}
