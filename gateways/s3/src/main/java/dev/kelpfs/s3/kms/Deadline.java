package dev.kelpfs.s3.kms;

import dev.kelpfs.core.Ticker;
import java.net.http.HttpTimeoutException;
import java.time.Duration;

/** The end of the time that a request has for the service, however many calls it needs. Immutable. */
record Deadline(Ticker ticker, long endNanos) {
    static Deadline in(Ticker ticker, Duration time) {
        return new Deadline(ticker, ticker.nanos() + time.toNanos());
    }

    /** The time that is left, more than none. @throws HttpTimeoutException if there is none */
    Duration left() throws HttpTimeoutException {
        long nanos = endNanos - ticker.nanos();
        if (nanos <= 0) throw new HttpTimeoutException("timed out");
        return Duration.ofNanos(nanos);
    }
}
