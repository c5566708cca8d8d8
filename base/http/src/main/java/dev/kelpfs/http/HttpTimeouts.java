package dev.kelpfs.http;

import java.time.Duration;

/**
 * Timeouts for waiting on a client. Time that the server spends processing a request does not count.
 *
 * @param idle maximum time with no traffic in either direction, between requests or while sending a response; the
 *     connection is then closed
 * @param head maximum time from the first byte of a request to the end of its headers; 408 if exceeded
 * @param body maximum gap while receiving a body; 408 if exceeded
 * @param minBodyBytesPerSecond minimum average body rate, enforced once {@code body} has elapsed; 408 if slower. 0
 *     disables the check
 * @param linger how long the server reads and discards input after a closing response while the client is still
 *     sending, so that the client can read the response
 * @param drain how long {@link HttpServer#close} waits for in-flight requests
 */
public record HttpTimeouts(
        Duration idle, Duration head, Duration body, int minBodyBytesPerSecond, Duration linger, Duration drain) {
    private static final HttpTimeouts DEFAULTS = new HttpTimeouts(
            Duration.ofSeconds(30),
            Duration.ofSeconds(20),
            Duration.ofSeconds(30),
            512,
            Duration.ofSeconds(2),
            Duration.ofSeconds(10));

    public HttpTimeouts {
        positive(idle, "idle");
        positive(head, "head");
        positive(body, "body");
        positive(linger, "linger");
        if (minBodyBytesPerSecond < 0) {
            throw new IllegalArgumentException(
                    "minBodyBytesPerSecond must not be negative, got " + minBodyBytesPerSecond);
        }
        if (drain.isNegative()) throw new IllegalArgumentException("drain must not be negative, got " + drain);
    }

    /** Returns the defaults: idle 30 s, head 20 s, body 30 s at 512 bytes/s or more, linger 2 s, drain 10 s. */
    public static HttpTimeouts defaults() {
        return DEFAULTS;
    }

    public HttpTimeouts withIdle(Duration time) {
        return new HttpTimeouts(time, head, body, minBodyBytesPerSecond, linger, drain);
    }

    public HttpTimeouts withHead(Duration time) {
        return new HttpTimeouts(idle, time, body, minBodyBytesPerSecond, linger, drain);
    }

    public HttpTimeouts withBody(Duration time, int minBytesPerSecond) {
        return new HttpTimeouts(idle, head, time, minBytesPerSecond, linger, drain);
    }

    public HttpTimeouts withLinger(Duration time) {
        return new HttpTimeouts(idle, head, body, minBodyBytesPerSecond, time, drain);
    }

    public HttpTimeouts withDrain(Duration time) {
        return new HttpTimeouts(idle, head, body, minBodyBytesPerSecond, linger, time);
    }

    private static void positive(Duration time, String name) {
        if (time.isZero() || time.isNegative()) {
            throw new IllegalArgumentException(name + " must be positive, got " + time);
        }
    }
}
