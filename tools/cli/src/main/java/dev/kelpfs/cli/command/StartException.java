package dev.kelpfs.cli.command;

import org.jspecify.annotations.Nullable;

/**
 * Signals that a command cannot start. The message is user-facing: it gives the expected and actual values, and what to
 * do.
 */
public final class StartException extends Exception {
    private static final long serialVersionUID = 1L;

    public StartException(String message) {
        super(message);
    }

    public StartException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
