package dev.kelpfs.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.http.HttpException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class InFlightLimiterTest {
    private final CountDownLatch held = new CountDownLatch(1);

    @Test
    void stopsWaitingWhenClientDisconnects() throws Exception {
        InFlightLimiter limiter = new InFlightLimiter(1000, Duration.ofHours(1), held::countDown);
        limiter.acquire(2000, () -> false);
        AtomicBoolean disconnected = new AtomicBoolean();
        try (ExecutorService client = Executors.newSingleThreadExecutor()) {
            Future<?> waiting = client.submit(() -> {
                limiter.acquire(1, disconnected::get);
                return "admitted";
            });
            assertThat(held.await(60, TimeUnit.SECONDS)).isTrue();
            disconnected.set(true);
            assertThatThrownBy(() -> waiting.get(60, TimeUnit.SECONDS))
                    .cause()
                    .isInstanceOfSatisfying(
                            HttpException.class,
                            gone -> assertThat(gone.status()).isEqualTo(499));
            assertThat(limiter.inFlightBytes()).isEqualTo(2000);
        }
    }

    @Test
    void timeoutAppliesAcrossDisconnectChecks() throws Exception {
        InFlightLimiter limiter = new InFlightLimiter(1000, Duration.ofMillis(1500), held::countDown);
        limiter.acquire(2000, () -> false);
        assertThat(limiter.isFull()).isTrue();
        assertThatThrownBy(() -> limiter.acquire(1, () -> false))
                .isInstanceOfSatisfying(
                        HttpException.class, late -> assertThat(late.status()).isEqualTo(429));
        limiter.release(2000);
        assertThat(limiter.isFull()).isFalse();
        limiter.acquire(1, () -> false);
        assertThat(limiter.inFlightBytes()).isEqualTo(1);
    }

    @Test
    void limitsRequestCount() throws Exception {
        InFlightLimiter limiter = new InFlightLimiter(0, 2, Duration.ofMillis(1), () -> {});
        limiter.acquire(1 << 30, () -> false);
        assertThat(limiter.isFull()).isFalse();
        limiter.acquire(0, () -> false);
        assertThatThrownBy(() -> limiter.acquire(0, () -> false))
                .isInstanceOf(HttpException.class)
                .hasMessageContaining("2 of 2");
        limiter.release(0);
        limiter.acquire(0, () -> false);
        assertThat(limiter.isFull()).isTrue();
    }
}
