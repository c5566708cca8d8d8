package dev.kelpfs.flags;

/**
 * Thrown when a value is invalid for its flag's type. The message contains only the reason; the caller appends it to
 * the full error message.
 */
final class BadValueException extends Exception {
    private static final long serialVersionUID = 1L;

    private BadValueException(String reason) {
        super(reason);
    }

    static BadValueException parseError() {
        return new BadValueException("parse error");
    }

    static BadValueException outOfRange() {
        return new BadValueException("value out of range");
    }
}
