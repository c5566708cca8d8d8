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
 * The thread-safe access to the {@link Topology}. Updates and queries take its lock; choosing a writable volume and looking up a
 * volume read published tables and never wait.
 */
public final class LiveTopology {
    /** Receives the effects of updates, under the lock and in order. Its methods must be quick; by default they do nothing. */
    public interface Listener {
        default void locationsChanged(LocationChange change) {}

        default void registryDiffers(String nodeId) {}

        /** A server connected that was not connected before. */
        default void serverJoined(String nodeId) {}
    }

    private final Ticker ticker;
    private final TopologySnapshot snapshot = new TopologySnapshot();
    private final ChangeSignal changeSignal;
    private final ReentrantLock lock = new ReentrantLock();
    // Guarded by lock.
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

    /** A topology that is prepared for a later term, see {@link #begin}. */
    public LiveTopology(TopologySettings settings, Ticker ticker) {
        this(settings, ticker, new Listener() { });
    }

    /** Has a prepared topology used from now on. Nobody hears of what it has already. */
    public void begin(Listener ofTerm) {
        lock.lock();
        try {
            listener = ofTerm;
            for (Node node : topology.nodes()) node.lastHeartbeatNanos = ticker.nanos();
        } finally {
            lock.unlock();
        }
    }

    /** The writable volumes of a layout; empty if there are none. Never waits. */
    public WritableVolumes writable(LayoutKey key) {
        return snapshot.writable.getOrDefault(key, WritableVolumes.NONE);
    }

    /**
     * The locations of a volume if a connected server has it; of an erasure coded volume, one location for each shard. Never
     * waits.
     */
    public Optional<LocatedVolume> locate(VolumeId volume) {
        LocatedVolume normal = snapshot.locations.get(volume);
        // A replica that reappears after the encoding lacks the later deletions.
        boolean coded = normal == null || snapshot.readFromShards.contains(volume);
        LocatedVolume shards = coded ? snapshot.ecLocations.get(volume) : null;
        return Optional.ofNullable(shards != null ? shards : normal);
    }

    /** Whether each shard of every erasure-coded volume is there once, and none has plain copies. Never waits. */
    public boolean hasAllShards() {
        return snapshot.ecLocations.keySet().stream()
                .allMatch(volume -> snapshot.eachShardOnce.contains(volume) && !snapshot.locations.containsKey(volume));
    }

    /** Notes the ratios of all erasure coded volumes, which heartbeats do not contain. Those that are not listed have the default. */
    public void shardRatios(Map<VolumeId, ShardRatio> ratios) {
        update(_ -> {
            topology.shardRatios(ratios);
            return topology;
        });
    }

    /** The largest file key that new keys may continue from. A server that reports a larger one gets no more files. */
    public long largestCountedKey() {
        return HeartbeatProcessor.LARGEST_COUNTED_KEY;
    }

    /** Signals changes of the topology to threads that wait for them. */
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

    /** Adds or changes a server that the registry lists as up, with its volumes. Does nothing once its heartbeat stream is open. */
    public void putFromRegistry(RegisteredNode node, Collection<RegisteredReplica> replicas, Collection<RegisteredShards> shards) {
        update(effects -> {
            InitialTopology.putFromRegistry(topology, node, replicas, shards, ticker.nanos(), effects);
            return topology;
        });
    }

    /** Notes that a presumed server answered a ping. */
    public void markReachable(String nodeId) {
        update(_ -> {
            topology.node(nodeId).ifPresent(node -> InitialTopology.markReachable(topology, node));
            return topology;
        });
    }

    /** Removes a presumed or reachable server that turned out to be down. Nothing happens if its stream is open by now. */
    public void removeUnconfirmed(String nodeId, String reason) {
        update(effects -> {
            topology.node(nodeId).filter(node -> node.liveness != NodeLiveness.CONFIRMED)
                    .ifPresent(node -> topology.removeNode(node, reason, effects));
            return topology;
        });
    }

