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
 * Pings volume servers while the masters elect a leader. A master that is elected then knows at once which of them are up. Safe for all
 * threads.
 */
public final class EarlyPings {
    /** So many servers are pinged. One that is up is enough to write to, and the masters are busy with the election. */
    private static final int MAX = 10;
    private static final Duration ONE_PING = Duration.ofSeconds(1);
    /** Older results say nothing about a server any more. */
    private static final Duration LIFETIME = Duration.ofSeconds(2);

    private final StateLog log;
    private final VolumeServerCalls servers;
    private final Ticker ticker;
    private final ExecutorService threads;
    private final Map<String, Result> results = new ConcurrentHashMap<>();
    /** Used by the thread that reports leadership. */
    private boolean hadLeader;

    /** @param answer fails as the ping does */
    private record Result(long startNanos, CompletableFuture<Void> answer) {}

    /** @param threads may hold many blocked tasks; owned by the caller */
    public EarlyPings(StateLog log, VolumeServerCalls servers, Ticker ticker, ExecutorService threads) {
        this.log = log;
        this.servers = servers;
        this.ticker = ticker;
        this.threads = threads;
    }

    /** Starts to follow the leadership. */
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
                // Nobody waits for the others, either.
            }
        });
    }

    /** The servers that the registry lists as up, in a fixed order. */
    static List<RegisteredNode> registeredUp(StateLog log) {
        return log.read(state -> state.registry().nodes().stream().filter(RegisteredNode::getUp).toList());
    }

    /** @throws IllegalArgumentException if it cannot be read */
    static ServerAddress address(RegisteredNode node) {
        return ServerAddress.parse(node.getAddress() + "." + node.getGrpcPort());
    }

    /**
     * Waits for the ping that was sent to a server during the election, or sends one if there is none. The result is used once.
     *
     * @throws StatusRuntimeException if the server did not answer, or refused; the status says which
     * @throws IllegalArgumentException if its address cannot be read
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
            // What has failed in this process says nothing about the server.
            servers.ping(address(node), ONE_PING);
        }
    }
}
