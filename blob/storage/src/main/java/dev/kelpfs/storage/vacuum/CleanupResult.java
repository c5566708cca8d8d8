package dev.kelpfs.storage.vacuum;

/** The result of removing a vacuum's files. */
public sealed interface CleanupResult {
    /** No vacuum files remain. */
    record Clean() implements CleanupResult {}

    /**
     * The files are in use: another caller is waiting for the vacuum, a commit is in progress, or a commit was
     * interrupted after writing its marker and will be completed on the next server start.
     */
    record Committing(String detail) implements CleanupResult {}
}
