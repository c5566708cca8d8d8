package dev.kelpfs.admin;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ShardRatios;
import dev.kelpfs.repair.ec.ReportedRatios;
import dev.kelpfs.repair.ec.ReportedUsage;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.NotLeader;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.SeaweedErrors;
import dev.kelpfs.wire.kelp.ChangeRepairsRequest;
import dev.kelpfs.wire.kelp.ClusterHealth;
import dev.kelpfs.wire.kelp.ForgetServerRequest;
import dev.kelpfs.wire.kelp.HealthRequest;
import dev.kelpfs.wire.kelp.KnownNames;
import dev.kelpfs.wire.kelp.MastersGrpc;
import dev.kelpfs.wire.kelp.WatchLeaderRequest;
import dev.kelpfs.wire.master.CollectionListRequest;
import dev.kelpfs.wire.master.GetMasterConfigurationRequest;
import dev.kelpfs.wire.master.GetMasterConfigurationResponse;
import dev.kelpfs.wire.master.LookupVolumeRequest;
import dev.kelpfs.wire.master.LookupVolumeResponse;
import dev.kelpfs.wire.master.RaftLeadershipTransferRequest;
import dev.kelpfs.wire.master.RaftLeadershipTransferResponse;
import dev.kelpfs.wire.master.SeaweedGrpc.SeaweedBlockingStub;
import dev.kelpfs.wire.master.TopologyInfo;
import dev.kelpfs.wire.master.VolumeListRequest;
import dev.kelpfs.wire.master.VolumeListResponse;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the leader master. Any master can report the leader; if leadership changes, the client looks for
 * the new leader until its timeout expires. Thread-safe; all calls block.
 */
