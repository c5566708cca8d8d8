package dev.kelpfs.filesystem.object;

/** Why a rule of a bucket or its keys rejects an operation. Each protocol maps these to its own errors. */
public enum ObjectError {
    /** Object Lock or an encryption key forbids it. */
    ACCESS_DENIED,
    INVALID_ARGUMENT,
    KEY_TOO_LONG,
    NOT_IMPLEMENTED,
    QUOTA_EXCEEDED,
    /** The bucket is changing too fast; try again. */
    SLOW_DOWN,
    KMS_NOT_FOUND,
    KMS_DISABLED,
    KMS_INVALID_STATE,
    /** The KMS is sealed or unreachable; try again. */
    SERVICE_UNAVAILABLE,
    /** The cause is only in the server's log. */
    INTERNAL_ERROR;

    /**
     * Returns the exception to throw.
     *
     * @param message shown to the client
     */
    public ObjectException failure(String message) {
        return new ObjectException(this, message);
    }
}
