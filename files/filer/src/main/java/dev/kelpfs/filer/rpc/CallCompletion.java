package dev.kelpfs.filer.rpc;

import dev.kelpfs.client.KelpException;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.changelog.MetadataUnavailableException;
import dev.kelpfs.namespace.subscription.Subscription.LogTruncatedException;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.rpc.ResponseTrailers;
import dev.kelpfs.rpc.StreamingResponse;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes gRPC calls with a result or an error status. SeaweedFS clients parse the message of UNKNOWN errors. Source:
 * docs/protocol/filer.md, gRPC errors.
 */
final class CallCompletion {
    private static final Logger LOG = LoggerFactory.getLogger(CallCompletion.class);

    /** A client that makes no progress for this long is treated as disconnected. */
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(10);

    private CallCompletion() {}

    /** Returns the sender of a call's streamed responses. Must be called inside the service method. */
    static <T> StreamingResponse<T> sender(StreamObserver<T> out) {
        return new StreamingResponse<>(out, STALL_TIMEOUT);
    }

    /** Runs a unary call and sends its response or error. */
    static <T> void respond(StreamObserver<T> out, Callable<T> work) {
        T response;
        try {
            response = work.call();
        } catch (Exception e) {
            out.onError(code(e).asException(status(e)));
            return;
        }
        out.onNext(response);
        out.onCompleted();
    }

    /** The body of a server-streaming call. */
    @FunctionalInterface
    interface Streaming<T> {
        void run(StreamingResponse<T> out) throws Exception;
    }

    /** Runs a server-streaming call, then completes the stream or sends the error. */
    static <T> void stream(StreamingResponse<T> out, Streaming<T> work) {
        try {
            work.run(out);
        } catch (Exception e) {
            if (!out.isCancelled()) out.observer().onError(code(e).asException(status(e)));
            return;
        }
        if (!out.isCancelled()) out.observer().onCompleted();
    }

    /** Maps an exception to the error code that Kelp clients receive. */
    static ErrorCode code(Exception failure) {
        return switch (failure) {
            case NamespaceException rejected ->
                switch (rejected.reason()) {
                    case NOT_FOUND -> ErrorCode.ENTRY_NOT_FOUND;
                    case ALREADY_EXISTS -> ErrorCode.ENTRY_EXISTS;
                    case IS_DIRECTORY -> ErrorCode.IS_DIRECTORY;
                    case IS_FILE -> ErrorCode.IS_FILE;
                    case NOT_EMPTY -> ErrorCode.NOT_EMPTY;
                    case PRECONDITION_FAILED -> ErrorCode.PRECONDITION_FAILED;
                    case NAME_TOO_LONG -> ErrorCode.NAME_TOO_LONG;
                    case READ_ONLY -> ErrorCode.READ_ONLY;
                    case WRITE_ONCE -> ErrorCode.WRITE_ONCE;
                    case BUSY -> ErrorCode.BUSY;
                    case NOT_PERMITTED -> ErrorCode.NOT_PERMITTED;
                    case QUOTA_EXCEEDED -> ErrorCode.QUOTA_EXCEEDED;
                    case CROSS_BUCKET -> ErrorCode.CROSS_BUCKET;
                    case INVALID -> ErrorCode.OTHER;
                };
            case EntryPathException invalid when invalid.isTooLong() -> ErrorCode.NAME_TOO_LONG;
            case LogTruncatedException _ -> ErrorCode.LOG_TRUNCATED;
            // Not CLUSTER_UNAVAILABLE, which tells clients that nothing was changed.
            case MetadataUnavailableException _ -> ErrorCode.OTHER;
            case KelpException cluster ->
                switch (cluster.reason()) {
                    case NO_SPACE -> ErrorCode.NO_SPACE;
                    case UNAVAILABLE -> ErrorCode.CLUSTER_UNAVAILABLE;
                    case OTHER -> ErrorCode.OTHER;
                };
            case StatusException chosen when chosen.getTrailers() != null -> ErrorCode.of(chosen);
            default -> failure.getCause() instanceof NamespaceException cause ? code(cause) : ErrorCode.OTHER;
        };
    }

    /**
     * Returns the message for the {@code error} field of a response, and adds the error code to the call's trailer.
     * Clients ignore the trailer on streaming calls, because it cannot be matched to one response.
     */
    static String inBand(Exception failure) {
        ResponseTrailers.ifInCall(code(failure)::addTo);
        return String.valueOf(failure.getMessage());
    }

    static Status status(Exception failed) {
        return switch (failed) {
            case StatusException chosen -> chosen.getStatus();
            case NamespaceException rejected
            when rejected.reason() == NamespaceException.Reason.PRECONDITION_FAILED ->
                Status.FAILED_PRECONDITION.withDescription(rejected.getMessage());
            case NamespaceException rejected -> Status.UNKNOWN.withDescription(rejected.getMessage());
            case EntryPathException invalidPath -> Status.INVALID_ARGUMENT.withDescription(invalidPath.getMessage());
            // Clients resend a request that ends with UNAVAILABLE, possibly to another filer.
            case MetadataUnavailableException noQuorum
            when !noQuorum.isAfterProposal() -> Status.UNAVAILABLE.withDescription(noQuorum.getMessage());
            case KelpException masters
            when masters.getCause() instanceof StatusRuntimeException rpcFailure
                    && rpcFailure.getStatus().getCode() == Status.Code.INVALID_ARGUMENT -> rpcFailure.getStatus();
            case KelpException masters -> Status.UNKNOWN.withDescription(masters.getMessage());
            case InterruptedIOException interrupted -> Status.CANCELLED.withDescription(interrupted.getMessage());
            case IOException store -> {
                LOG.error("gRPC call failed: {}", store.getMessage());
                yield Status.UNKNOWN.withDescription(store.getMessage());
            }
            default -> {
                LOG.error("gRPC call failed", failed);
                yield Status.INTERNAL.withDescription("internal filer error; see the filer log: " + failed);
            }
        };
    }

    /**
     * Checks that a required field is present.
     *
     * @throws StatusException INVALID_ARGUMENT, naming the field, if it is missing
     */
    static void require(boolean isPresent, String part) throws StatusException {
        if (!isPresent)
            throw Status.INVALID_ARGUMENT
                    .withDescription("request is missing the " + part)
                    .asException();
    }
}
