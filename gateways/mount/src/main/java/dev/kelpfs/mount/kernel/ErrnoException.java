package dev.kelpfs.mount.kernel;

import java.io.IOException;

/** Fails a request with a Linux error number. */
public final class ErrnoException extends IOException {
    private static final long serialVersionUID = 1L;

    private final int errno;

    public ErrnoException(int errno, String message) {
        super(message);
        this.errno = errno;
    }

    /** Returns one of the {@link Errno} constants. */
    public int errno() {
        return errno;
    }
}
