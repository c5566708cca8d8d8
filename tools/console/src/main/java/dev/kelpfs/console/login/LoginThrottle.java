package dev.kelpfs.console.login;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Throttles failed logins per address and per key to prevent brute-force attacks. Thread-safe. */
public final class LoginThrottle {
    private static final Duration WINDOW = Duration.ofMinutes(1);
    private static final int MAX_FAILURES = 5;
    private static final int MAX_TRACKED = 100_000;

    private record Count(Instant since, int failures) {}

    private final Map<String, Count> counts = new ConcurrentHashMap<>();
    private final InstantSource clock;

    public LoginThrottle(InstantSource clock) {
        this.clock = clock;
    }

    /** Returns whether any of the keys had too many failures within the last minute. */
    public boolean isThrottled(List<String> keys) {
        return keys.stream()
                .map(counts::get)
                .anyMatch(count -> count != null && count.failures >= MAX_FAILURES && !isExpired(count));
    }

    public void add(List<String> keys) {
        if (counts.size() >= MAX_TRACKED) counts.values().removeIf(this::isExpired);
        for (String each : keys) {
            counts.compute(
                    each,
                    (name, count) -> count == null || isExpired(count)
                            ? new Count(clock.instant(), 1)
                            : new Count(count.since, count.failures + 1));
        }
    }

    private boolean isExpired(Count count) {
        return clock.instant().isAfter(count.since.plus(WINDOW));
    }
}
