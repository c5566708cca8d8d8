package dev.kelpfs.mount.kernel;

/**
 * Thrown when the kernel refers to a node issued by a previous mount process. Applications see ESTALE, or the kernel
 * repeats the path lookup.
 */
public final class StaleNodeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public StaleNodeException(long node) {
        super("node " + node + " is unknown or belongs to a previous process");
    }
}
