package dev.kelpfs.shell.volume;

import dev.kelpfs.repair.cluster.DiskShards;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.shell.command.KnownCollections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Selects the volumes to list. Immutable.
 *
 * @param collections wildcard pattern with {@code *} and {@code ?}; empty for all collections; {@code _default} for the
 *     unnamed collection
 * @param volumeId the volume to select; 0 for all volumes
 * @param readOnly select only regular volumes that are read-only
 * @param writable select only regular volumes that are writable and below the size limit
 * @param sizeLimitBytes the volume size limit
 * @param dataCenter the data center to select; empty for all, and likewise for {@code rack} and {@code dataNode}
 */
record VolumeFilter(
        String collections,
        long volumeId,
        boolean readOnly,
        boolean writable,
        long sizeLimitBytes,
        String dataCenter,
        String rack,
        String dataNode) {
    /** Selects everything, including servers without volumes. */
    static final VolumeFilter OFF = new VolumeFilter("", 0, false, false, Long.MAX_VALUE, "", "", "");

    /** Returns whether the filter selects everything. */
    boolean isOff() {
        return collections.isEmpty()
                && volumeId == 0
                && !readOnly
                && !writable
                && dataCenter.isEmpty()
                && rack.isEmpty()
                && dataNode.isEmpty();
    }

    boolean accepts(VolumeReplica replica) {
        if (readOnly && !replica.readOnly()) return false;
        if (writable && (replica.readOnly() || replica.bytes() >= sizeLimitBytes)) return false;
        return accepts(replica.info().getCollection(), replica.volume().value());
    }

    boolean accepts(DiskShards shards) {
        return !readOnly
                && !writable
                && accepts(shards.info().getCollection(), shards.volume().value());
    }

    private boolean accepts(String collection, long id) {
        if (volumeId != 0 && volumeId != id) return false;
        return KnownCollections.matches(collections, collection);
    }

    boolean accepts(StorageServer server) {
        return (dataCenter.isEmpty() || dataCenter.equals(server.dataCenter()))
                && (rack.isEmpty() || rack.equals(server.rack()))
                && (dataNode.isEmpty() || server.isNamed(dataNode));
    }

    /** Warns about names that do not exist, so that a typo is not mistaken for an empty result. */
    List<String> warnings(List<StorageServer> servers) {
        if (servers.isEmpty()) return List.of();
        return Stream.of(
                        unknown("data center", dataCenter, servers, StorageServer::dataCenter),
                        unknown("rack", rack, servers, StorageServer::rack),
                        unknown(
                                "volume server",
                                servers.stream().anyMatch(server -> server.isNamed(dataNode)) ? "" : dataNode,
                                servers,
                                StorageServer::id))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> unknown(
            String kind, String name, List<StorageServer> servers, Function<StorageServer, String> nameOf) {
        List<String> known = servers.stream().map(nameOf).distinct().sorted().toList();
        return name.isEmpty() || known.contains(name)
                ? Optional.empty()
                : Optional.of("warning: " + kind + " " + name + " not found; available: " + String.join(", ", known));
    }
}
