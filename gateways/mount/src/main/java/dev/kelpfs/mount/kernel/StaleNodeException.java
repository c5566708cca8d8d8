package dev.kelpfs.mount.kernel;

/** The kernel names a file that an earlier process of the mount had given it. Programs see ESTALE, or the kernel looks the path up anew. */
public final class StaleNodeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public StaleNodeException(long node) {
        super("node " + node + " is unknown or belongs to a previous process");
    }
}
