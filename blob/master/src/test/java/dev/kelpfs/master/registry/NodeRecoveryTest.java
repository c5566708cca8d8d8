package dev.kelpfs.master.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class NodeRecoveryTest {
    /**
     * Regression: the new leader of a thousand servers marked healthy ones as down, so lookups of their files failed
     * for several seconds.
     */
    @Test
    void silenceTimeoutGrowsWithClusterSize() {
        assertThat(NodeRecovery.responseTimeout(3)).isLessThan(Duration.ofMillis(2_100));
        assertThat(NodeRecovery.responseTimeout(100)).isEqualTo(Duration.ofSeconds(5));
        assertThat(NodeRecovery.responseTimeout(10_000)).isEqualTo(Duration.ofSeconds(30));
    }
}
