package dev.kelpfs.entry;

/** Thrown for an invalid path. The message states the expected and actual value. */
public final class EntryPathException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final boolean tooLong;

    EntryPathException(String message) {
        this(message, false);
    }

    private EntryPathException(String message, boolean tooLong) {
        super(message);
        this.tooLong = tooLong;
    }

    static EntryPathException tooLong(String message) {
        return new EntryPathException(message, true);
    }

    /** Returns whether the path or name is merely too long, which protocols report with a separate error code. */
    public boolean isTooLong() {
        return tooLong;
    }
}
