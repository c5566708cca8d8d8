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
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Deletes files from erasure-coded volumes. The deletion is sent to every shard holder and acknowledged once at least
 * one other server has recorded it durably. Servers that were down fetch missed deletions later ({@link JournalSync}).
 * Thread-safe; methods block.
 */
final class EcDeletions {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final ShardCalls calls;
    private final ShardLocations locations;
    private final Predicate<VolumeId> hasPlainReplicas;
    private final Supplier<String> self;

    /**
     * Volumes that a master has confirmed to have no regular (non-EC) replicas. This cannot change while their shards
     * are mounted here.
     */
    private final Set<VolumeId> sealed = ConcurrentHashMap.newKeySet();

    /**
     * Creates the deleter.
     *
     * @param hasPlainReplicas asks a master whether the volume still has regular (non-EC) replicas; returns true if no
     *     master responds
     */
    EcDeletions(
            ShardCalls calls, ShardLocations locations, Predicate<VolumeId> hasPlainReplicas, Supplier<String> self) {
        this.calls = calls;
        this.locations = locations;
        this.hasPlainReplicas = hasPlainReplicas;
        this.self = self;
    }

    /**
     * Deletes a file.
     *
     * @throws IOException if too few servers recorded the deletion; safe to retry
     */
    void delete(EcVolume volume, long keyBits) throws IOException {
        VolumeId id = volume.id();
        if (!sealed.contains(id)) {
            if (hasPlainReplicas.test(id)) {
                throw new IOException("volume " + id
                        + " is being erasure-coded, or no master is available to confirm otherwise; retry later");
            }
            sealed.add(id);
        }
        volume.delete(keyBits);
        // Look up the shard holders after the local deletion, bypassing the cache: a server that joins after this
        // lookup will find the deletion in the journal.
        Set<ServerAddress> others = others(locations.holdersNow(id));
        if (others.isEmpty()) return;
        try (ParallelCalls<ServerAddress> deletions = new ParallelCalls<>()) {
            for (ServerAddress server : others) {
                deletions.start(() -> {
                    calls.delete(
                            server,
                            id,
                            volume.name().collection().text(),
                            keyBits,
                            volume.parameters().version().number(),
                            TIMEOUT);
                    return server;
                });
            }
            deletions.awaitAll(TIMEOUT);
            if (deletions.responses().isEmpty()) {
                throw new IOException(
                        "no other shard holder of volume " + id + " recorded the deletion: " + deletions.failures());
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

    private Set<ServerAddress> others(Map<Integer, List<ServerAddress>> holders) {
        Set<ServerAddress> others = new LinkedHashSet<>();
        for (List<ServerAddress> servers : holders.values()) {
            for (ServerAddress server : servers) {
                if (!server.http().equals(self.get())) others.add(server);
            }
        }
        return others;
    }
}
