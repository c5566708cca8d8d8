package dev.kelpfs.shell.topology;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.master.DataNodeInfo;
import java.util.List;
import java.util.Optional;

/**
 * A volume server.
 *
 * @param address {@code host:port}, followed by a dot and the gRPC port if that is not the HTTP port plus 10000
 */
public record NodeView(String id, String address, List<DiskUsage> usage, List<DiskView> disks, VolumeTotals sums) {
    public NodeView {
        usage = List.copyOf(usage);
        disks = List.copyOf(disks);
    }

    static NodeView of(DataNodeInfo node, VolumeFilter filter) {
        List<DiskView> disks = DiskView.of(node, filter).stream()
                .filter(disk -> filter.isOff() || !disk.isEmpty())
                .toList();
        String text = node.getAddress().isEmpty() ? node.getId() : node.getAddress();
        return new NodeView(
                node.getId(),
                address(text, node.getGrpcPort()),
                DiskUsage.of(node.getDiskInfosMap()),
                disks,
                VolumeTotals.of(disks.stream().map(DiskView::sums)));
    }

    private static String address(String text, int grpcPort) {
        try {
            return ServerAddress.parse(text, grpcPort).toString();
        } catch (IllegalArgumentException e) {
            return text;
        }
    }

    /** Returns whether the name matches this server's id or address; the gRPC port is optional. */
    public boolean isNamed(String name) {
        return name.equals(id)
                || parsed(name)
                        .filter(candidate ->
                                server().filter(candidate::isSameServer).isPresent())
                        .isPresent();
    }

    /** Returns the server's address, or empty if the master reported an invalid address. */
    public Optional<ServerAddress> server() {
        return parsed(address);
    }

    private static Optional<ServerAddress> parsed(String text) {
        try {
            return Optional.of(ServerAddress.parse(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
