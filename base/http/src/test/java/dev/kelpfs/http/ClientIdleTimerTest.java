package dev.kelpfs.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.http.ClientIdleTimer.Snapshot;
import dev.kelpfs.http.ClientIdleTimer.Verdict;
import dev.kelpfs.http.ClientIdleTimer.Waiting;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests the timeouts with a simulated clock. */
class ClientIdleTimerTest {
    private static final HttpTimeouts TIMEOUTS = HttpTimeouts.defaults()
            .withIdle(Duration.ofSeconds(30))
            .withHead(Duration.ofSeconds(20))
            .withBody(Duration.ofSeconds(10), 100)
            .withLinger(Duration.ofSeconds(2));

    private final ClientIdleTimer idleTimer = new ClientIdleTimer(TIMEOUTS, 0);

    @Test
    void measuresIdleTimeFromLastByte() {
        assertThat(check(0, Waiting.REQUEST, 1, 10)).isEqualTo(Verdict.WAIT);
        assertThat(check(29, Waiting.REQUEST, 1, 10)).isEqualTo(Verdict.WAIT);
        assertThat(check(30, Waiting.REQUEST, 2, 20)).isEqualTo(Verdict.WAIT);
        assertThat(check(60, Waiting.REQUEST, 2, 20)).isEqualTo(Verdict.WAIT);
        assertThat(check(61, Waiting.REQUEST, 2, 20)).isEqualTo(Verdict.CLOSE);
    }

    @Test
    void tricklingHeadTimesOut() {
        for (int second = 0; second <= 20; second++) {
            assertThat(check(second, Waiting.REST_OF_HEAD, 1, second)).isEqualTo(Verdict.WAIT);
        }
        assertThat(check(21, Waiting.REST_OF_HEAD, 1, 21)).isEqualTo(Verdict.HEAD_TOO_SLOW);
    }

    @Test
    void headTimeoutIsPerRequest() {
        for (int request = 0; request < 10; request++) {
            assertThat(check(request * 15, Waiting.REST_OF_HEAD, request, request))
                    .isEqualTo(Verdict.WAIT);
        }
    }

    @Test
    void stalledBodyTimesOut() {
        assertThat(check(0, Waiting.BODY, 1, 0)).isEqualTo(Verdict.WAIT);
        assertThat(check(9, Waiting.BODY, 1, 5000)).isEqualTo(Verdict.WAIT);
        assertThat(check(19, Waiting.BODY, 1, 5000)).isEqualTo(Verdict.WAIT);
        assertThat(check(20, Waiting.BODY, 1, 5000)).isEqualTo(Verdict.BODY_TOO_SLOW);
    }

    @Test
    void bodyBelowMinimumRateTimesOut() {
        int bytes = 0;
        for (int second = 0; second <= 10; second++) {
            bytes += 50;
            assertThat(check(second, Waiting.BODY, 1, bytes)).isEqualTo(Verdict.WAIT);
        }
        assertThat(check(11, Waiting.BODY, 1, bytes + 50)).isEqualTo(Verdict.BODY_TOO_SLOW);
    }

    @Test
    void excludesTimeSpentWaitingForHandler() {
        assertThat(check(0, Waiting.BODY, 1, 0)).isEqualTo(Verdict.WAIT);
        assertThat(check(5, Waiting.BODY, 1, 600)).isEqualTo(Verdict.WAIT);
        assertThat(check(1000, Waiting.HANDLER, 1, 600)).isEqualTo(Verdict.WAIT);
        assertThat(check(2000, Waiting.BODY, 1, 600)).isEqualTo(Verdict.WAIT);
        assertThat(check(2009, Waiting.BODY, 1, 700)).isEqualTo(Verdict.BODY_TOO_SLOW);
    }

    @Test
    void handlersHaveNoTimeout() {
        assertThat(check(0, Waiting.HANDLER, 1, 10)).isEqualTo(Verdict.WAIT);
        assertThat(check(100_000, Waiting.HANDLER, 1, 10)).isEqualTo(Verdict.WAIT);
    }

    @Test
    void closesClientThatDoesNotRead() {
        assertThat(idleTimer.check(new Snapshot(Waiting.HANDLER, 1, 0, 77), 0)).isEqualTo(Verdict.WAIT);
        assertThat(idleTimer.check(new Snapshot(Waiting.HANDLER, 1, 0, 78), nanos(30)))
                .isEqualTo(Verdict.WAIT);
        assertThat(idleTimer.check(new Snapshot(Waiting.HANDLER, 1, 0, 78), nanos(60)))
                .isEqualTo(Verdict.WAIT);
        assertThat(idleTimer.check(new Snapshot(Waiting.HANDLER, 1, 0, 78), nanos(61)))
                .isEqualTo(Verdict.CLOSE);
    }

    @Test
    void limitsLingerTime() {
        assertThat(check(0, Waiting.LINGER, 1, 10)).isEqualTo(Verdict.WAIT);
        assertThat(check(2, Waiting.LINGER, 1, 20)).isEqualTo(Verdict.WAIT);
        assertThat(check(3, Waiting.LINGER, 1, 30)).isEqualTo(Verdict.CLOSE);
    }

    private Verdict check(long second, Waiting waiting, long request, long bytesIn) {
        return idleTimer.check(new Snapshot(waiting, request, bytesIn, 0), nanos(second));
    }

    private static long nanos(long seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }
}
