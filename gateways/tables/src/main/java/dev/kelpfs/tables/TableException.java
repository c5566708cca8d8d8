package dev.kelpfs.tables;

import dev.kelpfs.core.Rejection;

/** Thrown when a catalog request is rejected; nothing was changed. Iceberg clients compare some of the messages. */
public final class TableException extends RuntimeException implements Rejection {
    private static final long serialVersionUID = 1;

    /** Why a request was rejected. */
    public enum Reason {
        INVALID,
        UNAUTHENTICATED,
        FORBIDDEN,
        NO_BUCKET,
        NO_NAMESPACE,
        NO_TABLE,
        NO_VIEW,
        /** Something else does not exist, such as a file or a policy. */
        NOT_FOUND,
        ALREADY_EXISTS,
        NOT_EMPTY,
        /** The table has changed since the caller read it. */
        CONFLICT,
        /** The gateway is at one of its limits, and the request can be repeated. */
        THROTTLED,
        UNSUPPORTED;

        public TableException failure(String message) {
            return new TableException(this, message);
        }
    }

    private final Reason reason;

    private TableException(Reason reason, String message) {
        // Skip the stack trace, because rejections are expected outcomes.
        super(message, null, false, false);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
