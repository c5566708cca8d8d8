package dev.kelpfs.client;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.ErrorCode;
import java.io.IOException;
import java.util.Arrays;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Thrown when a request fails. The message includes the request, the server that rejected it, and the reason. */
public class KelpException extends IOException {
    private static final long serialVersionUID = 1L;
    private static final int NONE = 0;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int UNAVAILABLE = 503;
    private static final String DISK_FULL = "no space left on the disk";

    private final int httpStatus;
    private final Reason reason;
    private final String explanation;

    /** The failure categories that callers need to distinguish. */
    public enum Reason {
        /** No master served the request in time, or none of a volume's servers is connected. A retry may succeed. */
        UNAVAILABLE,
        /** The cluster has no capacity for this data. Add a volume server or disk, or delete data. */
        NO_SPACE,
        OTHER
    }

    public KelpException(String message) {
        this(message, null, Reason.OTHER);
    }

    public KelpException(String message, Throwable cause) {
        this(message, cause, Reason.OTHER);
    }

    /** Creates an exception for a transient failure, where a retry may succeed. */
    public static KelpException unavailable(String message) {
        return new KelpException(message, null, Reason.UNAVAILABLE);
    }

    /**
     * Creates an exception for a request that a master rejected.
     *
     * @param description the master's error message
     */
    static KelpException rejected(String message, @Nullable Throwable cause, ErrorCode code, String description) {
        Reason reason = switch (code) {
            case NO_SPACE -> Reason.NO_SPACE;
            case CLUSTER_UNAVAILABLE -> Reason.UNAVAILABLE;
            default -> Reason.OTHER;
        };
        return new KelpException(
                message, cause, reason, reason == Reason.NO_SPACE ? ServerAddress.redact(description) : "");
    }

    /** Creates an exception for a volume server's error response. */
    public KelpException(String message, int httpStatus) {
        super(message);
        this.httpStatus = httpStatus;
        this.reason = Reason.OTHER;
        this.explanation = "";
    }

    protected KelpException(String message, @Nullable Throwable cause, Reason reason) {
        this(message, cause, reason, "");
    }

    private KelpException(String message, @Nullable Throwable cause, Reason reason, String explanation) {
        super(message, cause);
        this.httpStatus = NONE;
        this.reason = reason;
        this.explanation = explanation;
    }

    public Reason reason() {
        return reason;
    }

    /**
     * Returns the master's explanation of a {@link Reason#NO_SPACE} failure, with server addresses redacted so that it
     * can be shown to gateway users. Returns the empty string for other failures.
     */
    public String explanation() {
        return explanation;
    }

    /** Returns the HTTP status, if a volume server rejected the request. */
    public OptionalInt httpStatus() {
        return httpStatus == NONE ? OptionalInt.empty() : OptionalInt.of(httpStatus);
    }

    /** Returns whether a server reported overload, so that the request should be retried later. */
    boolean isOverload() {
        boolean here = httpStatus == TOO_MANY_REQUESTS || httpStatus == UNAVAILABLE;
        return here
                || Arrays.stream(getSuppressed())
                        .anyMatch(other -> other instanceof KelpException refusal && refusal.isOverload());
    }

    /** Returns whether a write failed because the disk of a replica is full. Only the text passes between replicas. */
    boolean isDiskFull() {
        return httpStatus != NONE && String.valueOf(getMessage()).contains(DISK_FULL);
    }

    /** Returns whether the rejection is final, meaning that any other server would reject the request too. */
    public boolean isFinal() {
        return httpStatus >= 400 && httpStatus < 500 && httpStatus != 408 && httpStatus != TOO_MANY_REQUESTS;
    }
}
