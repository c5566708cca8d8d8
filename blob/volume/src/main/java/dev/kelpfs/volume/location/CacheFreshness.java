package dev.kelpfs.volume.location;

import java.time.Duration;

/**
 * Classifies a cached location by age. Replicas rarely move, and a write to a server that no longer has its replica
 * fails and invalidates the entry. New replicas must be detected quickly, because a write that misses one would make
 * the replicas diverge.
 */
enum CacheFreshness {
    /** Used without a lookup. */
    FRESH,
    /** Used while a refresh runs in the background. */
    AGEING,
    /** Used only if no master responds. */
    OLD;

    private static final Duration MAX_FRESH_AGE = Duration.ofSeconds(10);
    private static final Duration MAX_AGEING_AGE = Duration.ofSeconds(30);
    private static final Duration NEGATIVE_TTL = Duration.ofSeconds(1);

    static CacheFreshness of(Duration age, boolean found) {
        if (!found) return age.compareTo(NEGATIVE_TTL) < 0 ? FRESH : OLD;
        if (age.compareTo(MAX_FRESH_AGE) < 0) return FRESH;
        return age.compareTo(MAX_AGEING_AGE) < 0 ? AGEING : OLD;
    }
}