    /** Finds the connected server with this address. @param url {@code host:port} of its HTTP listener, or its public address */
    public Optional<SuspectNode> findSuspect(String url) {
        return query(topology -> topology.nodes().stream()
                .filter(node -> node.location.url().equals(url) || node.location.publicUrl().equals(url))
                .map(node -> new SuspectNode(node.location, node.stream)).findFirst());
    }

    /**
     * Removes a server that refused connections even though its stream is open. A server with a newer stream stays.
     *
     * @return whether it was removed
     */
    public boolean removeSuspect(SuspectNode suspect, String reason) {
        return update(effects -> {
            Optional<Node> present = topology.node(suspect.location().nodeId()).filter(node -> node.stream == suspect.stream());
            present.ifPresent(node -> topology.removeNode(node, reason, effects));
            return present.isPresent();
        });
    }

    /** The liveness of a server; empty if the topology does not have it. */
    public Optional<NodeLiveness> liveness(String nodeId) {
        return query(topology -> topology.node(nodeId).map(node -> node.liveness));
    }

    /** Detects servers that stopped sending heartbeats, and evaluates full volumes again. Call it every few seconds. */
    public void tick() {
        update(effects -> {
            topology.tick(ticker.nanos(), effects);
            return topology;
        });
    }

    /** Lists a layout even while it has no volumes. */
    public void addLayout(LayoutKey key) {
        update(_ -> topology.layout(key));
    }

    /** Stores how many writable volumes a client asked for, if the layout has any volumes. Never waits. */
    public void setRequestedWritable(LayoutKey key, int count) {
        boolean changes = snapshot.writable.containsKey(key) && snapshot.requestedWritable.getOrDefault(key, 0) != count;
        if (changes) snapshot.requestedWritable.put(key, count);
    }

    /** True if the layout has a volume, writable or not. Never waits. */
    public boolean hasVolumes(LayoutKey key) {
        return snapshot.writable.containsKey(key);
    }

    /** The writable volumes of each layout and where they are. */
    public List<LayoutCapacity> layoutCapacities() {
        return query(LayoutCapacity::of);
    }

    /** The same for one layout; empty if it is gone, or has volumes that will be writable as soon as the registry contains them. */
    public Optional<LayoutCapacity> settledCapacity(LayoutKey key) {
        return query(topology -> topology.isWaitingForRegistry(key) ? Optional.empty()
                : topology.findLayout(key).map(layout -> LayoutCapacity.of(layout, topology)));
    }

