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
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.master.SeaweedGrpc.SeaweedBlockingStub;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the masters. It tries the leader or the last responsive master first, then the other masters,
 * following any leader hints. With multiple masters, assignments and lookups are hedged: a master that is overdue
 * keeps its request while the next one is tried. Other requests are never outstanding twice; their first round uses a
 * short timeout instead. Masters that timed out or were overdue are tried last. After a failed round the client
 * backs off; see {@link RetryPolicy}. All requests are safe to retry, because a file id whose response was lost is
 * simply never used. Thread-safe; every call blocks.
 */
final class MasterClient implements AutoCloseable {
    /**
     * Timeout for one attempt. It exceeds the ten seconds that a master may wait for a writable volume during an assign
     * request.
     */
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(11);
    /**
     * Timeout for the first round when there are multiple masters, so that a hung master does not block its clients.
     */
    private static final Duration FIRST_ROUND_TIMEOUT = Duration.ofSeconds(1);

    /** The time after which a hedged request is also sent to the next master. No new leader is elected sooner. */
    private static final Duration HEDGE_DELAY = Duration.ofMillis(300);

    private static final Duration HINT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration UNREACHABLE_BACKOFF = Duration.ofMinutes(1);
    private static final int MAX_LOOKUP_BATCH = 1000;

    /** One request to one master, with a timeout. */
    @FunctionalInterface
    private interface Call<A> {
        A invoke(ServerAddress master, Duration limit);
    }

    private final ClientOptions options;
    private final RpcChannels channels;
    private final MasterFollower follower;
    private final Map<ServerAddress, AssignStream> streams = new ConcurrentHashMap<>();
    /** Masters that do not support streamed assignments. */
    private final Set<ServerAddress> withoutAssignStream = ConcurrentHashMap.newKeySet();

    /**
     * Time of the last failed attempt to reach a master, or null if none has failed. Used only by clients that proxy
     * through a filer.
     */
    private volatile @Nullable Long lastFailureNanos;

    private final Outage outage;
    private final Optional<Executor> threads;
    private final UnresponsiveServers unresponsive;

    /** The last master that responded. Updated without locking; a stale value only costs one extra attempt. */
    private volatile @Nullable ServerAddress preferred;

    private volatile SpaceReclaimer reclaimer = (request, failure, elapsed) -> false;

    /**
     * Creates a client.
     *
     * @param follower supplies the current leader while its location stream is connected
     * @param threads runs hedged requests; if empty, no request is hedged
     */
    MasterClient(ClientOptions options, RpcChannels channels, MasterFollower follower, Optional<Executor> threads) {
        this.threads = threads;
        this.unresponsive = new UnresponsiveServers(options.ticker());
        this.options = options;
        this.channels = channels;
        this.follower = follower;
        this.outage = new Outage(options.ticker());
    }

    /**
     * Returns how long an operation has been failing because no master is reachable, for {@link RetryPolicy}.
     *
     * @param startNanos the operation's start time
     */
    Duration elapsed(long startNanos) {
        Duration own = options.ticker().since(startNanos);
        return options.behavior().sharesRetryTimeout() ? TimeLimit.longer(outage.recordFailure(), own) : own;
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
        AssignResponse response = assignOrReclaim(request, (master, limit) -> assign(master, request, limit));
        String error = response.getError();
        if (!error.isEmpty())
            throw KelpException.rejected(
                    "assign rejected: " + error, null, ErrorCode.of(null, error, List.of()), error);
        List<Location> servers = new ArrayList<>();
        servers.add(Location.of(response.getLocation()));
        response.getReplicasList().forEach(replica -> servers.add(Location.of(replica)));
        return new Assignment(
                FileId.parse(response.getFid()),
                0,
                Math.max(1, response.getCount()),
                servers,
                response.getAuth(),
                placement);
    }

