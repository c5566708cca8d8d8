package dev.kelpfs.master.topology;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.placement.CandidateNode;
import dev.kelpfs.master.placement.PlacementResult;
import dev.kelpfs.master.topology.TopologyMessages.Selection;
import dev.kelpfs.wire.kelp.ChangeRegistry;
import dev.kelpfs.wire.kelp.MissingVolume;
import dev.kelpfs.wire.kelp.RegisteredNode;
import dev.kelpfs.wire.kelp.RegisteredReplica;
import dev.kelpfs.wire.kelp.RegisteredShards;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.TopologyInfo;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Thread-safe facade over {@link Topology}. Updates and most queries take the topology lock. Volume lookups and
 * writable volume selection use lock-free snapshots and never block.
 */
public final class LiveTopology {
    /**
     * Receives the effects of updates, in order and under the lock. Methods must return quickly; the defaults do
     * nothing.
     */
    public interface Listener {
        default void locationsChanged(LocationChange change) {}

        default void registryDiffers(String nodeId) {}

        /** Called when a previously unconnected server connects. */
        default void serverJoined(String nodeId) {}
    }

    private final Ticker ticker;
    final TopologySnapshot snapshot = new TopologySnapshot();
    private final ChangeSignal changeSignal;
    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private Listener listener;

    private final Topology topology;
    private final HeartbeatProcessor heartbeatProcessor;

    public LiveTopology(TopologySettings settings, Ticker ticker, Listener listener) {
        this.ticker = ticker;
        this.listener = listener;
        this.changeSignal = new ChangeSignal(ticker);
        this.topology = new Topology(settings, snapshot);
        this.heartbeatProcessor = new HeartbeatProcessor(topology);
    }

    /** Creates a standby topology for a later term; see {@link #begin}. */
    public LiveTopology(TopologySettings settings, Ticker ticker) {
        this(settings, ticker, new Listener() {});
    }

    /** Activates a standby topology. The listener is only notified of subsequent changes. */
    public void begin(Listener termListener) {
        lock.lock();
        try {
            listener = termListener;
            for (Node node : topology.nodes()) node.lastHeartbeatNanos = ticker.nanos();
        } finally {
            lock.unlock();
        }
    }

    /** Returns a layout's writable volumes, which may be empty. Never blocks. */
    public WritableVolumes writable(LayoutKey key) {
        return snapshot.writable.getOrDefault(key, WritableVolumes.NONE);
    }

    /**
     * Returns a volume's locations if a connected server has it. For an erasure-coded volume, returns one location per
     * shard. Never blocks.
     */
    public Optional<LocatedVolume> locate(VolumeId volume) {
        LocatedVolume normal = snapshot.locations.get(volume);
        // Prefer the EC shards: a regular replica that reappears after encoding has missed later deletions.
        boolean preferShards = normal == null || snapshot.readFromShards.contains(volume);
        LocatedVolume shards = preferShards ? snapshot.ecLocations.get(volume) : null;
        return Optional.ofNullable(shards != null ? shards : normal);
    }

    /**
     * Returns whether every erasure-coded volume has exactly one copy of each shard and no regular replicas. Never
     * blocks.
     */
    public boolean hasAllShards() {
        return snapshot.ecLocations.keySet().stream()
                .allMatch(volume -> snapshot.eachShardOnce.contains(volume) && !snapshot.locations.containsKey(volume));
    }

    /** Returns whether any connected server has shards of a volume. Never blocks. */
    public boolean hasShards(VolumeId volume) {
        return snapshot.ecLocations.containsKey(volume);
    }

    /**
     * Sets the shard ratios of all erasure-coded volumes, which heartbeats do not carry. Unlisted volumes use the
     * default ratio.
     */
    public void shardRatios(Map<VolumeId, ShardRatio> ratios) {
        update(_ -> {
            topology.shardRatios(ratios);
            return topology;
        });
    }

    /**
     * Returns the largest reported file key that the allocator can skip past. A server that reports a larger key gets
     * no more assignments.
     */
    public long maxCountedKey() {
        return HeartbeatProcessor.MAX_COUNTED_KEY;
    }

