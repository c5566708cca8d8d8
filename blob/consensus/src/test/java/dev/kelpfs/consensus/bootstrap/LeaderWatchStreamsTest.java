package dev.kelpfs.consensus.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LeaderWatchStreamsTest {
    /** A volume server that receives nothing for 30 seconds may switch to another cluster. */
    @Test
    void capsIntervalForAnyServerCount() {
        assertThat(LeaderWatchStreams.pause(3)).isEqualTo(Duration.ofSeconds(1));
        assertThat(LeaderWatchStreams.pause(500)).isEqualTo(Duration.ofSeconds(5));
        assertThat(LeaderWatchStreams.pause(20_000)).isEqualTo(Duration.ofSeconds(10));
    }
}
