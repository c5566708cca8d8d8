package dev.kelpfs.consensus.state;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.kelp.ChangeRegistry;
import dev.kelpfs.wire.kelp.FilerGroupRecord;
import dev.kelpfs.wire.kelp.MasterCommand;
import dev.kelpfs.wire.kelp.MissingVolume;
import dev.kelpfs.wire.kelp.PostponedRepair;
import dev.kelpfs.wire.kelp.RegisteredFiler;
import dev.kelpfs.wire.kelp.RegisteredNode;
import dev.kelpfs.wire.kelp.RegisteredReplica;
import dev.kelpfs.wire.kelp.RegisteredShards;
import dev.kelpfs.wire.kelp.RepairInstructions;
import dev.kelpfs.wire.kelp.ReplicaName;
import java.util.random.RandomGenerator;

/** Generates random master commands, including some that must be rejected. */
final class RandomCommands {
    private RandomCommands() {}

    static MasterCommand next(RandomGenerator random) {
        return switch (random.nextInt(8)) {
            case 0 -> StateCommands.foundCluster("cluster-" + random.nextInt(3));
            case 1 ->
                StateCommands.reserveKeys(
                        random.nextInt(-1, 1000), random.nextInt(20) == 0 ? random.nextLong(1L << 40) : 0);
            case 2 ->
                StateCommands.reserveVolumeIds(
                        random.nextInt(-1, 8), random.nextInt(20) == 0 ? random.nextInt(1 << 20) : 0);
            case 3 ->
                random.nextBoolean()
                        ? StateCommands.masterRemoved(master(random))
                        : StateCommands.masterAdded(master(random));
            case 4 -> StateCommands.forget("n" + random.nextInt(4));
            case 5 ->
                StateCommands.instructRepairs(RepairInstructions.newBuilder()
                        .setPausedEpochSeconds(random.nextInt(3))
                        .setBytesPerSecond(random.nextInt(3))
                        .addPostponed(PostponedRepair.newBuilder().setVolumeId(random.nextInt(20)))
                        .build());
            default -> StateCommands.changeRegistry(change(random));
        };
    }

    private static ServerAddress master(RandomGenerator random) {
        return ServerAddress.of("m" + random.nextInt(5), 9333);
    }

    private static ChangeRegistry change(RandomGenerator random) {
        ChangeRegistry.Builder change = ChangeRegistry.newBuilder();
        for (int i = random.nextInt(3); i > 0; i--) {
            change.addNodes(
                    RegisteredNode.newBuilder().setId("n" + random.nextInt(4)).setUp(random.nextBoolean()));
        }
        for (int i = random.nextInt(4); i > 0; i--) {
            change.addReplicas(RegisteredReplica.newBuilder()
                    .setNodeId("n" + random.nextInt(4))
                    .setVolumeId(random.nextInt(20))
                    .setReadOnly(random.nextBoolean()));
        }
        for (int i = random.nextInt(3); i > 0; i--) {
            change.addRemovedReplicas(
                    ReplicaName.newBuilder().setNodeId("n" + random.nextInt(4)).setVolumeId(random.nextInt(20)));
        }
        for (int i = random.nextInt(3); i > 0; i--) {
            change.addShards(RegisteredShards.newBuilder()
                    .setNodeId("n" + random.nextInt(4))
                    .setVolumeId(random.nextInt(20))
                    .setShardBits(random.nextInt(4)));
        }
        for (int i = random.nextInt(3); i > 0; i--) {
            change.addMissing(MissingVolume.newBuilder()
                    .setNodeId("n" + random.nextInt(4))
                    .setVolumeId(random.nextInt(20))
                    .setSinceEpochSeconds(random.nextInt(3)));
        }
        for (int i = random.nextInt(3); i > 0; i--) {
            change.addFilers(RegisteredFiler.newBuilder()
                    .setStore(random.nextInt(3))
                    .setGroup("g" + random.nextInt(3))
                    .setAddress("f" + random.nextInt(3) + ":8888")
                    .setForgotten(random.nextInt(4) == 0));
        }
        if (random.nextBoolean()) {
            change.addFilerGroups(FilerGroupRecord.newBuilder()
                    .setGroup("g" + random.nextInt(3))
                    .setVersion(random.nextInt(1, 4))
                    .setStore(random.nextInt(3))
                    .setEpoch(random.nextInt(2)));
        }
        return change.build();
    }
}
