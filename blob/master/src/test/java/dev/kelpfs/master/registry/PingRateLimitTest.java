package dev.kelpfs.master.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PingRateLimitTest {
    private static final long MIN_INTERVAL = Duration.ofMillis(500).toNanos();

    private final PingRateLimit rateLimit = new PingRateLimit(2, Duration.ofMillis(500));

    @Test
    void limitsPingConcurrencyAndRatePerServer() {
        assertThat(rateLimit.tryStart("a", 0)).isTrue();
        assertThat(rateLimit.tryStart("a", MIN_INTERVAL - 1))
                .as("ping is in flight")
                .isFalse();
        assertThat(rateLimit.tryStart("a", 10 * MIN_INTERVAL))
                .as("ping is still in flight")
                .isFalse();
        rateLimit.finished("a");
        assertThat(rateLimit.tryStart("a", 10 * MIN_INTERVAL)).isTrue();
        rateLimit.finished("a");
        assertThat(rateLimit.tryStart("a", 11 * MIN_INTERVAL - 1))
                .as("last ping was too recent")
                .isFalse();
        assertThat(rateLimit.tryStart("a", 11 * MIN_INTERVAL)).isTrue();
    }

    @Test
    void limitsConcurrentPings() {
        assertThat(rateLimit.tryStart("a", 0)).isTrue();
        assertThat(rateLimit.tryStart("b", 0)).isTrue();
        assertThat(rateLimit.tryStart("c", 0)).isFalse();
        rateLimit.finished("b");
        assertThat(rateLimit.tryStart("c", 0)).isTrue();
    }
}
