package dev.kelpfs.master.registry;

import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.master.volumeserver.VolumeServerCalls;
import dev.kelpfs.wire.kelp.RegisteredNode;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;

/**
 * Pings volume servers during a leader election, so that the new leader immediately knows which are up. Thread-safe.
 */
public final class EarlyPings {
    /**
     * Maximum number of servers to ping. One live server is enough for writes, and the masters are busy with the
     * election.
     */
    private static final int MAX_SERVERS = 10;

    private static final Duration PING_TIMEOUT = Duration.ofSeconds(1);
    /** Maximum age of a usable ping result. */
    private static final Duration RESULT_TTL = Duration.ofSeconds(2);

    private final StateLog log;
    private final VolumeServerCalls servers;
    private final Ticker ticker;
    private final ExecutorService threads;
    private final Map<String, Result> results = new ConcurrentHashMap<>();
    /** Confined to the thread that reports leadership changes. */
    private boolean hadLeader;

    /**
     * A ping that has been sent.
     *
     * @param response completes exceptionally if the ping fails
     */
    private record Result(long startNanos, CompletableFuture<Void> response) {}

    /**
     * Creates the pinger.
     *
     * @param threads must tolerate many blocked tasks; owned by the caller
     */
    public EarlyPings(StateLog log, VolumeServerCalls servers, Ticker ticker, ExecutorService threads) {
        this.log = log;
        this.servers = servers;
        this.ticker = ticker;
        this.threads = threads;
    }

    /** Starts listening for leadership changes. */
    public void start() {
        log.onLeadership(this::onLeadershipChange);
    }

    private void onLeadershipChange(Leadership now) {
        boolean isLeaderless = now instanceof Leadership.Following(var _, var leader) && leader.isEmpty();
        if (isLeaderless && hadLeader) pingAll();
        hadLeader = !isLeaderless;
    }

    private void pingAll() {
        results.clear();
        registeredUp(log).stream().limit(MAX_SERVERS).forEach(node -> {
            try {
                results.put(
                        node.getId(),
                        new Result(
                                ticker.nanos(),
                                CompletableFuture.runAsync(() -> servers.ping(address(node), PING_TIMEOUT), threads)));
            } catch (RejectedExecutionException e) {
                // Shutting down: no thread will wait for the remaining pings.
            }
        });
    }

    /** Returns the servers that the registry lists as up, in a stable order. */
    static List<RegisteredNode> registeredUp(StateLog log) {
        return log.read(state ->
                state.registry().nodes().stream().filter(RegisteredNode::getUp).toList());
    }

    /**
     * Returns the node's address.
     *
     * @throws IllegalArgumentException if it cannot be parsed
     */
    static ServerAddress address(RegisteredNode node) {
        return ServerAddress.parse(node.getAddress() + "." + node.getGrpcPort());
    }

    /**
     * Waits for the ping sent to a server during the election, or sends a new ping if there is no recent result. Each
     * result is consumed once.
     *
     * @throws StatusRuntimeException if the ping timed out or the connection was refused
     * @throws IllegalArgumentException if the server's address cannot be parsed
     */
    void await(RegisteredNode node) throws InterruptedException {
        Result early = results.remove(node.getId());
        if (early == null || ticker.since(early.startNanos).compareTo(RESULT_TTL) > 0) {
            servers.ping(address(node), PING_TIMEOUT);
            return;
        }
        try {
            early.response.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof StatusRuntimeException rpcFailure) throw rpcFailure;
            // A local failure reveals nothing about the server, so ping again.
            servers.ping(address(node), PING_TIMEOUT);
        }
    }
}
