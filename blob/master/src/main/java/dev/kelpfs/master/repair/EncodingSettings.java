package dev.kelpfs.master.repair;

import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.repair.ec.EncodingPolicy;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Settings for automatic erasure coding by the leader.
 *
 * @param collections shard ratio by collection name, with {@code *} as the default; empty for none
 * @param fullPercent minimum volume size, as a percentage of the size limit
 * @param quietFor how long a volume must have been unmodified
 * @param allowsAuto whether other replicated volumes are encoded too, if the cluster has that turned on
 * @param minAutoBytes the minimum size of those volumes
 */
public record EncodingSettings(
        Map<String, ShardRatio> collections,
        double fullPercent,
        Duration quietFor,
        boolean allowsAuto,
        long minAutoBytes) {
    public static final EncodingSettings DEFAULT =
            new EncodingSettings(Map.of(), 95, Duration.ofHours(1), true, 32 << 20);

    private static final String WILDCARD = "*";

    public EncodingSettings {
        collections = Map.copyOf(collections);
    }

    /** Returns the volume selection policy, or empty if no collections are named. */
    Optional<EncodingPolicy> policy() {
        if (collections.isEmpty()) return Optional.empty();
        return Optional.of(new EncodingPolicy(
                name -> Optional.ofNullable(collections.getOrDefault(name, collections.get(WILDCARD))),
                fullPercent,
                quietFor));
    }
}
