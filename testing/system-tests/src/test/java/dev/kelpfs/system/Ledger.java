package dev.kelpfs.system;

import dev.kelpfs.core.FileId;
import dev.kelpfs.testkit.Seed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Records the expected content of all files. Each file belongs to one client, which has at most one pending change.
 * Until that change is acknowledged, both the old and the new state are valid; afterwards only the new one is. Once a
 * read has returned either state, it must not change.
 */
final class Ledger {
    private final ConcurrentHashMap<String, Entry> entries = new ConcurrentHashMap<>();

    /** Content generated from a seed. */
    record Content(Seed seed, int length) {
        byte[] bytes() {
            return seed.bytes(length);
        }
    }

    /** The state of one file. Accessed by its client, and by the checker once all clients have finished. */
    static final class Entry {
        private final HttpFiles.Assignment place;
        private Optional<Content> confirmed = Optional.empty();
        private @Nullable Optional<Content> pending;

        private Entry(HttpFiles.Assignment place) {
            this.place = place;
        }

        HttpFiles.Assignment place() {
            return place;
        }

        /** Records a pending change. Must be called before the request is sent. */
        void begin(Optional<Content> after) {
            pending = after;
        }

        /** Marks the pending change as acknowledged. Must be called after the response is received. */
        void acknowledge() {
            if (pending == null) throw new IllegalStateException("no pending change for " + place);
            confirmed = pending;
            pending = null;
        }

        boolean isStored() {
            return pending == null && confirmed.isPresent();
        }

        /**
         * Checks a response and records which state it returned.
         *
         * @return the violation, if any
         */
        Optional<String> check(FullResponse read) {
            List<Optional<Content>> allowed = new ArrayList<>(List.of(confirmed));
            if (pending != null) allowed.add(pending);
            for (Optional<Content> state : allowed) {
                boolean same = state.isPresent()
                        ? read.status() == 200
                                && Arrays.equals(read.body(), state.get().bytes())
                        : read.status() == 404;
                if (same) {
                    confirmed = state;
                    pending = null;
                    return Optional.empty();
                }
            }
            return Optional.of(place.id() + " must be one of " + allowed + ", but the read returned status "
                    + read.status() + " and " + read.body().length + " bytes");
        }
    }

    /**
     * Creates the entry for a new id.
     *
     * @throws AssertionError if the id was already assigned
     */
    Entry open(HttpFiles.Assignment place) {
        FileId id = place.id();
        Entry entry = new Entry(place);
        // Compare only volume and key, because keys must be unique regardless of the cookie.
        if (entries.putIfAbsent(id.volume() + "," + id.key(), entry) != null) {
            throw new AssertionError("id " + id + " was assigned twice");
        }
        return entry;
    }

    Collection<Entry> entries() {
        return entries.values();
    }
}
