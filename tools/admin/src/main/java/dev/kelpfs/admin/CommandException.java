package dev.kelpfs.admin;

import java.util.List;

/** Thrown when an administrative operation is rejected or fails. The message is meant for the user: the expected and actual values, and what to do. */
public final class CommandException extends Exception {
    private static final long serialVersionUID = 1L;

    public CommandException(String message) {
        super(message);
    }

    /** Throws one exception that lists all failures, if there are any. */
    public static void throwIfAny(List<String> failures) throws CommandException {
        if (!failures.isEmpty()) throw new CommandException(String.join("; ", failures));
    }
}
