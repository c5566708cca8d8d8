package dev.kelpfs.volume.location;

import java.util.List;

/** The result of looking up the location of a volume. */
public sealed interface LocationResult {
    /**
     * These servers have it, maybe including this one.
     *
     * @param holders at least one
     */
    record At(List<ReplicaLocation> holders) implements LocationResult {
        public At {
            holders = List.copyOf(holders);
            if (holders.isEmpty()) throw new IllegalArgumentException("at least one location is required");
        }
    }

    /** No server has it, according to the master. */
    record Nowhere() implements LocationResult {}

    /** No master responded, or the volume exists and none of its servers is up; the reason is for messages. */
    record Unknown(String reason) implements LocationResult {}
}
