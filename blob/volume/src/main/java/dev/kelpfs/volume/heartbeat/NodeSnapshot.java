package dev.kelpfs.volume.heartbeat;

import dev.kelpfs.wire.digest.ReportHash;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.VolumeEcShardInformationMessage;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.master.VolumeShortInformationMessage;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A point-in-time snapshot of this server's state, as protocol messages.
 *
 * @param head a full heartbeat without volumes: identity, disks, directories and highest key
 * @param volumes all volumes to report, with unique ids
 * @param notReported volumes that the master may expect here but that are not served; entries with a version were
 *     deleted, and entries without a version still have files on disk
 * @param shards erasure-coded shards, by volume and disk
 */
public record NodeSnapshot(
        Heartbeat head,
        List<ReportedVolume> volumes,
        List<VolumeShortInformationMessage> notReported,
        List<VolumeEcShardInformationMessage> shards) {
    public NodeSnapshot {
        volumes = List.copyOf(volumes);
        notReported = List.copyOf(notReported);
        shards = List.copyOf(shards);
    }

    /** Creates a snapshot without shards. */
    public NodeSnapshot(Heartbeat head, List<ReportedVolume> volumes, List<VolumeShortInformationMessage> notReported) {
        this(head, volumes, notReported, List.of());
    }

    /** Returns the ids of volumes that have files on disk but are not served. */
    Set<Integer> unserved() {
        return notReported.stream()
                .filter(volume -> volume.getVersion() == 0)
                .map(VolumeShortInformationMessage::getId)
                .collect(Collectors.toSet());
    }

    /** Returns the digest of all volumes, or 0 if there are none. */
    long digest() {
        long digest = 0;
        for (ReportedVolume volume : volumes) digest ^= volume.hash();
        return digest;
    }

    /**
     * A volume to report.
     *
     * @param hash the hash of the message
     */
    public record ReportedVolume(VolumeInformationMessage message, long hash) {
        static ReportedVolume of(VolumeInformationMessage message) {
            return new ReportedVolume(message, ReportHash.of(message));
        }

        int id() {
            return message.getId();
        }
    }
}
