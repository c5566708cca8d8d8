package dev.kelpfs.shell.volume;

import dev.kelpfs.shell.topology.ClusterTopology;
import dev.kelpfs.shell.topology.DataCenterView;
import dev.kelpfs.shell.topology.DiskUsage;
import dev.kelpfs.shell.topology.DiskView;
import dev.kelpfs.shell.topology.NodeView;
import dev.kelpfs.shell.topology.RackView;
import dev.kelpfs.shell.topology.VolumeTotals;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Renders the {@code volume.list} tree, which scripts parse line by line. Has no side effects. Source:
 * docs/protocol/shell.md, volume.list.
 */
final class TopologyText {
    /** Depth that includes every level. */
    static final int ALL = 5;

    private static final int CENTER = 1;
    private static final int RACK = 2;
    private static final int NODE = 3;
    private static final int DISK = 4;

    private final StringBuilder text = new StringBuilder();
    private final int depth;

    private TopologyText(int depth) {
        this.depth = depth;
    }

    /**
     * Renders a topology.
     *
     * @param depth 0 for only the top level, up to {@link #ALL} for individual volumes
     */
    static String of(ClusterTopology topology, int depth) {
        TopologyText text = new TopologyText(depth);
        text.topology(topology);
        return text.text.toString();
    }

    /** Returns the top-level topology line. */
    static String header(ClusterTopology topology) {
        return "Topology volumeSizeLimit:" + topology.volumeSizeLimitMb() + " MB" + usage(topology.usage());
    }

    private static String usage(List<DiskUsage> disks) {
        return disks.stream().map(disk -> " " + disk).collect(Collectors.joining());
    }

    private void topology(ClusterTopology topology) {
        line(0, header(topology));
        topology.dataCenters().forEach(this::center);
        VolumeTotals sums = topology.sums();
        text.append("total size:").append(sums.size()).append(" file_count:").append(sums.fileCount());
        if (sums.deletedFileCount() > 0) {
            text.append(" deleted_file:")
                    .append(sums.deletedFileCount())
                    .append(" deleted_bytes:")
                    .append(sums.deletedBytes());
        }
        text.append('\n');
    }

    private void center(DataCenterView center) {
        line(CENTER, "DataCenter " + center.id() + usage(center.usage()));
        center.racks().forEach(this::rack);
        line(CENTER, "DataCenter " + center.id() + " " + center.sums());
    }

    private void rack(RackView rack) {
        line(RACK, "Rack " + rack.id() + usage(rack.usage()));
        rack.nodes().forEach(this::node);
        line(RACK, "Rack " + rack.id() + " " + rack.sums());
    }

    private void node(NodeView node) {
        line(NODE, "DataNode " + node.id() + usage(node.usage()));
        node.disks().forEach(this::disk);
        line(NODE, "DataNode " + node.id() + " " + node.sums());
    }

    private void disk(DiskView disk) {
        line(DISK, "Disk " + disk.usage() + " id:" + disk.id());
        disk.volumes().forEach(volume -> line(ALL, volume.toString()));
        disk.ecVolumes().forEach(volume -> line(ALL, volume.toString()));
        line(DISK, "Disk " + disk.type() + " " + disk.sums());
    }

    private void line(int level, String line) {
        if (level <= depth) text.repeat("  ", level).append(line).append('\n');
    }
}
