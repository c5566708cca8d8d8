package dev.kelpfs.admin;

import dev.kelpfs.rpc.GrpcStatusText;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Thrown when a server rejects a request, fails, or is unreachable. The message is meant for the user. */
public final class ServerCallException extends IOException {
    private static final long serialVersionUID = 1L;

    private final Status.Code code;

    ServerCallException(String message, Status.Code code, @Nullable Throwable cause) {
        super(message, cause);
        this.code = code;
    }

    /**
     * Wraps a failed gRPC call.
     *
     * @param server description of the server, for the message
     */
    public static ServerCallException of(String operation, String server, StatusRuntimeException failed) {
        Status status = failed.getStatus();
        String reason = switch (status.getCode()) {
            case UNAVAILABLE ->
                "server unreachable (" + GrpcStatusText.of(status) + "); check that it is running and reachable";
            case DEADLINE_EXCEEDED -> "request timed out";
            case UNIMPLEMENTED -> "the server does not support this call";
            default -> description(status);
        };
        return new ServerCallException(operation + " failed on " + server + ": " + reason, status.getCode(), failed);
    }

    private static String description(Status status) {
        return status.getDescription() == null ? status.getCode().toString() : status.getDescription();
    }

    /** Returns the gRPC status code of the response. */
    public Status.Code code() {
        return code;
    }

    /** Returns whether the server lacks the call, as SeaweedFS servers lack Kelp's extensions. */
    public boolean isUnsupported() {
        return code == Status.Code.UNIMPLEMENTED;
    }
}
