package dev.kelpfs.rpc;

import io.grpc.Status;
import java.net.ConnectException;
import java.net.UnknownHostException;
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
        return cause(status, ConnectException.class) != null;
    }

    /**
     * Returns whether nothing was sent, because the server's name did not resolve, the call failed to connect, or its
     * channel had already been shut down.
     */
    public static boolean isUnsent(Status status) {
        return isUnconnected(status)
                || cause(status, UnknownHostException.class) != null
                || REPLACED.equals(status.getDescription());
    }

    /**
     * Returns whether the connection was refused because nothing is listening on the port, meaning that the server
     * process has exited.
     */
    public static boolean isRefused(Status status) {
        ConnectException cause = cause(status, ConnectException.class);
        return cause != null && String.valueOf(cause.getMessage()).contains("refused");
    }

    private static <T extends Throwable> @Nullable T cause(Status status, Class<T> type) {
        for (Throwable each = status.getCause(); each != null; each = each.getCause()) {
            if (type.isInstance(each)) return type.cast(each);
        }
        return null;
    }
}
