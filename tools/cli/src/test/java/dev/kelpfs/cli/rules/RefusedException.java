package dev.kelpfs.cli.rules;

/** Thrown when a protocol rejects an operation with a client error, as opposed to a server failure. */
final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    RefusedException(String reason) {
        super(reason);
    }
}
