package dev.kelpfs.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ByteRateTest {
    private static final int BYTES = 5000;

    /** A fake ticker that advances only on sleep. */
    private static final class FakeTicker implements Ticker {
        private long nanos;

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public void sleep(Duration time) {
            nanos += time.toNanos();
        }
    }

    private final FakeTicker time = new FakeTicker();

    @Test
    void waitsForEarlierBytes() throws InterruptedException {
        ByteRate rate = new ByteRate(1000, time);
        rate.acquire(2000);
        assertThat(time.nanos()).isZero();
        rate.acquire(500);
        assertThat(Duration.ofNanos(time.nanos())).isEqualTo(Duration.ofSeconds(2));
        time.sleep(Duration.ofMinutes(1));
        long before = time.nanos();
        rate.acquire(500);
        assertThat(time.nanos()).isEqualTo(before);
    }

    @Test
    void throttlesStreamWithoutAlteringData() throws IOException {
        byte[] content = new byte[BYTES];
        content[BYTES - 1] = 7;
        try (InputStream limited = new ByteRate(1000, time).limit(new ByteArrayInputStream(content))) {
            byte[] piece = new byte[1000];
            for (int i = 0; i < 5; i++) assertThat(limited.read(piece)).isEqualTo(1000);
            assertThat(piece[999]).isEqualTo((byte) 7);
            assertThat(limited.read()).isEqualTo(-1);
        }
        assertThat(Duration.ofNanos(time.nanos())).isEqualTo(Duration.ofSeconds(4));
    }
}
