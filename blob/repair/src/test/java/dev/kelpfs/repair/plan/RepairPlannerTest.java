package dev.kelpfs.repair.plan;

import static dev.kelpfs.repair.plan.Clusters.replica;
import static dev.kelpfs.repair.plan.Clusters.server;
import static dev.kelpfs.repair.plan.Clusters.volume;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepairPlannerTest {
    private final StorageServer a = server("1.1.a", 5);
    private final StorageServer b = server("1.1.b", 5);
    private final StorageServer c = server("1.1.c", 9);
    private final StorageServer other = server("1.2.d", 9);
    private final StorageServer full = server("1.1.f", 0);

    @Test
    void correctVolumesAreNotChanged() {
        assertThat(plan(
                        List.of(a, b, c),
                        volume(1, "000", replica(a, 3, 7)),
                        volume(2, "001", replica(a, 3, 7), replica(b, 3, 7))))
                .isEmpty();
    }

    @Test
    void addsReplicaToEmptiestServerInMatchingRack() {
        List<VolumeStep> plan = plan(List.of(a, b, c, other, full), volume(3, "001", replica(a, 3, 7)));

        assertThat(plan).singleElement().isInstanceOfSatisfying(VolumeStep.Add.class, add -> {
            assertThat(add.source().server()).isEqualTo(a);
            assertThat(add.target()).isEqualTo(c);
            assertThat(add.describe())
                    .isEqualTo("volume 3 (replication 001) has 1 of 2 replicas (on a); copy it from a to c");
        });
    }

    @Test
    void copiesFromMostRecentlyWrittenReplica() {
        List<VolumeStep> plan = plan(List.of(a, b, c), volume(3, "002", replica(a, 9, 7), replica(b, 8, 8)));

        assertThat(((VolumeStep.Add) plan.getFirst()).source().server()).isEqualTo(b);
    }

    @Test
    void slotsAreReservedOnce() {
        StorageServer small = server("1.1.s", 1);
        List<VolumeStep> plan =
                plan(List.of(a, small), volume(1, "001", replica(a, 1, 1)), volume(2, "001", replica(a, 1, 1)));

        assertThat(plan.getFirst()).isInstanceOf(VolumeStep.Add.class);
        assertThat(plan.getLast()).isInstanceOf(VolumeStep.Stuck.class);
        assertThat(plan.getLast().describe()).contains("no free hdd slots on s").contains("-max");
    }

    @Test
    void repairsVolumesWithFewestReplicasFirst() {
        List<VolumeStep> plan = plan(
                List.of(a, b, c),
                volume(1, "002", replica(a, 1, 1), replica(b, 1, 1)),
                volume(2, "001", replica(a, 1, 1)));

        assertThat(plan).extracting(step -> step.volume().id()).containsExactly(new VolumeId(2), new VolumeId(1));
    }

    @Test
    void replacesMisplacedReplicaBeforeRemovingIt() {
        ReplicatedVolume misplaced = volume(3, "010", replica(a, 3, 7), replica(b, 3, 7));
        assertThat(plan(List.of(a, b, other), misplaced))
                .singleElement()
                .isInstanceOfSatisfying(
                        VolumeStep.Add.class, add -> assertThat(add.target()).isEqualTo(other));

        ReplicatedVolume after = volume(3, "010", replica(a, 3, 7), replica(b, 3, 7), replica(other, 3, 7));
        assertThat(plan(List.of(a, b, other), after))
                .singleElement()
                .isInstanceOfSatisfying(VolumeStep.Trim.class, trim -> {
                    assertThat(trim.surplus().server()).isIn(a, b);
                    assertThat(trim.kept())
                            .extracting(copy -> copy.server().id())
                            .contains("d")
                            .hasSize(2);
                });
    }

    @Test
    void removesStaleReplicaWhenOverReplicated() {
        List<VolumeStep> plan =
                plan(List.of(a, b, c), volume(3, "001", replica(a, 30, 100), replica(b, 9, 500), replica(c, 9, 500)));

        assertThat(((VolumeStep.Trim) plan.getFirst()).surplus().server()).isEqualTo(a);
    }

    @Test
    void leavesConflictingReplicasToOperator() {
        ReplicatedVolume odd = new ReplicatedVolume(
                new VolumeId(3),
                CollectionName.DEFAULT,
                ReplicaPlacement.SINGLE,
                Ttl.NONE,
                List.of(replica(a, 1, 1), replica(b, 1, 1)),
                "two ttls");

        assertThat(plan(List.of(a, b), odd)).singleElement().isInstanceOf(VolumeStep.Stuck.class);
    }

    @Test
    void failedPlacementsReportWhatIsMissing() {
        assertThat(plan(List.of(a, b), volume(3, "010", replica(a, 3, 7)))
                        .getFirst()
                        .describe())
                .contains("has 1 of 2 replicas")
                .contains("no other server satisfies the placement");
    }

    private static List<VolumeStep> plan(List<StorageServer> servers, ReplicatedVolume... volumes) {
        return RepairPlanner.plan(new ClusterView(servers, List.of(volumes)), _ -> true);
    }
}
