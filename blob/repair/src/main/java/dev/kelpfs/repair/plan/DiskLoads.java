package dev.kelpfs.repair.plan;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.repair.cluster.StorageServer;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Tracks slot usage for one disk type as moves are planned. Not thread-safe. */
final class DiskLoads {
    private final DiskType type;
    /** Used slots by server id. */
    private final Map<String, Long> used = new HashMap<>();
    /** Servers with this disk type, ordered by their usage after adding one volume, lowest first. */
    final TargetServers targets;

    DiskLoads(DiskType type, Collection<StorageServer> servers) {
        this.type = type;
        servers.forEach(server -> used.put(server.id(), server.slots(type).used()));
        this.targets = new TargetServers(
                servers.stream().filter(server -> server.slots(type).max() > 0).toList(),
                Comparator.comparingDouble((StorageServer server) -> usage(server, 1))
                        .thenComparing(StorageServer::id));
    }

    void move(StorageServer from, StorageServer to) {
        targets.change(from, () -> used.merge(from.id(), -1L, Long::sum));
        add(to);
    }

    void add(StorageServer server) {
        targets.change(server, () -> used.merge(server.id(), 1L, Long::sum));
    }

    boolean hasFreeSlot(StorageServer server) {
        return Objects.requireNonNull(used.get(server.id()))
                < server.slots(type).max();
    }

    /** Returns the fraction of slots that would be in use after adding {@code more} volumes. */
    double usage(StorageServer server, int more) {
        return (double) (Objects.requireNonNull(used.get(server.id())) + more)
                / server.slots(type).max();
    }
}
