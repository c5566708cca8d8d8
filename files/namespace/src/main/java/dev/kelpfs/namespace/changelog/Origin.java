package dev.kelpfs.namespace.changelog;

import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.ChangeId;
import dev.kelpfs.wire.kelp.EntryOutcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The origin of a change. It is propagated by filer replication to prevent loops.
 *
 * @param signatures the signatures of the filers that already have the change
 * @param fromOtherCluster whether the change was replicated from another cluster
 * @param client the attempt of a remote client that can ask for its outcome later
 */
public record Origin(List<Integer> signatures, boolean fromOtherCluster, Optional<ClientChange> client) {
    /** A change made by a client of this filer. */
    public static final Origin LOCAL = new Origin(List.of(), false);

    public Origin {
        signatures = List.copyOf(signatures);
    }

    public Origin(List<Integer> signatures, boolean fromOtherCluster) {
        this(signatures, fromOtherCluster, Optional.empty());
    }

    /** Returns this origin for a change with an id. An empty id stands for none. */
    public Origin withId(ChangeId id) {
        return withId(id, _ -> EntryOutcome.getDefaultInstance());
    }

    /**
     * Like {@link #withId(ChangeId)}, for a change whose response the client cannot reconstruct.
     *
     * @param outcome returns the response, given the written entry
     */
    public Origin withId(ChangeId id, Function<Entry, EntryOutcome> outcome) {
        if (id.getSession().isEmpty()) return this;
        return new Origin(signatures, fromOtherCluster, Optional.of(new ClientChange(id, outcome)));
    }

    /**
     * Returns the origin for side effects such as implicitly created parent directories, which other filers create
     * independently.
     */
    public Origin ofSideEffect() {
        return new Origin(List.of(), fromOtherCluster);
    }
}
