package dev.kelpfs.consensus.state;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.kelp.AutoEncoding;
import dev.kelpfs.wire.kelp.ChangeMasters;
import dev.kelpfs.wire.kelp.ChangeRegistry;
import dev.kelpfs.wire.kelp.FoundCluster;
import dev.kelpfs.wire.kelp.MasterCommand;
import dev.kelpfs.wire.kelp.MasterSnapshot;
import dev.kelpfs.wire.kelp.RepairInstructions;
import dev.kelpfs.wire.kelp.ReserveKeys;
import dev.kelpfs.wire.kelp.ReserveVolumeIds;
import java.io.IOException;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The masters' deterministic state machine. It uses no clock, randomness or I/O; the proposer puts timestamps and
 * random values in the command. Not thread-safe; the owning log synchronizes access.
 *
 * <p>Invariants: the cluster id is set once. {@code highestKey} and {@code highestVolumeId} never decrease, and no
 * reserved range ever extends past them.
 */
public final class MasterState {
    /** The highest command and snapshot version that this class can apply. */
    public static final int VERSION = 3;

    /**
     * The baseline version, which older releases can also read. Used for snapshots, and for commands unless
     * {@link StateCommands} assigns a higher one.
     */
    static final int FIRST_VERSION = 1;

    /** The largest key that can be reserved, so that a key plus a count never overflows. */
    public static final long MAX_KEY = Long.MAX_VALUE;

    /** The largest volume id that can be reserved. */
    public static final long MAX_VOLUME_ID = 0xffff_fffeL;

    /**
     * Maximum number of removed masters to remember. Entries never expire, but manual removals do not come close to
     * this limit.
     */
    private static final int MAX_REMOVED_MASTERS = 1000;

    /** Maximum number of individually postponed repairs. */
    private static final int MAX_POSTPONED = 1000;

    private long appliedIndex;
    private String clusterId = "";
    private long highestKey;
    private long highestVolumeId;
    private final Registry registry = new Registry();
    private final FilerRegistry filers = new FilerRegistry();
    private final NavigableSet<String> removedMasters = new TreeSet<>();
    private RepairInstructions repairs = RepairInstructions.getDefaultInstance();

    /** Creates an empty state. */
    public MasterState() {}

    /**
     * Restores the state from a message created by {@link #snapshot()}.
     *
     * @throws UnknownVersionException if a newer release wrote it
     */
    public static MasterState restore(MasterSnapshot snapshot) throws UnknownVersionException {
        UnknownVersionException.check("snapshot", snapshot.getVersion());
        MasterState state = new MasterState();
        state.appliedIndex = snapshot.getAppliedIndex();
        state.clusterId = snapshot.getClusterId();
        state.highestKey = snapshot.getHighestKey();
        state.highestVolumeId = Integer.toUnsignedLong(snapshot.getHighestVolumeId());
        snapshot.getNodesList().forEach(state.registry::put);
        snapshot.getReplicasList().forEach(state.registry::put);
        snapshot.getShardsList().forEach(state.registry::put);
        snapshot.getMissingList().forEach(state.registry::put);
        snapshot.getFilersList().forEach(state.filers::put);
        snapshot.getFilerGroupsList().forEach(state.filers::restore);
        state.removedMasters.addAll(snapshot.getMastersTakenOutList());
        state.repairs = snapshot.getRepairs();
        return state;
    }

    /**
     * Applies the command at the given log index.
     *
     * @throws UnknownVersionException if a newer release wrote the command; the state is unchanged
     * @throws IllegalArgumentException if the index does not directly follow the last applied one
     */
    public ApplyResult apply(long index, MasterCommand command) throws UnknownVersionException {
        if (index != appliedIndex + 1) {
            throw new IllegalArgumentException("command " + index + " cannot follow command " + appliedIndex);
        }
        UnknownVersionException.check("command " + index, command.getVersion());
        ApplyResult applied = switch (command.getChangeCase()) {
            case FOUND_CLUSTER -> createCluster(command.getFoundCluster());
            case RESERVE_KEYS -> reserve(command.getReserveKeys());
            case RESERVE_VOLUME_IDS -> reserve(command.getReserveVolumeIds());
            case CHANGE_REGISTRY -> change(command.getChangeRegistry());
            case CHANGE_MASTERS -> change(command.getChangeMasters());
            case INSTRUCT_REPAIRS -> instruct(command.getInstructRepairs());
            // New change types always come with a version bump, so an unset change means an empty command.
            case CHANGE_NOT_SET -> new ApplyResult.Rejected("the command is empty");
        };
        appliedIndex = index;
        return applied;
    }

    /** Returns the entire state as a message. Equal states produce equal messages. */
    public MasterSnapshot snapshot() {
        MasterSnapshot.Builder snapshot = MasterSnapshot.newBuilder()
                .setVersion(FIRST_VERSION)
                .setAppliedIndex(appliedIndex)
                .setClusterId(clusterId)
                .setHighestKey(highestKey)
                .setHighestVolumeId((int) highestVolumeId)
                .addAllNodes(registry.nodes())
                .addAllReplicas(registry.replicas())
                .addAllShards(registry.shards())
                .addAllMissing(registry.missing())
                .addAllMastersTakenOut(removedMasters)
                .addAllFilers(filers.all())
                .addAllFilerGroups(filers.groups());
        if (!repairs.equals(RepairInstructions.getDefaultInstance())) snapshot.setRepairs(repairs);
        return snapshot.build();
    }