    /** Returns the signal that threads use to wait for topology changes. */
    public ChangeSignal changeSignal() {
        return changeSignal;
    }

    public HeartbeatOutcome processHeartbeat(HeartbeatSession stream, Heartbeat heartbeat) {
        return update(effects -> heartbeatProcessor.process(stream, heartbeat, ticker.nanos(), effects));
    }

    public void streamEnded(HeartbeatSession stream) {
        update(effects -> {
            topology.streamEnded(stream, effects);
            stream.ended = true;
            return stream;
        });
    }

    /**
     * Adds or updates a server that the registry lists as up, along with its volumes. Does nothing if the server
     * already has a heartbeat stream.
     */
    public void putFromRegistry(
            RegisteredNode node, Collection<RegisteredReplica> replicas, Collection<RegisteredShards> shards) {
        update(effects -> {
            InitialTopology.putFromRegistry(topology, node, replicas, shards, ticker.nanos(), effects);
            return topology;
        });
    }

    /** Records that a server that was presumed up has responded to a ping. */
    public void markReachable(String nodeId) {
        update(effects -> {
            topology.node(nodeId).ifPresent(node -> InitialTopology.markReachable(topology, node, effects));
            return topology;
        });
    }

    /**
     * Removes an unconfirmed server that turned out to be down. Does nothing if the server has since opened a heartbeat
     * stream.
     */
    public void removeUnconfirmed(String nodeId, String reason) {
        update(effects -> {
            topology.node(nodeId)
                    .filter(node -> node.liveness != NodeLiveness.CONFIRMED)
                    .ifPresent(node -> topology.removeNode(node, reason, effects));
            return topology;
        });
    }

    /**
     * Finds the connected server with this address.
     *
     * @param url its HTTP {@code host:port} or its public address
     */
    public Optional<SuspectNode> findSuspect(String url) {
        return query(topology -> topology.nodes().stream()
                .filter(node -> node.location.url().equals(url)
                        || node.location.publicUrl().equals(url))
                .map(node -> new SuspectNode(node.location, node.stream))
                .findFirst());
    }

    /**
     * Removes a server that refuses connections although its heartbeat stream still appears open. Does nothing if the
     * server has since opened a new stream.
     *
     * @return whether the server was removed
     */
    public boolean removeSuspect(SuspectNode suspect, String reason) {
        return update(effects -> {
            Optional<Node> present =
                    topology.node(suspect.location().nodeId()).filter(node -> node.stream == suspect.stream());
            present.ifPresent(node -> topology.removeNode(node, reason, effects));
            return present.isPresent();
        });
    }

    /** Returns a server's liveness, or empty if it is not in the topology. */
    public Optional<NodeLiveness> liveness(String nodeId) {
        return query(topology -> topology.node(nodeId).map(node -> node.liveness));
    }

    /** Detects servers that stopped sending heartbeats and re-evaluates full volumes. Call every few seconds. */
    public void tick() {
        update(effects -> {
            topology.tick(ticker.nanos(), effects);
            return topology;
        });
    }

    /** Registers a layout so that it is listed even while it has no volumes. */
    public void addLayout(LayoutKey key) {
        update(_ -> topology.layout(key));
    }

    /** Records how many writable volumes a client requested, provided the layout has volumes. Never blocks. */
    public void setRequestedWritable(LayoutKey key, int count) {
        boolean changes =
                snapshot.writable.containsKey(key) && snapshot.requestedWritable.getOrDefault(key, 0) != count;
        if (changes) snapshot.requestedWritable.put(key, count);
    }

    /** Returns whether the layout has any volume, writable or not. Never blocks. */
    public boolean hasVolumes(LayoutKey key) {
        return snapshot.writable.containsKey(key);
    }

    /** Returns each layout's writable volumes and their locations. */
    public List<LayoutCapacity> layoutCapacities() {
        return query(LayoutCapacity::of);
    }

