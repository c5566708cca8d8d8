package dev.kelpfs.remote;

import java.io.IOException;

/**
 * Thrown when a failure affects all objects in a storage: it is unresponsive, is overloaded, or rejects the
 * credentials.
 */
public final class StorageUnavailableException extends IOException {
    private static final long serialVersionUID = 1L;

    private final boolean isRejection;

    /** Creates the exception for an unresponsive or overloaded storage. */
    public StorageUnavailableException(String message, Throwable cause) {
        this(message, cause, false);
    }

    /**
     * Creates the exception.
     *
     * @param isRejection whether the storage responded and will keep rejecting requests until an operator fixes the
     *     credentials or creates the bucket
     */
    public StorageUnavailableException(String message, Throwable cause, boolean isRejection) {
        super(message, cause);
        this.isRejection = isRejection;
    }

    /** Returns whether operator action is required, because waiting will not help. */
    public boolean isRejection() {
        return isRejection;
    }
}
