package dev.kelpfs.namespace.store.external;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerstore.StoreSettings;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Map;

/** Opens database-backed stores the way a filer does. */
final class Databases {
    private Databases() {}

    /**
     * Returns the database choice for a store type.
     *
     * @param settings the keys from that type's section of {@code filer.toml}
     */
    static DatabaseConfig choice(String type, Map<String, String> settings) {
        return choice(StoreSettings.of(type, settings));
    }

    static DatabaseConfig choice(StoreSettings settings) {
        return new DatabaseConfig(settings, Databases.class.getClassLoader());
    }

    static ExternalStore open(DatabaseConfig choice) throws IOException {
        return ExternalStore.open(choice, InstantSource.system(), Ticker.system(), new SecureRandom());
    }
}
