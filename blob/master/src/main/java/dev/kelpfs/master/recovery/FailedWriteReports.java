package dev.kelpfs.master.recovery;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.topology.SuspectNode;
import dev.kelpfs.master.volumeserver.VolumeServerCalls;
import dev.kelpfs.rpc.ConnectFailures;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles client reports of failed writes to a volume server. The master immediately pings the server and removes it
 * from the topology only if it refuses connections, even when its heartbeat stream still appears open. A server that
 * responds or times out is kept, because a report alone proves nothing. Thread-safe.
 */
public final class FailedWriteReports implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FailedWriteReports.class);
    private static final int MAX_CONCURRENT = 64;
    private static final Duration MIN_INTERVAL = Duration.ofMillis(500);
    private static final Duration PING_TIMEOUT = Duration.ofSeconds(1);

    private final LiveTopology topology;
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

    @SuppressWarnings("IdentityBinaryExpression") // The server is pinged twice on purpose.
    private void ping(SuspectNode suspect) {
        try {
            ServerAddress address = VolumeServerCalls.address(suspect.location());
            // The first failure may come from a stale connection. The second ping opens a new one.
            if (refusesConnections(address)
                    && refusesConnections(address)
                    && !closed
                    && topology.removeSuspect(
                            suspect, "a client reported a failed write and the server refuses connections")) {
                LOG.warn(
                        "Removed volume server {}: a client reported a failed write and the server refuses"
                                + " connections",
                        address);
            }
        } catch (IllegalArgumentException e) {
            LOG.warn("Cannot ping volume server {}: {}", suspect.location().nodeId(), e.getMessage());
        } finally {
            finished(suspect.location().nodeId());
        }
    }

    private boolean refusesConnections(ServerAddress address) {
        try {
            servers.ping(address, PING_TIMEOUT);
            return false;
        } catch (StatusRuntimeException e) {
            return ConnectFailures.isRefused(e.getStatus());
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