    /** Returns the index of the last applied command, or 0 if there is none. */
    public long appliedIndex() {
        return appliedIndex;
    }

    /** Returns the cluster id, or the empty string before the cluster is created. */
    public String clusterId() {
        return clusterId;
    }

    /** Returns the highest reserved key, or 0 if there is none. */
    public long highestKey() {
        return highestKey;
    }

    /** Returns the highest reserved volume id, or 0 if there is none. */
    public long highestVolumeId() {
        return highestVolumeId;
    }

    /** Returns the registry of which volumes are on which nodes. */
    public Registry registry() {
        return registry;
    }

    /** Returns the registry of the cluster's current and former filers. */
    public FilerRegistry filers() {
        return filers;
    }

    /** Returns whether an administrator removed this master and has not re-added it. */
    public boolean isRemoved(ServerAddress master) {
        return removedMasters.contains(master.http());
    }

    /** Returns the administrators' instructions for automatic repair. */
    public RepairInstructions repairs() {
        return repairs;
    }

    private ApplyResult createCluster(FoundCluster requested) {
        if (requested.getClusterId().isEmpty()) return new ApplyResult.Rejected("cluster id must not be empty");
        if (clusterId.isEmpty()) {
            clusterId = requested.getClusterId();
            if (requested.getAutoEncodes())
                repairs = repairs.toBuilder()
                        .setAutoEncoding(AutoEncoding.AUTO_ENCODING_BY_DEFAULT)
                        .build();
        }
        return new ApplyResult.Founded(clusterId);
    }

    private ApplyResult reserve(ReserveKeys requested) {
        long count = requested.getCount();
        if (count <= 0)
            return new ApplyResult.Rejected("key count must be positive, got " + Long.toUnsignedString(count));
        if (requested.getFloor() < 0) return new ApplyResult.Rejected("keys above 2^63 cannot be allocated");
        long base = Math.max(highestKey, requested.getFloor());
        if (base > MAX_KEY - count)
            return new ApplyResult.Rejected(
                    "cannot reserve " + count + " keys above " + base + ": the key space is exhausted");
        highestKey = base + count;
        return new ApplyResult.KeysReserved(base + 1, count);
    }

    private ApplyResult reserve(ReserveVolumeIds requested) {
        int count = requested.getCount();
        if (count <= 0) return new ApplyResult.Rejected("volume id count must be positive, got " + count);
        long base = Math.max(highestVolumeId, Integer.toUnsignedLong(requested.getFloor()));
        if (base + count > MAX_VOLUME_ID)
            return new ApplyResult.Rejected(
                    "cannot reserve " + count + " volume ids above " + base + ": the id space is exhausted");
        highestVolumeId = base + count;
        return new ApplyResult.VolumeIdsReserved(base + 1, count);
    }

    private ApplyResult change(ChangeRegistry change) {
        change.getForgottenNodesList().forEach(registry::forget);
        change.getNodesList().forEach(registry::put);
        change.getMissingList().forEach(registry::put);
        change.getRemovedReplicasList().forEach(registry::remove);
        change.getReplicasList().forEach(registry::put);
        change.getShardsList().forEach(registry::put);
        change.getFilersList().forEach(filers::put);
        change.getFilerGroupsList().forEach(filers::update);
        return new ApplyResult.RegistryChanged();
    }

    private ApplyResult change(ChangeMasters change) {
        if (removedMasters.size() + change.getTakenOutCount() > MAX_REMOVED_MASTERS) {
            return new ApplyResult.Rejected(MAX_REMOVED_MASTERS
                    + " masters have already been removed; re-add those that are expected to return");
        }
        removedMasters.addAll(change.getTakenOutList());
        change.getLetInList().forEach(removedMasters::remove);
        return new ApplyResult.MastersChanged();
    }

    private ApplyResult instruct(RepairInstructions requested) {
        if (requested.getPostponedCount() > MAX_POSTPONED) {
            return new ApplyResult.Rejected(
                    MAX_POSTPONED + " repairs are already postponed; pause all repairs instead");
        }
        repairs = requested;
        return new ApplyResult.RepairsUpdated();
    }

    /** Thrown when state was written by a newer release in an unsupported version. Nothing was modified. */
    public static final class UnknownVersionException extends IOException {
        private static final long serialVersionUID = 1L;

        private UnknownVersionException(String what, int version) {
            super("the master's " + what + " has version " + Integer.toUnsignedString(version)
                    + ", but this release supports versions 1 to " + MasterState.VERSION
                    + "; run the release that wrote it, or a newer one");
        }

        static void check(String what, int version) throws UnknownVersionException {
            if (version < 1 || version > MasterState.VERSION) throw new UnknownVersionException(what, version);
        }
    }
}
