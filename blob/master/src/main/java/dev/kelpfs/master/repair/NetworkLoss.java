package dev.kelpfs.master.repair;

import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Distinguishes failed servers from a failed network: if many servers are lost at once, they will probably return
 * together, and copying all their volumes would only load the others. Pure.
 */
public final class NetworkLoss {
    /** Repair is paused if more than 1/3 of the servers are lost. */
    private static final int PART = 3;

    private NetworkLoss() {}

    /**
     * Why repair is paused now; empty if it is not.
     *
     * @param up data center of each connected server
     * @param down data center of each lost server
     */
    public static Optional<String> pauseReason(Collection<String> up, Collection<String> down) {
        int all = up.size() + down.size();
        if (down.size() * PART > all) {
            return Optional.of(down.size() + " of " + all + " volume servers are down (more than a third), suspected network failure;" + " repair resumes when they reconnect or are removed with cluster.forget");
        }
        Set<String> lost = new HashSet<>(down);
        lost.removeAll(Set.copyOf(up));
        return lost.stream().sorted().findFirst().map(center -> "all volume servers in data center " + center + " are down, suspected network failure; repair resumes when one reconnects or they are removed with" + " cluster.forget");
    }
}