    /** Sends an assign request as it is, and returns the response even if it holds an error. */
    AssignResponse assign(AssignRequest request) throws KelpException {
        return assignOrReclaim(request, (master, limit) -> stub(master, limit).assign(request));
    }

    void reclaimWith(SpaceReclaimer reclaimer) {
        this.reclaimer = reclaimer;
    }

    private AssignResponse assignOrReclaim(AssignRequest request, Call<AssignResponse> call) throws KelpException {
        long startNanos = options.ticker().nanos();
        while (true) {
            try {
                return hedge("assign", call, options.retryTimeout());
            } catch (KelpException e) {
                if (e.reason() != KelpException.Reason.NO_SPACE || !reclaim(request, e, startNanos)) throw e;
            }
        }
    }

    private boolean reclaim(AssignRequest request, KelpException failure, long startNanos) {
        try {
            return reclaimer.reclaim(request, failure, options.ticker().since(startNanos));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    ClusterSettings settings() throws KelpException {
        GetMasterConfigurationResponse response = invoke(
                "settings request",
                (master, limit) ->
                        stub(master, limit).getMasterConfiguration(GetMasterConfigurationRequest.getDefaultInstance()));
        return new ClusterSettings(
                response.getDefaultReplication(),
                Integer.toUnsignedLong(response.getVolumeSizeLimitMB()),
                response.getLeader());
    }

    /**
     * Looks up one volume.
     *
     * @param time the time limit of the calling operation
     */
    VolumeLookup locate(VolumeId volume, TimeLimit time) throws KelpException {
        Duration retryTimeout = TimeLimit.shorter(options.retryTimeout(), time.remaining());
        LookupVolumeRequest request = LookupVolumeRequest.newBuilder()
                .addVolumeOrFileIds(volume.toString())
                .build();
        VolumeLookup result = new VolumeLookup(new HashMap<>(), new HashMap<>());
        add(
                hedge(
                        "lookup of " + volume,
                        (master, limit) -> stub(master, time.share(1, limit)).lookupVolume(request),
                        retryTimeout),
                result);
        return result;
    }

    /**
     * The result of a volume lookup. Volumes that do not exist appear in neither map.
     *
     * @param unavailable an error message for each volume that exists but is currently unreachable
     */
    record VolumeLookup(Map<VolumeId, List<Location>> found, Map<VolumeId, String> unavailable) {}

    VolumeLookup locateAll(Collection<VolumeId> volumes) throws KelpException {
        VolumeLookup result = new VolumeLookup(new HashMap<>(), new HashMap<>());
        List<VolumeId> all = List.copyOf(volumes);
        for (int from = 0; from < all.size(); from += MAX_LOOKUP_BATCH) {
            LookupVolumeRequest.Builder request = LookupVolumeRequest.newBuilder();
            all.subList(from, Math.min(all.size(), from + MAX_LOOKUP_BATCH))
                    .forEach(volume -> request.addVolumeOrFileIds(volume.toString()));
            String description = "lookup of " + request.getVolumeOrFileIdsCount() + " volumes";
            add(invoke(description, (master, limit) -> stub(master, limit).lookupVolume(request.build())), result);
        }
        return result;
    }

    private static void add(LookupVolumeResponse response, VolumeLookup result) {
        for (VolumeIdLocation entry : response.getVolumeIdLocationsList()) {
            List<Location> servers =
                    entry.getLocationsList().stream().map(Location::of).toList();
            if (!servers.isEmpty()) result.found.put(VolumeId.parse(entry.getVolumeOrFileId()), servers);
            else if (isUnreachable(entry))
                result.unavailable.put(VolumeId.parse(entry.getVolumeOrFileId()), entry.getError());
        }
    }

    /**
     * Returns whether a lookup error means that the volume exists but is unreachable, rather than that it does not
     * exist.
     */
    private static boolean isUnreachable(VolumeIdLocation entry) {
        return entry.getLocationsCount() == 0
                && !entry.getError().isEmpty()
                && !SeaweedErrors.isUnknownVolume(entry.getError());
    }

    /** Sends an idempotent request to the leader. */
    <A> A invoke(String description, Function<SeaweedBlockingStub, A> call) throws KelpException {
        return invoke(description, (master, limit) -> call.apply(stub(master, limit)));
    }

    /** Returns the filer metadata stores known to the masters, or an empty list if they track none. */
    List<KnownNames> filers() throws KelpException {
        return invoke("listing known filers", (master, limit) -> {
            try {
                ClusterHealth health = MastersGrpc.newBlockingStub(channels.to(master))
                        .withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS)
                        .health(HealthRequest.getDefaultInstance());
                if (!health.getLeads()) throw NotLeader.status().asRuntimeException();
                return health.getFilersList();
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) return List.of();
                throw e;
            }
        });
    }

