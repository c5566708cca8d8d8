package dev.kelpfs.master.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.consensus.state.LocalLog;
import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.master.lock.AdminLocks;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.kelp.ChangeRepairsRequest;
import dev.kelpfs.wire.kelp.PostponeRepair;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Verifies that an administrator's latest repair command overrides earlier ones. */
class RepairControlTest {
    private static final VolumeId SEVEN = new VolumeId(7);
    private static final VolumeId EIGHT = new VolumeId(8);
    private static final InstantSource CLOCK = InstantSource.fixed(Instant.ofEpochSecond(1_700_000_000));

    private LocalLog log;
    private RepairControl control;

    @BeforeEach
    void open() throws IOException {
        log = LocalLog.open(new MemoryDisk(), Path.of("/m"), Ticker.system(), "test");
        control = new RepairControl(log, RepairSettings.DEFAULT, Ticker.system(), CLOCK);
    }

    @AfterEach
    void close() throws IOException {
        log.close();
    }

    private static PlannedRepair repairOf(VolumeId volume) {
        return new PlannedRepair(volume, "a", "b", 1, false, () -> "a replica is missing");
    }

    private void markBothUnderReplicated() {
        control.replicas.plan("", List.of(repairOf(SEVEN), repairOf(EIGHT)), List.of());
    }

    private String prioritize(VolumeId volume) throws Exception {
        return control.change(
                ChangeRepairsRequest.newBuilder().setFirst(volume.bits()).build());
    }

    private String postpone(VolumeId volume) throws Exception {
        return control.change(ChangeRepairsRequest.newBuilder()
                .setPostpone(
                        PostponeRepair.newBuilder().setVolumeId(volume.bits()).setSeconds(60))
                .build());
    }

    private boolean mayBegin(VolumeId volume) {
        return control.mayStart(control.replicas, volume);
    }

    @Test
    void postponingClearsPriority() throws Exception {
        markBothUnderReplicated();
        assertThat(prioritize(SEVEN)).contains("will be repaired next");
        assertThat(mayBegin(SEVEN)).isTrue();
        assertThat(mayBegin(EIGHT)).as("the other volume has priority").isFalse();
        assertThat(postpone(SEVEN)).contains("postponed; it will not start before");
        assertThat(mayBegin(SEVEN)).isFalse();
        assertThat(mayBegin(EIGHT)).isTrue();
    }

    @Test
    void prioritizingClearsPostponement() throws Exception {
        markBothUnderReplicated();
        postpone(SEVEN);
        prioritize(SEVEN);
        control.replicas.begin(repairOf(SEVEN), Optional.empty());
        control.replicas.end(SEVEN, true, "done");
        markBothUnderReplicated();
        assertThat(mayBegin(SEVEN)).isTrue();
    }

    /** The missing replica may have come back without the writes and deletes that it missed. */
    @Test
    void reconcilesDivergedReplicasDespitePostponement() throws Exception {
        markBothUnderReplicated();
        postpone(SEVEN);
        control.replicas.plan(
                "",
                List.of(PlannedRepair.ofDivergedReplicas(
                        underReplicatedCluster().volumes().getFirst())),
                List.of());
        assertThat(control.mayStartReconciliation(control.replicas, SEVEN)).isTrue();
        assertThatThrownBy(() -> postpone(SEVEN))
                .hasMessageContaining("are being reconciled; this finishes quickly and cannot be postponed");
    }

    /** An administrator may hold the lock for days, and every change of the wait reason is logged. */
    @Test
    void waitReasonIsStableWhileLockIsHeld() throws Exception {
        List<String> reasons = new CopyOnWriteArrayList<>();
        AtomicLong nanos = new AtomicLong();
        Ticker ticker = new Ticker() {
            @Override
            public long nanos() {
                return nanos.get();
            }

            @Override
            public void sleep(Duration time) throws InterruptedException {
                nanos.addAndGet(time.toNanos());
                Thread.sleep(1);
            }
        };
        // Called while the repair requests the lock.
        AdminLocks locks = new AdminLocks(() -> 0, CLOCK, new SplittableRandom(1), () -> {
            reasons.add(control.status().getFirst().getPaused());
            return 1;
        });
        locks.lease("shell", "somebody", "", 0, 0);
        ClusterView cluster = underReplicatedCluster();
        AutoRepair.Cluster state =
                new AutoRepair.Cluster(() -> false, () -> cluster, () -> cluster, _ -> false, _ -> "", Optional::empty);
        RpcChannels none = new RpcChannels(server -> {
            throw new AssertionError("contacted " + server + " without holding the lock");
        });
        try (AutoRepair repair = new AutoRepair(
                new RepairSettings(Duration.ofNanos(1), 0, 1),
                state,
                control,
                () -> true,
                locks,
                none,
                new SplittableRandom(1),
                ticker)) {
            repair.start();
            Await.until(
                    "the repair has requested the lock several times", Await.MAX_TIMEOUT, () -> reasons.size() > 10);
        }
        // The first attempt happens before the reason is known.
        assertThat(List.copyOf(reasons).subList(5, 10)).containsOnly("admin lock is held by somebody");
    }

    private static ClusterView underReplicatedCluster() {
        StorageServer one = server(1);
        VolumeReplica copy = new VolumeReplica(
                one,
                DiskType.HDD,
                VolumeInformationMessage.newBuilder()
                        .setSize(1)
                        .setFileCount(1)
                        .setModifiedAtSecond(1)
                        .build());
        return new ClusterView(
                List.of(one, server(2)),
                List.of(new ReplicatedVolume(
                        SEVEN, new CollectionName(""), ReplicaPlacement.parse("001"), Ttl.NONE, List.of(copy), "")));
    }

    private static StorageServer server(int number) {
        ServerAddress address = new ServerAddress("10.0.0." + number, 8080, 18080);
        return new StorageServer(
                address.http(), address, "dc", "rack", Map.of(DiskType.HDD, new StorageServer.Slots(10, 1)));
    }
}
