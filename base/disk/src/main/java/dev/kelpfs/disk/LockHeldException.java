package dev.kelpfs.disk;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown when a lock is held by another process, or elsewhere in this one. */
public final class LockHeldException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String holder;

    public LockHeldException(Path path, String holder) {
        super(path + " is held by " + (holder.isBlank() ? "another process" : holder));
        this.holder = holder;
    }

    /** Returns the description that the holder wrote to the lock file; may be empty. */
    public String holder() {
        return holder;
    }
}