    /**
     * Returns one layout's capacity, or empty if the layout no longer exists or has new volumes awaiting a registry
     * commit.
     */
    public Optional<LayoutCapacity> settledCapacity(LayoutKey key) {
        return query(topology -> topology.isWaitingForRegistry(key)
                ? Optional.empty()
                : topology.findLayout(key).map(layout -> LayoutCapacity.of(layout, topology)));
    }

    /** Adds a volume that was just created on these servers, skipping any that have since disconnected. */
    public void created(List<String> nodeIds, VolumeInformationMessage info) {
        update(effects -> {
            for (String id : nodeIds) {
                topology.node(id).ifPresent(node -> {
                    Replica replica = topology.putReplica(node, info, effects);
                    if (!replica.reported) replica.createdNanos = ticker.nanos();
                });
            }
            return topology;
        });
    }

    /**
     * Chooses servers for a volume and reserves a slot on each server until {@link #release} is called.
     *
     * @param rule the placement function, given all candidate servers and their free slots
     */
    public PlacementResult reserve(DiskType type, Function<List<CandidateNode>, PlacementResult> rule) {
        return update(_ -> {
            PlacementResult choice = rule.apply(topology.candidates(type, ticker.nanos()));
            if (choice instanceof PlacementResult.Chosen(var servers)) {
                for (CandidateNode server : servers) {
                    topology.node(server.nodeId()).ifPresent(node -> node.reservedSlots.merge(type, 1L, Long::sum));
                }
            }
            return choice;
        });
    }

    public void release(DiskType type, List<CandidateNode> servers) {
        update(effects -> {
            for (CandidateNode server : servers) {
                topology.node(server.nodeId())
                        .ifPresent(node ->
                                node.reservedSlots.computeIfPresent(type, (_, count) -> count > 1 ? count - 1 : null));
            }
            effects.signalChange();
            return topology;
        });
    }

    /** Returns the servers with the given disk type as candidates for new volumes. */
    public List<CandidateNode> candidates(DiskType type) {
        return query(topology -> topology.candidates(type, ticker.nanos()));
    }

    /** Compares a server's registry entry with the topology and adds the differences to {@code registryChange}. */
    public void compareWithRegistry(
            String nodeId, Registration registered, long nowEpochSeconds, ChangeRegistry.Builder registryChange) {
        update(_ -> {
            RegistryDiff.collect(topology, nodeId, registered, nowEpochSeconds, registryChange);
            return topology;
        });
    }

    /**
     * Returns whether a server is connected and has sent its full EC shard list, which arrives after its volume list.
     */
    public boolean hasCompleteShards(String nodeId) {
        return query(topology -> topology.node(nodeId)
                .filter(node -> node.stream.hasCompleteShards())
                .isPresent());
    }

    /** Returns whether a server reported deleting the volume, which the registry may not reflect yet. */
    public boolean hasDeleted(String nodeId, VolumeId volume) {
        return query(topology -> topology.deletions.has(nodeId, volume.bits())
                || topology.deletions.shardBits(nodeId, volume.bits()) != 0);
    }

    /** Maps data directory ids to servers, for the servers that have reported all their volumes and shards. */
    public Map<String, String> directoryHolders() {
        return query(topology -> {
            Map<String, String> holders = new HashMap<>();
            topology.nodes().stream()
                    .filter(node -> node.stream.hasCompleteShards())
                    .forEach(node -> node.directoryIds.forEach(directory -> holders.put(directory, node.id)));
            return holders;
        });
    }

    /**
     * Returns whether a volume is missing from the connected server that should hold it and has too few replicas
     * elsewhere.
     */
    public boolean isMissing(MissingVolume volume) {
        return query(topology -> topology.node(volume.getNodeId())
                .filter(node -> RegistryDiff.isMissing(topology, node, volume, volume.getSinceEpochSeconds()))
                .isPresent());
    }

    /** Returns the ids of connected servers that have the volume on disk but are not serving it. */
    public List<String> unservedBy(VolumeId volume) {
        return query(topology -> topology.nodes().stream()
                .filter(node -> node.unserved.contains(volume.bits()))
                .map(node -> node.id)
                .toList());
    }

