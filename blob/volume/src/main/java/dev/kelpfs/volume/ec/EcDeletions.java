package dev.kelpfs.volume.ec;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.ec.EcVolume;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deletes files from erasure-coded volumes. The deletion is sent to every shard holder and acknowledged once at least
 * one other server has recorded it durably. Servers that were down fetch missed deletions later ({@link JournalSync}).
 * While the volume also has regular replicas, all of them must apply the deletion too.
 * Thread-safe; methods block.
 */
final class EcDeletions {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final ShardCalls calls;
    private final ShardLocations locations;
    private final LocalCopies local;
    private final ReplicaLookup replicas;
    private final Supplier<String> self;

    /**
     * True for volumes that a master has confirmed to have no regular replicas. A decode invalidates the entry on every
     * shard holder once its replicas exist, and then copies the journals to them.
     */
    private final Map<VolumeId, AtomicBoolean> sealed = new ConcurrentHashMap<>();

    EcDeletions(
            ShardCalls calls,
            ShardLocations locations,
            LocalCopies local,
            ReplicaLookup replicas,
            Supplier<String> self) {
        this.calls = calls;
        this.locations = locations;
        this.local = local;
        this.replicas = replicas;
        this.self = self;
    }

    /**
     * Deletes files.
     *
     * @throws IOException if too few servers recorded the deletion; safe to retry
     */
    void delete(EcVolume volume, long... keys) throws IOException {
        VolumeId id = volume.id();
        local.delete(id, keys);
        // Look up the other servers after the local deletion, bypassing the cache: a server that joins after this
        // lookup will find the deletion in the journal.
        Set<ServerAddress> plain = others(plainReplicas(id).stream());
        Set<ServerAddress> others = others(Stream.concat(
                plain.stream(), locations.holdersNow(id).values().stream().flatMap(List::stream)));
        if (others.isEmpty()) return;
        try (ParallelCalls<ServerAddress> deletions = new ParallelCalls<>()) {
            for (ServerAddress server : others) {
                deletions.start(() -> {
                    calls.delete(server, volume, keys, TIMEOUT);
                    return server;
                });
            }
            deletions.awaitAll(TIMEOUT);
            if (deletions.responses().isEmpty()) {
                throw new IOException(
                        "no other shard holder of volume " + id + " recorded the deletion: " + deletions.failures());
            }
            if (!deletions.responses().containsAll(plain)) {
                throw new IOException(
                        "volume " + id + " is being converted, and not all of its replicas recorded the deletion: "
                                + deletions.failures());
            }
        }
    }

    /**
     * Invalidates a volume's cached state, since the volume may be decoded into regular replicas before its shards are
     * mounted here again.
     */
    void invalidate(VolumeId volume) {
        sealed.remove(volume);
    }

    private List<ServerAddress> plainReplicas(VolumeId id) throws IOException {
        AtomicBoolean isSealed = sealed.computeIfAbsent(id, _ -> new AtomicBoolean());
        if (isSealed.get()) return List.of();
        List<ServerAddress> found = replicas.find(id)
                .orElseThrow(() -> new IOException("volume " + id
                        + " is being erasure-coded, or no master is available to confirm otherwise; retry later"));
        if (found.isEmpty()) isSealed.set(true);
        return found;
    }

    private Set<ServerAddress> others(Stream<ServerAddress> servers) {
        return servers.filter(server -> !server.http().equals(self.get()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
