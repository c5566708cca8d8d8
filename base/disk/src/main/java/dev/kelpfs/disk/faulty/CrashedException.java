package dev.kelpfs.disk.faulty;

import java.io.IOException;

/** Thrown by every call after a simulated process crash. */
public final class CrashedException extends IOException {
    private static final long serialVersionUID = 1L;

    public CrashedException() {
        super("simulated process crash");
    }
}
