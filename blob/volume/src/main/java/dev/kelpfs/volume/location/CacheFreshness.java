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

    private static final Duration FRESH_FOR = Duration.ofSeconds(10);
    private static final Duration AGEING_FOR = Duration.ofSeconds(30);
    private static final Duration NOWHERE_FOR = Duration.ofSeconds(1);

    static CacheFreshness of(Duration age, boolean somewhere) {
        if (!somewhere) return age.compareTo(NOWHERE_FOR) < 0 ? FRESH : OLD;
        if (age.compareTo(FRESH_FOR) < 0) return FRESH;
        return age.compareTo(AGEING_FOR) < 0 ? AGEING : OLD;
    }
}
