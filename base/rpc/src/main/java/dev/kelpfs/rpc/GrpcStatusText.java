package dev.kelpfs.rpc;

import io.grpc.Status;

/**
 * Formats a call status as one human-readable line. {@code Status.toString()} is unsuitable because it includes the
 * cause's stack trace.
 */
public final class GrpcStatusText {
    /** The generic description that the transport uses when it has no specific reason. */
    private static final String GENERIC_DESCRIPTION = "io exception";

    private GrpcStatusText() {}

    /** Returns a single line with the status code, the peer's message, and the cause of a connection failure. */
    public static String of(Status status) {
        StringBuilder line = new StringBuilder(status.getCode().toString());
        String description = status.getDescription();
        if (description != null && !description.equalsIgnoreCase(GENERIC_DESCRIPTION))
            line.append(": ").append(firstLine(description));
        if (ConnectFailures.isRefused(status))
            return line.append(": connection refused").toString();
        Throwable cause = status.getCause();
        String reason = cause == null ? null : cause.getMessage();
        if (reason != null && (description == null || !description.contains(reason)))
            line.append(": ").append(firstLine(reason));
        return line.toString();
    }

    private static String firstLine(String text) {
        int end = text.indexOf('\n');
        return end < 0 ? text : text.substring(0, end).stripTrailing();
    }
}
