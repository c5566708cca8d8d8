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

/** Factory methods for state machine commands, each tagged with the required format version. */
public final class StateCommands {
    /**
     * Maximum number of nodes, replicas and EC volumes per command. Even with the longest names, such a command stays
     * below the log's size limit.
     */
    private static final int MAX_ITEMS_PER_COMMAND = 3000;

    /** The first command version in which a registry change may remove nodes. */
    private static final int FORGET_NODES_VERSION = 2;

    /** The first command version that supports repair instructions. */
    private static final int REPAIR_INSTRUCTIONS_VERSION = 3;

    private StateCommands() {}

    public static MasterCommand foundCluster(String clusterId) {
        return foundCluster(clusterId, false);
    }

    /** Returns a command that sets the cluster id and, for a cluster without inherited volumes, turns on automatic erasure coding. */
    public static MasterCommand foundCluster(String clusterId, boolean autoEncodes) {
        return command()
                .setFoundCluster(
                        FoundCluster.newBuilder().setClusterId(clusterId).setAutoEncodes(autoEncodes))
                .build();
    }

    /** Returns a command that reserves keys above both {@code floor} and all previously reserved keys. */
    public static MasterCommand reserveKeys(long count, long floor) {
        return command()
                .setReserveKeys(ReserveKeys.newBuilder().setCount(count).setFloor(floor))
                .build();
    }

    /** Returns a command that reserves volume ids above both {@code floor} and all previously reserved ids. */
    public static MasterCommand reserveVolumeIds(int count, long floor) {
        return command()
                .setReserveVolumeIds(
                        ReserveVolumeIds.newBuilder().setCount(count).setFloor((int) floor))
                .build();
    }

    public static MasterCommand changeRegistry(ChangeRegistry change) {
        int version = change.getForgottenNodesCount() > 0 ? FORGET_NODES_VERSION : MasterState.FIRST_VERSION;
        return command().setVersion(version).setChangeRegistry(change).build();
    }

    /** Returns a command that removes a node that an administrator has declared permanently lost. */
    public static MasterCommand forget(String nodeId) {
        return command()
                .setVersion(FORGET_NODES_VERSION)
                .setChangeRegistry(ChangeRegistry.newBuilder().addForgottenNodes(nodeId))
                .build();
    }

    /**
     * Splits a registry change into commands that fit the log's size limit, preserving the order in which the parts are
     * applied.
     */
    public static List<MasterCommand> splitRegistryChange(ChangeRegistry change) {
        int items = change.getNodesCount()
                + change.getReplicasCount()
                + change.getRemovedReplicasCount()
                + change.getShardsCount()
                + change.getMissingCount()
                + change.getForgottenNodesCount()
                + change.getFilersCount();
        if (items <= MAX_ITEMS_PER_COMMAND) return List.of(changeRegistry(change));
        List<MasterCommand> commands = new ArrayList<>();
        for (List<String> forgotten : parts(change.getForgottenNodesList())) {
            commands.add(changeRegistry(
                    ChangeRegistry.newBuilder().addAllForgottenNodes(forgotten).build()));
        }
        for (List<RegisteredNode> nodes : parts(change.getNodesList())) {
            commands.add(changeRegistry(
                    ChangeRegistry.newBuilder().addAllNodes(nodes).build()));
        }
        for (List<MissingVolume> missing : parts(change.getMissingList())) {
            commands.add(changeRegistry(
                    ChangeRegistry.newBuilder().addAllMissing(missing).build()));
        }
        for (List<ReplicaName> removed : parts(change.getRemovedReplicasList())) {
            commands.add(changeRegistry(
                    ChangeRegistry.newBuilder().addAllRemovedReplicas(removed).build()));
        }
        for (List<RegisteredReplica> replicas : parts(change.getReplicasList())) {
            commands.add(changeRegistry(
                    ChangeRegistry.newBuilder().addAllReplicas(replicas).build()));
        }
        for (List<RegisteredShards> shards : parts(change.getShardsList())) {
            commands.add(changeRegistry(
                    ChangeRegistry.newBuilder().addAllShards(shards).build()));
        }
        for (List<RegisteredFiler> filers : parts(change.getFilersList())) {
            commands.add(changeRegistry(
                    ChangeRegistry.newBuilder().addAllFilers(filers).build()));
        }
        return commands;
    }

    private static <T> List<List<T>> parts(List<T> all) {
        List<List<T>> parts = new ArrayList<>();
        for (int from = 0; from < all.size(); from += MAX_ITEMS_PER_COMMAND) {
            parts.add(all.subList(from, Math.min(all.size(), from + MAX_ITEMS_PER_COMMAND)));
        }
        return parts;
    }

    /**
     * Returns a command recording that an administrator removed this master, so that it cannot rejoin automatically.
     */
    public static MasterCommand masterRemoved(ServerAddress master) {
        return changeMasters(
                ChangeMasters.newBuilder().addTakenOut(master.http()).build());
    }

    /** Returns a command recording that an administrator added this master, which clears any earlier removal. */
    public static MasterCommand masterAdded(ServerAddress master) {
        return changeMasters(ChangeMasters.newBuilder().addLetIn(master.http()).build());
    }

    static MasterCommand changeMasters(ChangeMasters change) {
        return command().setChangeMasters(change).build();
    }

    /** Returns a command that replaces the administrators' instructions for automatic repair. */
    public static MasterCommand instructRepairs(RepairInstructions instructions) {
        return command()
                .setVersion(REPAIR_INSTRUCTIONS_VERSION)
                .setInstructRepairs(instructions)
                .build();
    }

    private static MasterCommand.Builder command() {
        return MasterCommand.newBuilder().setVersion(MasterState.FIRST_VERSION);
    }
}