    /** Returns a server's location, if it is connected. */
    public Optional<NodeLocation> location(String nodeId) {
        return query(topology -> topology.node(nodeId).map(node -> node.location));
    }

    /**
     * Passes all current volume locations to {@code register}, as one change per server. The callback runs before any
     * later change is announced, so a new listener misses nothing.
     */
    public void snapshot(Consumer<List<LocationChange>> register) {
        query(topology -> {
            List<LocationChange> all = new ArrayList<>();
            for (Node node : topology.nodes()) {
                all.add(LocationChange.added(
                        node.location,
                        node.replicas.values().stream().map(Replica::id).toList(),
                        node.ecShards.volumeIds()));
            }
            register.accept(all);
            return all;
        });
    }

    /** Returns the topology as a protocol message, listing only the volumes and EC shards that match the filter. */
    public TopologyInfo describe(VolumeFilter filter) {
        return query(topology -> TopologyMessages.tree(topology, Selection.of(filter)));
    }

    /**
     * Like {@link #describe}, but lists only volumes that may need repair, and their shards. Much faster in a large
     * cluster.
     */
    public TopologyInfo describeRepairable() {
        return query(topology -> TopologyMessages.tree(
                topology,
                new Selection(
                        replica -> replica.volume.isRepairable, shards -> topology.mayNeedRepair(shards.getId()))));
    }

    /**
     * Like {@link #describe}, but lists only the volumes that may be unhealthy: those that may need repair, those with
     * both replicas and shards, and all erasure-coded volumes if any lacks shards or has too many.
     */
    public TopologyInfo describeSuspects() {
        boolean hasAllShards = hasAllShards();
        return query(topology -> TopologyMessages.tree(
                topology,
                new Selection(
                        replica -> replica.volume.isRepairable || topology.hasShards(replica.id()),
                        shards -> !hasAllShards || topology.hasRegularReplicas(shards.getId()))));
    }

    /** Returns the locations of all servers, ordered by id. */
    public List<NodeLocation> locations() {
        return query(
                topology -> topology.nodes().stream().map(node -> node.location).toList());
    }

    /** Returns the degraded or unconfirmed servers, sorted by data center, rack and address. */
    public List<DegradedNode> degradedNodes() {
        return query(DegradedNode::of);
    }

    /** Returns all servers with their volume ids, sorted by data center, rack and address. Slow in a large cluster. */
    public List<NodeSummary> nodes() {
        return query(NodeSummary::of);
    }

    /** Returns whether the layout has new volumes that are waiting for a registry commit to become writable. */
    public boolean isWaitingForRegistry(LayoutKey key) {
        return query(topology -> topology.isWaitingForRegistry(key));
    }

    /** Returns whether every volume has the required number of replicas, regardless of placement. */
    public boolean hasAllReplicas() {
        return query(topology -> topology.repairable.hasAllReplicas());
    }

    /** Returns the writable volume counts of each layout. Holds the lock only briefly. */
    public List<LayoutUse> layoutUse() {
        return query(topology -> topology.repairable.underReplicated(topology.layouts())).entrySet().stream()
                .map(layout -> LayoutUse.of(layout.getKey(), writable(layout.getKey()), layout.getValue()))
                .toList();
    }

    /** Returns all layouts with their writable volumes. */
    public List<LayoutSummary> layouts() {
        return query(LayoutSummary::of);
    }

    /** Returns per-layout statistics for the selected collections. */
    public List<CollectionSummary> collections(Predicate<String> addLayout) {
        return query(topology -> CollectionSummary.of(topology, addLayout));
    }

    /** Returns statistics for the erasure-coded volumes, sorted by id. */
    public List<EcUsage> ecUsage() {
        return query(topology -> EcUsage.of(topology, snapshot.shardUsage));
    }

    /** Describes up to {@code limit} volumes whose replicas disagree on collection, replication or TTL. */
    public List<String> conflicts(int limit) {
        return query(topology -> topology.repairable.conflicts(limit));
    }

    /** Returns the volumes that match the filter, with their replicas, sorted by id. */
    public List<VolumeView> volumes(VolumeFilter filter) {
        return query(topology -> VolumeView.of(topology, filter));
    }

