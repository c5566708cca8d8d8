package dev.kelpfs.master.topology;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.plan.PlacementFit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A volume and its replicas on connected servers. Always has at least one replica. Guarded by the topology lock, except
 * for {@link #load}.
 */
final class TopologyVolume {
    /** Minimum time that a full volume stays unwritable, so that its state does not flap between heartbeats. */
    private static final long REOPEN_DELAY_NANOS = TimeUnit.SECONDS.toNanos(30);

    final VolumeId id;
    final VolumeLoad load = new VolumeLoad();
    /** Replicas in insertion order. An immutable list, because most volumes have only one or two. */
    List<Replica> replicas = List.of();
    /** The result of the last writability evaluation. */
    Layout.Writability writability = new Layout.Writability.Blocked("not evaluated yet");
    /** The entry published by the volume's layout; null while the volume is not writable. */
    @Nullable
    WritableVolume writableVolume;
    /** True if the volume's servers or their liveness have changed since {@link #writableVolume} was published. */
    boolean isStale;

    /** True if the replicas may need repair. Kept in sync with {@link RepairableVolumes}. */
    boolean isRepairable;

    /** True while the volume is being vacuumed and other volumes in its layout take the writes. */
    boolean excludedFromAssignment;

    /** True if the volume is unwritable only because it was recently full, and will become writable after a delay. */
    boolean isReopening;

    private boolean wasFull;
    private long fullSinceNanos;

    TopologyVolume(VolumeId id) {
        this.id = id;
    }

    void add(Replica replica) {
        replicas = Stream.concat(replicas.stream(), Stream.of(replica)).toList();
    }

    void remove(Replica replica) {
        replicas = replicas.stream().filter(other -> other != replica).toList();
    }

    /** Returns the volume's layout key, taken from its first replica. */
    LayoutKey key() {
        return replicas.getFirst().key;
    }

    /** Returns the lowest liveness among the volume's servers. */
    NodeLiveness liveness() {
        NodeLiveness lowest = NodeLiveness.CONFIRMED;
        for (Replica replica : replicas) {
            if (replica.node.suspected || replica.node.disks.isStalled(replica.diskId())) return NodeLiveness.SUSPECT;
            if (replica.node.liveness.compareTo(lowest) > 0) lowest = replica.node.liveness;
        }
        return lowest;
    }

    List<NodeLocation> locations() {
        return replicas.size() == 1
                ? replicas.getFirst().node.singletonLocation()
                : replicas.stream().map(replica -> replica.node.location).toList();
    }

    /** Describes how the replicas conflict, or returns an empty string if they do not. */
    String conflict() {
        LayoutKey first = key();
        for (Replica replica : replicas) {
            LayoutKey other = replica.key;
            if (!other.collection().equals(first.collection())
                    || !other.replication().equals(first.replication())
                    || !other.ttl().equals(first.ttl())) {
                return "volume " + id + " has " + other.describe() + " on " + replica.node.id + " but "
                        + first.describe() + " on " + replicas.getFirst().node.id;
            }
        }
        return "";
    }

    /** Returns why the desired replica count is uncertain, or an empty string if the count is known. */
    String placementDoubt() {
        for (Replica replica : replicas) {
            if (replica.formerPlacement == null) continue;
            return "had replication " + replica.formerPlacement + " before " + replica.node.id + " reconnected with "
                    + replica.key.replication()
                    + "; its info file may have been lost. If the new setting is correct, remove surplus replicas"
                    + " with volume.fix.replication -apply; otherwise restore the old one with"
                    + " volume.configure.replication";
        }
        return "";
    }

    /** Describes missing, surplus or conflicting replicas, or returns an empty string if the volume is healthy. */
    String defect(TopologySettings settings) {
        String conflict = conflict();
        if (!conflict.isEmpty()) return conflict;
        int expected = key().replication().replicaCount();
        boolean enough = settings.replicationIsMinimum() ? replicas.size() >= expected : replicas.size() == expected;
        return enough ? "" : replicas.size() + " of " + expected + " replicas present";
    }

    /** Returns whether any replicas are missing, surplus, misplaced or conflicting. */
    boolean mayNeedRepair() {
        ReplicaPlacement required = key().replication();
        if (replicas.size() != required.replicaCount()) return true;
        return replicas.size() > 1 && (!conflict().isEmpty() || !PlacementFit.fits(required, locations()));
    }

    /** Evaluates whether the volume is currently writable. */
    Layout.Writability evaluateWritability(TopologySettings settings, long nowNanos) {
        isReopening = false;
        String defect = defect(settings);
        if (!defect.isEmpty()) return new Layout.Writability.Blocked(defect);
        if (excludedFromAssignment) return new Layout.Writability.Blocked("is being vacuumed");
        for (Replica replica : replicas) {
            Node node = replica.node;
            if (replica.readOnly) return new Layout.Writability.Blocked("read-only on " + node.id);
            if (replica.missingFromReport) return new Layout.Writability.Blocked("not reported by " + node.id);
            if (!replica.inRegistry) return new Layout.Writability.Blocked("not yet in the registry for " + node.id);
            if (!node.isAssignable()) {
                return new Layout.Writability.Blocked(
                        node.silent ? node.id + " is silent" : node.id + ": " + node.unassignableReason);
            }
        }
        return evaluateSize(settings, nowNanos);
    }

    /** Lets a full volume take writes as soon as it has room. A vacuum has shrunk it, so its state is not flapping. */
    void vacuumed(long bytes) {
        load.shrink(bytes);
        wasFull = false;
    }

    private Layout.Writability evaluateSize(TopologySettings settings, long nowNanos) {
        boolean full = load.estimateBytes() >= settings.sizeLimitBytes()
                || replicas.stream().anyMatch(replica -> replica.isFull(settings.sizeLimitBytes()));
        if (full) {
            if (!wasFull) fullSinceNanos = nowNanos;
            wasFull = true;
            return new Layout.Writability.Full("full");
        }
        isReopening = wasFull && nowNanos - fullSinceNanos < REOPEN_DELAY_NANOS;
        if (isReopening) return new Layout.Writability.Full("recently full");
        wasFull = false;
        return Layout.Writability.WRITABLE;
    }
}
