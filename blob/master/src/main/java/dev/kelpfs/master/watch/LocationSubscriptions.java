package dev.kelpfs.master.watch;

import dev.kelpfs.consensus.membership.LeadershipStatus;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.topology.LocationChange;
import dev.kelpfs.rpc.KelpPeerHeader;
import dev.kelpfs.rpc.NotLeader;
import dev.kelpfs.wire.master.ClusterNodeUpdate;
import dev.kelpfs.wire.master.KeepConnectedRequest;
import dev.kelpfs.wire.master.KeepConnectedResponse;
import dev.kelpfs.wire.master.LockRingUpdate;
import dev.kelpfs.wire.master.VolumeLocation;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.random.RandomGenerator;

/**
 * Streams volume locations to subscribed clients: first a full snapshot, then every change in order. A slow client is
 * disconnected, so that it starts over with a full snapshot instead of using stale locations. Thread-safe.
 */
public final class LocationSubscriptions implements AutoCloseable {
    /** Client types that use their group's lock ring. */
    private static final Set<String> RING_READERS = Set.of(ClusterMembers.FILER, "s3");

    private final LeadershipStatus leadership;
    private final LiveTopology topology;
    private final ClusterMembers members;
    private final Runnable onFiler;
    private final LockRingNotifier lockRings;
    private final RandomGenerator random;
    private final Runnable onTooSlow;
    /** Subscribers in insertion order. Identity hash order would make seeded simulations nondeterministic. */
    private final Set<LocationSubscriber> subscribers = new CopyOnWriteArraySet<>();

    /**
     * Creates the publisher.
     *
     * @param members the connected filers, brokers and S3 gateways, which this class keeps up to date
     * @param onFiler called when a filer connects; must return quickly
     * @param random must be thread-safe
     * @param onTooSlow called for each client that is disconnected for being too slow
     */
    public LocationSubscriptions(
            LeadershipStatus leadership,
            LiveTopology topology,
            ClusterMembers members,
            Runnable onFiler,
            InstantSource clock,
            RandomGenerator random,
            Runnable onTooSlow) {
        this.leadership = leadership;
        this.topology = topology;
        this.members = members;
        this.onFiler = onFiler;
        this.lockRings = new LockRingNotifier(clock, members::filerAddresses, ring -> announce(message(ring)));
        this.random = random;
        this.onTooSlow = onTooSlow;
    }

    /** Returns the connected filers, brokers and S3 gateways. */
    public ClusterMembers members() {
        return members;
    }

    /** Opens a stream for a client. Its first request identifies the client. */
    public StreamObserver<KeepConnectedRequest> open(ServerCallStreamObserver<KeepConnectedResponse> responses) {
        return new LocationSubscriber(this, responses, KelpPeerHeader.isKelpCaller(), KelpPeerHeader.filerStore());
    }

    /** Sends a change to all subscribers. Returns quickly. The caller must announce changes in order. */
    public void announce(LocationChange change) {
        announce(message(location(change)));
    }

    /** Ends all streams. */
    @Override
    public void close() {
        subscribers.forEach(subscriber ->
                subscriber.end(Status.UNAVAILABLE.withDescription("this master is no longer the leader")));
    }

    /** Starts the subscription once the client has identified itself. */
    void subscribed(LocationSubscriber subscriber, KeepConnectedRequest request) {
        if (!leadership.isLeader()) {
            Optional<ServerAddress> leader = leadership.leader();
            if (leader.isEmpty()) {
                subscriber.end(NotLeader.status());
            } else {
                subscriber.send(message(
                        VolumeLocation.newBuilder().setLeader(leader.get().withBothPorts())));
                subscriber.complete();
            }
            return;
        }
        topology.snapshot(all -> {
            sendSnapshot(subscriber, all);
            subscribers.add(subscriber);
        });
        members.filersOf(request.getFilerGroup()).forEach(filer -> subscriber.send(message(filer)));
        if (RING_READERS.contains(request.getClientType())) {
            lockRings.last(request.getFilerGroup()).ifPresent(ring -> subscriber.send(message(ring)));
        }
        members.join(request, subscriber.store()).ifPresent(this::announce);
        if (request.getClientType().equals(ClusterMembers.FILER)) onFiler.run();
        // Marks the end of the initial snapshot. SeaweedFS clients do not expect this message.
        if (subscriber.isKelp()) subscriber.send(KeepConnectedResponse.getDefaultInstance());
    }

    /**
     * Assigns a random id as the client address if the request has none, so that anonymous clients can be told apart.
     */
    KeepConnectedRequest withAddress(KeepConnectedRequest request) {
        if (!request.getClientAddress().isEmpty()) return request;
        return request.toBuilder()
                .setClientAddress(new UUID(random.nextLong(), random.nextLong()).toString())
                .build();
    }

    private void sendSnapshot(LocationSubscriber subscriber, List<LocationChange> all) {
        String leader = leadership.address().withBothPorts();
        if (all.isEmpty()) subscriber.send(message(VolumeLocation.newBuilder().setLeader(leader)));
        boolean first = true;
        for (LocationChange change : all) {
            VolumeLocation.Builder location = location(change);
            if (first) location.setLeader(leader);
            first = false;
            subscriber.send(message(location));
        }
    }

    void ended(LocationSubscriber subscriber, Optional<KeepConnectedRequest> request) {
        boolean known = subscribers.remove(subscriber);
        if (known) request.flatMap(members::leave).ifPresent(this::announce);
    }

    void tooSlow() {
        onTooSlow.run();
    }

    private void announce(ClusterNodeUpdate update) {
        if (update.getNodeType().equals(ClusterMembers.FILER)) lockRings.changed(update.getFilerGroup());
        announce(message(update));
    }

    private void announce(KeepConnectedResponse message) {
        subscribers.forEach(subscriber -> subscriber.send(message));
    }

    private static VolumeLocation.Builder location(LocationChange change) {
        return VolumeLocation.newBuilder()
                .setUrl(change.location().url())
                .setPublicUrl(change.location().publicUrl())
                .setGrpcPort(change.location().grpcPort())
                .setDataCenter(change.location().dataCenter())
                .addAllNewVids(change.newVolumes())
                .addAllDeletedVids(change.removedVolumes())
                .addAllNewEcVids(change.newEcVolumes())
                .addAllDeletedEcVids(change.removedEcVolumes());
    }

    private static KeepConnectedResponse message(VolumeLocation.Builder location) {
        return KeepConnectedResponse.newBuilder().setVolumeLocation(location).build();
    }

    private static KeepConnectedResponse message(LockRingUpdate ring) {
        return KeepConnectedResponse.newBuilder().setLockRingUpdate(ring).build();
    }

    private static KeepConnectedResponse message(ClusterNodeUpdate update) {
        return KeepConnectedResponse.newBuilder().setClusterNodeUpdate(update).build();
    }
}