    /** Adds a volume that was just made on these servers. Servers that have disconnected since are skipped. */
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
     * Chooses servers for a volume and reserves a slot on each until {@link #release}.
     *
     * @param rule chooses among all servers, given with their free slots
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
                topology.node(server.nodeId()).ifPresent(node ->
                        node.reservedSlots.computeIfPresent(type, (_, count) -> count > 1 ? count - 1 : null));
            }
            effects.signalChange();
            return topology;
        });
    }

    /** The servers with disks of a type, as candidates for new volumes. */
    public List<CandidateNode> candidates(DiskType type) {
        return query(topology -> topology.candidates(type, ticker.nanos()));
    }

    /** Compares the registry's entry of a server with the topology, and adds the differences to {@code registryChange}. */
    public void compareWithRegistry(
            String nodeId, Registration registered, long nowEpochSeconds, ChangeRegistry.Builder registryChange) {
        update(_ -> {
            RegistryDiff.collect(topology, nodeId, registered, nowEpochSeconds, registryChange);
            return topology;
        });
    }

    /** True if a server is connected and has reported all its EC shards, which it does after its volumes. */
    public boolean hasCompleteShards(String nodeId) {
        return query(topology -> topology.node(nodeId).filter(node -> node.stream.hasCompleteShards()).isPresent());
    }

    /** True if a server said that it deleted the volume, and the registry may still have it. */
    public boolean hasDeleted(String nodeId, VolumeId volume) {
        return query(topology -> topology.deletions.has(nodeId, volume.bits()) || topology.deletions.shardBits(nodeId, volume.bits()) != 0);
    }

    /** The servers that have reported all their volumes and shards, by the ids of their data directories. */
    public Map<String, String> directoryHolders() {
        return query(topology -> {
            Map<String, String> holders = new HashMap<>();
            topology.nodes().stream().filter(node -> node.stream.hasCompleteShards())
                    .forEach(node -> node.directoryIds.forEach(directory -> holders.put(directory, node.id)));
            return holders;
        });
    }

    /** True if a volume should be on this connected server, is not there, and has too few copies elsewhere. */
    public boolean isMissed(MissingVolume volume) {
        return query(topology -> topology.node(volume.getNodeId())
                .filter(node -> RegistryDiff.isMissed(topology, node, volume, volume.getSinceEpochSeconds())).isPresent());
    }

    /** Ids of connected servers that have files of a volume but do not serve it. */
    public List<String> refusing(VolumeId volume) {
        return query(topology -> topology.nodes().stream().filter(node -> node.unserved.contains(volume.bits())).map(node -> node.id)
                .toList());
    }

    /** The location of a server, if it is connected. */
    public Optional<NodeLocation> location(String nodeId) {
        return query(topology -> topology.node(nodeId).map(node -> node.location));
    }

    /**
     * Passes all current volume locations, one change per server, to {@code register}. It runs before any later change is
     * announced, so a new listener misses none.
     */
    public void snapshot(Consumer<List<LocationChange>> register) {
        query(topology -> {
            List<LocationChange> all = new ArrayList<>();
            for (Node node : topology.nodes()) {
                all.add(LocationChange.added(
                        node.location, node.replicas.values().stream().map(Replica::id).toList(), node.ecShards.volumeIds()));
            }
            register.accept(all);
            return all;
        });
    }

    /** The topology as a protocol message. It lists only the volumes and EC shards that the filter admits. */
    public TopologyInfo describe(VolumeFilter filter) {
        return query(topology -> TopologyMessages.tree(topology, Selection.of(filter)));
    }

    /** The same with only those volumes whose copies may need a repair, and their shards. Much faster in a large cluster. */
    public TopologyInfo describeRepairable() {
        return query(topology -> TopologyMessages.tree(topology, new Selection(
                replica -> replica.volume.isRepairable, shards -> topology.mayNeedRepair(shards.getId()))));
    }

    /** The same with only the erasure-coded volumes, and plain copies of these. */
    public TopologyInfo describeCoded() {
        return query(topology -> TopologyMessages.tree(topology, new Selection(replica -> topology.hasShards(replica.id()), _ -> true)));
    }

    /** The locations of all servers, by their ids. */
    public List<NodeLocation> locations() {
        return query(topology -> topology.nodes().stream().map(node -> node.location).toList());
    }

    /** The servers whose volumes are not writable, or not certain to be there, by data center, rack and address. */
    public List<HeldBackNode> heldBack() {
        return query(HeldBackNode::of);
    }

    /** All servers with the ids of their volumes, by data center, rack and address. Takes long in a large cluster. */
    public List<NodeSummary> nodes() {
        return query(NodeSummary::of);
    }

    /** True if the layout has volumes that will be writable as soon as the registry contains them. */
    public boolean isWaitingForRegistry(LayoutKey key) {
        return query(topology -> topology.isWaitingForRegistry(key));
    }

    /** True if every volume has as many copies as its replication requires, wherever they are. */
    public boolean hasAllCopies() {
        return query(topology -> topology.repairable.hasAllCopies());
    }

    /** How many volumes of each layout can take files. Holds the lock only for a moment. */
    public List<LayoutUse> layoutUse() {
        return query(topology -> topology.repairable.underReplicated(topology.layouts())).entrySet().stream()
                .map(layout -> LayoutUse.of(layout.getKey(), writable(layout.getKey()), layout.getValue())).toList();
    }

    /** All layouts with their writable volumes. */
    public List<LayoutSummary> layouts() {
        return query(LayoutSummary::of);
    }

    /** Statistics of the collections, by layout. */
    public List<CollectionSummary> collections(Predicate<String> addLayout) {
        return query(topology -> CollectionSummary.of(topology, addLayout));
    }

    /** Statistics of the erasure coded volumes, by id. */
    public List<EcUsage> ecUsage() {
        return query(EcUsage::of);
    }

    /** Descriptions of volumes whose copies have different collections, replications or times to live; at most {@code limit}. */
    public List<String> conflicts(int limit) {
        return query(topology -> topology.repairable.conflicts(limit));
    }

    /** The volumes that the filter admits, with their copies, by id. */
    public List<VolumeView> volumes(VolumeFilter filter) {
        return query(topology -> VolumeView.of(topology, filter));
    }

    /** Why it is not certain how many copies a volume should have; empty if it is. */
    public String placementDoubt(VolumeId volume) {
        return query(topology -> Optional.ofNullable(topology.volume(volume.bits())).map(known -> known.placementDoubt()).orElse(""));
    }

    /** Volumes with too few, too many or conflicting copies, by id. */
    public List<VolumeView> defects() {
        return query(topology -> topology.repairable.defects(topology.settings));
    }

    /**
     * Excludes a volume from assignments until {@link #includeInAssignment}, unless no other volume of its layout has room.
     *
     * @return false if it was not excluded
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

    /** Bytes assigned to writers of a volume that are not known to be written yet. */
    public long pendingBytes(VolumeId volume) {
        return query(topology -> Optional.ofNullable(topology.volume(volume.bits())).map(known -> known.load.pendingBytes()).orElse(0L));
    }

    /** Updates a copy after a server vacuumed it. @param bytes its new size */
    public void rewritten(String nodeId, VolumeId volume, boolean readOnly, long bytes) {
        update(effects -> {
            topology.node(nodeId).ifPresent(node -> topology.rewritten(node, volume.bits(), readOnly, bytes));
            effects.registryDiffers(nodeId);
            return topology;
        });
    }

    /** Connected servers that hold volumes of a collection, normal or erasure coded. */
    public List<NodeLocation> holders(String collection) {
        return query(topology -> topology.nodes().stream().filter(node -> node.holds(collection)).map(node -> node.location).toList());
    }

    /** Removes all volumes of a collection from a server that deleted them. */
    public void collectionRemoved(String nodeId, String collection) {
        update(effects -> {
            topology.node(nodeId).ifPresent(node -> topology.removeCollection(node, collection, effects));
            return topology;
        });
    }

    /** Removes the empty layouts of a collection. @return false if there was none */
    public boolean forgetCollection(String collection) {
        return update(_ -> topology.forgetEmptyLayouts(collection));
    }

    /** Marks a copy of a volume as read-only or writable, as its server says. Unknown volumes are ignored. */
    public void markReadOnly(String host, int httpPort, VolumeId volume, boolean readOnly) {
        update(effects -> {
            topology.markReadOnly(host, httpPort, volume.bits(), readOnly, effects);
            return topology;
        });
    }

    /** The servers that hold each shard of an erasure coded volume, by shard id; empty if there are none. */
    public Map<Integer, List<NodeLocation>> ecShards(VolumeId volume) {
        return query(topology -> EcShards.locations(topology.nodes(), volume.bits()));
    }

    /** True if there are volumes of which several servers should have a copy. */
    public boolean hasReplication() {
        return query(topology -> topology.layouts().stream().anyMatch(layout -> layout.key.replication().copies() > 1));
    }

    private <T> T query(Function<Topology, T> query) {
        lock.lock();
        try {
            return query.apply(topology);
        } finally {
            lock.unlock();
        }
    }

    private <T> T update(Function<TopologyEffects, T> rule) {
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
