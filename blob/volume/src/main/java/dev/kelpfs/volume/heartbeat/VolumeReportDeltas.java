package dev.kelpfs.volume.heartbeat;

import dev.kelpfs.volume.heartbeat.NodeSnapshot.ReportedVolume;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.master.VolumeShortInformationMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tracks the volumes reported on one heartbeat stream, and builds the next message as a delta. Immutable; a new stream
 * starts with {@link #START}.
 *
 * <p>Source: docs/protocol/master.md, Heartbeats, Volume digest.
 *
 * @param changesOnly whether the master compares digests, so that heartbeats contain only changed volumes
 * @param fullReportNext whether the next heartbeat lists all volumes regardless
 * @param reportedHashes the hash of each volume as of its last full report
 * @param announced all volumes reported to the master, in full or short form
 */
record VolumeReportDeltas(
        boolean changesOnly,
        boolean fullReportNext,
        Map<Integer, Long> reportedHashes,
        Map<Integer, VolumeInformationMessage> announced) {
    static final VolumeReportDeltas START = new VolumeReportDeltas(false, true, Map.of(), Map.of());

    /** The message to send and the resulting state. */
    record Step(Heartbeat message, VolumeReportDeltas next) {}

    /** Like {@link Step}, but there may be nothing to report. */
    record Delta(Optional<Heartbeat> message, VolumeReportDeltas next) {}

    VolumeReportDeltas withChangesOnly() {
        return new VolumeReportDeltas(true, fullReportNext, reportedHashes, announced);
    }

    VolumeReportDeltas withFullReport() {
        return new VolumeReportDeltas(changesOnly, true, reportedHashes, announced);
    }

    /** Builds the periodic heartbeat. */
    Step beat(NodeSnapshot now) {
        Heartbeat.Builder message = now.head().toBuilder().setVolumeDigest(now.digest());
        Map<Integer, Long> hashes = new HashMap<>();
        for (ReportedVolume volume : now.volumes()) hashes.put(volume.id(), volume.hash());
        if (changesOnly && !fullReportNext) {
            for (ReportedVolume volume : now.volumes()) {
                Long before = reportedHashes.get(volume.id());
                if (before == null || before != volume.hash()) message.addChangedVolumes(volume.message());
            }
            removed(now).forEach(message::addDeletedVolumes);
        } else {
            for (ReportedVolume volume : now.volumes()) message.addVolumes(volume.message());
            message.setHasNoVolumes(now.volumes().isEmpty());
            // Unserved and deleted volumes are reported once per stream. All masters ignore deletions of unknown
            // volumes, and Kelp masters never reassign an id that they have seen in any message.
            message.addAllDeletedVolumes(announced.isEmpty() ? now.notReported() : removed(now));
        }
        return new Step(message.build(), new VolumeReportDeltas(changesOnly, false, Map.copyOf(hashes), byId(now)));
    }

    /** Builds the message sent between periodic heartbeats for volumes added or removed since the last message. */
    Delta delta(NodeIdentity node, NodeSnapshot now) {
        List<VolumeShortInformationMessage> added = new ArrayList<>();
        for (ReportedVolume volume : now.volumes()) {
            if (!announced.containsKey(volume.id())) added.add(toShortMessage(volume.message()));
        }
        List<VolumeShortInformationMessage> removedVolumes = removed(now);
        if (added.isEmpty() && removedVolumes.isEmpty()) return new Delta(Optional.empty(), this);
        Heartbeat message = node.deltaBuilder()
                .addAllNewVolumes(added)
                .addAllDeletedVolumes(removedVolumes)
                .build();
        Map<Integer, VolumeInformationMessage> known = byId(now);
        Map<Integer, Long> hashes = new HashMap<>(reportedHashes);
        hashes.keySet().retainAll(known.keySet());
        return new Delta(
                Optional.of(message), new VolumeReportDeltas(changesOnly, fullReportNext, Map.copyOf(hashes), known));
    }

    /**
     * Returns the volumes removed since the last message. Kelp masters treat an entry without a version as present on
     * disk but not served.
     */
    private List<VolumeShortInformationMessage> removed(NodeSnapshot now) {
        Map<Integer, VolumeInformationMessage> removedVolumes = new HashMap<>(announced);
        now.volumes().forEach(volume -> removedVolumes.remove(volume.id()));
        if (removedVolumes.isEmpty()) return List.of();
        Set<Integer> unserved = now.unserved();
        return removedVolumes.values().stream()
                .map(VolumeReportDeltas::toShortMessage)
                .map(volume -> unserved.contains(volume.getId())
                        ? volume.toBuilder().clearVersion().build()
                        : volume)
                .toList();
    }

    private static Map<Integer, VolumeInformationMessage> byId(NodeSnapshot now) {
        Map<Integer, VolumeInformationMessage> byId = new HashMap<>();
        now.volumes().forEach(volume -> byId.put(volume.id(), volume.message()));
        return Map.copyOf(byId);
    }

    private static VolumeShortInformationMessage toShortMessage(VolumeInformationMessage volume) {
        return VolumeShortInformationMessage.newBuilder()
                .setId(volume.getId())
                .setCollection(volume.getCollection())
                .setReplicaPlacement(volume.getReplicaPlacement())
                .setVersion(volume.getVersion())
                .setTtl(volume.getTtl())
                .setDiskType(volume.getDiskType())
                .setDiskId(volume.getDiskId())
                .build();
    }
}
