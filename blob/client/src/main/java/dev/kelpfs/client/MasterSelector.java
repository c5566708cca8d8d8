package dev.kelpfs.client;

import dev.kelpfs.core.ServerAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next master to try in a retry round: the reported leader, unless it has already been tried, then each
 * remaining master once. Does no I/O. Not thread-safe.
 */
final class MasterSelector {
    private final List<ServerAddress> masters;
    private final Set<String> tried = new LinkedHashSet<>();
    private @Nullable ServerAddress hint;

    /**
     * Creates a selector for one round.
     *
     * @param first the master to try first; may be a reported leader that is not in the list
     * @param last masters to try after all others
     */
    MasterSelector(List<ServerAddress> masters, Optional<ServerAddress> first, Set<ServerAddress> last) {
        this.masters = new ArrayList<>(masters);
        this.masters.sort(Comparator.comparing(last::contains));
        this.hint = first.orElse(null);
    }

    /** Sets a reported leader as the next master to try. */
    void tryLeader(ServerAddress leader) {
        hint = leader;
    }

    /** Returns the next master to try, or empty if all have been tried. */
    Optional<ServerAddress> next() {
        ServerAddress named = hint;
        hint = null;
        if (named != null && tried.add(named.http())) return Optional.of(named);
        for (ServerAddress master : masters) {
            if (tried.add(master.http())) return Optional.of(master);
        }
        return Optional.empty();
    }
}
