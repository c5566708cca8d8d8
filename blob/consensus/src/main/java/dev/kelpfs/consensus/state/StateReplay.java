package dev.kelpfs.consensus.state;

import dev.kelpfs.wire.kelp.ChangeMasters;
import dev.kelpfs.wire.kelp.ChangeRegistry;
import dev.kelpfs.wire.kelp.MasterCommand;
import dev.kelpfs.wire.kelp.MasterSnapshot;
import java.util.ArrayList;
import java.util.List;

/** Converts a state to commands, for copying it into an empty log. Stateless. */
public final class StateReplay {
    private StateReplay() {}

    /**
     * Returns commands that rebuild the given state from an empty one, except for the applied index. The cluster id is
     * set last, so a log that has one holds the complete state.
     */
    public static List<MasterCommand> commands(MasterSnapshot state) {
        List<MasterCommand> commands = new ArrayList<>();
        long volumeId = Integer.toUnsignedLong(state.getHighestVolumeId());
        if (volumeId > 0) commands.add(StateCommands.reserveVolumeIds(1, volumeId - 1));
        if (state.getHighestKey() > 0) commands.add(StateCommands.reserveKeys(1, state.getHighestKey() - 1));
        int volumes = state.getReplicasCount() + state.getShardsCount() + state.getMissingCount();
        if (state.getNodesCount() + volumes > 0) {
            commands.addAll(StateCommands.splitRegistryChange(ChangeRegistry.newBuilder()
                    .addAllNodes(state.getNodesList())
                    .addAllReplicas(state.getReplicasList())
                    .addAllShards(state.getShardsList())
                    .addAllMissing(state.getMissingList())
                    .build()));
        }
        if (state.getFilersCount() + state.getFilerGroupsCount() > 0) {
            commands.add(StateCommands.changeRegistry(ChangeRegistry.newBuilder()
                    .addAllFilers(state.getFilersList())
                    .addAllFilerGroups(state.getFilerGroupsList())
                    .build()));
        }
        if (state.getMastersTakenOutCount() > 0) {
            commands.add(StateCommands.changeMasters(ChangeMasters.newBuilder()
                    .addAllTakenOut(state.getMastersTakenOutList())
                    .build()));
        }
        if (state.hasRepairs()) commands.add(StateCommands.instructRepairs(state.getRepairs()));
        if (!state.getClusterId().isEmpty()) commands.add(StateCommands.foundCluster(state.getClusterId()));
        return commands;
    }

    /** Returns whether two snapshots are equal, ignoring their applied index. */
    public static boolean isSame(MasterSnapshot one, MasterSnapshot other) {
        return one.toBuilder()
                .clearAppliedIndex()
                .build()
                .equals(other.toBuilder().clearAppliedIndex().build());
    }
}
