package dev.kelpfs.master.registry;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.topology.SuspectNode;
import dev.kelpfs.master.topology.Suspicions;
import dev.kelpfs.master.volumeserver.VolumeServerCalls;
import dev.kelpfs.rpc.ConnectFailures;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles client reports of failed or overdue writes to a volume server. The master immediately pings the server and removes it
 * from the topology only if it refuses connections, even when its heartbeat stream still appears open. A server that
 * responds is kept, because a report alone proves nothing. One that is late is avoided until it responds; see {@link Suspicions}. Thread-safe.
 */
public final class FailedWriteReports implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FailedWriteReports.class);
    private static final int MAX_CONCURRENT = 64;
    private static final Duration MIN_INTERVAL = Duration.ofMillis(500);
    private static final Duration PING_TIMEOUT = Duration.ofSeconds(1);

    /** A server that takes longer to respond is suspected. That is cheap to undo, so the timeout can be short. */
    private static final Duration FIRST_PING_TIMEOUT = Duration.ofMillis(250);

    /** Enough pings to last until a server that sends no heartbeats counts as silent. */
    private static final int MAX_PINGS = 12;

    private final LiveTopology topology;
    private final Suspicions suspicions;
    private final VolumeServerCalls servers;
    private final Ticker ticker;
    private final ExecutorService threads;
    /** Limits concurrent and repeated pings. Guarded by its own monitor. */
    @GuardedBy("rateLimit")
    private final PingRateLimit rateLimit = new PingRateLimit(MAX_CONCURRENT, MIN_INTERVAL);

    private volatile boolean closed;

    /**
     * Creates the handler.
     *
     * @param threads must tolerate many blocked tasks; owned by the caller
     */
    public FailedWriteReports(
            LiveTopology topology, VolumeServerCalls servers, Ticker ticker, ExecutorService threads) {
        this.topology = topology;
        this.suspicions = new Suspicions(topology);
        this.servers = servers;
        this.ticker = ticker;
        this.threads = threads;
    }

    /** Pings the server asynchronously, unless it was pinged recently or is not connected. */
    public void report(String url) {
        SuspectNode suspect = topology.findSuspect(url).orElse(null);
        if (suspect == null || closed) return;
        String nodeId = suspect.location().nodeId();
        synchronized (rateLimit) {
            if (!rateLimit.tryStart(nodeId, ticker.nanos())) return;
        }
        try {
            threads.execute(() -> ping(suspect));
        } catch (RejectedExecutionException e) {
            finished(nodeId);
        }
    }

    private void ping(SuspectNode suspect) {
        String nodeId = suspect.location().nodeId();
        try {
            ServerAddress address = VolumeServerCalls.address(suspect.location());
            PingResult result = ping(address, FIRST_PING_TIMEOUT);
            for (int pings = 1; result != PingResult.RESPONDED && pings < MAX_PINGS && !closed; pings++) {
                // The first refusal may come from a stale connection. The second ping opens a new one.
                if (result == PingResult.REFUSED && pings > 1) break;
                if (result == PingResult.SILENT && suspicions.set(nodeId, true)) {
                    LOG.warn(
                            "Avoiding volume server {}: a client's write is overdue and the server does not respond",
                            address);
                }
                if (pings > 1) ticker.sleep(FIRST_PING_TIMEOUT);
                result = ping(address, PING_TIMEOUT);
            }
            if (result == PingResult.RESPONDED) suspicions.set(nodeId, false);
            if (result == PingResult.REFUSED
                    && !closed
                    && topology.removeSuspect(
                            suspect, "a client reported a failed write and the server refuses connections")) {
                LOG.warn(
                        "Removed volume server {}: a client reported a failed write and the server refuses"
                                + " connections",
                        address);
            }
        } catch (IllegalArgumentException e) {
            LOG.warn("Cannot ping volume server {}: {}", nodeId, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            finished(nodeId);
        }
    }

    private enum PingResult {
        RESPONDED,
        REFUSED,
        SILENT
    }

    private PingResult ping(ServerAddress address, Duration timeout) {
        try {
            servers.ping(address, timeout);
            return PingResult.RESPONDED;
        } catch (StatusRuntimeException e) {
            if (ConnectFailures.isRefused(e.getStatus())) return PingResult.REFUSED;
            return NodeRecovery.isResponse(e.getStatus()) ? PingResult.RESPONDED : PingResult.SILENT;
        }
    }

    private void finished(String nodeId) {
        synchronized (rateLimit) {
            rateLimit.finished(nodeId);
        }
    }

    /** Stops removing servers from the topology. Called when the leader's term ends. */
    @Override
    public void close() {
        closed = true;
    }
}
