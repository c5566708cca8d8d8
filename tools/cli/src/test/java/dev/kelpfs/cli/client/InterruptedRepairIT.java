package dev.kelpfs.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.cli.client.FaultyCalls.CrashPoint;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.ShardRatios;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.repair.plan.RepairPlanner;
import dev.kelpfs.repair.plan.VolumeStep;
import dev.kelpfs.repair.step.Cancellation;
import dev.kelpfs.repair.step.ReplicaReconciler;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.repair.step.StepRunner;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.SeededRounds;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.kelp.FreezeRequest;
import dev.kelpfs.wire.kelp.FreezeRequest.Action;
import dev.kelpfs.wire.kelp.VolumesGrpc;
import dev.kelpfs.wire.volume.VolumeDeleteRequest;
import dev.kelpfs.wire.volume.VolumeMarkWritableRequest;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import dev.kelpfs.wire.volume.VolumeStatusRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests restoring and moving a replica while the client or a server crashes at a chosen call. All files must stay
 * readable, and replanning must converge on two identical replicas. A normal run samples a few cases;
 * {@code -Dkelp.rounds=1000} runs them all.
 */
@ExtendWith(TestDirectories.class)
class InterruptedRepairIT {
    private static final int SERVERS = 3;
    private static final int FILES = 8;
    private static final int CASES = 2;

    private enum Operation {
        RESTORE,
        MOVE
    }

    private record Case(Operation operation, int call, CrashPoint crashPoint) {}

    @Test
    void convergesOnTwoReplicasAfterAnyCrash(TestDirectory directory) throws Exception {
        Seed seed = Seed.announced("InterruptedRepairIT");
        try (InProcessCluster cluster = new InProcessCluster(directory, InProcessCluster.NO_REPAIR)) {
            for (int i = 0; i < SERVERS; i++) cluster.startServer("v" + i, "rack");
            Scenario scenario = new Scenario(cluster);
            Map<Operation, Integer> calls = scenario.run(new Case(Operation.MOVE, 0, CrashPoint.CLIENT_BEFORE));
            scenario.loseLockDuringMove();
            scenario.abandonFreeze();
            scenario.restartSourceAfterCopy();
            List<Case> cases = new ArrayList<>();
            calls.forEach((operation, count) -> {
                for (int call = 1; call <= count; call++) {
                    for (CrashPoint crashPoint : CrashPoint.values()) cases.add(new Case(operation, call, crashPoint));
                }
            });
            assertThat(cases).hasSizeGreaterThan(20);
            Collections.shuffle(cases, new Random(seed.value()));
            for (Case chosen : cases.stream()
                    .limit(Long.getLong(SeededRounds.ROUNDS_PROPERTY, CASES))
                    .toList()) {
                try {
                    scenario.run(chosen);
                } catch (Exception | AssertionError e) {
                    throw new AssertionError(chosen + " of seed " + seed + ": " + e.getMessage(), e);
                }
            }
        }
    }

    /** A volume that repeatedly loses a replica and is moved. */
    private static final class Scenario {
        private final InProcessCluster cluster;
        private final StoredFiles files;
        private final VolumeId id;
        private int next = FILES;

        Scenario(InProcessCluster cluster) throws Exception {
            this.cluster = cluster;
            this.files = StoredFiles.store(cluster, FILES, "001", "");
            this.id = VolumeId.parse(files.volume());
        }

        private ReplicatedVolume volume() {
            return ClusterView.of(cluster.topology(), ShardRatios.DEFAULT)
                    .volume(id)
                    .orElseThrow();
        }

        private List<VolumeStep> plan() {
            return RepairPlanner.plan(
                    ClusterView.of(cluster.topology(), ShardRatios.DEFAULT),
                    volume -> volume.id().equals(id));
        }

        /**
         * Runs one full cycle.
         *
         * @return the number of calls made by each operation
         */
        Map<Operation, Integer> run(Case chosen) throws Exception {
            Map<Operation, Integer> calls = new EnumMap<>(Operation.class);
            VolumeServerGrpc.newBlockingStub(
                            cluster.channels().to(volume().servers().getFirst().address()))
                    .volumeDelete(VolumeDeleteRequest.newBuilder()
                            .setVolumeId(id.bits())
                            .build());
            VolumeStep restore = Await.value(
                    "the missing replica is detected",
                    Await.MAX_TIMEOUT,
                    () -> plan().stream().findFirst());
            calls.put(Operation.RESTORE, interrupted(Operation.RESTORE, chosen, restore));
            complete();

            calls.put(Operation.MOVE, interrupted(Operation.MOVE, chosen, move()));
            complete();
            files.delete(volume().servers().getLast().address().http(), files.first());
            files.post(
                    volume().servers().getFirst().address().http(), files.freshId(next++), new byte[] {1, (byte) next});
            return calls;
        }

        private VolumeStep.Move move() {
            ReplicatedVolume volume = volume();
            VolumeReplica replica = volume.replicas().getFirst();
            StorageServer free = ClusterView.of(cluster.topology(), ShardRatios.DEFAULT).servers().stream()
                    .filter(server -> !volume.isOn(server))
                    .findFirst()
                    .orElseThrow();
            return new VolumeStep.Move(volume, replica, free, "test");
        }

