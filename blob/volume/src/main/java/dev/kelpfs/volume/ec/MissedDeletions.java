package dev.kelpfs.volume.ec;

import dev.kelpfs.core.Backoff;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.ReadOnlyCause;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.location.MasterLookups;
import dev.kelpfs.volume.location.ReplicaLocation;
import dev.kelpfs.wire.kelp.DeletionStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a regular replica from serving files that were deleted while this server was down or disconnected. Deletions
 * continue without it if the volume has shards or enough other replicas, as during an encoding, a decoding or a move. Such
 * a replica is suspect until the leader has ended that state, and each of its reads first queries the other servers. The
 * replica itself is left for the leader to change. Thread-safe.
 *
 * <p>Source: docs/protocol/volume-server.md, Missed deletions.
 */
public final class MissedDeletions implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MissedDeletions.class);
    private static final Backoff BACKOFF = Backoff.doubling(Duration.ofSeconds(1), Duration.ofSeconds(10));

    /** How long after the start reads wait for a master to accept this server. */
    private static final Duration ACCEPTANCE_TIMEOUT = Duration.ofSeconds(5);

    /** How long after that they wait for the first lookup. */
    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(5);

    /** All replicas are looked up this many times, because the other servers may connect later. */
    private static final int FULL_ROUNDS = 6;

    /** The tolerated difference between two servers' clocks. */
    private static final long CLOCK_SKEW_SECONDS = 60;

    private final Supplier<List<Volume>> mounted;
    private final DeletionQueries queries;
    private final MasterLookups masters;
    private final ShardLocations shards;
    private final Supplier<String> self;
    private final Ticker ticker;

    /** The replicas that were being converted at the start, until a master has located their volumes. They serve no files. */
    private final Set<Volume> unlocated = ConcurrentHashMap.newKeySet();

    /** The suspect replicas, each with the other servers that the masters listed for its volume. */
    private final Map<Volume, Set<ServerAddress>> suspects = new ConcurrentHashMap<>();

    /** Opens once the suspects among the replicas that were mounted at the start are known, or no master has responded. */
    private final CountDownLatch firstLookup = new CountDownLatch(1);

    private volatile long firstLookupDeadlineNanos;
    private volatile @Nullable Thread rounds;

    /**
     * Creates the check. Until {@link #reconnected} is called, reads wait for a few seconds.
     *
     * @param mounted supplies the replicas on this server; none if it has no masters
     * @param self supplies the {@code host:port} under which the masters list this server
     */
    public MissedDeletions(
            Supplier<List<Volume>> mounted,
            DeletionQueries queries,
            MasterLookups masters,
            ShardLocations shards,
            Supplier<String> self,
            Ticker ticker) {
        this.mounted = mounted;
        this.queries = queries;
        this.masters = masters;
        this.shards = shards;
        this.self = self;
        this.ticker = ticker;
        this.firstLookupDeadlineNanos = ticker.nanos() + ACCEPTANCE_TIMEOUT.toNanos();
        if (mounted.get().isEmpty()) firstLookup.countDown();
        for (Volume replica : mounted.get()) {
            if (replica.info().readOnlyCanDelete()) unlocated.add(replica);
        }
    }

    /** Restarts the wait for a master. Called once the ports are bound, which may be long after the construction. */
    public void listening() {
        firstLookupDeadlineNanos = ticker.nanos() + ACCEPTANCE_TIMEOUT.toNanos();
    }

    /** Returns whether a replica can be read without {@link #find} or {@link #has}. Never blocks. */
    public boolean isCurrent(Volume replica) {
        return (firstLookup.getCount() == 0 || isFirstLookupLate())
                && !unlocated.contains(replica)
                && !suspects.containsKey(replica);
    }

    /** Like {@link Volume#find}, but does not find a file whose deletion the replica has missed. May block. */
    public FindResult find(Volume replica, NeedleKey key) throws IOException {
        return has(replica, key) ? new FindResult.Deleted() : replica.find(key);
    }

    /**
     * Returns whether a file that is live in the replica has been deleted elsewhere. May block.
     *
     * @throws IOException if the replica is being converted, and no master or none of the other servers has responded
     */
    public boolean has(Volume replica, NeedleKey key) throws IOException {
        if (isCurrent(replica)) return false;
        awaitFirstLookup();
        if (unlocated.contains(replica))
            throw new IOException(
                    "volume " + replica.id() + " may have missed deletions, and no master has located it yet");
        Set<ServerAddress> listed = suspects.get(replica);
        if (listed == null || !(replica.find(key) instanceof FindResult.Hit(var needle))) return false;
        try (needle) {
            for (DeletionStatus status : queries.ask(withShardHolders(replica, listed), replica, key.bits())) {
                if (isDeletedInShards(replica, status)) return true;
                // A file that was stored after the other replica's last change is not the one that it has deleted.
                if (status.getDeletedInReplica()
                        && TimeUnit.NANOSECONDS.toSeconds(
                                        needle.readMetadataToDelete().appendEpochNanos())
                                <= status.getReplicaModifiedEpochSeconds() + CLOCK_SKEW_SECONDS) return true;
            }
            return false;
        }
    }

    private static boolean isDeletedInShards(Volume replica, DeletionStatus status) {
        long run = status.getEncodeEpochNanos();
        if (replica.info().supersedes(run)) return false;
        // Replicas are reconciled before they are encoded, so a later run lacks only the files that were deleted.
        return status.getDeletedInShards()
                || (status.getAbsentFromShards()
                        && run > replica.info().encodeEpochNanos()
                        && replica.readOnly().has(ReadOnlyCause.MARKED_CAN_DELETE));
    }

    private boolean isFirstLookupLate() {
        return firstLookupDeadlineNanos - ticker.nanos() <= 0;
    }

    private void awaitFirstLookup() throws IOException {
        try {
            while (!firstLookup.await(firstLookupDeadlineNanos - ticker.nanos(), TimeUnit.NANOSECONDS)) {
                if (isFirstLookupLate()) return;
            }
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("the lookup of missed deletions was interrupted");
        }
    }

    /** Looks for suspect replicas in the background. Called when a master accepts this server. */
    public synchronized void reconnected() {
        close();
        firstLookupDeadlineNanos = ticker.nanos() + LOOKUP_TIMEOUT.toNanos();
        List<Volume> replicas = mounted.get();
        rounds = Thread.ofVirtual().name("kelp-missed-deletions").start(() -> checkUntilCurrent(replicas));
    }

    private void checkUntilCurrent(List<Volume> replicas) {
        try {
            for (int round = 1; round <= FULL_ROUNDS || !suspects.isEmpty() || !unlocated.isEmpty(); round++) {
                Set<Volume> present = Set.copyOf(mounted.get());
                suspects.keySet().retainAll(present);
                unlocated.retainAll(present);
                boolean isFull = round <= FULL_ROUNDS;
                check(replicas.stream()
                        .filter(present::contains)
                        .filter(replica -> isFull || !isCurrent(replica))
                        .toList());
                ticker.sleep(BACKOFF.after(round));
            }
        } catch (InterruptedException e) {
            LOG.debug("the search for missed deletions was interrupted");
        }
    }

    private void check(List<Volume> replicas) {
        Map<VolumeId, List<ReplicaLocation>> locations =
                masters.lookupAll(replicas.stream().map(Volume::id).toList());
        if (Thread.currentThread().isInterrupted()) return;
        Map<Volume, Set<ServerAddress>> candidates = new HashMap<>();
        for (Volume replica : replicas) {
            List<ReplicaLocation> listed = locations.get(replica.id());
            if (listed == null) continue;
            Set<ServerAddress> others = others(listed.stream().map(ReplicaLocation::address));
            if (isSurplus(replica, others) || isMarked(replica) || suspects.containsKey(replica))
                candidates.put(replica, others);
        }
        candidates.forEach((replica, others) -> {
            if (firstLookup.getCount() > 0 || unlocated.contains(replica)) suspects.put(replica, others);
        });
        unlocated.removeIf(replica -> locations.containsKey(replica.id()));
        firstLookup.countDown();
        for (Volume replica : candidates.keySet()) {
            // A dead server delays each query by seconds, so it is not queried once the masters have dropped it.
            List<ReplicaLocation> listed =
                    masters.lookupAll(List.of(replica.id())).get(replica.id());
            if (Thread.currentThread().isInterrupted()) return;
            if (listed == null) continue;
            Set<ServerAddress> others = others(listed.stream().map(ReplicaLocation::address));
            if (isSuspect(replica, others)) suspects.put(replica, others);
            else suspects.remove(replica);
        }
    }

    private boolean isSuspect(Volume replica, Set<ServerAddress> listed) {
        if (isSurplus(replica, listed) || shards.mayHaveShards(replica.id())) return true;
        try {
            // The other replicas may have taken over the deletions of shards that no longer exist.
            return queries.ask(listed, replica, 0).stream()
                    .anyMatch(status -> status.hasReplicaFiles()
                            && status.getReplicaFiles() != replica.digest().files());
        } catch (IOException e) {
            return true;
        }
    }

    private static boolean isSurplus(Volume replica, Set<ServerAddress> others) {
        return others.size() >= replica.placement().replicaCount();
    }

    /** Encoding and decoding mark their replicas, and the marks survive a restart. */
    private static boolean isMarked(Volume replica) {
        return replica.info().readOnly();
    }

    private Set<ServerAddress> withShardHolders(Volume replica, Set<ServerAddress> listed) {
        return others(Stream.concat(
                listed.stream(), shards.holders(replica.id()).values().stream().flatMap(List::stream)));
    }

    private Set<ServerAddress> others(Stream<ServerAddress> servers) {
        return servers.filter(server -> !server.http().equals(self.get())).collect(Collectors.toSet());
    }

    @Override
    public void close() {
        Thread running = rounds;
        if (running != null) running.interrupt();
    }
}
