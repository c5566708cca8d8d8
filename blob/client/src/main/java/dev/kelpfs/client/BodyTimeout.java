package dev.kelpfs.client;

import java.net.http.HttpHeaders;
import java.time.Duration;

/**
 * How long a response body may deliver no data.
 *
 * @param stall the limit for a body that can be resumed from another server
 * @param onExpiry called on the reading thread when a limit is reached
 */
record BodyTimeout(Duration stall, Runnable onExpiry) {
    static final BodyTimeout DEFAULT = new BodyTimeout(TimeLimit.IDLE_TIMEOUT, () -> {});

    /**
     * Returns the limit for a response.
     *
     * @param idleTimeout the limit for any body
     */
    Duration of(HttpHeaders headers, Duration idleTimeout) {
        boolean isResumable = FileInfoHeaders.bodyBytes(headers).isPresent()
                && headers.firstValue("ETag").isPresent();
        return isResumable ? TimeLimit.shorter(stall, idleTimeout) : idleTimeout;
    }
}
