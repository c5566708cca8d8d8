package dev.kelpfs.shell.client;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.NotLeader;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.ChangeRepairsRequest;
import dev.kelpfs.wire.kelp.ClusterHealth;
import dev.kelpfs.wire.kelp.ForgetServerRequest;
import dev.kelpfs.wire.kelp.HealthRequest;
import dev.kelpfs.wire.kelp.KnownNames;
import dev.kelpfs.wire.kelp.MastersGrpc;
import dev.kelpfs.wire.master.GetMasterConfigurationRequest;
import dev.kelpfs.wire.master.GetMasterConfigurationResponse;
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.master.SeaweedGrpc.SeaweedBlockingStub;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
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
     * Timeout for changing the repair settings, which includes the time that the master waits for a canceled repair to
     * stop.
     */
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration RETRY_BACKOFF = Duration.ofMillis(500);

    private final List<ServerAddress> known;
    private final RpcChannels channels;
    private final Ticker ticker;
    private final Sleeper sleeper;
    private final Duration timeout;

    /** Cached leader address. Any thread may update it; a stale value only costs one extra attempt. */
    private volatile @Nullable ServerAddress leader;

    /**
     * Creates a client.
     *
     * @param timeout how long to look for a leader
     */
    public MasterRpc(
            List<ServerAddress> known, RpcChannels channels, Ticker ticker, Sleeper sleeper, Duration timeout) {
        this.known = List.copyOf(known);
        this.channels = channels;
        this.ticker = ticker;
        this.sleeper = sleeper;
        this.timeout = timeout;
    }

    /** Returns the masters that were configured at startup. */
    public List<ServerAddress> known() {
        return known;
    }

    /** Returns the current leader. */
    public ServerAddress leader() throws ServerCallException {
        callLeader("leader lookup", SHORT_TIMEOUT, MasterRpc::configuration);
        ServerAddress found = leader;
        if (found == null) throw noLeader(null);
        return found;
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
        long startNanos = ticker.nanos();
        StatusRuntimeException last = null;
        while (true) {
            Optional<ServerAddress> found = find();
            if (found.isPresent()) {
                try {
                    if (callTimeout.compareTo(SHORT_TIMEOUT) > 0)
                        callOnce(found.get(), SHORT_TIMEOUT, MasterRpc::configuration);
                    return callOnce(found.get(), callTimeout, call);
                } catch (StatusRuntimeException e) {
                    boolean shouldFailOver =
                            e.getStatus().getCode() == Status.Code.UNAVAILABLE || NotLeader.is(e.getStatus());
                    if (!shouldFailOver) throw ServerCallException.of(operation, "master " + found.get(), e);
                    last = e;
                    leader = null;
                }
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
            return callOnce(master, callTimeout, call);
        } catch (StatusRuntimeException e) {
            leader = null;
            throw ServerCallException.of(operation, "master " + master, e);
        }
    }

    /** Sends a request to a specific master, leader or not. */
    public <A> A callMaster(
            String operation, ServerAddress master, Duration callTimeout, Function<SeaweedBlockingStub, A> call)
            throws ServerCallException {
        try {
            return callOnce(master, callTimeout, call);
        } catch (StatusRuntimeException e) {
            throw ServerCallException.of(operation, "master " + master, e);
        }
    }

    /**
     * Returns a master's health report, or empty for a SeaweedFS master, which does not provide one. The leader's
     * report is the most complete.
     */
    public Optional<ClusterHealth> health(ServerAddress master) throws ServerCallException {
        try {
            return Optional.of(MastersGrpc.newBlockingStub(channels.to(master))
                    .withDeadlineAfter(PROBE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .health(HealthRequest.getDefaultInstance()));
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) return Optional.empty();
            throw ServerCallException.of("health check", "master " + master, e);
        }
    }

    /** Returns the channels that this client uses, which can also reach other servers. */
    public RpcChannels channels() {
        return channels;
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
        ServerAddress master = leader();
        try {
            return MastersGrpc.newBlockingStub(channels.to(master))
                    .withDeadlineAfter(CHANGE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .changeRepairs(request)
                    .getResult();
        } catch (StatusRuntimeException e) {
            throw ServerCallException.of("changing the repair settings", "master " + master, e);
        }
    }

    private int forget(ForgetServerRequest request) throws ServerCallException {
        ServerAddress master = leader();
        try {
            return MastersGrpc.newBlockingStub(channels.to(master))
                    .withDeadlineAfter(SHORT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .forgetServer(request)
                    .getVolumes();
        } catch (StatusRuntimeException e) {
            throw ServerCallException.of("removing " + request.getServer(), "master " + master, e);
        }
    }

    private <A> A callOnce(ServerAddress master, Duration callTimeout, Function<SeaweedBlockingStub, A> call) {
        return call.apply(SeaweedGrpc.newBlockingStub(channels.to(master))
                .withDeadlineAfter(callTimeout.toMillis(), TimeUnit.MILLISECONDS));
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
                String advertised = callOnce(master, PROBE_TIMEOUT, MasterRpc::configuration)
                        .getLeader();
                if (advertised.isEmpty()) continue;
                // With a single master, keep the configured address even if the master advertises a different host
                // name.
                ServerAddress found = ServerAddress.parse(advertised);
                boolean isOnlyMaster = known.size() == 1 && found.httpPort() == master.httpPort();
                leader = isOnlyMaster ? master : found;
                return Optional.of(isOnlyMaster ? master : found);
            } catch (StatusRuntimeException e) {
                Status.Code code = e.getStatus().getCode();
                boolean isDenied = code == Status.Code.UNAUTHENTICATED || code == Status.Code.PERMISSION_DENIED;
                if (isDenied) throw ServerCallException.of("leader lookup", "master " + master, e);
            } catch (IllegalArgumentException e) {
                // Another master may know the leader.
            }
        }
        return Optional.empty();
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
            sleeper.sleep(RETRY_BACKOFF);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServerCallException("interrupted", Status.Code.CANCELLED, e);
        }
    }
}
