package dev.kelpfs.volume.replication;

/** The result of replicating a write or delete. */
public sealed interface ReplicationResult {
    /**
     * All servers applied the change.
     *
     * @param deletedBytes body size of a record deleted on another server, or 0 if there was none
     */
    record Replicated(long deletedBytes) implements ReplicationResult {}

    /**
     * Some servers did not apply the change or did not respond. The reason lists those servers and is used in error
     * messages.
     */
    record Failed(String reason) implements ReplicationResult {}
}
