package dev.kelpfs.master.repair;

import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.repair.ec.EncodingPolicy;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Settings for automatic erasure coding by the leader.
 *
 * @param collections shard ratio by collection name, with {@code *} as the default; empty to disable encoding
 * @param fullPercent minimum volume size, as a percentage of the size limit
 * @param quietFor how long a volume must have been unmodified
 */
public record EncodingSettings(Map<String, ShardRatio> collections, double fullPercent, Duration quietFor) {
    public static final EncodingSettings OFF = new EncodingSettings(Map.of(), 95, Duration.ofHours(1));

    private static final String WILDCARD = "*";

    public EncodingSettings {
        collections = Map.copyOf(collections);
    }

    /** Returns the volume selection policy, or empty if encoding is disabled. */
    Optional<EncodingPolicy> policy() {
        if (collections.isEmpty()) return Optional.empty();
        return Optional.of(new EncodingPolicy(
                name -> Optional.ofNullable(collections.getOrDefault(name, collections.get(WILDCARD))),
                fullPercent,
                quietFor));
    }
}
