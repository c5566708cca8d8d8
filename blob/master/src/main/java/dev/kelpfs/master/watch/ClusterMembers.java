package dev.kelpfs.master.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.master.ClusterNodeUpdate;
import dev.kelpfs.wire.master.KeepConnectedRequest;
import dev.kelpfs.wire.master.ListClusterNodesResponse.ClusterNode;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * The connected filers, brokers and S3 gateways. Multiple streams from one address count as one member. Thread-safe.
 */
public final class ClusterMembers {
    private static final Set<String> TRACKED_TYPES = Set.of("filer", "broker", "s3");
    /** Wildcard that matches every group. */
    private static final String ANY_GROUP = "*";

    static final String FILER = "filer";
    private static final String MASTER = "master";

    private record Key(String type, String group, String address) {}

    /**
     * A connected member.
     *
     * @param store the filer's store signature from its most recent stream, or 0 if not reported
     */
    private record Member(KeepConnectedRequest first, int store, long createdNanos, int streams) {}

    /**
     * A connected filer.
     *
     * @param store the signature of its metadata store, or 0 if not reported, as with SeaweedFS filers
     * @param address its self-reported address
     */
    public record Filer(int store, String group, String address) {}

    private final InstantSource clock;
    private final RandomGenerator random;

    @GuardedBy("this")
    private final Map<Key, Member> members = new LinkedHashMap<>();

    /**
     * Creates an empty member list.
     *
     * @param random must be thread-safe
     */
    public ClusterMembers(InstantSource clock, RandomGenerator random) {
        this.clock = clock;
        this.random = random;
    }

    /**
     * Adds a stream.
     *
     * @param store the signature of the filer's metadata store, or 0 if unknown
     * @return the update to announce, if this is a new member
     */
    synchronized Optional<ClusterNodeUpdate> join(KeepConnectedRequest request, int store) {
        if (request.getClientType().equals(MASTER)) return Optional.of(update(request, true));
        if (!TRACKED_TYPES.contains(request.getClientType())) return Optional.empty();
        Member before = members.get(key(request));
        members.put(
                key(request),
                before == null
                        ? new Member(request, store, nowNanos(), 1)
                        : new Member(before.first, store, before.createdNanos, before.streams + 1));
        return before == null ? Optional.of(update(request, true)) : Optional.empty();
    }

    /**
     * Removes a stream.
     *
     * @return the update to announce, if it was the member's last stream
     */
    synchronized Optional<ClusterNodeUpdate> leave(KeepConnectedRequest request) {
        if (request.getClientType().equals(MASTER)) return Optional.of(update(request, false));
        Member before = members.get(key(request));
        if (before == null) return Optional.empty();
        if (before.streams > 1) {
            members.put(key(request), new Member(before.first, before.store, before.createdNanos, before.streams - 1));
            return Optional.empty();
        }
        members.remove(key(request));
        return Optional.of(update(request, false));
    }

    /** Returns a member-added update for each filer in the group. */
    synchronized List<ClusterNodeUpdate> filersOf(String group) {
        List<ClusterNodeUpdate> filers = new ArrayList<>();
        members.forEach((key, member) -> {
            if (key.type.equals(FILER) && key.group.equals(group)) {
                filers.add(update(member.first, true).toBuilder()
                        .setCreatedAtNs(member.createdNanos)
                        .build());
            }
        });
        return filers;
    }

    /** Returns all connected filers, in connection order. */
    public synchronized List<Filer> filers() {
        List<Filer> filers = new ArrayList<>();
        members.forEach((key, member) -> {
            if (key.type.equals(FILER)) filers.add(new Filer(member.store, key.group, key.address));
        });
        return filers;
    }

    /** Returns the sorted addresses of a group's filers. */
    synchronized List<String> filerAddresses(String group) {
        return members.keySet().stream()
                .filter(key -> key.type.equals(FILER) && key.group.equals(group))
                .map(Key::address)
                .sorted()
                .toList();
    }

    /**
     * Returns the members of a type and group (or {@link #ANY_GROUP}), in connection order. If {@code limit} is
     * positive, returns a random subset of at most that size.
     */
    public synchronized List<ClusterNode> list(String type, String group, int limit) {
        List<ClusterNode> nodes = new ArrayList<>();
        members.forEach((key, member) -> {
            if (key.type.equals(type) && (group.equals(ANY_GROUP) || key.group.equals(group))) {
                nodes.add(ClusterNode.newBuilder()
                        .setAddress(key.address)
                        .setVersion(member.first.getVersion())
                        .setCreatedAtNs(member.createdNanos)
                        .setDataCenter(member.first.getDataCenter())
                        .setRack(member.first.getRack())
                        .build());
            }
        });
        while (limit > 0 && nodes.size() > limit) nodes.remove(random.nextInt(nodes.size()));
        return nodes;
    }

    /**
     * Finds a member of the given type by address, in any group.
     *
     * @return the member's self-reported address
     */
    public synchronized Optional<String> find(String type, String address) {
        return members.keySet().stream()
                .filter(key -> key.type.equals(type) && sameListener(key.address, address))
                .map(Key::address)
                .findAny();
    }

    /** Compares two addresses, either of which may omit the gRPC port. */
    private static boolean sameListener(String a, String b) {
        if (a.equals(b)) return true;
        try {
            return ServerAddress.parse(a).http().equals(ServerAddress.parse(b).http());
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private long nowNanos() {
        return EpochNanos.now(clock);
    }

    private static Key key(KeepConnectedRequest request) {
        return new Key(request.getClientType(), request.getFilerGroup(), request.getClientAddress());
    }

    private static ClusterNodeUpdate update(KeepConnectedRequest request, boolean isAdd) {
        return ClusterNodeUpdate.newBuilder()
                .setNodeType(request.getClientType())
                .setAddress(request.getClientAddress())
                .setFilerGroup(request.getFilerGroup())
                .setIsAdd(isAdd)
                .build();
    }
}
