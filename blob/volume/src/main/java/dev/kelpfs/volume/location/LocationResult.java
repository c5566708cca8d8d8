package dev.kelpfs.volume.location;

import java.util.List;

/** The result of a volume location lookup. */
public sealed interface LocationResult {
    /**
     * The volume is on the given servers, which may include this server.
     *
     * @param holders at least one server
     */
    record Found(List<ReplicaLocation> holders) implements LocationResult {
        public Found {
            holders = List.copyOf(holders);
            if (holders.isEmpty()) throw new IllegalArgumentException("at least one location is required");
        }
    }

    /** The master reports that no server has the volume. */
    record NotFound() implements LocationResult {}

    /** No master responded, or the volume exists but all its servers are down. The reason is used in messages. */
    record Unknown(String reason) implements LocationResult {}
}
