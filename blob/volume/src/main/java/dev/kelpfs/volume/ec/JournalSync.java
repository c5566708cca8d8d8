package dev.kelpfs.volume.ec;

import dev.kelpfs.core.Backoff;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.ec.EcStore;
import dev.kelpfs.storage.ec.EcVolume;
import dev.kelpfs.volume.copy.FileFetcher;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches deletions that this server missed while it was down, disconnected or held no shard of the volume. Each
 * volume's deletion journal is synced with the other shard holders, and reads wait a bounded time for the sync. An
 * unreachable holder may be the only server that has recorded a deletion, so the sync is retried until that holder
 * responds or its shards have been restored elsewhere. The sync also detects shards that have been superseded. Thread-safe.
 */
final class JournalSync {
    private static final Logger LOG = LoggerFactory.getLogger(JournalSync.class);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(2);
    private static final Backoff BACKOFF = Backoff.doubling(Duration.ofSeconds(1), Duration.ofMinutes(1));

    private final EcStore store;
    private final ShardLocations locations;
    private final ReplicaLookup replicas;
    private final FileFetcher files;
    private final Supplier<String> self;
    private final Ticker ticker;

    /** The running or completed sync for each volume. Cleared whenever this server may have missed deletions. */
    private final ConcurrentHashMap<VolumeId, CountDownLatch> runs = new ConcurrentHashMap<>();

    JournalSync(
            EcStore store,
            ShardLocations locations,
            ReplicaLookup replicas,
            FileFetcher files,
            Supplier<String> self,
            Ticker ticker) {
        this.store = store;
        this.locations = locations;
        this.replicas = replicas;
        this.files = files;
        this.self = self;
        this.ticker = ticker;
    }

    /** Resyncs all volumes. Called when this server may have missed deletions. */
    void resyncAll() {
        runs.clear();
        for (EcVolume volume : store.volumes()) startSync(volume);
    }

    /** Makes the next read of the volume start a new sync. A sync in progress continues until it is replaced. */
    void invalidate(VolumeId volume) {
        runs.remove(volume);
    }

    /** Returns whether the volume's first sync round has finished, so that reads need not wait. */
    boolean isDone(VolumeId volume) {
        CountDownLatch run = runs.get(volume);
        return run != null && run.getCount() == 0;
    }

    /** Waits a bounded time for the volume to sync. If the other servers do not respond, the local state is used. */
    void await(EcVolume volume) throws IOException {
        try {
            if (!startSync(volume).await(READ_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
                LOG.warn("serving reads of volume {} before all servers have sent their deletions", volume.id());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while syncing deletions", e);
        }
    }

    /** Starts a sync if none is running, and returns a latch that opens after its first round. */
    private CountDownLatch startSync(EcVolume volume) {
        CountDownLatch run = new CountDownLatch(1);
        CountDownLatch earlier = runs.putIfAbsent(volume.id(), run);
        if (earlier != null) return earlier;
        Thread.ofVirtual().name("kelp-deletions-" + volume.id()).start(() -> syncUntilComplete(volume, run));
        return run;
    }

    private void syncUntilComplete(EcVolume volume, CountDownLatch run) {
        Set<ServerAddress> compared = new HashSet<>();
        try {
            for (int round = 1; ; round++) {
                Duration backoff = BACKOFF.after(round);
                // Later rounds get a longer timeout, since no read is waiting and a long journal may need it.
                if (syncRound(volume, compared, backoff.compareTo(READ_TIMEOUT) > 0 ? backoff : READ_TIMEOUT)) return;
                run.countDown();
                ticker.sleep(backoff);
                boolean isReplaced = runs.getOrDefault(volume.id(), run) != run;
                if (isReplaced || store.volume(volume.id()).orElse(null) != volume) return;
            }
        } catch (IOException | InterruptedException e) {
            LOG.debug("deletion sync for volume {} was interrupted", volume.id());
        } finally {
            run.countDown();
        }
    }

    /**
     * Runs one sync round, fetching deletions from the servers that the masters currently list.
     *
     * @param compared the servers already synced; updated by this round
     * @return true if every shard has a holder and all holders are synced
     */
    private boolean syncRound(EcVolume volume, Set<ServerAddress> compared, Duration timeout) throws IOException {
        Map<Integer, List<ServerAddress>> holders = locations.holdersNow(volume.id());
        Set<ServerAddress> others = new LinkedHashSet<>();
        holders.values().forEach(others::addAll);
        boolean isListed = others.removeIf(server -> server.http().equals(self.get()));
        boolean isComplete = holders.size() >= volume.parameters().ratio().total();
        if (isListed && isComplete) volume.setSuperseded(false);
        else checkGeneration(volume, isListed ? Set.of() : others, timeout);
        if (volume.isSuperseded()) return false;
        others.removeAll(compared);
        List<ServerAddress> responded = fetchDeletions(volume, others, timeout);
        // This server receives no new deletions until the masters list it as a shard holder, so all servers must be
        // queried again once it is listed.
        if (!isListed) return false;
        compared.addAll(responded);
        return responded.size() == others.size() && isComplete;
    }

    /** Checks whether a regular replica or one of the given shard holders has a later generation of the volume. */
    private void checkGeneration(EcVolume volume, Set<ServerAddress> holders, Duration timeout) throws IOException {
        long run = volume.parameters().encodeEpochNanos();
        Optional<List<ServerAddress>> plain = replicas.find(volume.id());
        if (plain.isEmpty() || run == 0) return;
        try (ParallelCalls<Boolean> calls = new ParallelCalls<>()) {
            for (ServerAddress holder : holders)
                calls.start(() -> store.receiveInfo(
                                        volume.name(),
                                        RemoteShardFiles.from(holder, volume.name(), files, 0, () -> false))
                                .encodeEpochNanos()
                        > run);
            for (ServerAddress replica : plain.get())
                calls.start(() -> store.receiveInfo(
                                volume.name(), RemoteShardFiles.fromReplica(replica, volume.name(), files))
                        .supersedes(run));
            calls.awaitAll(timeout);
            boolean isStale = calls.responses().contains(true);
            if (isStale && !volume.isSuperseded())
                LOG.warn("not serving the stale shards of volume {}, which was decoded or encoded again", volume.id());
            if (isStale
                    || calls.responses().size() == holders.size() + plain.get().size()) volume.setSuperseded(isStale);
        }
    }

    /** Fetches deletions from the given servers and returns those that responded. */
    private List<ServerAddress> fetchDeletions(EcVolume volume, Set<ServerAddress> servers, Duration timeout)
            throws IOException {
        try (ParallelCalls<ServerAddress> calls = new ParallelCalls<>()) {
            for (ServerAddress server : servers) {
                calls.start(() -> {
                    store.receiveDeletions(volume, RemoteShardFiles.from(server, volume.name(), files, 0, () -> false));
                    return server;
                });
            }
            calls.awaitAll(timeout);
            List<ServerAddress> responded = calls.responses();
            if (responded.size() < servers.size()) {
                LOG.warn("not all servers sent their deletions for volume {}: {}", volume.id(), calls.failures());
            }
            return responded;
        }
    }
}
