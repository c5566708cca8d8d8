package dev.kelpfs.client;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.rpc.ConnectFailures;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.NotLeader;
import dev.kelpfs.rpc.Outage;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.SeaweedErrors;
import dev.kelpfs.wire.kelp.ClusterHealth;
import dev.kelpfs.wire.kelp.HealthRequest;
import dev.kelpfs.wire.kelp.KnownNames;
import dev.kelpfs.wire.kelp.MastersGrpc;
import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.AssignResponse;
import dev.kelpfs.wire.master.GetMasterConfigurationRequest;
import dev.kelpfs.wire.master.GetMasterConfigurationResponse;
import dev.kelpfs.wire.master.LookupVolumeRequest;
import dev.kelpfs.wire.master.LookupVolumeResponse;
import dev.kelpfs.wire.master.LookupVolumeResponse.VolumeIdLocation;
import dev.kelpfs.wire.master.SeaweedGrpc.SeaweedBlockingStub;
import dev.kelpfs.wire.master.SeaweedGrpc;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the masters: first to the leader or the one that answered last, then to the others and to those
 * that they name as the leader. If there are several masters, the first round has a short timeout, so that a master
 * that hangs delays the request only by a second; masters that timed out are tried last from then on. After a round
 * without an answer it waits, see {@link RetryPolicy}. All requests may be repeated: an id that is lost on the way is
 * never used. Safe for all threads; every call blocks.
 */
final class MasterClient implements AutoCloseable {
    /** Timeout of one attempt; for an assignment, the master itself waits up to ten seconds for a writable volume. */
    private static final Duration MAX_ATTEMPT = Duration.ofSeconds(11);
    /** Timeout in the first round if there are other masters, so that a paused master does not block its clients. */
    private static final Duration SHORT_TRY = Duration.ofSeconds(1);
    private static final Duration HINT_TRY = Duration.ofSeconds(2);
    private static final Duration UNREACHED_FOR = Duration.ofMinutes(1);
    private static final int MAX_IN_ONE_LOOKUP = 1000;

    /** One request to one master, with a timeout. */
    @FunctionalInterface
    private interface Call<A> {
        A ask(ServerAddress master, Duration limit);
    }

    private final ClientOptions options;
    private final RpcChannels channels;
    private final MasterFollower follower;
    private final Map<ServerAddress, AssignStream> streams = new ConcurrentHashMap<>();
    /** Masters that do not support assignments over a stream. */
    private final Set<ServerAddress> withoutAssignStream = ConcurrentHashMap.newKeySet();

    /** When a client that works through a filer last found no master; null if it always did. */
    private volatile @Nullable Long unreachedNanos;

    private final Outage outage;

    /** The master that answered last. Written by all threads; a stale value costs one attempt. */
    private volatile @Nullable ServerAddress preferred;

    /** @param follower knows the leader while it follows one */
    MasterClient(ClientOptions options, RpcChannels channels, MasterFollower follower) {
        this.options = options;
        this.channels = channels;
        this.follower = follower;
        this.outage = new Outage(options.ticker());
    }

    /** How long an operation has failed for want of a master, for {@link RetryPolicy}. @param startNanos when it began */
    Duration elapsed(long startNanos) {
        Duration own = options.ticker().since(startNanos);
        return options.habits().sharesPatience() ? TimeLimit.longer(outage.lasts(), own) : own;
    }

    Assignment assign(Placement placement, long count) throws KelpException {
        AssignRequest request = AssignRequest.newBuilder()
                .setCount(count)
                .setCollection(placement.collection().text())
                .setReplication(placement.replication())
                .setTtl(placement.ttl().toString())
                .setDiskType(placement.diskType().tag())
                .setDataCenter(placement.dataCenter())
                .setRack(placement.rack())
                .setDataNode(placement.node())
                .setWritableVolumeCount(placement.growth())
                .build();
        AssignResponse answer = ask("assign", (master, limit) -> assign(master, request, limit));
        String error = answer.getError();
        if (!error.isEmpty()) throw KelpException.refused("assign rejected: " + error, null, ErrorCode.of(null, error, List.of()), error);
        List<Location> servers = new ArrayList<>();
        servers.add(Location.of(answer.getLocation()));
        answer.getReplicasList().forEach(replica -> servers.add(Location.of(replica)));
        return new Assignment(
                FileId.parse(answer.getFid()), 0, Math.max(1, answer.getCount()), servers, answer.getAuth(), placement);
    }

    ClusterSettings settings() throws KelpException {
        GetMasterConfigurationResponse answer = ask("settings request", (master, limit) -> stub(master, limit)
                .getMasterConfiguration(GetMasterConfigurationRequest.getDefaultInstance()));
        return new ClusterSettings(
                answer.getDefaultReplication(), Integer.toUnsignedLong(answer.getVolumeSizeLimitMB()), answer.getLeader());
    }

