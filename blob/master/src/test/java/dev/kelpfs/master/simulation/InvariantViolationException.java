package dev.kelpfs.master.simulation;

/** Thrown when an invariant is violated. */
final class InvariantViolationException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvariantViolationException(String message, Throwable cause) {
        super(message, cause);
    }
}
