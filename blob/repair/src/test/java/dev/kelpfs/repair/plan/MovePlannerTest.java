package dev.kelpfs.repair.plan;

import static dev.kelpfs.repair.plan.Clusters.replica;
import static dev.kelpfs.repair.plan.Clusters.volume;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MovePlannerTest {
    private static StorageServer server(String name, String rack, long max, long used) {
        return new StorageServer(
                name,
                ServerAddress.of(name, 8080),
                "dc",
                rack,
                Map.of(DiskType.HDD, new StorageServer.Slots(max, used)));
    }

    @Test
    void movesVolumesUntilBalanced() {
        StorageServer full = server("a", "r1", 10, 6);
        StorageServer empty = server("b", "r1", 10, 0);
        StorageServer half = server("c", "r1", 10, 3);
        List<ReplicatedVolume> volumes = new ArrayList<>();
        for (int id = 1; id <= 6; id++) volumes.add(volume(id, "000", replica(full, 1, 1)));
        for (int id = 7; id <= 9; id++) volumes.add(volume(id, "000", replica(half, 1, 1)));

        List<VolumeStep> plan = MovePlanner.balance(new ClusterView(List.of(full, empty, half), volumes), _ -> true);

        assertThat(plan).hasSize(3).allSatisfy(step -> {
            assertThat(((VolumeStep.Move) step).source().server()).isEqualTo(full);
            assertThat(((VolumeStep.Move) step).target()).isEqualTo(empty);
        });
    }

    @Test
    void leavesBalancedClusterUnchanged() {
        StorageServer one = server("a", "r1", 10, 2);
        StorageServer other = server("b", "r1", 10, 1);
        ClusterView cluster = new ClusterView(
                List.of(one, other),
                List.of(
                        volume(1, "000", replica(one, 1, 1)),
                        volume(2, "000", replica(one, 1, 1)),
                        volume(3, "000", replica(other, 1, 1))));

        assertThat(MovePlanner.balance(cluster, _ -> true)).isEmpty();
    }

    /** For example, after -max was lowered. */
    @Test
    void neverMovesFromOverfullToFullServer() {
        StorageServer over = server("a", "r1", 2, 5);
        StorageServer full = server("b", "r1", 2, 2);
        StorageServer almostFull = server("c", "r1", 2, 1);
        List<ReplicatedVolume> volumes = new ArrayList<>();
        for (int id = 1; id <= 5; id++) volumes.add(volume(id, "000", replica(over, 1, 1)));

        assertThat(MovePlanner.balance(new ClusterView(List.of(over, full, almostFull), volumes), _ -> true))
                .singleElement()
                .satisfies(step -> assertThat(((VolumeStep.Move) step).target()).isEqualTo(almostFull));
    }

    @Test
    void movePreservesPlacement() {
        StorageServer full = server("a", "r1", 10, 4);
        StorageServer sameRack = server("b", "r1", 10, 0);
        StorageServer otherRack = server("c", "r2", 10, 4);
        List<ReplicatedVolume> volumes = new ArrayList<>();
        for (int id = 1; id <= 4; id++) volumes.add(volume(id, "010", replica(full, 1, 1), replica(otherRack, 1, 1)));

        List<VolumeStep> plan =
                MovePlanner.balance(new ClusterView(List.of(full, sameRack, otherRack), volumes), _ -> true);

        assertThat(plan)
                .isNotEmpty()
                .allSatisfy(step ->
                        assertThat(((VolumeStep.Move) step).source().server()).isEqualTo(full));
    }

    @Test
    void evacuationMovesAllVolumesOrReportsTheReason() {
        StorageServer leaving = server("a", "r1", 10, 2);
        StorageServer small = server("b", "r1", 1, 0);
        ClusterView cluster = new ClusterView(
                List.of(leaving, small),
                List.of(volume(1, "000", replica(leaving, 1, 1)), volume(2, "000", replica(leaving, 1, 1))));

        List<VolumeStep> plan = MovePlanner.evacuate(cluster, leaving, _ -> true);

        assertThat(plan.getFirst()).isInstanceOf(VolumeStep.Move.class);
        assertThat(plan.getLast().describe())
                .contains("volume 2", "cannot be evacuated from a", "free slots with volume.deleteEmpty");
    }

    @Test
    void evacuationRemovesSurplusReplica() {
        StorageServer leaving = server("a", "r1", 10, 1);
        StorageServer one = server("b", "r1", 10, 1);
        StorageServer other = server("c", "r1", 10, 1);
        ClusterView cluster = new ClusterView(
                List.of(leaving, one, other),
                List.of(volume(1, "001", replica(leaving, 1, 1), replica(one, 1, 1), replica(other, 1, 1))));

        assertThat(MovePlanner.evacuate(cluster, leaving, _ -> true))
                .singleElement()
                .isInstanceOf(VolumeStep.Trim.class);
    }

    /** Two volumes share an id after two clusters were merged; each holds the only copy of its files. */
    @Test
    void evacuationKeepsConflictingReplicas() {
        StorageServer leaving = server("a", "r1", 10, 1);
        StorageServer other = server("b", "r1", 10, 1);
        ReplicatedVolume twins = volume(1, "000", replica(leaving, 1, 1), replica(other, 1, 1));
        ReplicatedVolume conflicting = new ReplicatedVolume(
                twins.id(),
                twins.collection(),
                twins.placement(),
                twins.ttl(),
                twins.replicas(),
                "they are of different collections");
        ClusterView cluster = new ClusterView(List.of(leaving, other), List.of(conflicting));

        assertThat(MovePlanner.evacuate(cluster, leaving, _ -> true)).noneMatch(VolumeStep.Trim.class::isInstance);
    }
}
