package dev.kelpfs.client;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.ErrorCode;
import java.io.IOException;
import java.util.Arrays;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** A request failed. The message names the request, the server that refused it and the reason. */
public class KelpException extends IOException {
    private static final long serialVersionUID = 1L;
    private static final int NONE = 0;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int UNAVAILABLE = 503;

    private final int httpStatus;
    private final Reason reason;
    private final String explanation;

    /** Why a request failed, as far as callers must know. */
    public enum Reason {
        /** No master could help in time, or no server of a volume is connected. The same request may succeed later. */
        UNAVAILABLE,
        /** The cluster has no room for such data. It needs another volume server or disk, or less data. */
        NO_ROOM,
        OTHER
    }

    public KelpException(String message) {
        this(message, null, Reason.OTHER);
    }

    public KelpException(String message, Throwable cause) {
        this(message, cause, Reason.OTHER);
    }

    /** A failure that ends by itself: the same request may succeed later. */
    public static KelpException unavailable(String message) {
        return new KelpException(message, null, Reason.UNAVAILABLE);
    }

    /** @param said why a master refused, in its words */
    static KelpException refused(String message, @Nullable Throwable cause, ErrorCode code, String said) {
        Reason reason = switch (code) {
            case NO_SPACE -> Reason.NO_ROOM;
            case CLUSTER_UNAVAILABLE -> Reason.UNAVAILABLE;
            default -> Reason.OTHER;
        };
        return new KelpException(message, cause, reason, reason == Reason.NO_ROOM ? ServerAddress.hideIn(said) : "");
    }

    KelpException(String message, int httpStatus) {
        super(message);
        this.httpStatus = httpStatus;
        this.reason = Reason.OTHER;
        this.explanation = "";
    }

    KelpException(String message, @Nullable Throwable cause, Reason reason) {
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

    /** What the cluster lacks, in the words of a master and without addresses, for users of gateways; empty for other reasons. */
    public String explanation() {
        return explanation;
    }

    /** The HTTP status, if a volume server refused the request. */
    public OptionalInt httpStatus() {
        return httpStatus == NONE ? OptionalInt.empty() : OptionalInt.of(httpStatus);
    }

    /** Whether a server reported overload, so that the request should be retried later. */
    boolean isOverload() {
        boolean here = httpStatus == TOO_MANY_REQUESTS || httpStatus == UNAVAILABLE;
        return here || Arrays.stream(getSuppressed())
                .anyMatch(other -> other instanceof KelpException refusal && refusal.isOverload());
    }

    /** Whether the refusal is final: any other server would refuse the request too. */
    boolean isFinal() {
        return httpStatus >= 400 && httpStatus < 500 && httpStatus != 408 && httpStatus != TOO_MANY_REQUESTS;
    }
}
