package dev.kelpfs.mount.kernel;

/** Signals that a request would block on a server or lock, and so cannot be handled on a receiver thread. */
public final class MustWaitException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    @SuppressWarnings(
            "StaticAssignmentOfThrowable") // Immutable and stackless; shared to avoid allocation on a hot path.
    private static final MustWaitException INSTANCE = new MustWaitException();

    private MustWaitException() {
        super("", null, false, false);
    }

    /**
     * Must be called before anything that can take longer than a few microseconds.
     *
     * @throws MustWaitException if this thread must not block
     */
    public static void check() {
        if (!mayWait()) throw INSTANCE;
    }

    /** Returns whether this thread may block. True for all threads except the receivers, which are platform threads. */
    public static boolean mayWait() {
        return Thread.currentThread().isVirtual();
    }
}
