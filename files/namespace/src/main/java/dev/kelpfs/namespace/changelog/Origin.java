package dev.kelpfs.namespace.changelog;

import java.util.List;

/**
 * The origin of a change. It is propagated by filer replication to prevent loops.
 *
 * @param signatures the signatures of the filers that already have the change
 * @param fromOtherCluster whether the change was replicated from another cluster
 */
public record Origin(List<Integer> signatures, boolean fromOtherCluster) {
    /** A change made by a client of this filer. */
    public static final Origin LOCAL = new Origin(List.of(), false);

    public Origin {
        signatures = List.copyOf(signatures);
    }

    /**
     * Returns the origin for side effects such as implicitly created parent directories, which other filers create
     * independently.
     */
    public Origin ofSideEffect() {
        return new Origin(List.of(), fromOtherCluster);
    }
}
