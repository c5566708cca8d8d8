package dev.kelpfs.identity.protocol;

/** Thrown to reject an IAM or STS call. */
public final class IamException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String code;
    private final int status;

    /**
     * Creates an exception.
     *
     * @param code the error code that clients check
     * @param status the HTTP status
     */
    public IamException(String code, int status, String message) {
        super(message);
        this.code = code;
        this.status = status;
    }

    public String code() {
        return code;
    }

    public int status() {
        return status;
    }

    /** Returns the error message sent to the client. */
    public String reason() {
        return String.valueOf(getMessage());
    }
}
