package dev.kelpfs.cli.command;

/** Thrown when a tool's flags or arguments are invalid; the message identifies the argument and the expected value. */
public final class InvalidArgumentsException extends Exception {
    private static final long serialVersionUID = 1L;

    public InvalidArgumentsException(String message) {
        super(message);
    }
}
