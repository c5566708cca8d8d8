package dev.kelpfs.nio;

/** Signals an operation that filers do not support. The message suggests an alternative. */
final class UnsupportedByFilersException extends UnsupportedOperationException {
    private static final long serialVersionUID = 1L;

    UnsupportedByFilersException(String message) {
        super(message);
    }
}
