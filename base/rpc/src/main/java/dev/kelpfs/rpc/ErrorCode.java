package dev.kelpfs.rpc;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The machine-readable reason of a failed gRPC call. Callers branch on this code, never on the message, which may
 * contain user-controlled paths.
 *
 * <p>Kelp servers send the constant's name in the {@code kelp-error} trailer of every failed call, so the names are
 * part of the wire protocol. A failure without the trailer comes from SeaweedFS and is classified by
 * {@link SeaweedErrors}.
 *
 * <p>Source: docs/protocol/filer.md, gRPC errors.
 */
public enum ErrorCode {
    ENTRY_NOT_FOUND,
    ENTRY_EXISTS,
    /** A file was expected, but the entry is a directory. */
    IS_DIRECTORY,
    /** A directory was expected, but the entry is a file. */
    IS_FILE,
    NOT_EMPTY,
    PRECONDITION_FAILED,
    NAME_TOO_LONG,
    /** A path-specific rule marks the path as read-only. */
    READ_ONLY,
    /** The file is under retention or a legal hold. */
    WRITE_ONCE,
    /** A rename or hard link would cross the boundary of a bucket. */
    CROSS_BUCKET,
    /** A rule of the bucket forbids the operation. */
    NOT_PERMITTED,
    /** The bucket's quota has no room for the data. */
    QUOTA_EXCEEDED,
    /** The path is locked by a concurrent operation; the request can be retried. */
    BUSY,
    /** The requested events are older than the change log retention. */
    LOG_TRUNCATED,
    /** The server does not have the volume or, on a master, the volume does not exist. */
    VOLUME_NOT_FOUND,
    /** The erasure-coded volume has no live needles to decode. */
    VOLUME_EMPTY,
    /** The cluster has no capacity that satisfies the requested placement. */
    NO_SPACE,
    /** No master or no volume server is available; the request can be retried. */
    CLUSTER_UNAVAILABLE,
    /** Another client holds the admin lock. */
    LOCK_HELD,
    /** The server cannot be removed from the cluster because it is still connected. */
    STILL_CONNECTED,
    /** The volume server has left the cluster, and only finishes the requests of clients that have not noticed. */
    DEREGISTERED,
    /** Any other reason, including codes that were added after this version. */
    OTHER;

    private static final Metadata.Key<String> TRAILER = Metadata.Key.of("kelp-error", Metadata.ASCII_STRING_MARSHALLER);
    private static final int MAX_CAUSE_DEPTH = 16;

    /** Returns an exception that fails a call with the given status and this code. */
    public StatusException asException(Status status) {
        return status.asException(addTo(new Metadata()));
    }

    /** Like {@link #asException}, but unchecked. */
    public StatusRuntimeException asRuntimeException(Status status) {
        return status.asRuntimeException(addTo(new Metadata()));
    }

    /** Adds this code to a call's trailers, unless they already contain an error code, and returns the trailers. */
    public Metadata addTo(Metadata trailers) {
        if (!trailers.containsKey(TRAILER)) trailers.put(TRAILER, name());
        return trailers;
    }

    /**
     * Returns the code of the failed call in the cause chain of {@code failure}, or {@link #OTHER} if there is none.
     */
    public static ErrorCode of(Throwable failure) {
        return of(failure, List.of());
    }

    /**
     * Like {@link #of(Throwable)}, for a filer call.
     *
     * @param paths the absolute paths in the request, which SeaweedFS repeats in its messages
     */
    public static ErrorCode of(Throwable failure, List<String> paths) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_CAUSE_DEPTH; depth++, cause = cause.getCause()) {
            if (cause instanceof StatusRuntimeException || cause instanceof StatusException) {
                return of(
                        Status.trailersFromThrowable(cause),
                        String.valueOf(Status.fromThrowable(cause).getDescription()),
                        paths);
            }
        }
        return OTHER;
    }

    /**
     * Returns the code of an error that is reported in the {@code error} field of a response.
     *
     * @param trailers the trailers of the call, or null if they were not captured
     * @param paths the absolute paths in the request
     */
    public static ErrorCode of(@Nullable Metadata trailers, String message, List<String> paths) {
        String sent = trailers == null ? null : trailers.get(TRAILER);
        if (sent == null) return SeaweedErrors.classify(message, paths);
        for (ErrorCode code : values()) {
            if (code.name().equals(sent)) return code;
        }
        return OTHER;
    }
}
