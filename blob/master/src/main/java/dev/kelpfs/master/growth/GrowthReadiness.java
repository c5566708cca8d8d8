package dev.kelpfs.master.growth;

import java.time.Duration;

/**
 * Decides whether enough volume servers have reported to justify creating new volumes. Immutable.
 *
 * @param returnWait how long a new leader waits for previously live servers to reconnect
 * @param adoptionWait the quiet period after the last new server, while adopting another cluster's volumes
 * @param startupWait the window within which servers that were started together are expected to connect
 */
public record GrowthReadiness(Duration returnWait, Duration adoptionWait, Duration startupWait) {
    public static final GrowthReadiness DEFAULT =
            new GrowthReadiness(Duration.ofSeconds(2), Duration.ofSeconds(15), Duration.ofSeconds(1));

    /**
     * The inputs to the decision.
     *
     * @param leaderAge how long this master has been the leader
     * @param missingServers the number of servers that the registry lists as up but are not connected
     * @param adopting whether the cluster is new and servers are reporting volumes that it did not create
     * @param sinceLastServer the time since the last new server connected
     */
    public record Facts(Duration leaderAge, int missingServers, boolean adopting, Duration sinceLastServer) {}

    /** Returns the time until the next check, or zero if volumes may be created now. */
    public Duration untilReady(Facts facts) {
        if (facts.adopting) return remaining(adoptionWait, facts.sinceLastServer);
        return facts.missingServers > 0 ? remaining(returnWait, facts.leaderAge) : Duration.ZERO;
    }

    /**
     * Returns how long to defer non-urgent volumes, or zero to create them now. Deferring lets them spread to servers
     * that are still connecting.
     */
    Duration untilServersSettled(Facts facts) {
        return remaining(startupWait, facts.sinceLastServer);
    }

    private static Duration remaining(Duration limit, Duration elapsed) {
        Duration remaining = limit.minus(elapsed);
        return remaining.isNegative() ? Duration.ZERO : remaining;
    }
}
