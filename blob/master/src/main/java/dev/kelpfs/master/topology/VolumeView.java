package dev.kelpfs.master.topology;

import dev.kelpfs.core.VolumeId;
import java.util.Comparator;
import java.util.List;

/**
 * A snapshot of a volume, for maintenance tasks.
 *
 * @param locations one per replica on a connected server, in insertion order
 * @param deletedBytes the maximum deleted bytes across replicas
 * @param deletedFiles the maximum deleted file count across replicas
 * @param readOnly true if any replica is read-only
 * @param defect describes missing, surplus or conflicting replicas; empty if the volume is healthy
 */
public record VolumeView(
        VolumeId id,
        LayoutKey key,
        List<NodeLocation> locations,
        long deletedBytes,
        long deletedFiles,
        boolean readOnly,
        String defect) {
    public VolumeView {
        locations = List.copyOf(locations);
    }

    static List<VolumeView> of(Topology topology, VolumeFilter filter) {
        return topology.volumes().stream()
                .filter(volume -> filter.admits(volume.key().collection().text(), volume.id.bits()))
                .map(volume -> of(volume, topology.settings))
                .sorted(Comparator.comparing(VolumeView::id))
                .toList();
    }

    static VolumeView of(TopologyVolume volume, TopologySettings settings) {
        long deletedBytes = 0;
        long deletedFiles = 0;
        boolean readOnly = false;
        for (Replica replica : volume.replicas) {
            deletedBytes = Math.max(deletedBytes, replica.deletedBytes);
            deletedFiles = Math.max(deletedFiles, replica.deletedFiles);
            readOnly |= replica.readOnly;
        }
        return new VolumeView(
                volume.id,
                volume.key(),
                volume.locations(),
                deletedBytes,
                deletedFiles,
                readOnly,
                volume.defect(settings));
    }
}
