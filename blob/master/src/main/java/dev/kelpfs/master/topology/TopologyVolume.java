package dev.kelpfs.master.topology;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.plan.PlacementFit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A volume and its copies on connected servers, at least one. Guarded by the topology's lock, but for {@link #load}. */
final class TopologyVolume {
    /** A volume that was full stays closed for this long, so that it does not open and close with every heartbeat. */
    private static final long REOPEN_DELAY_NANOS = TimeUnit.SECONDS.toNanos(30);

    final VolumeId id;
    final VolumeLoad load = new VolumeLoad();
    /** In the order in which they were added. Immutable, because most volumes have one or two. */
    List<Replica> replicas = List.of();
    /** The result of the last evaluation. */
    Writability writability = new Writability.Blocked("not evaluated yet");
    /** What its layout has published of it; null while it is not writable. */
    @Nullable WritableVolume writableVolume;
    /** The published form has other servers than the volume, or they are more or less certain to be up. */
    boolean isOutdated;

    /** A repair may have to change its copies. Kept with the topology's list of such volumes. */
    boolean isRepairable;

    /** It is being vacuumed, and other volumes of its layout take the writes meanwhile. */
    boolean excludedFromAssignment;

    /** It is closed only because it was full a moment ago. Time alone opens it again. */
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

    /** The key of its layout, which is that of its first copy. */
    LayoutKey key() {
        return replicas.getFirst().key;
    }

    /** The lowest liveness of its servers. */
    NodeLiveness liveness() {
        NodeLiveness lowest = NodeLiveness.CONFIRMED;
        for (Replica replica : replicas) {
            if (replica.node.liveness.compareTo(lowest) > 0) lowest = replica.node.liveness;
        }
        return lowest;
    }

    List<NodeLocation> locations() {
        return replicas.size() == 1 ? replicas.getFirst().node.alone() : replicas.stream().map(replica -> replica.node.location).toList();
    }

    /** Why its copies contradict each other; empty if they do not. */
    String conflict() {
        LayoutKey first = key();
        for (Replica replica : replicas) {
            LayoutKey other = replica.key;
            if (!other.collection().equals(first.collection()) || !other.replication().equals(first.replication())
                    || !other.ttl().equals(first.ttl())) {
                return "volume " + id + " has " + other.describe() + " on " + replica.node.id + " but " + first.describe() + " on " + replicas.getFirst().node.id;
            }
        }
        return "";
    }

    /** Why it is not certain how many copies it should have; empty if it is. */
    String placementDoubt() {
        for (Replica replica : replicas) {
            if (replica.formerPlacement == null) continue;
            return "had replication " + replica.formerPlacement + " before " + replica.node.id + " reconnected with " + replica.key.replication() + "; its info file may have been lost. If the new setting is correct, remove surplus replicas" + " with volume.fix.replication -apply; otherwise restore the old one with" + " volume.configure.replication";
        }
        return "";
    }

    /** Why its copies are too few, too many or in conflict; empty if they are as they should be. */
    String defect(TopologySettings settings) {
        String conflict = conflict();
        if (!conflict.isEmpty()) return conflict;
        int expected = key().replication().copies();
        boolean enough = settings.replicationIsMinimum() ? replicas.size() >= expected : replicas.size() == expected;
        return enough ? "" : replicas.size() + " of " + expected + " replicas present";
    }

    /** Whether copies are missing, too many, in the wrong places, or contradict each other. No repair has anything to do otherwise. */
    boolean mayNeedRepair() {
        ReplicaPlacement wanted = key().replication();
        if (replicas.size() != wanted.copies()) return true;
        return replicas.size() > 1 && (!conflict().isEmpty() || !PlacementFit.fits(wanted, locations()));
    }

    /** Evaluates whether it may be written now. */
    Writability evaluateWritability(TopologySettings settings, long nowNanos) {
        isReopening = false;
        String defect = defect(settings);
        if (!defect.isEmpty()) return new Writability.Blocked(defect);
        if (excludedFromAssignment) return new Writability.Blocked("is being vacuumed");
        for (Replica replica : replicas) {
            Node node = replica.node;
            if (replica.readOnly) return new Writability.Blocked("read-only on " + node.id);
            if (replica.missingFromReport) return new Writability.Blocked("not reported by " + node.id);
            if (!replica.inRegistry) return new Writability.Blocked("not yet in the registry for " + node.id);
            if (!node.isAssignable()) {
                return new Writability.Blocked(node.silent ? node.id + " is silent" : node.id + ": " + node.unassignableReason);
            }
        }
        return evaluateSize(settings, nowNanos);
    }

    private Writability evaluateSize(TopologySettings settings, long nowNanos) {
        boolean full = load.estimateBytes() >= settings.sizeLimitBytes()
                || replicas.stream().anyMatch(replica -> replica.isFull(settings.sizeLimitBytes()));
        if (full) {
            if (!wasFull) fullSinceNanos = nowNanos;
            wasFull = true;
            return new Writability.Full("full");
        }
        isReopening = wasFull && nowNanos - fullSinceNanos < REOPEN_DELAY_NANOS;
        if (isReopening) return new Writability.Full("recently full");
        wasFull = false;
        return Writability.WRITABLE;
    }
}
