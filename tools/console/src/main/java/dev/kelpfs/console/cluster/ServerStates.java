package dev.kelpfs.console.cluster;

import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.ServerRpc;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.wire.volume.DiskStatus;
import dev.kelpfs.wire.volume.VolumeServerStatusResponse;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Status reported by the volume servers: disks, version and mode. Thread-safe. */
public final class ServerStates {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    /** Low bits of the free space to ignore, since it varies slightly between two reports of the same disk. */
    private static final int FREE_BITS = 28;

    private final ServerRpc volumeServers;
    private volatile Map<String, VolumeServerStatusResponse> byNode = Map.of();

    /** File system usage, in bytes. */
    public record Space(long used, long free) {
        public long all() {
            return used + free;
        }
    }

    ServerStates(ServerRpc volumeServers) {
        this.volumeServers = volumeServers;
    }

    /** Queries all servers concurrently. Unresponsive servers are omitted until they respond. */
    void refresh(List<StorageServer> nodes) {
        Map<String, VolumeServerStatusResponse> responses = new ConcurrentHashMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (StorageServer node : nodes) threads.execute(() -> refresh(node.id(), node.address(), responses));
        }
        byNode = Map.copyOf(responses);
    }

    private void refresh(String node, ServerAddress server, Map<String, VolumeServerStatusResponse> responses) {
        try {
            responses.put(node, volumeServers.status("disk status request", server, TIMEOUT));
        } catch (ServerCallException e) {
            // It is included again once it responds.
        }
    }

    /**
     * Returns a server's status, or empty if it has not responded.
     *
     * @param node the server id
     */
    Optional<VolumeServerStatusResponse> of(String node) {
        return Optional.ofNullable(byNode.get(node));
    }

    /** Returns the total space of all servers, or empty if none has responded. */
    Optional<Space> space() {
        Set<DiskStatus> disks = new HashSet<>();
        byNode.forEach((node, state) -> disks.addAll(disks(node, state.getDiskStatusesList())));
        return disks.isEmpty() ? Optional.empty() : Optional.of(sum(disks));
    }

    /** Returns the space of one server, or empty if it has not responded. */
    Optional<Space> space(String node) {
        return of(node).map(state -> sum(disks(node, state.getDiskStatusesList())))
                .filter(space -> space.all() > 0);
    }

    /** Deduplicates disks: servers or directories on the same file system count as one disk. */
    private static Set<DiskStatus> disks(String node, List<DiskStatus> directories) {
        Set<DiskStatus> disks = new HashSet<>();
        String host = node.replaceFirst(":[0-9]+$", "");
        for (DiskStatus disk : directories) {
            disks.add(DiskStatus.newBuilder()
                    .setAll(disk.getAll())
                    .setDir(host)
                    .setDiskType(disk.getDiskType())
                    .setFree(disk.getFree() >> FREE_BITS)
                    .build());
        }
        return disks;
    }

    private static Space sum(Collection<DiskStatus> disks) {
        long all = disks.stream().mapToLong(DiskStatus::getAll).sum();
        long free =
                disks.stream().mapToLong(disk -> disk.getFree() << FREE_BITS).sum();
        return new Space(all - free, free);
    }
}
