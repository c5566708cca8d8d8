package dev.kelpfs.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class InterruptsTest {
    @Test
    void deferredInterruptIsRestoredAfterTheWait() {
        BlockingQueue<String> queue = new LinkedBlockingQueue<>(List.of("result"));
        Thread.currentThread().interrupt();

        String result = Interrupts.deferDuring(queue::take);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(result).isEqualTo("result");
    }

    @Test
    void interruptedSleepFailsAndKeepsTheStatus() {
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> Interrupts.sleep(Ticker.system(), Duration.ofHours(1), "stopping"))
                .isInstanceOf(InterruptedIOException.class)
                .hasMessage("stopping");
        assertThat(Thread.interrupted()).isTrue();
    }
}
