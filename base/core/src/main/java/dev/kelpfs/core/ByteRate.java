package dev.kelpfs.core;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;

/**
 * A bytes-per-second rate limiter shared by all calling threads. Each call waits until the transfer time of all
 * previously acquired bytes has elapsed. Idle time does not accumulate as burst credit. Thread-safe.
 */
public final class ByteRate {
    private final long bytesPerSecond;
    private final Ticker ticker;
    /** Earliest time at which the next bytes may be sent. */
    @GuardedBy("this")
    private long dueNanos;

    /**
     * Creates a rate limiter.
     *
     * @param bytesPerSecond the limit, or 0 for unlimited
     */
    public ByteRate(long bytesPerSecond, Ticker ticker) {
        this.bytesPerSecond = bytesPerSecond;
        this.ticker = ticker;
        this.dueNanos = ticker.nanos();
    }

    /** Accounts for the given bytes and blocks until they may be sent. */
    public void acquire(long bytes) throws InterruptedException {
        if (bytesPerSecond == 0) return;
        long wait;
        synchronized (this) {
            long now = ticker.nanos();
            if (dueNanos - now < 0) dueNanos = now;
            wait = dueNanos - now;
            dueNanos += (long) ((double) bytes * EpochNanos.PER_SECOND / bytesPerSecond);
        }
        if (wait > 0) ticker.sleep(Duration.ofNanos(wait));
    }

    /** Wraps a stream so that reads are throttled to this rate. */
    public InputStream limit(InputStream content) {
        if (bytesPerSecond == 0) return content;
        return new BulkFilterStream(content) {

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                int bytes = in.read(into, offset, length);
                if (bytes > 0) count(bytes);
                return bytes;
            }
        };
    }

    private void count(int bytes) throws InterruptedIOException {
        try {
            acquire(bytes);
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while waiting for the rate limiter");
        }
    }
}
