package dev.kelpfs.repair.step;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import org.jspecify.annotations.Nullable;

/** Thrown when a step fails. The message includes the request, the server, its response and a remedy. */
public final class StepFailedException extends Exception {
    private static final long serialVersionUID = 1L;

    public StepFailedException(String message) {
        this(message, null);
    }

    public StepFailedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /**
     * Returns whether the step failed because a server was unreachable, in which case other steps on that server would
     * time out too.
     */
    public boolean isUnreachable() {
        if (!(getCause() instanceof StatusRuntimeException failed)) return false;
        Status.Code code = failed.getStatus().getCode();
        return code == Status.Code.DEADLINE_EXCEEDED || code == Status.Code.UNAVAILABLE;
    }
}
