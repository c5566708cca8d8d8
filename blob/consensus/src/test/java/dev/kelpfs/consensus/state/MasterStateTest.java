package dev.kelpfs.consensus.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.consensus.state.MasterState.UnknownVersionException;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.wire.kelp.ChangeRegistry;
import dev.kelpfs.wire.kelp.MasterCommand;
import dev.kelpfs.wire.kelp.MasterSnapshot;
import dev.kelpfs.wire.kelp.RegisteredFiler;
import dev.kelpfs.wire.kelp.RegisteredNode;
import dev.kelpfs.wire.kelp.RegisteredReplica;
import dev.kelpfs.wire.kelp.RegisteredShards;
import dev.kelpfs.wire.kelp.ReplicaName;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class MasterStateTest {
    @Test
    void applyIsDeterministicAcrossSnapshots() throws Exception {
        RandomGenerator random = Seed.announced("MasterStateTest").random();
        for (int round = 0; round < 50; round++) {
            MasterState straight = new MasterState();
            MasterState restored = new MasterState();
            for (int index = 1; index <= 200; index++) {
                MasterCommand command = RandomCommands.next(random);
                if (random.nextInt(20) == 0) {
                    restored = MasterState.restore(
                            MasterSnapshot.parseFrom(restored.snapshot().toByteArray()));
                }
                assertThat(restored.apply(index, command)).isEqualTo(straight.apply(index, command));
            }
            assertThat(restored.snapshot().toByteString())
                    .isEqualTo(straight.snapshot().toByteString());
        }
    }

    @Test
    void replayRebuildsState() throws Exception {
        RandomGenerator random = Seed.announced("MasterStateTest").random();
        for (int round = 0; round < 50; round++) {
            MasterState state = new MasterState();
            int commands = random.nextInt(300);
            for (int index = 1; index <= commands; index++) state.apply(index, RandomCommands.next(random));
            MasterState rebuilt = new MasterState();
            for (MasterCommand command : StateReplay.commands(state.snapshot())) {
                assertThat(rebuilt.clusterId()).isEmpty();
                assertThat(rebuilt.apply(rebuilt.appliedIndex() + 1, command))
                        .isNotInstanceOf(ApplyResult.Rejected.class);
            }
            assertThat(StateReplay.isSame(rebuilt.snapshot(), state.snapshot())).isTrue();
        }
        MasterState full = new MasterState();
        full.apply(1, StateCommands.reserveVolumeIds(1, MasterState.MAX_VOLUME_ID - 1));
        full.apply(2, StateCommands.reserveKeys(1, MasterState.MAX_KEY - 1));
        MasterState rebuilt = new MasterState();
        for (MasterCommand command : StateReplay.commands(full.snapshot()))
            rebuilt.apply(rebuilt.appliedIndex() + 1, command);
        assertThat(rebuilt.snapshot()).isEqualTo(full.snapshot());
    }

    @Test
    void largeChangesAreSplit() throws Exception {
        String node = "n".repeat(250);
        ChangeRegistry.Builder change = ChangeRegistry.newBuilder()
                .addNodes(RegisteredNode.newBuilder().setId(node).setUp(true));
        MasterState whole = new MasterState();
        MasterState inParts = new MasterState();
        for (int id = 1; id <= 20_000; id++) {
            RegisteredReplica replica = RegisteredReplica.newBuilder()
                    .setNodeId(node)
                    .setVolumeId(id)
                    .setCollection("c".repeat(250))
                    .build();
            change.addReplicas(replica);
            change.addShards(RegisteredShards.newBuilder()
                    .setNodeId(node)
                    .setVolumeId(id)
                    .setCollection("c".repeat(250))
                    .setShardBits(id % 4));
            // A replica that is both removed and added by the same change is kept.
            if (id % 3 == 0)
                change.addRemovedReplicas(
                        ReplicaName.newBuilder().setNodeId(node).setVolumeId(id));
        }
        for (int id = 30_000; id < 31_000; id++) {
            change.addRemovedReplicas(ReplicaName.newBuilder().setNodeId(node).setVolumeId(id));
        }
        assertThat(StateCommands.splitRegistryChange(
                        ChangeRegistry.newBuilder().addNodes(change.getNodes(0)).build()))
                .hasSize(1);
        whole.apply(1, StateCommands.changeRegistry(change.build()));
        for (MasterCommand part : StateCommands.splitRegistryChange(change.build())) {
            assertThat(StateLog.tooLarge(part)).isEmpty();
            inParts.apply(inParts.appliedIndex() + 1, part);
        }
        assertThat(StateLog.tooLarge(StateCommands.changeRegistry(change.build())))
                .isPresent();
        assertThat(StateReplay.isSame(inParts.snapshot(), whole.snapshot())).isTrue();
        assertThat(whole.snapshot().getReplicasCount()).isEqualTo(20_000);
        assertThat(whole.snapshot().getShardsCount())
                .as("excluding removed shards")
                .isEqualTo(15_000);
    }

    @Test
    void reservedRangesNeverOverlapAndStartAboveTheFloor() throws Exception {
        RandomGenerator random = Seed.announced("MasterStateTest").random();
        MasterState state = new MasterState();
        long highest = 0;
        for (int index = 1; index <= 5000; index++) {
            long floor = random.nextInt(10) == 0 ? random.nextLong(1L << 50) : 0;
            ApplyResult applied = state.apply(index, StateCommands.reserveKeys(random.nextInt(1, 1000), floor));
            ApplyResult.KeysReserved range = (ApplyResult.KeysReserved) applied;
            assertThat(range.first()).isGreaterThan(highest).isGreaterThan(floor);
            highest = range.first() + range.count() - 1;
            assertThat(state.highestKey()).isEqualTo(highest);
        }
    }

    @Test
    void keysAndVolumeIdsStartAtOne() throws Exception {
        MasterState state = new MasterState();
        assertThat(state.apply(1, StateCommands.reserveKeys(10, 0))).isEqualTo(new ApplyResult.KeysReserved(1, 10));
        assertThat(state.apply(2, StateCommands.reserveVolumeIds(3, 0)))
                .isEqualTo(new ApplyResult.VolumeIdsReserved(1, 3));
        assertThat(state.apply(3, StateCommands.reserveVolumeIds(1000, 70)))
                .isEqualTo(new ApplyResult.VolumeIdsReserved(71, 1000));
    }

    @Test
    void rejectsInvalidCommandsWithoutEffect() throws Exception {
        MasterState state = new MasterState();
        state.apply(1, StateCommands.reserveKeys(1, MasterState.MAX_KEY - 10));
        state.apply(2, StateCommands.reserveVolumeIds(1, 0xffff_ff00L));
        MasterSnapshot before = state.snapshot();
        assertThat(state.apply(3, StateCommands.reserveKeys(11, 0))).isInstanceOf(ApplyResult.Rejected.class);
        assertThat(state.apply(4, StateCommands.reserveKeys(1, -5))).isInstanceOf(ApplyResult.Rejected.class);
        assertThat(state.apply(5, StateCommands.reserveKeys(0, 0))).isInstanceOf(ApplyResult.Rejected.class);
        assertThat(state.apply(6, StateCommands.reserveVolumeIds(1000, 0))).isInstanceOf(ApplyResult.Rejected.class);
        assertThat(state.apply(7, StateCommands.foundCluster(""))).isInstanceOf(ApplyResult.Rejected.class);
        assertThat(state.snapshot())
                .isEqualTo(before.toBuilder().setAppliedIndex(7).build());
    }

    @Test
    void setsClusterIdOnce() throws Exception {
        MasterState state = new MasterState();
        assertThat(state.apply(1, StateCommands.foundCluster("a"))).isEqualTo(new ApplyResult.Founded("a"));
        assertThat(state.apply(2, StateCommands.foundCluster("b"))).isEqualTo(new ApplyResult.Founded("a"));
        assertThat(state.clusterId()).isEqualTo("a");
    }

    @Test
    void forgetsOnlyDownNodeWithItsReplicasAndShards() throws Exception {
        MasterState state = new MasterState();
        RegisteredNode.Builder node = RegisteredNode.newBuilder().setId("a").setUp(true);
        state.apply(
                1,
                StateCommands.changeRegistry(ChangeRegistry.newBuilder()
                        .addNodes(node)
                        .addReplicas(
                                RegisteredReplica.newBuilder().setNodeId("a").setVolumeId(3))
                        .addReplicas(
                                RegisteredReplica.newBuilder().setNodeId("b").setVolumeId(3))
                        .addShards(RegisteredShards.newBuilder()
                                .setNodeId("a")
                                .setVolumeId(4)
                                .setShardBits(1))
                        .addShards(RegisteredShards.newBuilder()
                                .setNodeId("b")
                                .setVolumeId(4)
                                .setShardBits(2))
                        .build()));
        state.apply(2, StateCommands.forget("a"));
        assertThat(state.registry().holders(3)).containsExactly("a", "b");
        assertThat(state.registry().shardHolders(4)).containsExactly("a", "b");
        state.apply(
                3,
                StateCommands.changeRegistry(
                        ChangeRegistry.newBuilder().addNodes(node.setUp(false)).build()));
        state.apply(4, StateCommands.forget("a"));
        assertThat(state.registry().node("a")).isEmpty();
        assertThat(state.registry().holders(3)).containsExactly("b");
        assertThat(state.registry().shardHolders(4)).containsExactly("b");
        assertThat(state.snapshot().getVersion())
                .as("readable by an older release")
                .isEqualTo(1);
    }

    @Test
    void rejectsNewerVersionWithoutEffect() {
        MasterState state = new MasterState();
        MasterCommand newer = StateCommands.reserveKeys(1, 0).toBuilder()
                .setVersion(MasterState.VERSION + 1)
                .build();
        assertThatThrownBy(() -> state.apply(1, newer))
                .isInstanceOf(UnknownVersionException.class)
                .hasMessageContaining("newer");
        assertThat(state.appliedIndex()).isZero();
        assertThatThrownBy(() -> MasterState.restore(MasterSnapshot.getDefaultInstance()))
                .isInstanceOf(UnknownVersionException.class);
    }

    @Test
    void splittingARegistryChangeKeepsFilersAndForgottenNodes() throws Exception {
        ChangeRegistry.Builder change = ChangeRegistry.newBuilder()
                .addForgottenNodes("removed")
                .addFilers(RegisteredFiler.newBuilder()
                        .setStore(1)
                        .setGroup("group")
                        .setAddress("filer:8888"));
        for (int id = 0; id < 3001; id++)
            change.addNodes(RegisteredNode.newBuilder().setId("node" + id));
        MasterState state = new MasterState();
        state.apply(
                1,
                StateCommands.changeRegistry(ChangeRegistry.newBuilder()
                        .addNodes(RegisteredNode.newBuilder().setId("removed"))
                        .build()));

        for (MasterCommand part : StateCommands.splitRegistryChange(change.build()))
            state.apply(state.appliedIndex() + 1, part);

        assertThat(state.snapshot().getFilersList()).isEqualTo(change.getFilersList());
        assertThat(state.snapshot().getNodesList())
                .hasSize(3001)
                .noneMatch(node -> node.getId().equals("removed"));
    }
}
