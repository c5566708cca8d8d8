package dev.kelpfs.master.registry;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.consensus.state.Registry;
import dev.kelpfs.consensus.state.StateCommands;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.Backoff;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.topology.Registration;
import dev.kelpfs.master.topology.VolumeLocator;
import dev.kelpfs.wire.kelp.ChangeRegistry;
import dev.kelpfs.wire.kelp.MasterCommand;
import dev.kelpfs.wire.kelp.MissingVolume;
import dev.kelpfs.wire.kelp.RegisteredNode;
import dev.kelpfs.wire.kelp.RegisteredReplica;
import dev.kelpfs.wire.kelp.RegisteredShards;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Propagates topology changes to the replicated registry. A single thread diffs the changed servers against the
 * registry and commits the differences, repeating until none remain. Changes that arrive during a round go into the
 * next one. Thread-safe.
 */
public final class RegistryUpdater implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RegistryUpdater.class);
    /** Maximum number of servers diffed in one round. */
    private static final int NODES_PER_ROUND = 8;
    /** Kept short because new volumes are not writable until the commit succeeds. */
    private static final Backoff BACKOFF = Backoff.doubling(Duration.ofMillis(20), Duration.ofSeconds(1));

    private static final int MAX_LISTED_VOLUMES = 20;

    /**
     * Barrier that ensures all ids reported by volume servers are durably reserved, so that no leader can allocate them
     * again.
     */
    @FunctionalInterface
    public interface ReportedIds {
        /**
         * Waits until the reported ids are committed.
         *
         * @return false if the ids could not be committed
         */
        boolean areCommitted() throws InterruptedException;
    }

    private final StateLog log;
    private final ReportedIds seenIds;
    private final LiveTopology topology;
    private final InstantSource clock;
    private final Ticker ticker;
    private final Thread worker =
            Thread.ofVirtual().name("kelp-master-registrar").unstarted(this::work);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition workAvailable = lock.newCondition();

    @GuardedBy("lock")
    private final Set<String> pending = new LinkedHashSet<>();

    public RegistryUpdater(
            StateLog log, ReportedIds seenIds, LiveTopology topology, InstantSource clock, Ticker ticker) {
        this.log = log;
        this.seenIds = seenIds;
        this.topology = topology;
        this.clock = clock;
        this.ticker = ticker;
    }

    public void start() {
        worker.start();
    }

    /** Schedules a server for comparison with the registry. Fast enough to call while holding the topology lock. */
    public void compare(String nodeId) {
        lock.lock();
        try {
            pending.add(nodeId);
            workAvailable.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Schedules a comparison of all servers that the registry lists as up, so that absent ones are marked down. */
    public void compareAllUpServers() {
        registeredUp().forEach(this::compare);
    }

    /** Returns the ids of the servers that the registry lists as up. */
    public List<String> registeredUp() {
        return log.read(state -> state.registry().nodes().stream()
                .filter(RegisteredNode::getUp)
                .map(RegisteredNode::getId)
                .toList());
    }

    /** Rechecks servers with missing volumes, because those volumes may have expired or gained replicas elsewhere. */
    public void compareIncompleteServers() {
        log.read(state -> state.registry().missing().stream()
                        .map(MissingVolume::getNodeId)
                        .distinct()
                        .toList())
                .forEach(this::compare);
    }

    /**
     * Returns whether the registry is up to date for the server, with no uncommitted changes such as newly missing
     * volumes.
     */
    boolean isCurrent(String nodeId) {
        ChangeRegistry.Builder remaining = ChangeRegistry.newBuilder();
        compare(nodeId, remaining);
        return isEmpty(remaining);
    }

    /**
     * Returns the ids of servers that held volumes of the collection and are now disconnected or no longer report those
     * volumes.
     */
    public List<String> disconnectedHolders(String collection) {
        List<String> holders = log.read(state -> state.registry().nodes().stream()
                .map(RegisteredNode::getId)
                .filter(id -> Stream.concat(
                                replicaCollections(state.registry(), id), shardCollections(state.registry(), id))
                        .anyMatch(collection::equals))
                .toList());
        List<String> incomplete = log.read(state -> state.registry().missing().stream()
                .filter(missing -> missing.getCollection().equals(collection))
                .map(MissingVolume::getNodeId)
                .toList());
        return Stream.concat(holders.stream().filter(id -> topology.location(id).isEmpty()), incomplete.stream())
                .distinct()
                .toList();
    }

    /**
     * Returns the holders of a volume that no connected server serves. A connected server that stops reporting the
     * volume remains a holder unless it reported deleting it.
     */
    public VolumeLocator.Holders holders(VolumeId volume) {
        List<String> notServing = topology.unservedBy(volume);
        List<String> missing = log.read(state -> List.copyOf(state.registry().missingOn(volume.bits())));
        List<String> replicaHolders = log.read(state -> Stream.concat(
                        state.registry().holders(volume.bits()).stream(),
                        state.registry().unservedOn(volume.bits()).stream())
                .toList());
        List<String> shardHolders =
                log.read(state -> List.copyOf(state.registry().shardHolders(volume.bits())));
        List<String> holders = Stream.concat(replicaHolders.stream(), shardHolders.stream())
                .distinct()
                .toList();
        List<String> absent = Stream.concat(
                        holders.stream().filter(id -> topology.location(id).isEmpty()),
                        shardHolders.stream().filter(id -> !topology.hasCompleteShards(id) && !notServing.contains(id)))
                .distinct()
                .toList();
        List<String> incomplete = Stream.concat(
                        missing.stream(),
                        holders.stream()
                                .filter(id -> !absent.contains(id)
                                        && !notServing.contains(id)
                                        && !topology.hasDeleted(id, volume)))
                .distinct()
                .toList();
        return new VolumeLocator.Holders(absent, notServing, incomplete);
    }

    /** Returns the sorted names of collections that have volumes on disconnected servers. */
    public SortedSet<String> absentCollections() {
        return absentCollections(RegistryUpdater::replicaCollections, missing -> missing.getShardBits() == 0);
    }

    /** Like {@link #absentCollections()}, but for erasure-coded volumes. */
    public SortedSet<String> absentEcCollections() {
        return absentCollections(RegistryUpdater::shardCollections, missing -> missing.getShardBits() != 0);
    }

    private SortedSet<String> absentCollections(
            BiFunction<Registry, String, Stream<String>> nodeCollections, Predicate<MissingVolume> volumeFilter) {
        List<String> nodes = log.read(state ->
                state.registry().nodes().stream().map(RegisteredNode::getId).toList());
        // Query the topology outside the state lock, to avoid holding both locks.
        List<String> absent =
                nodes.stream().filter(id -> topology.location(id).isEmpty()).toList();
        return log.read(state -> Stream.concat(
                        absent.stream().flatMap(id -> nodeCollections.apply(state.registry(), id)),
                        state.registry().missing().stream().filter(volumeFilter).map(MissingVolume::getCollection))
                .collect(Collectors.toCollection(TreeSet::new)));
    }

    private static Stream<String> replicaCollections(Registry registry, String nodeId) {
        return registry.replicas(nodeId).stream().map(RegisteredReplica::getCollection);
    }

    private static Stream<String> shardCollections(Registry registry, String nodeId) {
        return registry.shards(nodeId).stream().map(RegisteredShards::getCollection);
    }

    @Override
    public void close() {
        Interrupts.stop(worker);
    }

    private void work() {
        int failures = 0;
        try {
            while (true) {
                List<String> round = next();
                if (commit(round)) {
                    failures = 0;
                    continue;
                }
                ticker.sleep(BACKOFF.after(++failures));
                round.forEach(this::compare);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private List<String> next() throws InterruptedException {
        lock.lock();
        try {
            while (pending.isEmpty()) workAvailable.await();
            List<String> round = pending.stream().limit(NODES_PER_ROUND).toList();
            round.forEach(pending::remove);
            return new ArrayList<>(round);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Commits the differences for the given servers.
     *
     * @return false if the commit must be retried later
     */
    private boolean commit(List<String> nodeIds) throws InterruptedException {
        ChangeRegistry.Builder change = ChangeRegistry.newBuilder();
        for (String id : nodeIds) compare(id, change);
        if (isEmpty(change)) return true;
        // Commit the reported ids first. Otherwise the next leader could reuse keys in these volumes before their
        // server reports its largest key.
        if (change.getReplicasCount() + change.getShardsCount() > 0 && !seenIds.areCommitted()) return false;
        try {
            for (MasterCommand part : StateCommands.splitRegistryChange(change.build()))
                log.propose(part).get();
        } catch (ExecutionException e) {
            LOG.warn(
                    "Failed to commit {} changed and {} removed replicas to the registry, retrying;"
                            + " new volumes are not writable until this succeeds: {}",
                    change.getReplicasCount(),
                    change.getRemovedReplicasCount(),
                    String.valueOf(e.getCause()));
            return false;
        }
        warnAboutMissing(change.getMissingList());
        for (String id : nodeIds) {
            ChangeRegistry.Builder remaining = ChangeRegistry.newBuilder();
            compare(id, remaining);
            // The topology changed during the commit; schedule another round.
            if (!isEmpty(remaining)) compare(id);
        }
        return true;
    }

    private static void warnAboutMissing(List<MissingVolume> changed) {
        Map<String, List<String>> missing = changed.stream()
                .filter(volume -> volume.getSinceEpochSeconds() > 0)
                .collect(Collectors.groupingBy(
                        MissingVolume::getNodeId,
                        Collectors.mapping(
                                volume -> Integer.toUnsignedString(volume.getVolumeId()), Collectors.toList())));
        missing.forEach((server, volumes) -> LOG.warn(
                "Volume server {} is connected but missing {} volumes that were never deleted: {}{}. If a disk is"
                        + " not mounted, mount it and restart the server",
                server,
                volumes.size(),
                String.join(", ", volumes.subList(0, Math.min(volumes.size(), MAX_LISTED_VOLUMES))),
                volumes.size() > MAX_LISTED_VOLUMES ? ", ..." : ""));
    }

    private static boolean isEmpty(ChangeRegistry.Builder change) {
        return change.getNodesCount()
                        + change.getReplicasCount()
                        + change.getRemovedReplicasCount()
                        + change.getShardsCount()
                        + change.getMissingCount()
                == 0;
    }

    private void compare(String nodeId, ChangeRegistry.Builder change) {
        Registration registered = log.read(state -> registration(state.registry(), nodeId));
        topology.compareWithRegistry(nodeId, registered, clock.instant().getEpochSecond(), change);
        // Yield explicitly: virtual threads are not preempted, and comparing thousands of volumes is slow.
        Thread.yield();
    }

    private static Registration registration(Registry registry, String nodeId) {
        Map<Integer, RegisteredShards> shards = new HashMap<>();
        registry.shards(nodeId).forEach(held -> shards.put(held.getVolumeId(), held));
        Map<Integer, MissingVolume> missing = new HashMap<>();
        registry.missing(nodeId).forEach(volume -> missing.put(volume.getVolumeId(), volume));
        return new Registration(registry.node(nodeId), registry.replicasById(nodeId), shards, missing);
    }
}
