package dev.kelpfs.storage.volume;

/** An operation, such as a vacuum, that writes new files for a volume while the old ones are in use. */
public interface RewriteOwner {
    /**
     * Stops the rewrite because the volume is being unmounted or the new files are not needed. Blocks until the files
     * are deleted and the {@link VolumeRewrite} is closed. A commit in progress is allowed to complete. Must not be
     * called from the rewriting thread.
     */
    void stop();
}
