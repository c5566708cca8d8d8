package dev.kelpfs.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PollingTest {
    private final Polling polling = new Polling(new SteppedTicker(), Duration.ofSeconds(3), Duration.ofSeconds(1));
    private int attempts;

    private static final class SteppedTicker implements Ticker {
        private long now;

        @Override
        public long nanos() {
            return now;
        }

        @Override
        public void sleep(Duration time) {
            now += time.toNanos();
        }
    }

    @Test
    void checksOnceMoreAtTheTimeout() throws InterruptedException {
        assertThat(polling.until(() -> ++attempts == 4)).isTrue();
        assertThat(polling.until(() -> ++attempts == 9)).isFalse();
    }

    @Test
    void throwsTheLastFailureAfterTheTimeout() {
        assertThatThrownBy(() -> polling.retry(IOException.class::isInstance, () -> {
                    throw new IOException("attempt " + ++attempts);
                }))
                .hasMessage("attempt 4");
    }

    @Test
    void retriesNeitherOtherFailuresNorInterrupts() {
        assertThatThrownBy(() -> polling.retry(IOException.class::isInstance, () -> {
                    throw new IllegalStateException("attempt " + ++attempts);
                }))
                .hasMessage("attempt 1");
        assertThatThrownBy(() -> polling.retry(failure -> true, () -> {
                    throw new InterruptedException("attempt " + ++attempts);
                }))
                .hasMessage("attempt 2");
    }
}
