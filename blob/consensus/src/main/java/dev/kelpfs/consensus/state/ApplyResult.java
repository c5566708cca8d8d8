package dev.kelpfs.consensus.state;

/**
 * The result of applying one command. Every variant is a normal, deterministic outcome: all masters compute the same
 * result.
 */
public sealed interface ApplyResult {
    /** The cluster's id, set by this command or an earlier one. */
    record Founded(String clusterId) implements ApplyResult {}

    /** The keys {@code first} to {@code first + count - 1} are reserved for the proposer. */
    record KeysReserved(long first, long count) implements ApplyResult {}

    /** The volume ids {@code first} to {@code first + count - 1} are reserved for the proposer. */
    record VolumeIdsReserved(long first, int count) implements ApplyResult {}

    /** The change was applied to the registry. */
    record RegistryChanged() implements ApplyResult {}

    /** The change was applied to the list of removed masters. */
    record MastersChanged() implements ApplyResult {}

    /** The administrator's changes to the repair settings were applied. */
    record RepairsUpdated() implements ApplyResult {}

    /** The command is invalid in the current state and changed nothing. */
    record Rejected(String reason) implements ApplyResult {}
}
