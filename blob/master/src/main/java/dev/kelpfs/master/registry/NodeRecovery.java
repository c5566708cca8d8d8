package dev.kelpfs.master.registry;

import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.topology.NodeLiveness;
import dev.kelpfs.master.topology.Suspicions;
import dev.kelpfs.rpc.ConnectFailures;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.wire.kelp.RegisteredNode;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.ExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines which volume servers from the previous leader's term are still up. Servers that the registry lists as up
 * are presumed up until they open a heartbeat stream. A server is removed immediately if it refuses connections or has left the cluster, and
 * after a timeout if it does not respond. A server that responds to pings gets more time to open its stream.
 */
public final class NodeRecovery implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeRecovery.class);
    private static final Duration PING_INTERVAL = Duration.ofMillis(500);
    private static final Duration MAX_ROUND_TIME = PING_INTERVAL.plusSeconds(1);
    /**
     * Base reconnect timeout for Kelp servers. They reconnect immediately, but a large cluster causes a reconnect
     * storm, so {@link #TIMEOUT_PER_SERVER} is added per server.
     */
    private static final Duration KELP_BASE_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration TIMEOUT_PER_SERVER = Duration.ofMillis(30);
    /**
     * Maximum wait for a server to reconnect. SeaweedFS servers take up to 11 s, and busy servers can be just as slow.
     */
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private static final Duration FIRST_RESPONSE_WAIT = Duration.ofMillis(100);
    private static final Duration OTHER_RESPONSES_WAIT = Duration.ofMillis(20);
    /** Longer wait for replicated clusters, where a write needs all of a volume's servers to be up. */
    private static final Duration REPLICATED_RESPONSES_WAIT = FIRST_RESPONSE_WAIT;

    /**
     * Number of servers pinged concurrently. In a large cluster, most servers reconnect before their batch is pinged.
     */
    private static final int PING_BATCH_SIZE = 50;

    private static final Duration PING_BATCH_INTERVAL = Duration.ofMillis(100);

    private final StateLog log;
    private final LiveTopology topology;
    private final EarlyPings pings;
    private final Ticker ticker;
    private final ExecutorService threads;
    /** Running ping threads in insertion order. Identity hash order would make seeded simulations nondeterministic. */
    private final Set<Thread> pingThreads = new CopyOnWriteArraySet<>();

    private volatile boolean closed;
    /** Tracks the first ping results. Confined to the thread that calls {@link #begin}. */
    private FirstResponses firstResponses;

    /**
     * Creates the recovery task.
     *
     * @param threads must tolerate many blocked tasks; owned by the caller
     */
    public NodeRecovery(StateLog log, LiveTopology topology, EarlyPings pings, Ticker ticker, ExecutorService threads) {
        this.log = log;
        this.topology = topology;
        this.pings = pings;
        this.ticker = ticker;
        this.threads = threads;
        this.firstResponses = new FirstResponses(0, ticker);
    }

    /** Starts pinging all servers that the registry lists as up. Does not block. */
    public void begin() {
        List<RegisteredNode> all = EarlyPings.registeredUp(log);
        FirstResponses responses = new FirstResponses(Math.min(all.size(), PING_BATCH_SIZE), ticker);
        Duration responseTimeout = responseTimeout(all.size());
        for (int i = 0; i < all.size(); i++) {
            RegisteredNode presumed = all.get(i);
            Duration initialDelay = Duration.ofNanos(PING_BATCH_INTERVAL.toNanos() * (i / PING_BATCH_SIZE));
            threads.execute(() -> watch(presumed, initialDelay, responseTimeout, responses));
        }
        firstResponses = responses;
    }

    /**
     * Briefly waits for the first responses, so that few clients are sent to a server that failed along with the
     * previous leader. Must be called on the thread that called {@link #begin}.
     */
    public void awaitFirstResponses() {
        try {
            firstResponses.await(
                    FIRST_RESPONSE_WAIT, topology.hasReplication() ? REPLICATED_RESPONSES_WAIT : OTHER_RESPONSES_WAIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Returns how long a Kelp server may be unresponsive before it is considered down. If this is too long, a few more
     * writes are attempted on a dead server; if too short, lookups fail for files on healthy servers.
     */
    static Duration responseTimeout(int servers) {
        long nanos = KELP_BASE_TIMEOUT.toNanos() + TIMEOUT_PER_SERVER.toNanos() * servers;
        return Duration.ofNanos(Math.min(nanos, MAX_WAIT.toNanos()));
    }

    private void watch(RegisteredNode node, Duration initialDelay, Duration responseTimeout, FirstResponses responses) {
        pingThreads.add(Thread.currentThread());
        try {
            if (!initialDelay.isZero()) ticker.sleep(initialDelay);
            Duration waited = Duration.ZERO;
            long last = ticker.nanos();
            while (!closed
                    && topology.liveness(node.getId())
                            .filter(liveness -> liveness != NodeLiveness.CONFIRMED)
                            .isPresent()) {
                String downReason = ping(node, waited, responseTimeout);
                if (downReason.isEmpty()) {
                    responses.add(node.getId(), true);
                } else {
                    LOG.info(
                            "Volume server {} was up under the previous leader but is now down: {}",
                            node.getAddress(),
                            downReason);
                    topology.removeUnconfirmed(node.getId(), downReason);
                    return;
                }
                ticker.sleep(PING_INTERVAL);
                // Cap each round's duration, so that a pause on this master does not count toward the server's timeout.
                Duration round = ticker.since(last);
                waited = waited.plus(round.compareTo(MAX_ROUND_TIME) < 0 ? round : MAX_ROUND_TIME);
                last = ticker.nanos();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            responses.add(node.getId(), false);
            pingThreads.remove(Thread.currentThread());
        }
    }

    /**
     * Pings a server.
     *
     * @return why the server is considered down, or an empty string if it may be up
     */
    private String ping(RegisteredNode node, Duration since, Duration responseTimeout) throws InterruptedException {
        try {
            pings.await(node);
            topology.markReachable(node.getId());
            return since.compareTo(MAX_WAIT) < 0
                    ? ""
                    : "responds to pings but opened no heartbeat stream within " + MAX_WAIT.toSeconds() + " s";
        } catch (StatusRuntimeException e) {
            if (ErrorCode.of(e) == ErrorCode.DEREGISTERED) return "it has left the cluster";
            if (isResponse(e.getStatus())) {
                topology.markReachable(node.getId());
                return since.compareTo(MAX_WAIT) < 0
                        ? ""
                        : "opened no heartbeat stream within " + MAX_WAIT.toSeconds() + " s";
            }
            if (ConnectFailures.isUnconnected(e.getStatus())) return "connection refused";
            new Suspicions(topology).set(node.getId(), true);
            Duration limit = node.getKelp() ? responseTimeout : MAX_WAIT;
            return since.compareTo(limit) < 0
                    ? ""
                    : "no response: " + e.getStatus().getCode();
        } catch (IllegalArgumentException e) {
            return "invalid address: " + e.getMessage();
        }
    }

    static boolean isResponse(Status status) {
        return switch (status.getCode()) {
            case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED -> false;
            default -> true;
        };
    }

    @Override
    public void close() {
        closed = true;
        pingThreads.forEach(Thread::interrupt);
    }
}
