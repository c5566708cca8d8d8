package dev.kelpfs.namespace;

import dev.kelpfs.namespace.changelog.Origin;

/**
 * Options for writing an entry.
 *
 * @param precondition a condition on the existing entry
 * @param parents how to handle missing parent directories
 * @param durable whether the change is synced before it is acknowledged
 * @param isComplete whether a file with new content is complete, so that path rules may protect it from now on
 * @param isSameContent whether the new chunks have the same content as the old ones; path rules never reject such a
 *     change
 */
public record WriteOptions(
        Precondition precondition,
        Parents parents,
        boolean durable,
        boolean isComplete,
        boolean isSameContent,
        Origin origin) {
    public static final WriteOptions DEFAULT =
            new WriteOptions(Precondition.NONE, Parents.CREATED, false, false, false, Origin.LOCAL);

    public WriteOptions onlyIf(Precondition holds) {
        return new WriteOptions(precondition.and(holds), parents, durable, isComplete, isSameContent, origin);
    }

    /** Returns options that skip the parent check, for changes to existing entries. */
    public WriteOptions withoutParents() {
        return with(Parents.IGNORED);
    }

    public WriteOptions with(Parents handling) {
        return new WriteOptions(precondition, handling, durable, isComplete, isSameContent, origin);
    }

    public WriteOptions durably() {
        return new WriteOptions(precondition, parents, true, isComplete, isSameContent, origin);
    }

    /**
     * Returns options that mark the file as complete, for clients that write a whole file in one request. Mounts write
     * in several steps and apply write-once protection themselves.
     */
    public WriteOptions complete() {
        return new WriteOptions(precondition, parents, durable, true, isSameContent, origin);
    }

    /**
     * Returns options for internal rewrites that leave a file's content unchanged. These skip the parent check and the
     * path rules.
     */
    public WriteOptions withSameContent() {
        return new WriteOptions(precondition, Parents.IGNORED, durable, isComplete, true, origin);
    }

    public WriteOptions from(Origin other) {
        return new WriteOptions(precondition, parents, durable, isComplete, isSameContent, other);
    }
}
