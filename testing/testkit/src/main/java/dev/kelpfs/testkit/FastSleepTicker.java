package dev.kelpfs.testkit;

import dev.kelpfs.core.Ticker;
import java.time.Duration;

/**
 * Reports the real time but shortens every sleep, so that a server runs its periodic tasks more often while its timeouts
 * stay the same. Thread-safe.
 *
 * @param factor how many times shorter a sleep is
 */
public record FastSleepTicker(int factor) implements Ticker {
    @Override
    public long nanos() {
        return Ticker.system().nanos();
    }

    @Override
    public void sleep(Duration time) throws InterruptedException {
        Ticker.system().sleep(time.dividedBy(factor));
    }
}
