package dev.kelpfs.shell.command;

/** Thrown when a command fails. The message is meant for the user: the expected and actual values, and what to do. */
public final class CommandException extends Exception {
    private static final long serialVersionUID = 1L;

    public CommandException(String message) {
        super(message);
    }
}
