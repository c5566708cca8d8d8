package dev.kelpfs.s3.kms;

import dev.kelpfs.core.Ticker;
import java.net.http.HttpTimeoutException;
import java.time.Duration;

/** The deadline shared by all KMS calls of one request. Immutable. */
record Deadline(Ticker ticker, long endNanos) {
    static Deadline in(Ticker ticker, Duration time) {
        return new Deadline(ticker, ticker.nanos() + time.toNanos());
    }

    /**
     * Returns the remaining time, which is always positive.
     *
     * @throws HttpTimeoutException if the deadline has passed
     */
    Duration remaining() throws HttpTimeoutException {
        long nanos = endNanos - ticker.nanos();
        if (nanos <= 0) throw new HttpTimeoutException("timed out");
        return Duration.ofNanos(nanos);
    }
}
