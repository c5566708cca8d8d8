package dev.kelpfs.sync.broker;

/** Extracts a human-readable reason from a failure. */
final class Reason {
    private Reason() {}

    /** Returns the message of the innermost cause, which is usually the most informative. */
    static String of(Throwable failure) {
        String message = failure.toString();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause.getMessage() != null) message = cause.getMessage();
        }
        return message;
    }
}
