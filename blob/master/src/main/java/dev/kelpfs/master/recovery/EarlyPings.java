package dev.kelpfs.master.recovery;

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
    private static final int MAX = 10;
    private static final Duration ONE_PING = Duration.ofSeconds(1);
    /** Results older than this are stale. */
    private static final Duration LIFETIME = Duration.ofSeconds(2);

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
    private record Result(long startNanos, CompletableFuture<Void> answer) {}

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
        log.onLeadership(this::changed);
    }

    private void changed(Leadership now) {
        boolean isWithoutLeader = now instanceof Leadership.Following(var _, var leader) && leader.isEmpty();
        if (isWithoutLeader && hadLeader) pingAll();
        hadLeader = !isWithoutLeader;
    }

    private void pingAll() {
        results.clear();
        registeredUp(log).stream().limit(MAX).forEach(node -> {
            try {
                results.put(node.getId(), new Result(
                        ticker.nanos(), CompletableFuture.runAsync(() -> servers.ping(address(node), ONE_PING), threads)));
            } catch (RejectedExecutionException stopping) {
                // Shutting down: no thread will wait for the remaining pings.
            }
        });
    }

    /** Returns the servers that the registry lists as up, in a stable order. */
    static List<RegisteredNode> registeredUp(StateLog log) {
        return log.read(state -> state.registry().nodes().stream().filter(RegisteredNode::getUp).toList());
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
     * Waits for the ping sent to a server during the election, or sends one if there is none. Each result is consumed
     * once.
     *
     * @throws StatusRuntimeException if the server did not respond or refused; see the status
     * @throws IllegalArgumentException if its address cannot be parsed
     */
    void await(RegisteredNode node) throws InterruptedException {
        Result early = results.remove(node.getId());
        if (early == null || ticker.since(early.startNanos).compareTo(LIFETIME) > 0) {
            servers.ping(address(node), ONE_PING);
            return;
        }
        try {
            early.answer.get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof StatusRuntimeException refused) throw refused;
            // A local failure reveals nothing about the server, so ping again.
            servers.ping(address(node), ONE_PING);
        }
    }
}
