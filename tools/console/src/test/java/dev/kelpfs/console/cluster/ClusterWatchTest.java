package dev.kelpfs.console.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ClusterWatchTest {
    @Test
    void pollsSlowMastersLessOften() {
        Duration interval = Duration.ofSeconds(3);
        assertThat(ClusterWatch.cacheTtl(Duration.ofMillis(50), interval, 5)).isEqualTo(interval);
        assertThat(ClusterWatch.cacheTtl(Duration.ofSeconds(2), interval, 5)).isEqualTo(Duration.ofSeconds(10));
    }
}
