package dev.kelpfs.storage.throttle;

import java.io.IOException;

/** Thrown when background work is cancelled. */
public final class WorkCancelledException extends IOException {
    private static final long serialVersionUID = 1L;

    public WorkCancelledException() {
        super("operation cancelled");
    }
}
