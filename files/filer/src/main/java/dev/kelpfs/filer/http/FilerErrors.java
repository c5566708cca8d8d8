package dev.kelpfs.filer.http;

import dev.kelpfs.client.KelpException;
import dev.kelpfs.core.ConflictingStateException;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.RequestBodyException;
import dev.kelpfs.namespace.NamespaceException;
import java.io.IOException;

/**
 * Maps namespace errors to HTTP responses.
 *
 * <p>Source: docs/protocol/filer-http.md, Errors.
 */
final class FilerErrors {
    private FilerErrors() {}

    static HttpException of(NamespaceException rejected) {
        int status = switch (rejected.reason()) {
            case NOT_FOUND -> 404;
            case ALREADY_EXISTS, IS_DIRECTORY, IS_FILE -> 409;
            case NAME_TOO_LONG -> 414;
            case PRECONDITION_FAILED -> 412;
            case WRITE_ONCE -> rejected.isObjectLock() ? 409 : 403;
            case NOT_PERMITTED -> 403;
            case READ_ONLY, QUOTA_EXCEEDED -> 507;
            case BUSY -> 503;
            case INVALID, CROSS_BUCKET -> 400;
            case NOT_EMPTY -> 500;
        };
        return new HttpException(status, String.valueOf(rejected.getMessage()));
    }

    /**
     * Maps cluster and metadata store errors to HTTP errors that expose their message. A 503 includes
     * {@code Retry-After}.
     */
    static Throwable toHttpError(Throwable failure) {
        return switch (failure) {
            case KelpException clusterError ->
                new HttpException(
                        switch (clusterError.reason()) {
                            case UNAVAILABLE -> 503;
                            case NO_SPACE -> 507;
                            case OTHER -> 500;
                        },
                        String.valueOf(clusterError.getMessage()));
            case RequestBodyException body -> body;
            case ConflictingStateException state -> new HttpException(409, String.valueOf(state.getMessage()));
            case IOException database -> new HttpException(500, String.valueOf(database.getMessage()));
            default -> failure;
        };
    }

    /**
     * Like {@link #toHttpError}, but for reads. Omits server addresses because readers may be untrusted; the full
     * message is logged.
     */
    static Throwable toRedactedHttpError(Throwable failure) {
        if (failure instanceof ConflictingStateException state)
            return new HttpException(409, String.valueOf(state.getMessage()));
        if (!(failure instanceof KelpException clusterError)) return failure;
        int status = clusterError.httpStatus().orElse(0);
        boolean isOverload = status == 429 || status == 503;
        boolean isTransient = isOverload
                || clusterError.reason() == KelpException.Reason.UNAVAILABLE
                || clusterError.getCause() instanceof IOException;
        return isTransient
                ? new HttpException(503, "the servers storing this file are currently unreachable; try again later")
                : new HttpException(500, "failed to read the file data; see the filer log for details");
    }

    /** Like {@link #of}, but for a move or copy, where invalid requests map to 400. */
    static HttpException ofMove(NamespaceException rejected) {
        return switch (rejected.reason()) {
            case NOT_FOUND, IS_DIRECTORY, IS_FILE, NOT_EMPTY, INVALID, CROSS_BUCKET ->
                new HttpException(400, String.valueOf(rejected.getMessage()));
            case ALREADY_EXISTS,
                    NAME_TOO_LONG,
                    PRECONDITION_FAILED,
                    WRITE_ONCE,
                    READ_ONLY,
                    NOT_PERMITTED,
                    QUOTA_EXCEEDED,
                    BUSY -> of(rejected);
        };
    }
}
