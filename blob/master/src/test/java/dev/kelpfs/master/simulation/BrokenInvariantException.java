package dev.kelpfs.master.simulation;

/** Thrown when an invariant is violated. */
final class BrokenInvariantException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    BrokenInvariantException(String message, Throwable cause) {
        super(message, cause);
    }
}
