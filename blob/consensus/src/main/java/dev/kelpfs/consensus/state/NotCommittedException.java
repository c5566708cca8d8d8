package dev.kelpfs.consensus.state;

/**
 * Thrown when a command was not committed or its outcome is unknown, because the log has failed, is full, or has a new
 * leader.
 */
public final class NotCommittedException extends Exception {
    private static final long serialVersionUID = 1L;

    public NotCommittedException(String reason) {
        super(reason);
    }

    public NotCommittedException(String reason, Throwable cause) {
        super(reason, cause);
    }
}
