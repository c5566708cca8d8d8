package dev.kelpfs.master.topology;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.placement.PlacementConstraints;
import java.util.List;

/** A writable volume as seen by the assignment path. Thread-safe. */
public final class WritableVolume {
    private static final long IN_USE_BYTES = 256L << 20;
    private static final long IN_USE_FILES = 1000;

    private final VolumeId volume;
    private final List<NodeLocation> locations;
    private final VolumeLoad load;
    private final Shared shared;
    /** The {@link NodeLiveness} ordinal, stored as a byte to save memory, since there may be millions of volumes. */
    private final byte liveness;

    private volatile boolean withdrawn;

    /**
     * State shared by all volumes in a topology, factored out to reduce the per-volume memory footprint.
     *
     * @param pending collects the volumes that have pending bytes
     */
    record Shared(long limitBytes, long crowdedBytes, PendingVolumes pending) {}

    WritableVolume(
            VolumeId volume, List<NodeLocation> locations, VolumeLoad load, NodeLiveness liveness, Shared shared) {
        this.volume = volume;
        this.locations = List.copyOf(locations);
        this.load = load;
        this.liveness = (byte) liveness.ordinal();
        this.shared = shared;
    }

    public VolumeId volume() {
        return volume;
    }

    /** Returns the servers that hold a replica; never empty. */
    public List<NodeLocation> locations() {
        return locations;
    }

    /**
     * Counts newly assigned files as pending bytes.
     *
     * @param hintBytes expected size of one file, or 0 if unknown
     */
    public void addPending(long files, long hintBytes) {
        if (load.addPending(files, hintBytes, shared.limitBytes)) shared.pending.add(volume);
    }

    /** Returns the ordinal of the lowest {@link NodeLiveness} among the volume's servers. */
    int liveness() {
        return liveness;
    }

    /** Returns whether a write to this volume is likely to stall, so that it should be assigned only as a last resort. */
    public boolean isSuspect() {
        return liveness == NodeLiveness.SUSPECT.ordinal();
    }

    /** Marks this entry so that readers skip it. */
    void withdraw() {
        withdrawn = true;
    }

    /** Returns whether the volume must no longer be written to. */
    boolean isWithdrawn() {
        return withdrawn;
    }

    /** Returns the estimated free space in bytes; 0 or less if the volume is full or withdrawn. */
    public long remainingBytes() {
        return withdrawn ? 0 : shared.limitBytes - load.estimateBytes();
    }

    /** Returns whether the volume is withdrawn, or full enough that new volumes should be created. */
    public boolean isCrowded() {
        return withdrawn || load.estimateBytes() > shared.crowdedBytes;
    }

    /** Returns whether this volume has received enough data or files to justify more volumes for its layout. */
    public boolean isInUse() {
        return load.estimateBytes() > IN_USE_BYTES || load.assignedFiles() > IN_USE_FILES;
    }

    /** Returns whether any replica satisfies the constraints on the main replica. */
    boolean admits(PlacementConstraints constraints) {
        for (NodeLocation location : locations) {
            if ((constraints.dataCenter().isEmpty() || constraints.dataCenter().equals(location.dataCenter()))
                    && (constraints.rack().isEmpty() || constraints.rack().equals(location.rack()))
                    && (constraints.dataNode().isEmpty()
                            || constraints.dataNode().equals(location.nodeId()))) {
                return true;
            }
        }
        return false;
    }
}
