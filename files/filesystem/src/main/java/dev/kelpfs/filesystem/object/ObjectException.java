package dev.kelpfs.filesystem.object;

import dev.kelpfs.core.Rejection;

/** Thrown when a rule of a bucket or its keys rejects an operation. Nothing was changed. */
public final class ObjectException extends RuntimeException implements Rejection {
    private static final long serialVersionUID = 1L;

    private final ObjectError error;

    ObjectException(ObjectError error, String message) {
        super(message, null, false, false);
        this.error = error;
    }

    public ObjectError error() {
        return error;
    }

    /** Returns the message, which is safe to show to clients. */
    public String reason() {
        return String.valueOf(getMessage());
    }
}
