package dev.kelpfs.master.topology;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.core.VolumeMap;
import dev.kelpfs.master.placement.CandidateNode;
import dev.kelpfs.master.placement.UnavailabilityReason;
import dev.kelpfs.wire.kelp.RegisteredShards;
import dev.kelpfs.wire.master.VolumeEcShardInformationMessage;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The leader's view of servers, volumes and layouts, and the rules for updating it. Has no lock, clock or I/O: callers
 * pass in the time and collect side effects in {@link TopologyEffects}. Guarded by the {@link LiveTopology} lock.
 *
 * <p>Invariants: every replica is listed by exactly one node and by its volume; every volume has at least one replica;
 * a volume belongs only to the layout of its first replica; {@link TopologySnapshot} reflects the last
 * {@link #publish}.
 */
final class Topology {
    private static final long SILENT_AFTER_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final long REMOVE_AFTER_NANOS = TimeUnit.SECONDS.toNanos(60);

    final TopologySettings settings;
    private final TopologySnapshot snapshot;
    private final SortedMap<String, Node> nodes = new TreeMap<>();
    private final VolumeMap<TopologyVolume> volumes = new VolumeMap<>();
    final RepairableVolumes repairable = new RepairableVolumes();
    /** Volumes that will become writable again once their reopen delay elapses. */
    private final Set<TopologyVolume> reopening = new LinkedHashSet<>();

    private final VolumeKinds kinds = new VolumeKinds();
    private final Map<LayoutKey, Layout> layouts = new LinkedHashMap<>();
    /** Volumes whose writability may have changed in this update. Insertion-ordered to keep updates deterministic. */
    private final Set<TopologyVolume> changedVolumes = new LinkedHashSet<>();
    /**
     * Layouts that lost their last volume during this update. They are removed at the end of the update if still empty.
     */
    private final Set<Layout> emptiedLayouts = new LinkedHashSet<>();
    /** Erasure-coded volumes whose shard locations may have changed in this update. */
    private final Set<Integer> changedEcVolumes = new HashSet<>();
    /** Shard ratios of erasure-coded volumes, omitting those with the default ratio. */
    private final Map<Integer, ShardRatio> shardRatios = new HashMap<>();

    final ReportedDeletions deletions = new ReportedDeletions();

    private final WritableVolume.Shared shared;

    Topology(TopologySettings settings, TopologySnapshot snapshot) {
        this.settings = settings;
        this.shared = new WritableVolume.Shared(settings.sizeLimitBytes(), settings.crowdedBytes(), snapshot.pending);
        this.snapshot = snapshot;
    }

    Collection<Node> nodes() {
        return Collections.unmodifiableCollection(nodes.values());
    }

    Optional<Node> node(String id) {
        return Optional.ofNullable(nodes.get(id));
    }

    Collection<Layout> layouts() {
        return Collections.unmodifiableCollection(layouts.values());
    }

    Collection<TopologyVolume> volumes() {
        return Collections.unmodifiableCollection(volumes.values());
    }

    /** Adds a server that has no heartbeat stream yet. */
    void addNode(Node node, TopologyEffects effects) {
        nodes.put(node.id, node);
        effects.signalChange();
    }

    /** Adds a server, or updates the stream and location of the existing server with this id. */
    Node connectNode(
            String id,
            NodeLocation location,
            String host,
            HeartbeatSession stream,
            long nowNanos,
            TopologyEffects effects) {
        for (Node other : List.copyOf(nodes.values())) {
            // The same address with a different id means the server was renamed, so remove the old entry.
            if (!other.id.equals(id) && other.location.url().equals(location.url()))
                removeNode(other, "replaced by " + id, effects);
        }
        Node known = nodes.get(id);
        Node node = known == null
                ? new Node(id, location, host, stream)
                : replaceStream(known, location, host, stream, effects);
        if (known == null || known.liveness != NodeLiveness.CONFIRMED) effects.serverJoined(id);
        InitialTopology.setLiveness(this, node, NodeLiveness.CONFIRMED);
        nodes.put(id, node);
        node.isKelp = stream.isKelp;
        node.lastHeartbeatNanos = nowNanos;
        stream.node = node;
        effects.registryDiffers(id);
        effects.signalChange();
        return node;
    }

    private Node replaceStream(
            Node node, NodeLocation location, String host, HeartbeatSession stream, TopologyEffects effects) {
        HeartbeatSession old = node.stream;
        old.ended = true;
        effects.end(old, "replaced by a newer stream from " + node.id);
        node.stream = stream;
        if (!node.location.equals(location)) {
            NodeLocation before = node.location;
            node.location = location;
            node.host = host;
            for (Replica replica : node.replicas.values()) {
                effects.volumeRemoved(before, replica.id());
                effects.volumeAdded(location, replica.id());
                locationsChanged(replica.volume);
            }
            for (int id : node.ecShards.volumeIds()) {
                effects.ecVolumeRemoved(before, id);
                effects.ecVolumeAdded(location, id);
                changedEcVolumes.add(id);
            }
        }
        return node;
    }

    /**
     * Removes a server and its volumes from the topology. The registry keeps the volumes and marks the server as down.
     */
    void removeNode(Node node, String reason, TopologyEffects effects) {
        node.stream.ended = true;
        effects.end(node.stream, reason);
        for (Replica replica : List.copyOf(node.replicas.values())) removeReplica(replica, effects);
        for (int id : node.ecShards.volumeIds()) {
            effects.ecVolumeRemoved(node.location, id);
            changedEcVolumes.add(id);
        }
        nodes.remove(node.id);
        effects.registryDiffers(node.id);
        effects.signalChange();
    }

    /** Removes the server whose stream ended, unless it has a newer stream. */
    void streamEnded(HeartbeatSession stream, TopologyEffects effects) {
        Node node = stream.node;
        if (node == null || stream.ended || node.stream != stream) return;
        removeNode(node, "heartbeat stream ended", effects);
    }

    /** Marks servers with overdue heartbeats as silent, eventually removes them, and re-evaluates full volumes. */
    void tick(long nowNanos, TopologyEffects effects) {
        for (Node node : List.copyOf(nodes.values())) {
            long silentNanos = nowNanos - node.lastHeartbeatNanos;
            if (silentNanos > REMOVE_AFTER_NANOS) {
                removeNode(node, "no heartbeat for " + TimeUnit.NANOSECONDS.toSeconds(silentNanos) + " s", effects);
            } else if (silentNanos > SILENT_AFTER_NANOS && !node.silent) {
                node.silent = true;
                node.replicas.values().forEach(replica -> changedVolumes.add(replica.volume));
            }
        }
        // Only re-evaluate reopening volumes and those with pending bytes. The rest, possibly millions, are
        // re-evaluated when a heartbeat reports them.
        changedVolumes.addAll(reopening);
        snapshot.pending.visit(id -> {
            TopologyVolume volume = volumes.get(id.bits());
            if (volume == null) return false;
            changedVolumes.add(volume);
            return volume.load.hasPending();
        });
    }

    /** Treats a heartbeat as a size report for the server's volumes that have pending bytes. */
    void releasePendingBytes(Node node, long nowNanos) {
        snapshot.pending.release(node, nowNanos);
    }

    /** Records the arrival of a heartbeat. */
    void heartbeatReceived(Node node, long nowNanos, TopologyEffects effects) {
        node.lastHeartbeatNanos = nowNanos;
        Suspicions.set(this, node, false, effects);
        if (!node.silent) return;
        node.silent = false;
        effects.signalChange();
        node.replicas.values().forEach(replica -> changedVolumes.add(replica.volume));
    }

    /** Adds or updates a replica on a server. */
    Replica putReplica(Node node, VolumeInformationMessage info, TopologyEffects effects) {
        VolumeKind kind = kinds.of(info);
        Replica known = node.replicas.get(info.getId());
        if (known != null && known.key.equals(kind.key())) {
            boolean registered = known.readOnly == info.getReadOnly()
                    && known.isFull(settings.sizeLimitBytes()) == (info.getSize() >= settings.sizeLimitBytes());
            known.set(kind, info);
            if (!registered) effects.registryDiffers(node.id);
            changedVolumes.add(known.volume);
            return known;
        }
        if (known != null) removeReplica(known, effects);
        TopologyVolume volume = volumes.get(info.getId());
        if (volume == null) {
            volume = new TopologyVolume(new VolumeId(info.getId()));
            volumes.put(info.getId(), volume);
        }
        Replica replica = new Replica(node, volume, kind, info);
        node.replicas.put(info.getId(), replica);
        volume.add(replica);
        locationsChanged(volume);
        effects.volumeAdded(node.location, info.getId());
        effects.registryDiffers(node.id);
        return replica;
    }

    void removeReplica(Replica replica, TopologyEffects effects) {
        Node node = replica.node;
        TopologyVolume volume = replica.volume;
        LayoutKey before = volume.key();
        node.replicas.remove(replica.id());
        node.digest ^= replica.hash;
        volume.remove(replica);
        effects.volumeRemoved(node.location, replica.id());
        effects.registryDiffers(node.id);
        if (volume.replicas.isEmpty()) {
            volumes.remove(volume.id.bits());
            changedVolumes.remove(volume);
            repairable.remove(volume);
            reopening.remove(volume);
            snapshot.locations.remove(volume.id);
            dropFromLayout(before, volume);
        } else {
            if (!volume.key().equals(before)) dropFromLayout(before, volume);
            locationsChanged(volume);
        }
    }

    /** Removes a collection's volumes from a server. */
    void removeCollection(Node node, String collection, TopologyEffects effects) {
        for (Replica replica : List.copyOf(node.replicas.values())) {
            if (!replica.key.collection().text().equals(collection)) continue;
            deletions.add(node.id, replica.id());
            removeReplica(replica, effects);
        }
        for (VolumeEcShardInformationMessage shards : node.ecShards.all()) {
            if (shards.getCollection().equals(collection))
                deletions.addShards(node.id, shards.getId(), shards.getEcIndexBits());
        }
        changeShards(node, shards -> shards.removeCollection(collection), effects);
    }

    /** Applies a change to a server's EC shards. */
    void changeShards(Node node, Consumer<EcShards> change, TopologyEffects effects) {
        SortedMap<Integer, RegisteredShards> before = node.ecShards.registration(node.id);
        Map<Integer, Long> generations = node.ecShards.generations();
        change.accept(node.ecShards);
        node.ecShards.generations().forEach((id, run) -> {
            if (!run.equals(generations.get(id))) changedEcVolumes.add(id);
        });
        SortedMap<Integer, RegisteredShards> after = node.ecShards.registration(node.id);
        if (before.equals(after)) return;
        effects.registryDiffers(node.id);
        changedEcVolumes.addAll(before.keySet());
        changedEcVolumes.addAll(after.keySet());
        before.keySet().stream()
                .filter(id -> !after.containsKey(id))
                .forEach(id -> effects.ecVolumeRemoved(node.location, id));
        after.keySet().stream()
                .filter(id -> !before.containsKey(id))
                .forEach(id -> effects.ecVolumeAdded(node.location, id));
    }

    boolean forgetEmptyLayouts(String collection) {
        return layouts.values()
                .removeIf(layout -> layout.volumes.size() == 0
                        && layout.key.collection().text().equals(collection));
    }

    void markReadOnly(String host, int httpPort, int volumeId, boolean readOnly, TopologyEffects effects) {
        for (Node node : nodes.values()) {
            Replica replica = node.hasAddress(host, httpPort) ? node.replicas.get(volumeId) : null;
            if (replica == null || replica.readOnly == readOnly) continue;
            // Leave the hash unchanged: the digest covers only what heartbeats reported, and the next heartbeat will
            // carry this change.
            replica.readOnly = readOnly;
            changedVolumes.add(replica.volume);
            effects.registryDiffers(node.id);
        }
    }

    /** Excludes a volume from assignment, unless it is the only volume in its layout with free space. */
    boolean excludeFromAssignment(int volumeId) {
        TopologyVolume volume = volumes.get(volumeId);
        if (volume == null) return false;
        Layout layout = layouts.get(volume.key());
        boolean others = layout != null
                && layout.writable().stream()
                        .anyMatch(other -> other != volume && other.load.estimateBytes() <= settings.crowdedBytes());
        if (!others) return false;
        volume.excludedFromAssignment = true;
        changedVolumes.add(volume);
        return true;
    }

    void includeInAssignment(int volumeId) {
        TopologyVolume volume = volumes.get(volumeId);
        if (volume == null) return;
        volume.excludedFromAssignment = false;
        changedVolumes.add(volume);
    }

    /** Updates a replica after its server vacuumed it, without waiting for the next heartbeat. */
    void vacuumed(Node node, int volumeId, boolean readOnly, long bytes) {
        Replica replica = node.replicas.get(volumeId);
        if (replica == null) return;
        replica.readOnly = readOnly;
        replica.bytes = bytes;
        replica.volume.vacuumed(bytes);
        changedVolumes.add(replica.volume);
    }

    /** Records that the registry is up to date for this replica. */
    void registered(Replica replica) {
        if (replica.inRegistry) return;
        replica.inRegistry = true;
        changedVolumes.add(replica.volume);
    }

    /** Returns the layout with this key, creating it if necessary. */
    Layout layout(LayoutKey key) {
        return layouts.computeIfAbsent(key, Layout::new);
    }

    Optional<Layout> findLayout(LayoutKey key) {
        return Optional.ofNullable(layouts.get(key));
    }

    /**
     * Returns the servers with the given disk type as candidates for new volumes. Reserved slots do not count as free.
     */
    List<CandidateNode> candidates(DiskType type, long nowNanos) {
        List<CandidateNode> candidates = new ArrayList<>();
        // If every server is slow, none is worth avoiding.
        boolean avoidsSlow = Suspicions.sparesAnyServer(this, type);
        for (Node node : nodes.values()) {
            if (node.disks.maxVolumes(type) == 0) continue;
            candidates.add(new CandidateNode(
                    node.id,
                    node.location.dataCenter(),
                    node.location.rack(),
                    node.host,
                    node.freeSlots(type) - node.reserved(type),
                    unavailability(node, avoidsSlow && node.isSlow(type), nowNanos)));
        }
        return candidates;
    }

    private static UnavailabilityReason unavailability(Node node, boolean isAvoided, long nowNanos) {
        if (node.silent) return new UnavailabilityReason.Silent(Duration.ofNanos(nowNanos - node.lastHeartbeatNanos));
        if (isAvoided && !node.inMaintenance)
            return new UnavailabilityReason.Unresponsive(node.id + " is responding slowly");
        return node.inMaintenance ? new UnavailabilityReason.Maintenance() : new UnavailabilityReason.None();
    }

    int requestedWritable(LayoutKey key) {
        return snapshot.requestedWritable.getOrDefault(key, 0);
    }

    boolean isWaitingForRegistry(LayoutKey key) {
        Layout layout = layouts.get(key);
        return layout != null
                && layout.volumes.values().stream()
                        .anyMatch(volume -> volume.replicas.size()
                                        >= key.replication().replicaCount()
                                && volume.replicas.stream()
                                        .anyMatch(replica -> !replica.inRegistry && replica.node.isAssignable()));
    }

    /** Returns whether a volume's replicas may need repair. */
    boolean mayNeedRepair(int volumeId) {
        TopologyVolume volume = volumes.get(volumeId);
        return volume != null && volume.isRepairable;
    }

    boolean hasRegularReplicas(int volumeId) {
        return volumes.get(volumeId) != null;
    }

    /** Returns whether any server has shards of a volume. */
    boolean hasShards(int volumeId) {
        return snapshot.ecLocations.containsKey(new VolumeId(volumeId));
    }

    /**
     * Returns whether connected servers report at least the given number of replicas of a volume, or enough shards to
     * read it.
     */
    boolean hasReplicas(int volumeId, int minReplicas) {
        TopologyVolume volume = volumes.get(volumeId);
        long reported = volume == null
                ? 0
                : volume.replicas.stream()
                        .filter(replica -> replica.node.liveness == NodeLiveness.CONFIRMED
                                && replica.reported
                                && !replica.missingFromReport)
                        .count();
        return reported >= minReplicas || snapshot.readFromShards.contains(new VolumeId(volumeId));
    }

    @Nullable
    TopologyVolume volume(int id) {
        return volumes.get(id);
    }

    void markChanged(TopologyVolume volume) {
        changedVolumes.add(volume);
    }

    /** Handles a liveness change of one of the volume's servers, which affects the volume's priority for assignment. */
    void livenessChanged(TopologyVolume volume) {
        WritableVolume published = volume.writableVolume;
        if (published == null || published.liveness() == volume.liveness().ordinal()) return;
        volume.isStale = true;
        changedVolumes.add(volume);
    }

    /** Completes an update by re-evaluating the changed volumes and publishing the lock-free snapshot. */
    void publish(long nowNanos, TopologyEffects effects) {
        for (TopologyVolume volume : changedVolumes) {
            if (snapshot.ecLocations.containsKey(volume.id)) changedEcVolumes.add(volume.id.bits());
            boolean wasReopening = volume.isReopening;
            Layout.Writability now = volume.evaluateWritability(settings, nowNanos);
            if (volume.isReopening) reopening.add(volume);
            else if (wasReopening) reopening.remove(volume);
            Layout layout = layout(volume.key());
            boolean isNew = layout.volumes.get(volume.id.bits()) == null;
            if (isNew) layout.volumes.put(volume.id.bits(), volume);
            boolean changed = isNew || !now.getClass().equals(volume.writability.getClass());
            volume.writability = now;
            if (!(now instanceof Layout.Writability.Writable)) {
                layout.withdraw(volume);
            } else if (volume.writableVolume == null || volume.isStale) {
                layout.publish(volume, shared);
                changed = true;
            }
            if (isNew && layout.volumes.size() == 1) snapshot.writable.put(layout.key, layout.published);
            if (changed) effects.signalChange();
        }
        changedVolumes.clear();
        for (Layout layout : emptiedLayouts) {
            if (layout.volumes.size() > 0) continue;
            layouts.remove(layout.key);
            snapshot.writable.remove(layout.key);
            snapshot.requestedWritable.remove(layout.key);
            effects.signalChange();
        }
        emptiedLayouts.clear();
        changedEcVolumes.forEach(this::publishShards);
        changedEcVolumes.clear();
    }

    private void publishShards(int volumeId) {
        VolumeId id = new VolumeId(volumeId);
        Optional<String> collection = nodes.values().stream()
                .flatMap(node -> node.ecShards.collection(volumeId).stream())
                .findFirst();
        Map<Integer, List<NodeLocation>> shards = EcShards.locations(nodes.values(), volumeId);
        List<NodeLocation> locations =
                shards.values().stream().flatMap(List::stream).toList();
        // The next encoding may have another ratio.
        if (shards.isEmpty()) shardRatios.remove(volumeId);
        int copies = nodes.values().stream()
                .mapToInt(node -> Integer.bitCount(node.ecShards.bits(volumeId)))
                .sum();
        ShardRatio ratio = shardRatio(volumeId);
        boolean complete = shards.size() >= ratio.total();
        publish(snapshot.eachShardOnce, id, complete && copies == ratio.total());
        publish(snapshot.readFromShards, id, complete || (shards.size() >= ratio.data() && areShardsNewer(volumeId)));
        if (collection.isEmpty() || locations.isEmpty()) snapshot.ecLocations.remove(id);
        else snapshot.ecLocations.put(id, new LocatedVolume(new CollectionName(collection.get()), locations));
    }

    private static void publish(Set<VolumeId> set, VolumeId id, boolean belongs) {
        if (belongs) set.add(id);
        else set.remove(id);
    }

    /** Returns whether the volume was encoded after the last modification of every regular replica. */
    private boolean areShardsNewer(int volumeId) {
        TopologyVolume regular = volumes.get(volumeId);
        if (regular == null) return true;
        long encodeEpochNanos = nodes.values().stream()
                .mapToLong(node -> node.ecShards.encodeEpochNanos(volumeId))
                .max()
                .orElse(0);
        return regular.replicas.stream()
                .allMatch(replica -> TimeUnit.SECONDS.toNanos(replica.modifiedEpochSeconds()) < encodeEpochNanos);
    }

    ShardRatio shardRatio(int volumeId) {
        return shardRatios.getOrDefault(volumeId, ShardRatio.DEFAULT);
    }

    /** Sets the shard ratios of all erasure-coded volumes, which heartbeats do not carry. */
    void shardRatios(Map<VolumeId, ShardRatio> known) {
        shardRatios.keySet().removeIf(id -> !known.containsKey(new VolumeId(id)));
        known.forEach((id, ratio) -> {
            if (ratio.equals(shardRatios.getOrDefault(id.bits(), ShardRatio.DEFAULT))) return;
            if (ratio.equals(ShardRatio.DEFAULT)) shardRatios.remove(id.bits());
            else shardRatios.put(id.bits(), ratio);
            changedEcVolumes.add(id.bits());
        });
    }

    private void dropFromLayout(LayoutKey key, TopologyVolume volume) {
        Layout layout = layouts.get(key);
        if (layout == null || layout.volumes.get(volume.id.bits()) == null) return;
        layout.volumes.remove(volume.id.bits());
        layout.withdraw(volume);
        if (layout.volumes.size() == 0) emptiedLayouts.add(layout);
    }

    /** Publishes a volume's locations after a change. */
    private void locationsChanged(TopologyVolume volume) {
        volume.isStale = true;
        changedVolumes.add(volume);
        repairable.update(volume);
        snapshot.locations.put(volume.id, new LocatedVolume(volume.key().collection(), volume.locations()));
    }
}
