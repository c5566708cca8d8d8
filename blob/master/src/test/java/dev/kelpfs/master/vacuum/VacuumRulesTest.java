package dev.kelpfs.master.vacuum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.topology.LayoutKey;
import dev.kelpfs.master.topology.NodeLocation;
import dev.kelpfs.master.topology.VolumeView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class VacuumRulesTest {
    private static final VacuumRequest ALL = new VacuumRequest(0.3, 0, "");
    private static final VacuumRequest ONE = new VacuumRequest(0.3, 1, "");

    @Test
    void onlyCompleteWritableVolumesWithDeletedFilesAreChecked() {
        assertThat(VacuumPolicy.evaluate(volume(10, 1, false, ""), ALL))
                .isInstanceOf(VacuumPolicy.Decision.Check.class);
        assertThat(VacuumPolicy.evaluate(volume(0, 1, false, ""), ALL)).isInstanceOf(VacuumPolicy.Decision.Check.class);
        assertThat(VacuumPolicy.evaluate(volume(0, 0, false, ""), ALL)).isInstanceOf(VacuumPolicy.Decision.Clean.class);
        assertThat(VacuumPolicy.evaluate(volume(10, 1, true, ""), ALL))
                .isEqualTo(new VacuumPolicy.Decision.Skip("read-only"));
        assertThat(VacuumPolicy.evaluate(volume(10, 1, false, "1 of 2"), ALL))
                .isEqualTo(new VacuumPolicy.Decision.Skip("1 of 2"));
    }

    @Test
    void explicitRequestsAndAZeroThresholdAlwaysCheck() {
        assertThat(VacuumPolicy.evaluate(volume(0, 0, true, ""), ONE)).isInstanceOf(VacuumPolicy.Decision.Check.class);
        assertThat(VacuumPolicy.evaluate(volume(0, 0, false, "1 of 2"), ONE))
                .isInstanceOf(VacuumPolicy.Decision.Skip.class);
        assertThat(VacuumPolicy.evaluate(volume(0, 0, false, ""), new VacuumRequest(0, 0, "")))
                .isInstanceOf(VacuumPolicy.Decision.Check.class);
    }

    @Test
    void skipsBusyServersAndNeverTakesVolumeTwice() throws Exception {
        VacuumConcurrency slots = new VacuumConcurrency(1);
        VolumeView onA = on(1, "a");
        VolumeView onAToo = on(2, "a");
        VolumeView onAandB = on(3, "a", "b");
        VolumeView onC = on(4, "c");
        List<VolumeView> pending = new ArrayList<>(List.of(onA, onAToo, onAandB, onC));
        assertThat(slots.take(pending)).contains(onA);
        assertThat(slots.take(pending)).contains(onC);
        CompletableFuture<VolumeView> next = CompletableFuture.supplyAsync(() -> take(slots, pending));
        slots.release(onA);
        assertThat(next.get(60, TimeUnit.SECONDS)).isEqualTo(onAToo);
        slots.release(onAToo);
        assertThat(slots.take(pending)).contains(onAandB);
        assertThat(slots.take(pending)).isEmpty();

        VacuumConcurrency wide = new VacuumConcurrency(2);
        List<VolumeView> same = new ArrayList<>(List.of(onA, onA));
        assertThat(wide.take(same)).contains(onA);
        CompletableFuture<VolumeView> again = CompletableFuture.supplyAsync(() -> take(wide, same));
        wide.release(onA);
        assertThat(again.get(60, TimeUnit.SECONDS)).isEqualTo(onA);
    }

    @Test
    void clearingListUnblocksWaiters() throws Exception {
        VacuumConcurrency slots = new VacuumConcurrency(1);
        List<VolumeView> pending = new ArrayList<>(List.of(on(1, "a"), on(2, "a")));
        slots.take(pending);
        CompletableFuture<Boolean> waiting = CompletableFuture.supplyAsync(() -> {
            try {
                return slots.take(pending).isEmpty();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
        slots.clear(pending);
        assertThat(waiting.get(60, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void adminServerOverrideAppliesOnlyWhileItRuns() {
        AtomicBoolean adminServerAlive = new AtomicBoolean(true);
        VacuumSwitch vacuum = new VacuumSwitch(adminServerAlive::get);
        assertThat(vacuum.isEnabled()).isTrue();
        vacuum.set(false, true);
        assertThat(vacuum.isEnabled()).isFalse();
        adminServerAlive.set(false);
        assertThat(vacuum.isEnabled()).isTrue();
        adminServerAlive.set(true);
        assertThat(vacuum.isEnabled())
                .as("the override was cleared permanently")
                .isTrue();
        vacuum.set(false, false);
        vacuum.set(true, true);
        assertThat(vacuum.isEnabled()).isFalse();
        vacuum.set(true, false);
        assertThat(vacuum.isEnabled()).isTrue();
    }

    private static VolumeView take(VacuumConcurrency slots, List<VolumeView> pending) {
        try {
            return slots.take(pending).orElseThrow();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static VolumeView volume(long deletedBytes, long deletedFiles, boolean readOnly, String defect) {
        return new VolumeView(
                new VolumeId(1), KEY, List.of(location("a")), deletedBytes, deletedFiles, readOnly, defect);
    }

    private static VolumeView on(int id, String... nodes) {
        return new VolumeView(
                new VolumeId(id),
                KEY,
                Arrays.stream(nodes).map(VacuumRulesTest::location).toList(),
                1,
                1,
                false,
                "");
    }

    private static final LayoutKey KEY =
            new LayoutKey(CollectionName.DEFAULT, ReplicaPlacement.SINGLE, Ttl.NONE, DiskType.HDD);

    private static NodeLocation location(String nodeId) {
        return new NodeLocation(nodeId, nodeId + ":1", nodeId + ":1", 2, "dc", "r");
    }
}
