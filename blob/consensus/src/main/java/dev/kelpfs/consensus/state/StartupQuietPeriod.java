package dev.kelpfs.consensus.state;

import dev.kelpfs.core.Ticker;
import java.time.Duration;

/**
 * Delays optional preparations of a new master. While masters and volume servers start together, all processors are busy with
 * work that clients wait for.
 */
public final class StartupQuietPeriod {
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(1500);

    private StartupQuietPeriod() {}

    /** Waits until there has been a leader for a second or two, or the log is closed. */
    public static void await(StateLog log, Ticker ticker) throws InterruptedException {
        boolean before = false;
        while (true) {
            ticker.sleep(BETWEEN_LOOKS);
            boolean now = switch (log.leadership()) {
                case Leadership.Following(var _, var leader) -> leader.isPresent();
                case Leadership.Leading _, Leadership.Failed _ -> true;
            };
            if (before && now) return;
            before = now;
        }
    }
}
