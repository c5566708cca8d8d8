package dev.kelpfs.shell.topology;

import dev.kelpfs.shell.client.MasterRpc;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.wire.master.VolumeListRequest;
import dev.kelpfs.wire.master.VolumeListResponse;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The cluster topology, or a filtered part of it.
 *
 * @param volumeSizeLimitMb size at which a volume stops accepting writes
 */
public record ClusterTopology(
        long volumeSizeLimitMb, List<DiskUsage> usage, List<DataCenterView> dataCenters, VolumeTotals sums) {
    public ClusterTopology {
        usage = List.copyOf(usage);
        dataCenters = List.copyOf(dataCenters);
    }

    /** Fetches the whole topology from the master. */
    public static ClusterTopology fetch(MasterRpc masters) throws ServerCallException {
        return of(response(masters), VolumeFilter.OFF);
    }

    /** Returns the master's raw response. */
    public static VolumeListResponse response(MasterRpc masters) throws ServerCallException {
        return masters.callLeader(
                "listing volumes",
                MasterRpc.SHORT_TIMEOUT,
                stub -> stub.volumeList(VolumeListRequest.getDefaultInstance()));
    }

    /** Returns the part of a response that matches a filter. Has no side effects. */
    public static ClusterTopology of(VolumeListResponse response, VolumeFilter filter) {
        List<DataCenterView> centers = response.getTopologyInfo().getDataCenterInfosList().stream()
                .filter(center -> filter.acceptsDataCenter(center.getId()))
                .map(center -> DataCenterView.of(center, filter))
                .filter(center -> filter.isOff() || !center.racks().isEmpty())
                .sorted(Comparator.comparing(DataCenterView::id))
                .toList();
        return new ClusterTopology(
                response.getVolumeSizeLimitMb(),
                DiskUsage.of(response.getTopologyInfo().getDiskInfosMap()),
                centers,
                VolumeTotals.of(centers.stream().map(DataCenterView::sums)));
    }

    /** Returns all volume servers. */
    public Stream<NodeView> nodes() {
        return dataCenters.stream().flatMap(center -> center.racks().stream()).flatMap(rack -> rack.nodes().stream());
    }

    /** Returns all replicas of all regular volumes. */
    public Stream<VolumeRow> volumes() {
        return nodes().flatMap(node -> node.disks().stream()).flatMap(disk -> disk.volumes().stream());
    }

    /**
     * Returns the total file count, counting replicated files once, or 0 if any server does not report a file count.
     */
    public long files() {
        Map<Long, Long> byVolume = new HashMap<>();
        volumes()
                .forEach(volume ->
                        byVolume.merge(volume.id(), Math.max(0, volume.fileCount() - volume.deleteCount()), Math::max));
        if (ecVolumes().anyMatch(volume -> volume.fileCount() == 0)) return 0;
        ecVolumes()
                .forEach(volume ->
                        byVolume.merge(volume.id(), Math.max(0, volume.fileCount() - volume.deleteCount()), Math::max));
        return byVolume.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns all erasure-coded volumes, with one row per disk. */
    public Stream<EcRow> ecVolumes() {
        return nodes().flatMap(node -> node.disks().stream()).flatMap(disk -> disk.ecVolumes().stream());
    }
}