    /** Looks one volume up. @param time of the operation that needs it */
    VolumeLookup locate(VolumeId volume, TimeLimit time) throws KelpException {
        Duration patience = TimeLimit.shorter(options.retryTimeout(), time.left());
        LookupVolumeRequest request = LookupVolumeRequest.newBuilder().addVolumeOrFileIds(volume.toString()).build();
        VolumeLookup result = new VolumeLookup(new HashMap<>(), new HashMap<>());
        add(ask("lookup of " + volume, (master, limit) -> stub(master, time.share(1, limit)).lookupVolume(request), patience), result);
        return result;
    }

    /**
     * Locations of volumes. A volume that no master knows is in neither map.
     *
     * @param away for volumes that exist but cannot be reached now, the reason
     */
    record VolumeLookup(Map<VolumeId, List<Location>> found, Map<VolumeId, String> away) {}

    VolumeLookup locateAll(Collection<VolumeId> volumes) throws KelpException {
        VolumeLookup result = new VolumeLookup(new HashMap<>(), new HashMap<>());
        List<VolumeId> all = List.copyOf(volumes);
        for (int from = 0; from < all.size(); from += MAX_IN_ONE_LOOKUP) {
            LookupVolumeRequest.Builder request = LookupVolumeRequest.newBuilder();
            all.subList(from, Math.min(all.size(), from + MAX_IN_ONE_LOOKUP))
                    .forEach(volume -> request.addVolumeOrFileIds(volume.toString()));
            String what = "lookup of " + request.getVolumeOrFileIdsCount() + " volumes";
            add(ask(what, (master, limit) -> stub(master, limit).lookupVolume(request.build())), result);
        }
        return result;
    }

    private static void add(LookupVolumeResponse answer, VolumeLookup result) {
        for (VolumeIdLocation entry : answer.getVolumeIdLocationsList()) {
            List<Location> servers = entry.getLocationsList().stream().map(Location::of).toList();
            if (!servers.isEmpty()) result.found.put(VolumeId.parse(entry.getVolumeOrFileId()), servers);
            else if (isUnreachable(entry)) result.away.put(VolumeId.parse(entry.getVolumeOrFileId()), entry.getError());
        }
    }

    /** Whether the volume exists but cannot be reached; an error can also mean that there is no such volume. */
    private static boolean isUnreachable(VolumeIdLocation entry) {
        return entry.getLocationsCount() == 0 && !entry.getError().isEmpty() && !SeaweedErrors.isUnknownVolume(entry.getError());
    }

    /** Sends an idempotent request to the leader. */
    <A> A ask(String what, Function<SeaweedBlockingStub, A> call) throws KelpException {
        return ask(what, (master, limit) -> call.apply(stub(master, limit)));
    }

