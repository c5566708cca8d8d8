package dev.kelpfs.consensus.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaderContactTest {
    @ParameterizedTest
    @CsvSource({
        "100, 0, OK",
        "100, 499, OK",
        "100, 500, LATE",
        "100, 2000, LATE",
        "100, 2001, SILENT",
        // A long election timeout implies a long heartbeat interval, so even healthy masters respond infrequently.
        "3000, 14999, OK",
        "3000, 15000, LATE",
        "3000, 30001, SILENT",
    })
    void silenceIsMeasuredInHeartbeats(long heartbeatMillis, long silentMillis, LeaderContact expected) {
        Optional<Duration> silent = Optional.of(Duration.ofMillis(silentMillis));
        assertThat(LeaderContact.of(false, silent, Duration.ofMillis(heartbeatMillis)))
                .isEqualTo(expected);
        assertThat(expected.isLateOrSilent()).isEqualTo(expected != LeaderContact.OK);
    }

    @Test
    void onlyLeaderReportsContact() {
        assertThat(LeaderContact.of(true, Optional.empty(), Duration.ofMillis(100)))
                .isEqualTo(LeaderContact.LEADS);
        assertThat(LeaderContact.of(false, Optional.empty(), Duration.ofMillis(100))
                        .label())
                .isEmpty();
    }
}
