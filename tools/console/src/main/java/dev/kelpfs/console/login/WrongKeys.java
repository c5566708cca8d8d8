package dev.kelpfs.console.login;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Throttles failed logins per address and per key to prevent brute-force attacks. Thread-safe. */
public final class WrongKeys {
    private static final Duration PERIOD = Duration.ofMinutes(1);
    private static final int MOST_WRONG = 5;
    private static final int MOST_KNOWN = 100_000;

    private record Count(Instant since, int wrong) {}

    private final Map<String, Count> counts = new ConcurrentHashMap<>();
    private final InstantSource clock;

    public WrongKeys(InstantSource clock) {
        this.clock = clock;
    }

    /** Returns whether any of the keys had too many failures within the last minute. */
    public boolean mustWait(List<String> who) {
        return who.stream().map(counts::get).anyMatch(count -> count != null && count.wrong >= MOST_WRONG && !isOver(count));
    }

    public void add(List<String> who) {
        if (counts.size() >= MOST_KNOWN) counts.values().removeIf(this::isOver);
        for (String each : who) {
            counts.compute(each, (name, count) ->
                    count == null || isOver(count) ? new Count(clock.instant(), 1) : new Count(count.since, count.wrong + 1));
        }
    }

    private boolean isOver(Count count) {
        return clock.instant().isAfter(count.since.plus(PERIOD));
    }
}
