package dev.kelpfs.core;

/**
 * Marks an exception that signals a rejected request. Data stored for the request is unreferenced and can be deleted.
 */
public interface Rejection {
    /** Returns whether the request is known to have changed nothing. */
    default boolean changedNothing() {
        return true;
    }
}
