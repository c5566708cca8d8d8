package dev.kelpfs.cli.rules;

/** Thrown when a protocol rejects an operation with a client error, as opposed to a server failure. */
final class RejectedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String code;

    /** Creates an exception whose code is the status, errno or exception type that the client sees. */
    RejectedException(String code, String reason) {
        super(code + " " + reason);
        this.code = code;
    }

    String code() {
        return code;
    }
}
