package dev.kelpfs.master.repair;

import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Heuristic that distinguishes server failures from a network partition. Servers that disappear together will probably
 * return together, so re-replicating their volumes would needlessly load the remaining servers. Stateless.
 */
public final class NetworkLoss {
    /** Repair is paused if more than a third of the servers are down. */
    private static final int MAX_LOST_DIVISOR = 3;

    private NetworkLoss() {}

    /**
     * Returns why repair should be paused, or empty if it should not.
     *
     * @param up the data center of each connected server
     * @param down the data center of each lost server
     */
    public static Optional<String> pauseReason(Collection<String> up, Collection<String> down) {
        int all = up.size() + down.size();
        if (down.size() * MAX_LOST_DIVISOR > all) {
            return Optional.of(down.size() + " of " + all
                    + " volume servers are down (more than a third), which suggests a network failure;"
                    + " repair resumes when they reconnect or are removed with cluster.forget");
        }
        Set<String> lost = new HashSet<>(down);
        lost.removeAll(Set.copyOf(up));
        return lost.stream()
                .sorted()
                .findFirst()
                .map(center -> "all volume servers in data center " + center
                        + " are down, which suggests a network failure;"
                        + " repair resumes when one reconnects or they are removed with"
                        + " cluster.forget");
    }
}
