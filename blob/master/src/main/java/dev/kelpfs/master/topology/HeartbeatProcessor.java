package dev.kelpfs.master.topology;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.digest.ReportHash;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.VolumeEcShardInformationMessage;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.master.VolumeShortInformationMessage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies heartbeats to the topology in the same order as SeaweedFS: server, disks, state, new and deleted volumes,
 * changed volumes, full volume lists, EC shards, digest. Guarded by the same lock as {@link Topology}. Source:
 * docs/protocol/master.md, Heartbeats.
 */
final class HeartbeatProcessor {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatProcessor.class);

    private static final String DEFAULT_DATA_CENTER = "DefaultDataCenter";
    private static final String DEFAULT_RACK = "DefaultRack";
    /**
     * Grace period before a new volume must appear in its server's full list, which may have been built just before the
     * volume was created.
     */
    private static final long NEW_VOLUME_GRACE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Minimum age of an established stream. A younger stream may just be delayed traffic from a dead connection. */
    private static final long ESTABLISHED_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * Largest reported file key that advances the key counter. Skipping past a larger key would nearly exhaust the key
     * space.
     */
    static final long MAX_COUNTED_KEY = Long.MAX_VALUE - (1L << 40);

    private final Topology topology;

    HeartbeatProcessor(Topology topology) {
        this.topology = topology;
    }

    HeartbeatOutcome process(HeartbeatSession stream, Heartbeat heartbeat, long nowNanos, TopologyEffects effects) {
        if (stream.ended) return new HeartbeatOutcome.Ignored();
        Node node = stream.node;
        if (isShutdown(heartbeat)) {
            if (node == null) return new HeartbeatOutcome.Ignored();
            topology.removeNode(node, "shutting down", effects);
            return new HeartbeatOutcome.ServerStopping();
        }
        if (node != null) return apply(node, heartbeat, false, nowNanos, effects);
        if (heartbeat.getIp().isEmpty()) return new HeartbeatOutcome.Ignored();
        return connect(stream, heartbeat, nowNanos, effects);
    }

    private static boolean isShutdown(Heartbeat heartbeat) {
        return heartbeat.getHasNoVolumes()
                && heartbeat.getLocationUuidsCount() == 0
                && heartbeat.getMaxVolumeCountsCount() == 0;
    }

    private HeartbeatOutcome connect(
            HeartbeatSession stream, Heartbeat heartbeat, long nowNanos, TopologyEffects effects) {
        if (!isFullVolumeReport(heartbeat)) {
            return new HeartbeatOutcome.Rejected(
                    "the first heartbeat on a stream must list all volumes or report that there are none");
        }
        NodeLocation location;
        String id = heartbeat.getId().strip();
        try {
            int grpcPort = heartbeat.getGrpcPort() == 0
                    ? heartbeat.getPort() + ServerAddress.GRPC_PORT_OFFSET
                    : heartbeat.getGrpcPort();
            String url = new ServerAddress(heartbeat.getIp(), heartbeat.getPort(), grpcPort).http();
            if (id.isEmpty()) id = url;
            location = new NodeLocation(
                    id,
                    url,
                    orDefault(heartbeat.getPublicUrl(), url),
                    grpcPort,
                    orDefault(heartbeat.getDataCenter(), DEFAULT_DATA_CENTER),
                    orDefault(heartbeat.getRack(), DEFAULT_RACK));
        } catch (IllegalArgumentException e) {
            return new HeartbeatOutcome.Rejected("invalid address in heartbeat: " + e.getMessage());
        }
        Optional<HeartbeatOutcome> duplicate = duplicate(id, location, heartbeat.getLocationUuidsList());
        if (duplicate.isPresent()) return duplicate.get();
        Node node = topology.connectNode(id, location, heartbeat.getIp(), stream, nowNanos, effects);
        return apply(node, heartbeat, true, nowNanos, effects);
    }

    private Optional<HeartbeatOutcome> duplicate(String id, NodeLocation location, List<String> directoryIds) {
        for (Node other : topology.nodes()) {
            if (other.id.equals(id) || other.location.url().equals(location.url())) continue;
            // The unconfirmed node may be this same server under its old address.
            if (other.liveness != NodeLiveness.CONFIRMED) continue;
            List<String> shared =
                    directoryIds.stream().filter(other.directoryIds::contains).toList();
            if (!shared.isEmpty()) return Optional.of(new HeartbeatOutcome.DuplicateDirectories(shared, other.id));
        }
        return Optional.empty();
    }

    private HeartbeatOutcome apply(
            Node node, Heartbeat heartbeat, boolean isFirst, long nowNanos, TopologyEffects effects) {
        topology.heartbeatReceived(node, nowNanos, effects);
        if (isFirst) node.stream.startedNanos = nowNanos;
        else if (!node.stream.isEstablished && nowNanos - node.stream.startedNanos >= ESTABLISHED_NANOS)
            markEstablished(node, effects);
        if (node.disks.update(heartbeat)) Suspicions.reprioritize(topology, node, effects);
        if (heartbeat.getLocationUuidsCount() > 0 && !node.directoryIds.equals(heartbeat.getLocationUuidsList())) {
            node.directoryIds = List.copyOf(heartbeat.getLocationUuidsList());
            effects.registryDiffers(node.id);
        }
        if (heartbeat.hasState()) node.inMaintenance = heartbeat.getState().getMaintenance();
        // Re-check the file keys on reconnect, since an operator may have deleted the file with the oversized key.
        if (isFirst) node.unassignableReason = "";
        checkFileKeys(node, heartbeat);
        // Reset the set: a Kelp server's first heartbeat lists all of its unserved volumes.
        if (isFirst && node.stream.isKelp) node.unserved.clear();
        boolean hasDuplicates = applyVolumes(node, heartbeat, nowNanos, effects);
        applyEcShards(node, heartbeat, effects);
        if (isRegularHeartbeat(heartbeat)) topology.releasePendingBytes(node, nowNanos);
        boolean differs = heartbeat.hasVolumeDigest() && (hasDuplicates || heartbeat.getVolumeDigest() != node.digest);
        return new HeartbeatOutcome.Accepted(isFirst, differs && !isFullVolumeReport(heartbeat));
    }

    /** Marks the stream as established and removes the replicas that were missing from the server's volume reports. */
    private void markEstablished(Node node, TopologyEffects effects) {
        node.stream.isEstablished = true;
        for (Replica replica : List.copyOf(node.replicas.values())) {
            if (replica.missingFromReport) topology.removeReplica(replica, effects);
        }
        effects.registryDiffers(node.id);
    }

    /**
     * Stops assigning files to a server that holds keys above {@link #MAX_COUNTED_KEY}. Its volumes remain readable.
     */
    private void checkFileKeys(Node node, Heartbeat heartbeat) {
        boolean countable = heartbeat.getMaxFileKey() >= 0 && heartbeat.getMaxFileKey() <= MAX_COUNTED_KEY;
        if (countable || !node.unassignableReason.isEmpty()) return;
        node.unassignableReason =
                "holds file key " + Long.toUnsignedString(heartbeat.getMaxFileKey()) + ", which is near or above 2^63";
        LOG.warn(
                "Stopped assigning files to {}: {}. Find the volume and delete the file, then restart the server",
                node.id,
                node.unassignableReason);
        node.replicas.values().forEach(replica -> topology.markChanged(replica.volume));
    }

    /**
     * Applies the heartbeat's volume changes.
     *
     * @return true if a volume id was reported twice
     */
    private boolean applyVolumes(Node node, Heartbeat heartbeat, long nowNanos, TopologyEffects effects) {
        Set<Integer> newIds = new HashSet<>();
        for (VolumeShortInformationMessage added : heartbeat.getNewVolumesList()) {
            newIds.add(added.getId());
            VolumeInformationMessage info = toVolumeInformation(added);
            Replica known = node.replicas.get(added.getId());
            // Short volume messages carry no sizes, so do not overwrite an already reported replica.
            if (known == null || !known.reported || known.diskId() != added.getDiskId())
                report(node, info, nowNanos, effects);
        }
        for (VolumeShortInformationMessage deleted : heartbeat.getDeletedVolumesList()) {
            if (newIds.contains(deleted.getId())) continue;
            Replica known = node.replicas.get(deleted.getId());
            if (known != null) topology.removeReplica(known, effects);
            if (isUnserved(node, deleted)) node.unserved.add(deleted.getId());
            else markDeleted(node, deleted.getId());
            effects.registryDiffers(node.id);
        }
        for (VolumeInformationMessage changed : heartbeat.getChangedVolumesList())
            report(node, changed, nowNanos, effects);
        return isFullVolumeReport(heartbeat) && applyFullList(node, heartbeat, nowNanos, effects);
    }

    private boolean applyFullList(Node node, Heartbeat heartbeat, long nowNanos, TopologyEffects effects) {
        Set<Integer> listed = new HashSet<>();
        boolean duplicate = false;
        for (VolumeInformationMessage info : heartbeat.getVolumesList()) {
            duplicate |= !listed.add(info.getId());
            report(node, info, nowNanos, effects);
        }
        for (Replica replica : List.copyOf(node.replicas.values())) {
            boolean mayBeTooNew = !replica.reported && nowNanos - replica.createdNanos < NEW_VOLUME_GRACE_NANOS;
            if (listed.contains(replica.id()) || mayBeTooNew) continue;
            if (node.stream.isEstablished) topology.removeReplica(replica, effects);
            else markMissing(node, replica);
        }
        return duplicate;
    }

    /**
     * Returns whether a "deleted" entry really denotes a volume that is on disk but not served. Kelp servers signal
     * this with version 0.
     */
    private static boolean isUnserved(Node node, VolumeShortInformationMessage volume) {
        return node.stream.isKelp && volume.getVersion() == 0;
    }

    private void markDeleted(Node node, int volumeId) {
        node.unserved.remove(volumeId);
        topology.deletions.add(node.id, volumeId);
    }

    private void markMissing(Node node, Replica replica) {
        replica.missingFromReport = true;
        node.digest ^= replica.hash;
        replica.hash = 0;
        topology.markChanged(replica.volume);
    }

    private void report(Node node, VolumeInformationMessage info, long nowNanos, TopologyEffects effects) {
        Replica replica;
        try {
            replica = topology.putReplica(node, info, effects);
        } catch (IllegalArgumentException e) {
            LOG.warn("Ignoring volume {} on {}: {}", Integer.toUnsignedString(info.getId()), node.id, e.getMessage());
            return;
        }
        node.unserved.remove(info.getId());
        topology.deletions.revoke(node.id, info.getId());
        node.digest ^= replica.hash;
        replica.hash = ReportHash.of(info);
        node.digest ^= replica.hash;
        if (!replica.reported) replica.reportedAtConnect = !node.stream.isEstablished;
        replica.reported = true;
        replica.missingFromReport = false;
        if (!info.getReadOnly()) replica.volume.load.report(info.getSize(), info.getCompactRevision(), nowNanos);
    }

    private void applyEcShards(Node node, Heartbeat heartbeat, TopologyEffects effects) {
        boolean complete = heartbeat.getEcShardsCount() > 0 || heartbeat.getHasNoEcShards();
        if (!complete && heartbeat.getNewEcShardsCount() == 0 && heartbeat.getDeletedEcShardsCount() == 0) return;
        if (complete && !node.stream.hasReportedShards) {
            node.stream.hasReportedShards = true;
            effects.registryDiffers(node.id);
        }
        heartbeat
                .getDeletedEcShardsList()
                .forEach(shards -> topology.deletions.addShards(node.id, shards.getId(), shards.getEcIndexBits()));
        Stream.concat(heartbeat.getNewEcShardsList().stream(), heartbeat.getEcShardsList().stream())
                .forEach(shards -> topology.deletions.revokeShards(node.id, shards.getId(), shards.getEcIndexBits()));
        topology.changeShards(
                node,
                shards -> {
                    usable(node, heartbeat.getNewEcShardsList()).forEach(shards::add);
                    heartbeat.getDeletedEcShardsList().forEach(shards::remove);
                    if (complete) shards.set(usable(node, heartbeat.getEcShardsList()));
                },
                effects);
    }

    private static List<VolumeEcShardInformationMessage> usable(
            Node node, List<VolumeEcShardInformationMessage> listed) {
        List<VolumeEcShardInformationMessage> usable = new ArrayList<>();
        for (VolumeEcShardInformationMessage shards : listed) {
            try {
                new CollectionName(shards.getCollection());
                if (shards.getEcIndexBits() != 0) usable.add(shards);
            } catch (IllegalArgumentException e) {
                LOG.warn(
                        "Ignoring erasure-coded volume {} on {}: {}",
                        Integer.toUnsignedString(shards.getId()),
                        node.id,
                        e.getMessage());
            }
        }
        return usable;
    }

    private static boolean isFullVolumeReport(Heartbeat heartbeat) {
        return heartbeat.getVolumesCount() > 0 || heartbeat.getHasNoVolumes();
    }

    /** Returns whether this is a periodic heartbeat, which describes all disks, rather than an incremental update. */
    private static boolean isRegularHeartbeat(Heartbeat heartbeat) {
        return heartbeat.getMaxVolumeCountsCount() > 0;
    }

    private static VolumeInformationMessage toVolumeInformation(VolumeShortInformationMessage info) {
        return VolumeInformationMessage.newBuilder()
                .setId(info.getId())
                .setCollection(info.getCollection())
                .setReplicaPlacement(info.getReplicaPlacement())
                .setVersion(info.getVersion())
                .setTtl(info.getTtl())
                .setDiskType(info.getDiskType())
                .setDiskId(info.getDiskId())
                .build();
    }

    private static String orDefault(String text, String other) {
        return text.isEmpty() ? other : text;
    }
}
