package dev.kelpfs.http;

/**
 * Detects client timeouts on a connection by comparing periodic snapshots of the connection's state. Does no I/O.
 * Confined to one thread.
 */
final class ClientIdleTimer {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    /** The event that a connection is waiting for. */
    enum Waiting {
        REQUEST,
        REST_OF_HEAD,
        BODY,
        /** Waiting for a handler, not for the client. */
        HANDLER,
        /** Waiting for the client to close a connection that we have half-closed. */
        LINGER
    }

    /** The action that the connection must take. */
    enum Verdict {
        WAIT,
        CLOSE,
        HEAD_TOO_SLOW,
        BODY_TOO_SLOW
    }

    /**
     * A snapshot of a connection's state.
     *
     * @param request sequence number of the request on this connection
     * @param bytesIn total bytes received from the client
     * @param outputMark changes whenever the client consumes output; 0 while no output is pending
     */
    record Snapshot(Waiting waiting, long request, long bytesIn, long outputMark) {}

    private final long idleNanos;
    private final long headNanos;
    private final long bodyNanos;
    private final int minBodyBytesPerSecond;
    private final long lingerNanos;

    private Snapshot last = new Snapshot(Waiting.HANDLER, -1, -1, 0);
    private long lastAt;
    /** Time at which the current request entered its current {@link Waiting} state. */
    private long phaseSince;
    /** Start of the current period in which input was expected but none arrived. */
    private long silentSince;
    /** Start of the current period in which output was pending but the client read none of it. */
    private long stalledSince;
    /** Time spent waiting for the current request's body, and the byte count when that wait began. */
    private long bodyWaitedNanos;

    private long bytesBeforeBody;

    ClientIdleTimer(HttpTimeouts timeouts, long now) {
        idleNanos = timeouts.idle().toNanos();
        headNanos = timeouts.head().toNanos();
        bodyNanos = timeouts.body().toNanos();
        minBodyBytesPerSecond = timeouts.minBodyBytesPerSecond();
        lingerNanos = timeouts.linger().toNanos();
        lastAt = now;
        phaseSince = now;
        silentSince = now;
        stalledSince = now;
    }

    Verdict check(Snapshot snapshot, long now) {
        boolean samePhase = snapshot.waiting == last.waiting && snapshot.request == last.request;
        if (snapshot.request != last.request) {
            bodyWaitedNanos = 0;
            bytesBeforeBody = snapshot.bytesIn;
        }
        if (samePhase && snapshot.waiting == Waiting.BODY) bodyWaitedNanos += now - lastAt;
        if (!samePhase) phaseSince = now;
        if (!samePhase || snapshot.bytesIn != last.bytesIn) silentSince = now;
        if (snapshot.outputMark == 0 || snapshot.outputMark != last.outputMark) stalledSince = now;
        last = snapshot;
        lastAt = now;
        return now - stalledSince > idleNanos ? Verdict.CLOSE : classify(snapshot, now);
    }

    private Verdict classify(Snapshot snapshot, long now) {
        return switch (snapshot.waiting) {
            case HANDLER -> Verdict.WAIT;
            case REQUEST -> now - silentSince > idleNanos && snapshot.outputMark == 0 ? Verdict.CLOSE : Verdict.WAIT;
            case REST_OF_HEAD -> now - phaseSince > headNanos ? Verdict.HEAD_TOO_SLOW : Verdict.WAIT;
            case BODY ->
                now - silentSince > bodyNanos || isBodyTooSlow(snapshot) ? Verdict.BODY_TOO_SLOW : Verdict.WAIT;
            case LINGER -> now - phaseSince > lingerNanos ? Verdict.CLOSE : Verdict.WAIT;
        };
    }

    private boolean isBodyTooSlow(Snapshot snapshot) {
        if (bodyWaitedNanos <= bodyNanos) return false;
        double expected = (double) bodyWaitedNanos / NANOS_PER_SECOND * minBodyBytesPerSecond;
        return snapshot.bytesIn - bytesBeforeBody < expected;
    }
}
