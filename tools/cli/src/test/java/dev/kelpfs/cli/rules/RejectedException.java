package dev.kelpfs.cli.rules;

/** Thrown when a protocol rejects an operation with a client error, as opposed to a server failure. */
final class RejectedException extends Exception {
    private static final long serialVersionUID = 1L;

    RejectedException(String reason) {
        super(reason);
    }
}