    /** Returns the token that authorizes modifying the file, or the empty string if the cluster requires none. */
    String writeToken(FileId id) throws KelpException {
        LookupVolumeRequest request = LookupVolumeRequest.newBuilder()
                .addVolumeOrFileIds(id.toString())
                .build();
        LookupVolumeResponse response = options.behavior().filer().isEmpty()
                ? invoke(
                        "lookup of " + id,
                        (master, limit) -> stub(master, limit).lookupVolume(request))
                : lookUpOnce(id, request);
        return response.getVolumeIdLocationsCount() == 0
                ? ""
                : response.getVolumeIdLocations(0).getAuth();
    }

    /**
     * Tries the lookup once, and backs off for a minute on failure, because a client that proxies through a filer often
     * has no route to any master.
     */
    private LookupVolumeResponse lookUpOnce(FileId id, LookupVolumeRequest request) throws KelpException {
        Long failed = lastFailureNanos;
        if (failed == null || options.ticker().since(failed).compareTo(UNREACHABLE_BACKOFF) > 0) {
            try {
                return invoke(
                        "lookup of " + id,
                        (master, limit) -> stub(master, limit(HINT_TIMEOUT)).lookupVolume(request),
                        Duration.ZERO);
            } catch (KelpException failure) {
                if (failure.reason() != KelpException.Reason.UNAVAILABLE) throw failure;
                lastFailureNanos = options.ticker().nanos();
            }
        }
        throw KelpException.unavailable("modifying " + id + " requires a token from a master, but none of "
                + options.masters() + " was reachable from this client in the last minute");
    }

    /** Returns the masters' HTTP {@code host:port} addresses, with the leader or last responsive master first. */
    List<String> httpAddresses() {
        List<String> addresses = new ArrayList<>();
        MasterSelector round = new MasterSelector(options.masters(), first(), Set.of());
        for (Optional<ServerAddress> next = round.next(); next.isPresent(); next = round.next())
            addresses.add(next.get().http());
        return addresses;
    }

    @Override
    public void close() {
        streams.values().forEach(AssignStream::close);
    }

