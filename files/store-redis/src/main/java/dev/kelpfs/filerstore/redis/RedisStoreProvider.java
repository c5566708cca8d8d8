package dev.kelpfs.filerstore.redis;

import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.FilerStoreProvider;
import dev.kelpfs.filerstore.StoreSettings;
import dev.kelpfs.filerstore.UnlistedDirectories;
import java.io.IOException;
import java.util.Set;

/**
 * Opens Redis for the {@code redis2}, {@code redis2_sentinel} and {@code redis_cluster2} sections and the older
 * {@code redis} section.
 */
public final class RedisStoreProvider implements FilerStoreProvider {
    @Override
    public Set<String> types() {
        return Set.of("redis", "redis2", "redis2_sentinel", "redis_cluster2");
    }

    @Override
    public FilerStore open(StoreSettings settings) throws ConfigurationException, IOException {
        NameSets names = settings.type().equals("redis") ? NameSets.PLAIN : NameSets.SORTED;
        RedisKeys keys = new RedisKeys(settings.text("keyPrefix", ""));
        RedisConnections connections = RedisConnections.open(settings);
        try {
            connections.requireNoEviction();
            return new RedisStore(connections, keys, names, UnlistedDirectories.of(settings));
        } catch (IOException | RuntimeException e) {
            connections.close();
            throw e;
        }
    }
}
