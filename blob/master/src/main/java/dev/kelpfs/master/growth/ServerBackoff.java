package dev.kelpfs.master.growth;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Backoff;
import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Excludes servers that failed to create a volume, with exponential backoff from one second up to a minute. A success
 * resets the backoff. Concurrent failures count as one, because volumes are created in parallel and a brief stall must
 * not exclude a server for a full minute. Thread-safe.
 */
final class ServerBackoff {
    private static final Backoff BACKOFF = Backoff.doubling(Duration.ofSeconds(1), Duration.ofMinutes(1));
    /** Maximum number of servers with a tracked failure. The table is cleared when it reaches this size. */
    private static final int MAX_SERVERS = 10_000;

    private record Failure(long sinceNanos, int count, String reason) {}

    private final Ticker ticker;

    @GuardedBy("this")
    private final Map<String, Failure> failures = new HashMap<>();

    ServerBackoff(Ticker ticker) {
        this.ticker = ticker;
    }

    /**
     * Records a failure.
     *
     * @param startNanos the start time of the failed call
     */
    synchronized void failed(String nodeId, long startNanos, String reason) {
        Failure before = failures.get(nodeId);
        if (before != null && startNanos - before.sinceNanos < 0) return;
        if (before == null && failures.size() >= MAX_SERVERS) failures.clear();
        failures.put(nodeId, new Failure(ticker.nanos(), before == null ? 1 : before.count + 1, reason));
    }

    synchronized void succeeded(String nodeId) {
        failures.remove(nodeId);
    }

    /** Returns the reason for the server's last failure, or empty if the server is not in backoff. */
    synchronized Optional<String> reason(String nodeId) {
        Failure failure = failures.get(nodeId);
        if (failure == null || ticker.since(failure.sinceNanos).compareTo(BACKOFF.after(failure.count)) >= 0)
            return Optional.empty();
        return Optional.of(failure.reason);
    }
}
