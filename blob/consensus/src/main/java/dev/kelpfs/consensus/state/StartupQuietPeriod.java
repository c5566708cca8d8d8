package dev.kelpfs.consensus.state;

import dev.kelpfs.core.Ticker;
import java.time.Duration;

/**
 * Delays a new master's optional warm-up work. When masters and volume servers start together, all CPUs are busy with
 * work that clients are waiting for.
 */
public final class StartupQuietPeriod {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(1500);

    private StartupQuietPeriod() {}

    /** Blocks until there has been a leader for a second or two, or the log is closed. */
    public static void await(StateLog log, Ticker ticker) throws InterruptedException {
        boolean before = false;
        while (true) {
            ticker.sleep(POLL_INTERVAL);
            boolean now = switch (log.leadership()) {
                case Leadership.Following(var _, var leader) -> leader.isPresent();
                case Leadership.Leading _, Leadership.Failed _ -> true;
            };
            if (before && now) return;
            before = now;
        }
    }
}
