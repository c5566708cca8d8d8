package dev.kelpfs.mount.kernel;

/** A request must wait for a server or a lock, so that the thread which receives requests cannot handle it. */
public final class MustWaitException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    @SuppressWarnings("StaticAssignmentOfThrowable") // Immutable and stackless; shared to avoid allocation on a hot path.
    private static final MustWaitException INSTANCE = new MustWaitException();

    private MustWaitException() {
        super("", null, false, false);
    }

    /** Called before anything that can take longer than a few microseconds. @throws MustWaitException if this thread must not wait */
    public static void check() {
        if (!mayWait()) throw INSTANCE;
    }

    /** Whether this thread may wait. Only those that receive requests may not; they are no virtual threads. */
    public static boolean mayWait() {
        return Thread.currentThread().isVirtual();
    }
}
