package dev.kelpfs.consensus.state;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.kelp.ChangeMasters;
import dev.kelpfs.wire.kelp.ChangeRegistry;
import dev.kelpfs.wire.kelp.FoundCluster;
import dev.kelpfs.wire.kelp.MasterCommand;
import dev.kelpfs.wire.kelp.MissingVolume;
import dev.kelpfs.wire.kelp.RegisteredFiler;
import dev.kelpfs.wire.kelp.RegisteredNode;
import dev.kelpfs.wire.kelp.RegisteredReplica;
import dev.kelpfs.wire.kelp.RegisteredShards;
import dev.kelpfs.wire.kelp.RepairInstructions;
import dev.kelpfs.wire.kelp.ReplicaName;
import dev.kelpfs.wire.kelp.ReserveKeys;
import dev.kelpfs.wire.kelp.ReserveVolumeIds;
import java.util.ArrayList;
import java.util.List;

/** Creates commands in the version that this release writes. */
public final class StateCommands {
    /**
     * Most nodes, replicas and volumes with shards in one command. Even with the longest names, such a command is below the
     * limit of the log.
     */
    private static final int ITEMS_IN_ONE = 3000;

    /** The first command version in which a change of the registry may remove nodes. */
    private static final int FORGETS_NODES = 2;

    /** The first command version that knows instructions for repairs. */
    private static final int INSTRUCTS_REPAIRS = 3;

    private StateCommands() {}

    public static MasterCommand foundCluster(String clusterId) {
        return command().setFoundCluster(FoundCluster.newBuilder().setClusterId(clusterId)).build();
    }

    /** Reserves keys above all reserved ones, and above {@code floor}. */
    public static MasterCommand reserveKeys(long count, long floor) {
        return command().setReserveKeys(ReserveKeys.newBuilder().setCount(count).setFloor(floor)).build();
    }

    /** Reserves volume ids above all reserved ones, and above {@code floor}. */
    public static MasterCommand reserveVolumeIds(int count, long floor) {
        return command().setReserveVolumeIds(ReserveVolumeIds.newBuilder().setCount(count).setFloor((int) floor)).build();
    }

    public static MasterCommand changeRegistry(ChangeRegistry change) {
        int version = change.getForgottenNodesCount() > 0 ? FORGETS_NODES : MasterState.FIRST_VERSION;
        return command().setVersion(version).setChangeRegistry(change).build();
    }

    /** Removes a node that an administrator declared gone for good. */
    public static MasterCommand forget(String nodeId) {
        return command().setVersion(FORGETS_NODES).setChangeRegistry(ChangeRegistry.newBuilder().addForgottenNodes(nodeId)).build();
    }

    /**
     * Splits a change of the registry into commands that are small enough for the log. Their order is the one in which the
     * parts of a single command are applied.
     */
    public static List<MasterCommand> changesOfRegistry(ChangeRegistry change) {
        int items = change.getNodesCount() + change.getReplicasCount() + change.getRemovedReplicasCount() + change.getShardsCount()
                + change.getMissingCount() + change.getForgottenNodesCount() + change.getFilersCount();
        if (items <= ITEMS_IN_ONE) return List.of(changeRegistry(change));
        List<MasterCommand> commands = new ArrayList<>();
        for (List<String> forgotten : parts(change.getForgottenNodesList())) {
            commands.add(changeRegistry(ChangeRegistry.newBuilder().addAllForgottenNodes(forgotten).build()));
        }
        for (List<RegisteredNode> nodes : parts(change.getNodesList())) {
            commands.add(changeRegistry(ChangeRegistry.newBuilder().addAllNodes(nodes).build()));
        }
        for (List<MissingVolume> missing : parts(change.getMissingList())) {
            commands.add(changeRegistry(ChangeRegistry.newBuilder().addAllMissing(missing).build()));
        }
        for (List<ReplicaName> removed : parts(change.getRemovedReplicasList())) {
            commands.add(changeRegistry(ChangeRegistry.newBuilder().addAllRemovedReplicas(removed).build()));
        }
        for (List<RegisteredReplica> replicas : parts(change.getReplicasList())) {
            commands.add(changeRegistry(ChangeRegistry.newBuilder().addAllReplicas(replicas).build()));
        }
        for (List<RegisteredShards> shards : parts(change.getShardsList())) {
            commands.add(changeRegistry(ChangeRegistry.newBuilder().addAllShards(shards).build()));
        }
        for (List<RegisteredFiler> filers : parts(change.getFilersList())) {
            commands.add(changeRegistry(ChangeRegistry.newBuilder().addAllFilers(filers).build()));
        }
        return commands;
    }

    private static <T> List<List<T>> parts(List<T> all) {
        List<List<T>> parts = new ArrayList<>();
        for (int from = 0; from < all.size(); from += ITEMS_IN_ONE) {
            parts.add(all.subList(from, Math.min(all.size(), from + ITEMS_IN_ONE)));
        }
        return parts;
    }

    /** Records that an administrator removed this master, so that it cannot rejoin by itself. */
    public static MasterCommand masterRemoved(ServerAddress master) {
        return changeMasters(ChangeMasters.newBuilder().addTakenOut(master.http()).build());
    }

    /** Records that an administrator adds this master, whether or not it was removed before. */
    public static MasterCommand masterAdded(ServerAddress master) {
        return changeMasters(ChangeMasters.newBuilder().addLetIn(master.http()).build());
    }

    static MasterCommand changeMasters(ChangeMasters change) {
        return command().setChangeMasters(change).build();
    }

    /** Replaces what administrators told the masters about their own repairs. */
    public static MasterCommand instructRepairs(RepairInstructions instructions) {
        return command().setVersion(INSTRUCTS_REPAIRS).setInstructRepairs(instructions).build();
    }

    private static MasterCommand.Builder command() {
        return MasterCommand.newBuilder().setVersion(MasterState.FIRST_VERSION);
    }
}
