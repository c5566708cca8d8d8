package dev.kelpfs.core;

/**
 * Marker for exceptions that signal a rejected request. Any data already uploaded for the request is unreferenced and
 * can be deleted.
 */
public interface Rejection {
    /** Returns whether the request is known to have changed nothing. */
    default boolean changedNothing() {
        return true;
    }
}