        /** The new lock holder may delete one of the replicas, so the move must not delete the other. */
        void loseLockDuringMove() throws Exception {
            StepRunner runner = new StepRunner(cluster.channels(), cluster.random(), Ticker.system(), 0);
            VolumeStep.Move move = move();
            ServerAddress source = move.source().server().address();
            Cancellation cancelled = new Cancellation();
            cancelled.cancel();
            assertThatThrownBy(() -> runner.run(move, () -> false, _ -> {}, cancelled))
                    .isInstanceOf(StepFailedException.class);
            assertThat(isReadOnly(source)).as("the source of a cancelled move").isFalse();
            assertThatThrownBy(() -> runner.run(move, () -> false, _ -> {})).hasMessageContaining("admin lock lost");
            assertThat(files.onDisk("\\.dat")).hasSize(3);
            assertThat(isReadOnly(source)).as("the source of a complete copy").isTrue();
            complete();
        }

        /** A freeze ends when its owner stops renewing it, and no other move can end or renew it. */
        void abandonFreeze() throws Exception {
            ServerAddress source = volume().servers().getFirst().address();
            freeze(source, Action.ACQUIRE, 1, 600_000);
            freeze(source, Action.ACQUIRE, 2, 600_000);
            freeze(source, Action.RELEASE, 1, 0);
            assertThat(isReadOnly(source))
                    .as("after a release by the previous owner")
                    .isTrue();
            assertThatThrownBy(() -> freeze(source, Action.RENEW, 1, 1)).hasMessageContaining("no longer frozen");

            freeze(source, Action.RENEW, 2, 1);
            Await.until("the freeze expires", Await.MAX_TIMEOUT, () -> !isReadOnly(source));
            assertThatThrownBy(() -> freeze(source, Action.RENEW, 2, 1)).hasMessageContaining("no longer frozen");
        }

        /** A restart ends the freeze, so the source may have files that the copy lacks. */
        void restartSourceAfterCopy() throws Exception {
            VolumeStep.Move move = move();
            InProcessCluster.Node source = cluster.servers().stream()
                    .filter(server -> server.address()
                            .equals(move.source().server().address().http()))
                    .findAny()
                    .orElseThrow();
            StepRunner runner = new StepRunner(cluster.channels(), cluster.random(), Ticker.system(), 0);
            assertThatThrownBy(() -> runner.run(move, () -> restart(source), _ -> {}))
                    .hasMessageContaining("no longer frozen");
            assertThat(files.onDisk("\\.dat")).hasSize(3);
            Await.until(
                    "all replicas are listed",
                    Await.MAX_TIMEOUT,
                    () -> volume().replicas().size() == 3);
            complete();
        }

        private boolean restart(InProcessCluster.Node server) {
            try {
                server.stop();
                server.start();
                Await.until("the volume is mounted", Await.MAX_TIMEOUT, () -> !isReadOnly(server.grpc()));
                return true;
            } catch (IOException | InterruptedException e) {
                throw new AssertionError("failed to restart " + server.address(), e);
            }
        }

        private void freeze(ServerAddress server, Action action, long owner, int leaseMillis) {
            VolumesGrpc.newBlockingStub(cluster.channels().to(server))
                    .freeze(FreezeRequest.newBuilder()
                            .setAction(action)
                            .setVolumeId(id.bits())
                            .setOwner(owner)
                            .setLeaseMillis(leaseMillis)
                            .build());
        }

        private boolean isReadOnly(ServerAddress server) {
            return VolumeServerGrpc.newBlockingStub(cluster.channels().to(server))
                    .volumeStatus(VolumeStatusRequest.newBuilder()
                            .setVolumeId(id.bits())
                            .build())
                    .getIsReadOnly();
        }

        private int interrupted(Operation operation, Case chosen, VolumeStep step) throws Exception {
            int at = operation == chosen.operation ? chosen.call : 0;
            try (FaultyCalls calls = new FaultyCalls(cluster, at, chosen.crashPoint)) {
                try {
                    new StepRunner(calls.channels(), cluster.random(), Ticker.system(), 0)
                            .run(step, () -> true, _ -> {});
                } catch (StepFailedException expected) {
                    if (!calls.hasTriggered()) throw expected;
                }
                cluster.startStopped();
                if (calls.hasTriggered()) files.awaitAsStored("after " + chosen);
                return calls.count();
            }
        }

        /** Repeats repairs until there is nothing left to do, as an administrator would. */
        private void complete() throws Exception {
            StepRunner runner = new StepRunner(cluster.channels(), cluster.random(), Ticker.system(), 0);
            Await.until("there are two replicas", Await.MAX_TIMEOUT, () -> {
                for (VolumeStep step : plan()) runner.run(step, () -> true, _ -> {});
                return volume().replicas().size() == 2 && plan().isEmpty();
            });
            // The freeze of an interrupted move would take half a minute to expire.
            for (StorageServer server : volume().servers()) {
                VolumeServerGrpc.newBlockingStub(cluster.channels().to(server.address()))
                        .volumeMarkWritable(VolumeMarkWritableRequest.newBuilder()
                                .setVolumeId(id.bits())
                                .build());
            }
            ReplicaReconciler.Result result = new ReplicaReconciler(cluster.channels(), cluster.random())
                    .reconcile(
                            id,
                            volume().servers().stream()
                                    .map(StorageServer::address)
                                    .toList(),
                            ReplicaReconciler.Mode.COMPARE);
            assertThat(result.equal()).as(result.text()).isTrue();
            files.awaitAsStored("once repaired");
        }
    }
}
