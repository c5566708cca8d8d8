package dev.kelpfs.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RetryPolicyTest {
    private final RetryPolicy policy = new RetryPolicy(Duration.ofSeconds(30));

    @Test
    void backoffGrowsByHalfUpToSixSeconds() {
        assertThat(policy.waitAfter(1, Duration.ZERO)).contains(Duration.ofMillis(100));
        assertThat(policy.waitAfter(3, Duration.ZERO)).contains(Duration.ofMillis(225));
        assertThat(policy.waitAfter(1000, Duration.ZERO)).contains(Duration.ofSeconds(6));
    }

    @Test
    void lastBackoffIsCappedByTimeout() {
        assertThat(policy.waitAfter(50, Duration.ofSeconds(29))).contains(Duration.ofSeconds(1));
        assertThat(policy.waitAfter(50, Duration.ofSeconds(30))).isEmpty();
    }
}