    /** The names that filers have served; empty if the masters remember none. */
    List<KnownNames> filers() throws KelpException {
        return ask("listing known filers", (master, limit) -> {
            try {
                ClusterHealth health = MastersGrpc.newBlockingStub(channels.to(master))
                        .withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS).health(HealthRequest.getDefaultInstance());
                if (!health.getLeads()) throw NotLeader.status().asRuntimeException();
                return health.getFilersList();
            } catch (StatusRuntimeException failed) {
                if (failed.getStatus().getCode() == Status.Code.UNIMPLEMENTED) return List.of();
                throw failed;
            }
        });
    }

    /** The token that authorises a change of the file; empty if the cluster requires none. */
    String writeToken(FileId id) throws KelpException {
        LookupVolumeRequest request = LookupVolumeRequest.newBuilder().addVolumeOrFileIds(id.toString()).build();
        LookupVolumeResponse answer = options.habits().filer().isEmpty()
                ? ask("lookup of " + id, (master, limit) -> stub(master, limit).lookupVolume(request)) : lookUpFromAfar(id, request);
        return answer.getVolumeIdLocationsCount() == 0 ? "" : answer.getVolumeIdLocations(0).getAuth();
    }

    /** Asks once, and not again for a minute: a client that works through a filer often reaches no master. */
    private LookupVolumeResponse lookUpFromAfar(FileId id, LookupVolumeRequest request) throws KelpException {
        Long failed = unreachedNanos;
        if (failed == null || options.ticker().since(failed).compareTo(UNREACHED_FOR) > 0) {
            try {
                return ask("lookup of " + id, (master, limit) -> stub(master, limit(HINT_TRY)).lookupVolume(request), Duration.ZERO);
            } catch (KelpException failure) {
                if (failure.reason() != KelpException.Reason.UNAVAILABLE) throw failure;
                unreachedNanos = options.ticker().nanos();
            }
        }
        throw KelpException.unavailable("modifying " + id + " requires a token from a master, but none of " + options.masters() + " was reachable from this client in the last minute");
    }

    /** HTTP addresses of the masters, {@code host:port}; the leader or the one that answered last comes first. */
    List<String> httpAddresses() {
        List<String> addresses = new ArrayList<>();
        MasterSelector round = new MasterSelector(options.masters(), first(), Set.of());
        for (Optional<ServerAddress> next = round.next(); next.isPresent(); next = round.next()) addresses.add(next.get().http());
        return addresses;
    }

    @Override
    public void close() {
        streams.values().forEach(AssignStream::close);
    }

    private AssignResponse assign(ServerAddress master, AssignRequest request, Duration limit) {
        if (options.habits().assignByStream() && !withoutAssignStream.contains(master)) {
            try {
                return streams.computeIfAbsent(master, to -> new AssignStream(() -> SeaweedGrpc.newStub(channels.to(to))))
                        .ask(request, limit);
            } catch (StatusRuntimeException failed) {
                if (failed.getStatus().getCode() != Status.Code.UNIMPLEMENTED) throw failed;
                withoutAssignStream.add(master);
            }
        }
        return stub(master, limit).assign(request);
    }

    private <A> A ask(String what, Call<A> call) throws KelpException {
        return ask(what, call, options.retryTimeout());
    }

    /** @param patience how long to try again while no master answers */
    private <A> A ask(String what, Call<A> call, Duration patience) throws KelpException {
        RetryPolicy retry = new RetryPolicy(patience);
        long startNanos = options.ticker().nanos();
        Set<ServerAddress> timedOut = new HashSet<>();
        for (int tries = 1; ; tries++) {
            MasterSelector round = new MasterSelector(options.masters(), first().filter(master -> !timedOut.contains(master)), timedOut);
            Duration limit = limit(tries == 1 && hasOtherMasters() ? SHORT_TRY : MAX_ATTEMPT);
            StatusRuntimeException last = null;
            for (Optional<ServerAddress> next = round.next(); next.isPresent(); next = round.next()) {
                ServerAddress master = next.get();
                try {
                    A answer = call.ask(master, limit);
                    preferred = master;
                    outage.end();
                    return answer;
                } catch (StatusRuntimeException failed) {
                    if (!mayBeRepeated(failed)) {
                        outage.end();
                        throw failure(what, master, failed);
                    }
                    last = failed;
                    // The channel says so itself only a moment later, and a call that comes before would share the failure.
                    if (ConnectFailures.isUnconnected(failed.getStatus())) channels.forget(master);
                    if (failed.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED) {
                        timedOut.add(master);
                        follower.reportTimeout(master);
                    }
                    if (failed.getStatus().getCode() == Status.Code.UNAVAILABLE) leaderHint(master, failed).ifPresent(round::tryLeader);
                }
            }
            Optional<Duration> wait = retry.waitAfter(tries, elapsed(startNanos));
            if (wait.isEmpty()) throw unanswered(what, patience, last);
            Sleeper.of(wait.get(), what);
        }
    }

    /** The leader if it is known without a request, else any master. */
    ServerAddress likelyLeader() {
        return first().orElse(options.masters().get(0));
    }

    /** Whether there are other masters to try if one does not answer soon; a later round gives it more time. */
    private boolean hasOtherMasters() {
        return options.masters().size() > 1 && !options.retryTimeout().isZero();
    }

    private Optional<ServerAddress> first() {
        Optional<ServerAddress> known = follower.leader();
        return known.isPresent() ? known : Optional.ofNullable(preferred);
    }

    /** The leader that a follower names; empty if the master cannot be reached. */
    private Optional<ServerAddress> leaderHint(ServerAddress master, StatusRuntimeException failed) {
        if (!NotLeader.is(failed.getStatus())) return Optional.empty();
        try {
            String named = stub(master, limit(HINT_TRY))
                    .getMasterConfiguration(GetMasterConfigurationRequest.getDefaultInstance()).getLeader();
            return named.isEmpty() ? Optional.empty() : Optional.of(ServerAddress.parse(named));
        } catch (StatusRuntimeException | IllegalArgumentException unknown) {
            return Optional.empty();
        }
    }

    private KelpException unanswered(String what, Duration patience, @Nullable StatusRuntimeException last) {
        String reason = last == null ? "no master available" : GrpcStatusText.of(last.getStatus());
        return new KelpException(what + " failed on every master of " + options.masters() + " for " + patience.toSeconds()
                + " s, last with: " + reason + "; check that a master runs there and can be reached",
                last, KelpException.Reason.UNAVAILABLE);
    }

    private SeaweedBlockingStub stub(ServerAddress master, Duration limit) {
        return SeaweedGrpc.newBlockingStub(channels.to(master)).withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    private Duration limit(Duration longest) {
        return TimeLimit.shorter(options.requestTimeout(), longest);
    }

    private static boolean mayBeRepeated(StatusRuntimeException failed) {
        Status.Code code = failed.getStatus().getCode();
        return code == Status.Code.UNAVAILABLE
                || code == Status.Code.RESOURCE_EXHAUSTED
                || code == Status.Code.DEADLINE_EXCEEDED
                || (code == Status.Code.CANCELLED && !Thread.currentThread().isInterrupted())
                || NotLeader.is(failed.getStatus());
    }

    private static KelpException failure(String what, ServerAddress master, StatusRuntimeException failed) {
        String reason = failed.getStatus().getDescription();
        String said = reason == null ? failed.getStatus().getCode().toString() : reason;
        return KelpException.refused(what + " rejected by master " + master + ": " + said, failed, ErrorCode.of(failed), said);
    }
}