public final class MasterRpc {
    /** Timeout for read-only calls. */
    public static final Duration SHORT_TIMEOUT = Duration.ofSeconds(10);
    /** Timeout for calls in which the master drives work on volume servers. */
    public static final Duration LONG_TIMEOUT = Duration.ofHours(12);

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);
    /**
     * Timeout for a leadership transfer, and for changing the repair settings, which includes the time that the master waits for a canceled repair to
     * stop.
     */
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration RETRY_BACKOFF = Duration.ofMillis(500);

    private final List<ServerAddress> known;
    private final ServerRpc servers;
    private final ShardRatios ratios;
    private final ReportedUsage usage;
    private final Ticker ticker;

    private final Duration timeout;

    /** Cached leader address. Any thread may update it; a stale value only costs one extra attempt. */
    private volatile @Nullable ServerAddress leader;

    /**
     * Creates a client.
     *
     * @param timeout how long to look for a leader
     */
    public MasterRpc(List<ServerAddress> known, RpcChannels channels, Ticker ticker, Duration timeout) {
        this.known = List.copyOf(known);
        this.servers = new ServerRpc(channels);
        this.ratios = new ReportedRatios(channels);
        this.usage = new ReportedUsage(channels);
        this.ticker = ticker;

        this.timeout = timeout;
    }

    /** Returns the masters that were configured at startup. */
    public List<ServerAddress> known() {
        return known;
    }

    /** Returns the current leader. */
    public ServerAddress leader() throws ServerCallException {
        return onLeader(master -> {
            String advertised = servers.master("leader lookup", master, SHORT_TIMEOUT, MasterRpc::configuration)
                    .getLeader();
            // A former leader still responds, and forwards most requests.
            ServerAddress current = resolve(master, advertised).orElse(master);
            leader = current;
            return current;
        });
    }

    /**
     * Sends an idempotent request to the leader. A long-running request is preceded by a liveness check.
     *
     * @param operation name of the request in error messages
     * @param callTimeout timeout per attempt
     * @throws ServerCallException if the request is rejected or no leader is found
     */
    public <A> A callLeader(String operation, Duration callTimeout, Function<SeaweedBlockingStub, A> call)
            throws ServerCallException {
        return onLeader(master -> {
            if (callTimeout.compareTo(SHORT_TIMEOUT) > 0)
                servers.master(operation, master, SHORT_TIMEOUT, MasterRpc::configuration);
            return servers.master(operation, master, callTimeout, call);
        });
    }

    @FunctionalInterface
    private interface LeaderCall<A> {
        A on(ServerAddress master) throws ServerCallException;
    }

    private <A> A onLeader(LeaderCall<A> call) throws ServerCallException {
        long startNanos = ticker.nanos();
        StatusRuntimeException last = null;
        while (true) {
            Optional<ServerAddress> found = find();
            try {
                if (found.isPresent()) return call.on(found.get());
            } catch (ServerCallException e) {
                if (!(e.getCause() instanceof StatusRuntimeException failed)) throw e;
                if (e.code() != Status.Code.UNAVAILABLE && !NotLeader.is(failed.getStatus())) throw e;
                last = failed;
                leader = null;
            }
            if (ticker.since(startNanos).compareTo(timeout) >= 0) throw noLeader(last);
            sleep();
        }
    }

    /** Sends a request to the leader once, without failing over. */
    <A> A callLeaderOnce(String operation, Duration callTimeout, Function<SeaweedBlockingStub, A> call)
            throws ServerCallException {
        ServerAddress master = find().orElseThrow(() -> noLeader(null));
        try {
            return servers.master(operation, master, callTimeout, call);
        } catch (ServerCallException e) {
            leader = null;
            throw e;
        }
    }

    /**
     * Returns a master's health report, or empty for a SeaweedFS master, which does not provide one. The leader's
     * report is the most complete.
     */
    public Optional<ClusterHealth> health(ServerAddress master) throws ServerCallException {
        return health(master, HealthRequest.getDefaultInstance());
    }

    /** Like {@link #health(ServerAddress)}, with options. */
    public Optional<ClusterHealth> health(ServerAddress master, HealthRequest request) throws ServerCallException {
        try {
            return Optional.of(callExtension("health check", master, PROBE_TIMEOUT, stub -> stub.health(request)));
        } catch (ServerCallException e) {
            if (e.isUnsupported()) return Optional.empty();
            throw e;
        }
    }

    /** Returns the client for individual servers, which shares this client's channels. */
    public ServerRpc servers() {
        return servers;
    }

    /**
     * Returns all filer metadata stores known to the leader, including those whose filers are offline. SeaweedFS
     * masters do not track stores.
     */
    public List<KnownNames> filers() throws ServerCallException {
        return health(leader()).map(ClusterHealth::getFilersList).orElse(List.of());
    }

    /**
     * Tells the leader that a filer's metadata store is permanently gone.
     *
     * @param filer the filer's HTTP address as {@code host:port}, or the hex signature of its store
     * @throws ServerCallException if the leader does not remove the store; the message gives the reason
     */
    public void forgetFiler(String filer) throws ServerCallException {
        forget(ForgetServerRequest.newBuilder()
                .setServer(filer)
                .setIsFiler(true)
                .build());
    }

    /**
     * Tells the leader to remove a decommissioned volume server.
     *
     * @param server HTTP address as {@code host:port}
     * @return the number of volumes that the server was known to hold
     * @throws ServerCallException if the leader does not remove the server; the message gives the reason
     */
    public int forget(String server, boolean force) throws ServerCallException {
        return forget(ForgetServerRequest.newBuilder()
                .setServer(server)
                .setForce(force)
                .build());
    }

    /**
     * Tells the leader to drop the volumes that a server used to hold but no longer reports.
     *
     * @return the number of volumes dropped
     */
    public int forgetMissing(String server) throws ServerCallException {
        return forget(ForgetServerRequest.newBuilder()
                .setServer(server)
                .setOnlyMissing(true)
                .build());
    }

    /**
     * Changes the masters' automatic repair settings.
     *
     * @return a sentence describing the settings now in effect
     * @throws ServerCallException if nothing was changed; the message gives the reason
     */
    public String changeRepairs(ChangeRepairsRequest request) throws ServerCallException {
        return callExtension(
                        "changing the repair settings", leader(), CHANGE_TIMEOUT, stub -> stub.changeRepairs(request))
                .getResult();
    }

    private int forget(ForgetServerRequest request) throws ServerCallException {
        return callExtension(
                        "removing " + request.getServer(), leader(), SHORT_TIMEOUT, stub -> stub.forgetServer(request))
                .getVolumes();
    }

    private <A> A callExtension(
            String operation,
            ServerAddress master,
            Duration callTimeout,
            Function<MastersGrpc.MastersBlockingStub, A> call)
            throws ServerCallException {
        return servers.call(operation, "master", master, callTimeout, MastersGrpc::newBlockingStub, call);
    }

    private static GetMasterConfigurationResponse configuration(SeaweedBlockingStub stub) {
        return stub.getMasterConfiguration(GetMasterConfigurationRequest.getDefaultInstance());
    }

    /**
     * Looks up the leader.
     *
     * @throws ServerCallException if a master denies access; the other masters are not tried, since they enforce the
     *     same rules
     */
    private Optional<ServerAddress> find() throws ServerCallException {
        ServerAddress before = leader;
        if (before != null) return Optional.of(before);
        for (ServerAddress master : known) {
            try {
                Optional<ServerAddress> found = resolve(
                        master,
                        servers.master("leader lookup", master, PROBE_TIMEOUT, MasterRpc::configuration)
                                .getLeader());
                leader = found.orElse(null);
                if (found.isPresent()) return found;
            } catch (ServerCallException e) {
                if (e.code() == Status.Code.UNAUTHENTICATED || e.code() == Status.Code.PERMISSION_DENIED) throw e;
            }
        }
        return Optional.empty();
    }

    /** Returns the address of the leader that a master advertises, or empty if it knows none. */
    private Optional<ServerAddress> resolve(ServerAddress master, String advertised) throws ServerCallException {
        ServerAddress found = ServerAddress.tryParse(advertised).orElse(null);
        if (found == null) return Optional.empty();
        // Keep the only configured address if that master advertises another host name. Masters usually share a
        // port, so ask it whether it means itself.
        boolean isAlias = known.equals(List.of(master))
                && found.httpPort() == master.httpPort()
                && (found.isSameServer(master)
                        || health(master).map(ClusterHealth::getLeads).orElse(true));
        return Optional.of(isAlias ? master : found);
    }

    private ServerCallException noLeader(@Nullable StatusRuntimeException last) {
        String reason = last == null ? "" : " (last error: " + GrpcStatusText.of(last.getStatus()) + ")";
        return new ServerCallException(
                "no leader found among masters " + known + reason
                        + "; check that the masters are running and that -master is correct",
                Status.Code.UNAVAILABLE,
                last);
    }

    private void sleep() throws ServerCallException {
        try {
            ticker.sleep(RETRY_BACKOFF);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServerCallException("interrupted", Status.Code.CANCELLED, e);
        }
    }

    /** Returns the leader's list of all connected volume servers and their volumes. */
    public VolumeListResponse volumeList() throws ServerCallException {
        return callLeader(
                "listing volumes", SHORT_TIMEOUT, stub -> stub.volumeList(VolumeListRequest.getDefaultInstance()));
    }

    /** Returns the leader's current view of the cluster. */
    public ClusterView cluster() throws ServerCallException {
        return view(volumeList().getTopologyInfo());
    }

    /** Like {@link #cluster}, but also asks the shard holders how much of each erasure-coded volume is garbage. */
    public ClusterView clusterWithUsage() throws ServerCallException {
        ClusterView cluster = cluster();
        return cluster.withUsage(usage.of(cluster));
    }

    /** Builds the view of a topology, querying volume servers for shard ratios that are not yet cached. */
    public ClusterView view(TopologyInfo topology) throws ServerCallException {
        try {
            return ClusterView.of(topology, ratios);
        } catch (IllegalArgumentException e) {
            throw new ServerCallException(
                    "the master reported an invalid server address: " + e.getMessage(), Status.Code.INTERNAL, e);
        }
    }

    /** Returns the names of the collections that have regular or erasure-coded volumes. */
    public List<String> collections() throws ServerCallException {
        CollectionListRequest request = CollectionListRequest.newBuilder()
                .setIncludeNormalVolumes(true)
                .setIncludeEcVolumes(true)
                .build();
        return callLeader("listing collections", SHORT_TIMEOUT, stub -> stub.collectionList(request))
                .getCollectionsList()
                .stream()
                .map(collection -> collection.getName())
                .toList();
    }

    /**
     * Transfers leadership to the master with the given Raft id or gRPC address, or to any other if both are empty.
     *
     * @return a sentence that names the previous and the new leader
     */
    public String transferLeadership(String id, String address) throws ServerCallException {
        RaftLeadershipTransferRequest request = RaftLeadershipTransferRequest.newBuilder()
                .setTargetId(id)
                .setTargetAddress(address)
                .build();
        RaftLeadershipTransferResponse done =
                callLeader("leadership transfer", CHANGE_TIMEOUT, stub -> stub.raftLeadershipTransfer(request));
        return "leadership transferred from " + done.getPreviousLeader() + " to " + done.getNewLeader();
    }

    /**
     * Looks up the servers of a volume.
     *
     * @param collection the collection that the volume must belong to; empty for any
     * @throws ServerCallException also if no connected server has the volume, with the code {@code NOT_FOUND}
     */
    public List<ServerAddress> locate(VolumeId volume, String collection) throws ServerCallException {
        LookupVolumeRequest request = LookupVolumeRequest.newBuilder()
                .addVolumeOrFileIds(volume.toString())
                .setCollection(collection)
                .build();
        List<LookupVolumeResponse.VolumeIdLocation> found = lookUp(request);
        List<ServerAddress> servers = found.stream()
                .flatMap(entry -> entry.getLocationsList().stream())
                .map(location -> ServerAddress.parse(location.getUrl(), location.getGrpcPort()))
                .toList();
        if (!servers.isEmpty()) return servers;
        String reason = found.isEmpty() || found.getFirst().getError().isEmpty()
                ? "no server has it"
                : found.getFirst().getError();
        throw new ServerCallException("volume " + volume + " was not found: " + reason, Status.Code.NOT_FOUND, null);
    }

    /**
     * Returns those of the volumes that no longer exist. With SeaweedFS masters, the result also includes volumes whose
     * servers are all down.
     */
    public Set<Long> deleted(Collection<Long> volumes) throws ServerCallException {
        if (volumes.isEmpty()) return Set.of();
        return lookUp(LookupVolumeRequest.newBuilder()
                        .addAllVolumeOrFileIds(
                                volumes.stream().map(String::valueOf).toList())
                        .build())
                .stream()
                .filter(found -> SeaweedErrors.isUnknownVolume(found.getError()))
                .map(found -> Long.valueOf(found.getVolumeOrFileId()))
                .collect(Collectors.toSet());
    }

    private List<LookupVolumeResponse.VolumeIdLocation> lookUp(LookupVolumeRequest request) throws ServerCallException {
        return callLeader("volume lookup", SHORT_TIMEOUT, stub -> stub.lookupVolume(request))
                .getVolumeIdLocationsList();
    }

    /**
     * Returns the id assigned when the cluster was created, or an empty string for SeaweedFS masters, which do not
     * report one.
     */
    public String clusterId() throws ServerCallException {
        Context.CancellableContext call = Context.current().withCancellation();
        Context before = call.attach();
        try {
            return callExtension(
                            "cluster id request",
                            leader(),
                            SHORT_TIMEOUT,
                            stub -> stub.watchLeader(WatchLeaderRequest.getDefaultInstance())
                                    .next())
                    .getClusterId();
        } catch (ServerCallException e) {
            if (e.isUnsupported()) return "";
            throw e;
        } finally {
            call.detachAndCancel(before, null);
        }
    }
}