    /** Returns why a volume's desired replica count is uncertain, or an empty string if the count is known. */
    public String placementDoubt(VolumeId volume) {
        return query(topology -> Optional.ofNullable(topology.volume(volume.bits()))
                .map(known -> known.placementDoubt())
                .orElse(""));
    }

    /** Returns the volumes that are under-replicated, over-replicated or have conflicting replicas, sorted by id. */
    public List<VolumeView> defects() {
        return query(topology -> topology.repairable.defects(topology.settings));
    }

    /**
     * Excludes a volume from assignment until {@link #includeInAssignment} is called. Does nothing if it is the only
     * volume in its layout with free space.
     *
     * @return whether the volume was excluded
     */
    public boolean excludeFromAssignment(VolumeId volume) {
        return update(_ -> topology.excludeFromAssignment(volume.bits()));
    }

    public void includeInAssignment(VolumeId volume) {
        update(_ -> {
            topology.includeInAssignment(volume.bits());
            return topology;
        });
    }

    /** Returns the number of bytes that have been assigned on a volume but not yet reported as written. */
    public long pendingBytes(VolumeId volume) {
        return query(topology -> Optional.ofNullable(topology.volume(volume.bits()))
                .map(known -> known.load.pendingBytes())
                .orElse(0L));
    }

    /**
     * Updates a replica after its server vacuumed it.
     *
     * @param bytes the replica's new size
     */
    public void vacuumed(String nodeId, VolumeId volume, boolean readOnly, long bytes) {
        update(effects -> {
            topology.node(nodeId).ifPresent(node -> topology.vacuumed(node, volume.bits(), readOnly, bytes));
            effects.registryDiffers(nodeId);
            return topology;
        });
    }

    /** Returns the connected servers that hold regular or erasure-coded volumes of a collection. */
    public List<NodeLocation> holders(String collection) {
        return query(topology -> topology.nodes().stream()
                .filter(node -> node.holds(collection))
                .map(node -> node.location)
                .toList());
    }

    /** Removes a collection's volumes from a server that has deleted them. */
    public void collectionRemoved(String nodeId, String collection) {
        update(effects -> {
            topology.node(nodeId).ifPresent(node -> topology.removeCollection(node, collection, effects));
            return topology;
        });
    }

    /**
     * Removes a collection's empty layouts.
     *
     * @return false if there were none
     */
    public boolean forgetCollection(String collection) {
        return update(_ -> topology.forgetEmptyLayouts(collection));
    }

    /** Marks a replica read-only or writable, as reported by its server. Unknown volumes are ignored. */
    public void markReadOnly(String host, int httpPort, VolumeId volume, boolean readOnly) {
        update(effects -> {
            topology.markReadOnly(host, httpPort, volume.bits(), readOnly, effects);
            return topology;
        });
    }

    /** Returns the servers that hold each shard of an erasure-coded volume, by shard id; empty if there are none. */
    public Map<Integer, List<NodeLocation>> ecShards(VolumeId volume) {
        return query(topology -> EcShards.locations(topology.nodes(), volume.bits()));
    }

    /** Returns whether any layout requires more than one replica. */
    public boolean hasReplication() {
        return query(topology -> topology.layouts().stream()
                .anyMatch(layout -> layout.key.replication().replicaCount() > 1));
    }

    <T> T query(Function<Topology, T> query) {
        lock.lock();
        try {
            return query.apply(topology);
        } finally {
            lock.unlock();
        }
    }

    <T> T update(Function<TopologyEffects, T> rule) {
        TopologyEffects effects = new TopologyEffects();
        T result;
        lock.lock();
        try {
            result = rule.apply(effects);
            topology.publish(ticker.nanos(), effects);
            effects.locationChanges().forEach(listener::locationsChanged);
            effects.nodesToCompare().forEach(listener::registryDiffers);
            effects.joinedServers().forEach(listener::serverJoined);
        } finally {
            lock.unlock();
        }
        effects.closeStreams();
        if (effects.isChangeSignaled()) changeSignal.advance();
        return result;
    }
}
