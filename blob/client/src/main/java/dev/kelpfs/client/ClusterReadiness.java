package dev.kelpfs.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.master.DataCenterInfo;
import dev.kelpfs.wire.master.DataNodeInfo;
import dev.kelpfs.wire.master.RackInfo;
import dev.kelpfs.wire.master.VolumeListRequest;
import dev.kelpfs.wire.volume.PingRequest;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Readiness check for file data, which passes if at least one volume server is connected to the masters. If no master
 * responds, it passes as long as a previously known volume server responds, because reads do not need a master.
 *
 * <p>A process with its own volume server first passes once the leader has reached that server. After a restart under a
 * new IP address, other servers use the old one until their DNS caches expire, and a rolling restart must wait for that.
 *
 * <p>Thread-safe; a call takes at most a few seconds.
 */
public final class ClusterReadiness implements Supplier<Optional<String>> {
    /**
     * How long a result is cached. Readiness probes are unauthenticated, so they must not be able to overload the
     * masters.
     */
    private static final Duration CACHE_TTL = Duration.ofSeconds(2);

    private static final int MAX_PROBED = 3;
    private static final int PING_TIMEOUT_SECONDS = 1;

    private final KelpClient masters;
    private final RpcChannels channels;
    private final Ticker ticker;
    /** The volume servers from the last successful master query. */
    @GuardedBy("this")
    private List<ServerAddress> volumeServers = List.of();

    @GuardedBy("this")
    private Optional<String> problem = Optional.empty();

    @GuardedBy("this")
    private long checkedNanos;

    @GuardedBy("this")
    private boolean isChecked;

    /** This process's volume server, until the leader has reached it. */
    @GuardedBy("this")
    private Optional<ServerAddress> joining;

    /**
     * Creates the check.
     *
     * @param masters a client that fails fast ({@link ClientOptions#withSingleAttempt})
     */
    public ClusterReadiness(KelpClient masters, RpcChannels channels, Ticker ticker) {
        this(masters, channels, ticker, Optional.empty());
    }

    /**
     * Creates the check for a process that may have a volume server.
     *
     * @param local the address of that volume server
     */
    public ClusterReadiness(KelpClient masters, RpcChannels channels, Ticker ticker, Optional<ServerAddress> local) {
        this.joining = local;
        this.masters = masters;
        this.channels = channels;
        this.ticker = ticker;
    }

    /** Returns the reason that the cluster cannot serve file data, or empty if it is ready. */
    @Override
    public synchronized Optional<String> get() {
        if (!isChecked || ticker.since(checkedNanos).compareTo(CACHE_TTL) > 0) {
            problem = checkJoined();
            if (problem.isEmpty()) problem = check();
            checkedNanos = ticker.nanos();
            isChecked = true;
        }
        return problem;
    }

    @GuardedBy("this")
    private Optional<String> checkJoined() {
        if (joining.isEmpty()) return Optional.empty();
        var ping = dev.kelpfs.wire.master.PingRequest.newBuilder()
                .setTargetType("volumeServer")
                .setTarget(joining.get().http())
                .build();
        try {
            masters.callLeader("ping", master -> master.ping(ping));
            joining = Optional.empty();
            return Optional.empty();
        } catch (KelpException e) {
            return Optional.of("the masters have not reached this process's volume server yet");
        }
    }

    @GuardedBy("this")
    private Optional<String> check() {
        try {
            volumeServers = masters
                    .callLeader(
                            "listing volume servers",
                            master -> master.volumeList(VolumeListRequest.getDefaultInstance()))
                    .getTopologyInfo()
                    .getDataCenterInfosList()
                    .stream()
                    .map(DataCenterInfo::getRackInfosList)
                    .flatMap(List::stream)
                    .map(RackInfo::getDataNodeInfosList)
                    .flatMap(List::stream)
                    .map(ClusterReadiness::address)
                    .toList();
            return volumeServers.isEmpty()
                    ? Optional.of("no volume server is connected to the masters")
                    : Optional.empty();
        } catch (KelpException e) {
            boolean canRead = volumeServers.stream().limit(MAX_PROBED).anyMatch(this::responds);
            return canRead ? Optional.empty() : Optional.of("no master or volume server is responding");
        }
    }

    private static ServerAddress address(DataNodeInfo node) {
        return ServerAddress.parse(node.getAddress().isEmpty() ? node.getId() : node.getAddress(), node.getGrpcPort());
    }

    private boolean responds(ServerAddress server) {
        try {
            VolumeServerGrpc.newBlockingStub(channels.to(server))
                    .withDeadlineAfter(PING_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .ping(PingRequest.getDefaultInstance());
            return true;
        } catch (StatusRuntimeException e) {
            return false;
        }
    }
}
