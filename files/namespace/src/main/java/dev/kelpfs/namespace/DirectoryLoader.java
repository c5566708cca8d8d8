package dev.kelpfs.namespace;

import dev.kelpfs.entry.EntryPath;
import java.io.IOException;

/** Fills directories from an outside source when they are first used. Thread-safe. */
public interface DirectoryLoader {
    /** Loads nothing. */
    DirectoryLoader NONE = new DirectoryLoader() {
        @Override
        public boolean covers(EntryPath path) {
            return false;
        }

        @Override
        public void load(EntryPath directory, boolean isRead) {}
    };

    /** Returns whether a path may need loading. Called for most requests, so it must be cheap. */
    boolean covers(EntryPath path);

    /**
     * Loads the entries of a covered directory and of its ancestors, where necessary. If the path is a file or missing,
     * only its ancestors are loaded. The calling thread holds no locks on covered paths.
     *
     * @param isRead whether stale listings should be refreshed as well
     * @throws IOException if entries are missing and cannot be loaded
     */
    void load(EntryPath directory, boolean isRead) throws IOException;
}
