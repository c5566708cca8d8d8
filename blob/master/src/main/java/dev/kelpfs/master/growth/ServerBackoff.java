package dev.kelpfs.master.growth;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Excludes servers that failed to make a volume: for one second after the first failure, for twice as long after each further
 * one, up to a minute. A success ends it. Calls that fail together count once: a growth makes several volumes at a time, and a
 * server that was held up for some seconds must not be excluded for a minute. Safe for all threads.
 */
final class ServerBackoff {
    private static final Duration FIRST = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);
    /** The most failures that are remembered; beyond that all are forgotten. */
    private static final int MAX_SERVERS = 10_000;

    private record Failure(long sinceNanos, Duration pause, String reason) {}

    private final Ticker ticker;
    /** Guarded by this. */
    @GuardedBy("this")
    private final Map<String, Failure> failures = new HashMap<>();

    ServerBackoff(Ticker ticker) {
        this.ticker = ticker;
    }

    /** @param begunNanos when the call began that failed */
    synchronized void failed(String nodeId, long begunNanos, String reason) {
        Failure before = failures.get(nodeId);
        if (before != null && begunNanos - before.sinceNanos < 0) return;
        Duration pause = before == null ? FIRST : shorter(before.pause.plus(before.pause), MAX_PAUSE);
        if (before == null && failures.size() >= MAX_SERVERS) failures.clear();
        failures.put(nodeId, new Failure(ticker.nanos(), pause, reason));
    }

    synchronized void succeeded(String nodeId) {
        failures.remove(nodeId);
    }

    /** The reason of its last failure, while the server is excluded. */
    synchronized Optional<String> reason(String nodeId) {
        Failure failure = failures.get(nodeId);
        if (failure == null || ticker.since(failure.sinceNanos).compareTo(failure.pause) >= 0) return Optional.empty();
        return Optional.of(failure.reason);
    }

    private static Duration shorter(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? a : b;
    }
}
