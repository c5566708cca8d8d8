package dev.kelpfs.rpc;

import io.grpc.Status;
import java.net.ConnectException;
import org.jspecify.annotations.Nullable;

/** Distinguishes calls that failed to connect from calls that reached the server. */
public final class ConnectFailures {
    /**
     * Status description of a call started on a channel that {@link RpcChannels#to} has just replaced and shut down.
     */
    private static final String REPLACED = "Channel shutdown invoked";

    private ConnectFailures() {}

    /** Returns whether the call failed to connect, so nothing was sent. */
    public static boolean isUnconnected(Status status) {
        return cause(status) != null;
    }

    /**
     * Returns whether nothing was sent, because the call failed to connect or its channel had already been shut down.
     */
    public static boolean isUnsent(Status status) {
        return isUnconnected(status) || REPLACED.equals(status.getDescription());
    }

    /**
     * Returns whether the connection was refused because nothing is listening on the port, meaning that the server
     * process has exited.
     */
    public static boolean isRefused(Status status) {
        ConnectException cause = cause(status);
        return cause != null && String.valueOf(cause.getMessage()).contains("refused");
    }

    private static @Nullable ConnectException cause(Status status) {
        for (Throwable each = status.getCause(); each != null; each = each.getCause()) {
            if (each instanceof ConnectException failed) return failed;
        }
        return null;
    }
}
