package dev.kelpfs.volume.heartbeat;

import dev.kelpfs.core.ServerAddress;

/** Callbacks for messages from masters. Called on the heartbeat thread. */
public interface HeartbeatEvents {
    /**
     * Called with the master's settings, which arrive in its first response and may be repeated later.
     *
     * @param volumeSizeLimitBytes size above which a volume stops accepting writes; never 0
     */
    void settings(long volumeSizeLimitBytes, boolean preallocate);

    /**
     * Called when a master accepts this server. The server may have missed deletions on other servers while it was
     * disconnected.
     */
    default void accepted(ServerAddress master) {
        // Does nothing by default.
    }

    /** Called when the connection to a master that had accepted this server ends. */
    void lost(ServerAddress master);
}
