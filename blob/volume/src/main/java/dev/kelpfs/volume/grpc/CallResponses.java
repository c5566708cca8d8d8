package dev.kelpfs.volume.grpc;

import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.rpc.StreamingResponse.ClientDisconnectedException;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes gRPC calls, and converts all failures into gRPC statuses. Source: docs/protocol/volume-server.md, gRPC
 * interface.
 */
public final class CallResponses {
    private static final Logger LOG = LoggerFactory.getLogger(CallResponses.class);

    private CallResponses() {}

    /** Creates a SeaweedFS-style error: code UNKNOWN, with a message that SeaweedFS tools parse. */
    public static StatusException failed(String message) {
        return Status.UNKNOWN.withDescription(message).asException();
    }

    /**
     * Like {@link #failed}, for a volume that is not mounted on this server. The message should match what SeaweedFS
     * returns for the same call.
     */
    public static StatusException volumeNotFound(String message) {
        return ErrorCode.VOLUME_NOT_FOUND.asException(Status.UNKNOWN.withDescription(message));
    }

    /** Runs the work on this thread and completes the call with the result or the error. */
    public static <T> void respond(StreamObserver<T> out, Callable<T> work) {
        AtomicReference<T> message = new AtomicReference<>();
        complete(out, () -> {
            message.set(work.call());
            out.onNext(message.get());
            return message;
        });
    }

    /** Runs the work, which sends the response messages itself, and completes the call. */
    public static void complete(StreamObserver<?> out, Callable<?> work) {
        Optional<StatusException> failure = failureOf(work);
        if (failure.isPresent()) out.onError(failure.get());
        else out.onCompleted();
    }

    private static Optional<StatusException> failureOf(Callable<?> work) {
        try {
            work.call();
            return Optional.empty();
        } catch (StatusException e) {
            return Optional.of(e);
        } catch (ClientDisconnectedException e) {
            return Optional.of(Status.CANCELLED.withDescription(e.getMessage()).asException());
        } catch (IOException e) {
            LOG.error("gRPC call failed with an I/O error: {}", e.getMessage());
            // If a call to another server caused the failure, propagate that call's error code.
            return Optional.of(
                    ErrorCode.of(e).asException(Status.UNKNOWN.withDescription(String.valueOf(e.getMessage()))));
        } catch (Exception e) {
            LOG.error("gRPC call failed", e);
            return Optional.of(Status.INTERNAL
                    .withDescription("internal error; see the server log for details")
                    .asException());
        }
    }
}
