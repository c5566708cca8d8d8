package dev.kelpfs.s3.operation;

import dev.kelpfs.http.Response;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The status and headers of a response that may be sent before a long-running operation finishes. Handlers should allow
 * this only after all cheap checks, because later failures can no longer change the status and are reported only in the
 * body. Thread-safe.
 */
public final class EarlyResponse {
    /** An instance for operations that are never long-running. */
    public static final EarlyResponse NEVER = new EarlyResponse(false);

    private final boolean isPossible;
    private final Response head = Response.of(200).header("Content-Type", "application/xml");
    private boolean isAllowed;
    private boolean isTaken;

    private EarlyResponse(boolean isPossible) {
        this.isPossible = isPossible;
    }

    /** Returns an instance for an operation that may be long-running. */
    public static EarlyResponse possible() {
        return new EarlyResponse(true);
    }

    /** Adds headers, unless the response has already started. */
    public void describe(Consumer<Response> headers) {
        if (!isPossible) return;
        synchronized (this) {
            if (!isTaken) headers.accept(head);
        }
    }

    /**
     * Allows the response to start.
     *
     * @param headers adds the headers known so far
     */
    public void allow(Consumer<Response> headers) {
        if (!isPossible) return;
        synchronized (this) {
            describe(headers);
            isAllowed = true;
        }
    }

    /** Returns the status and headers to send now, or empty if the response may not start yet. */
    public synchronized Optional<Response> take() {
        isTaken = isAllowed;
        return isAllowed ? Optional.of(head) : Optional.empty();
    }
}