    private AssignResponse assign(ServerAddress master, AssignRequest request, Duration limit) {
        if (options.behavior().assignByStream() && !withoutAssignStream.contains(master)) {
            try {
                return streams.computeIfAbsent(
                                master, to -> new AssignStream(() -> SeaweedGrpc.newStub(channels.to(to))))
                        .send(request, limit);
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() != Status.Code.UNIMPLEMENTED) throw e;
                withoutAssignStream.add(master);
            }
        }
        return stub(master, limit).assign(request);
    }

    private <A> A invoke(String description, Call<A> call) throws KelpException {
        return invoke(description, call, options.retryTimeout());
    }

    /**
     * Sends a request with retries.
     *
     * @param retryTimeout how long to retry while no master responds
     */
    private <A> A invoke(String description, Call<A> call, Duration retryTimeout) throws KelpException {
        return new Request<>(description, call, false).run(retryTimeout);
    }

    /** Like {@link #invoke(String, Call, Duration)}, for requests that may be outstanding on several masters. */
    private <A> A hedge(String description, Call<A> call, Duration retryTimeout) throws KelpException {
        return new Request<>(description, call, threads.isPresent() && hasOtherMasters()).run(retryTimeout);
    }

    /** The end of a call to one master. Either the response or the failure is set. */
    private record Reply<A>(
            ServerAddress master,
            @Nullable A response,
            @Nullable StatusRuntimeException failure) {}

    /** One request across all its rounds. Confined to the caller's thread, except for {@link #attempt}. */
    private final class Request<A> {
        private final String description;
        private final Call<A> call;
        private final boolean isHedged;
        private final Race<Reply<A>> race;

        /** The masters that have not replied yet, by HTTP address. */
        private final Set<String> pending = new HashSet<>();

        private @Nullable StatusRuntimeException last;

        Request(String description, Call<A> call, boolean isHedged) {
            this.description = description;
            this.call = call;
            this.isHedged = isHedged;
            this.race = new Race<>(description, isHedged ? threads.orElseThrow() : Runnable::run, late -> {});
        }

        A run(Duration retryTimeout) throws KelpException {
            RetryPolicy retry = new RetryPolicy(retryTimeout);
            long startNanos = options.ticker().nanos();
            try (race) {
                for (int tries = 1; ; tries++) {
                    MasterSelector round = newRound();
                    boolean isShort = tries == 1 && hasOtherMasters() && !isHedged;
                    A response = runRound(round, limit(isShort ? FIRST_ROUND_TIMEOUT : ATTEMPT_TIMEOUT));
                    if (response != null) return response;
                    Optional<Duration> wait = retry.waitAfter(tries, elapsed(startNanos));
                    response = wait.isPresent() ? await(wait.get(), round) : awaitPending(round);
                    if (response != null) return response;
                    if (wait.isEmpty()) throw noMasterAvailable(description, retryTimeout, last);
                }
            }
        }

        private MasterSelector newRound() {
            Set<ServerAddress> slow = new HashSet<>(options.masters());
            slow.removeIf(MasterClient.this::isResponsive);
            return new MasterSelector(options.masters(), first().filter(MasterClient.this::isResponsive), slow);
        }

        private @Nullable A runRound(MasterSelector round, Duration limit) throws KelpException {
            for (Optional<ServerAddress> next = round.next(); next.isPresent(); next = round.next()) {
                ServerAddress master = next.get();
                if (!pending.add(master.http())) continue;
                race.start(() -> attempt(master, limit));
                A response = await(HEDGE_DELAY, round);
                if (response != null) return response;
                if (pending.contains(master.http())) markOverdue(master);
            }
            return null;
        }

        private Reply<A> attempt(ServerAddress master, Duration limit) {
            try {
                A response = call.invoke(master, limit);
                unresponsive.remove(master.http());
                return new Reply<>(master, response, null);
            } catch (StatusRuntimeException e) {
                // Evict the channel now: its state lags behind the failure, so the next call would otherwise fail on it
                // too.
                if (ConnectFailures.isUnconnected(e.getStatus())) channels.evict(master);
                if (e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED) {
                    unresponsive.add(master.http());
                    follower.reportTimeout(master);
                } else {
                    unresponsive.remove(master.http());
                }
                return new Reply<>(master, null, e);
            }
        }

        private @Nullable A await(Duration time, MasterSelector round) throws KelpException {
            Optional<Reply<A>> reply = race.next(time);
            return reply.isPresent() ? accept(reply.get(), round) : null;
        }

        private @Nullable A awaitPending(MasterSelector round) throws KelpException {
            A response = null;
            while (response == null && !pending.isEmpty()) response = accept(race.next(), round);
            return response;
        }

        /** Returns the response, or null if the request should be retried. */
        private @Nullable A accept(Reply<A> reply, MasterSelector round) throws KelpException {
            pending.remove(reply.master.http());
            StatusRuntimeException failure = reply.failure;
            if (failure == null) {
                preferred = reply.master;
                outage.end();
                return reply.response;
            }
            if (!isRetryable(failure)) {
                outage.end();
                throw failure(description, reply.master, failure);
            }
            last = failure;
            if (failure.getStatus().getCode() == Status.Code.UNAVAILABLE)
                leaderHint(reply.master, failure).ifPresent(round::tryLeader);
            return null;
        }
    }

    /** Tries a master last from now on, and moves the location stream away from it unless it responds soon. */
    private void markOverdue(ServerAddress master) {
        if (!isResponsive(master)) return;
        unresponsive.add(master.http());
        CompletableFuture.delayedExecutor(FIRST_ROUND_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> {
                    if (!isResponsive(master)) follower.reportTimeout(master);
                });
    }

    /** Returns the leader if it is already known, otherwise an arbitrary master. */
    ServerAddress likelyLeader() {
        return first().orElse(options.masters().get(0));
    }

    /**
     * Returns whether there are other masters to fall back to, which makes a short first-round timeout safe. A slow
     * master gets more time in later rounds.
     */
    private boolean hasOtherMasters() {
        return options.masters().size() > 1 && !options.retryTimeout().isZero();
    }

    private Optional<ServerAddress> first() {
        Optional<ServerAddress> known = follower.leader();
        return known.filter(this::isResponsive)
                .or(() -> Optional.ofNullable(preferred))
                .or(() -> known);
    }

    private boolean isResponsive(ServerAddress master) {
        return !unresponsive.contains(master.http());
    }

    /** Queries a follower for the current leader. Returns empty if the master is unreachable or knows of no leader. */
    private Optional<ServerAddress> leaderHint(ServerAddress master, StatusRuntimeException failed) {
        if (!NotLeader.is(failed.getStatus())) return Optional.empty();
        try {
            String reportedLeader = stub(master, limit(HINT_TIMEOUT))
                    .getMasterConfiguration(GetMasterConfigurationRequest.getDefaultInstance())
                    .getLeader();
            return reportedLeader.isEmpty() ? Optional.empty() : Optional.of(ServerAddress.parse(reportedLeader));
        } catch (StatusRuntimeException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private KelpException noMasterAvailable(
            String description, Duration retryTimeout, @Nullable StatusRuntimeException last) {
        String reason = last == null ? "no master available" : GrpcStatusText.of(last.getStatus());
        return new KelpException(
                description + " failed on all masters " + options.masters() + " after retrying for "
                        + retryTimeout.toSeconds() + " s; last error: " + reason
                        + "; check that a master is running and reachable",
                last,
                KelpException.Reason.UNAVAILABLE);
    }

    private SeaweedBlockingStub stub(ServerAddress master, Duration limit) {
        return SeaweedGrpc.newBlockingStub(channels.to(master))
                .withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    private Duration limit(Duration maxTimeout) {
        return TimeLimit.shorter(options.requestTimeout(), maxTimeout);
    }

    private static boolean isRetryable(StatusRuntimeException failed) {
        Status.Code code = failed.getStatus().getCode();
        return code == Status.Code.UNAVAILABLE
                || code == Status.Code.RESOURCE_EXHAUSTED
                || code == Status.Code.DEADLINE_EXCEEDED
                || (code == Status.Code.CANCELLED && !Thread.currentThread().isInterrupted())
                || NotLeader.is(failed.getStatus());
    }

    private static KelpException failure(String what, ServerAddress master, StatusRuntimeException failed) {
        String reason = failed.getStatus().getDescription();
        String description = reason == null ? failed.getStatus().getCode().toString() : reason;
        return KelpException.rejected(
                what + " rejected by master " + master + ": " + description, failed, ErrorCode.of(failed), description);
    }
}
