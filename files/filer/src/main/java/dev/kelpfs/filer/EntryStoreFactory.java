package dev.kelpfs.filer;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.namespace.store.RocksDbStore;
import dev.kelpfs.namespace.store.external.DatabaseConfig;
import dev.kelpfs.namespace.store.external.ExternalStore;
import dev.kelpfs.namespace.store.external.StoreOwner;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;

/** Opens the configured metadata store. */
final class EntryStoreFactory {
    private EntryStoreFactory() {}

    /**
     * Opens the store.
     *
     * @param embedded the embedded store's directory, used if no database is configured; if neither is set, metadata is
     *     kept in memory
     */
    static EntryStore open(
            Optional<Path> embedded,
            Optional<DatabaseConfig> database,
            Disk disk,
            InstantSource clock,
            StoreOwner owner)
            throws IOException {
        if (database.isPresent()) return ExternalStore.open(database.get(), clock, owner);
        if (embedded.isEmpty()) return new MemoryStore();
        Path directory = embedded.get();
        // The metadata contains file encryption keys and gateway secrets.
        disk.createPrivateDirectory(directory);
        return RocksDbStore.open(directory);
    }
}
