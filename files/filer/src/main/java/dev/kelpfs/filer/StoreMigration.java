package dev.kelpfs.filer;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.filer.copy.MetadataCopy;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.external.DatabaseConfig;
import dev.kelpfs.namespace.store.external.StoreOwner;
import io.grpc.Channel;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** A store that is open as the target of a {@link MetadataCopy}. A filer can be started on it once it is closed. */
public final class StoreMigration implements AutoCloseable {
    private final EntryStore store;
    private final MetadataCopy copy;

    private StoreMigration(EntryStore store, MetadataCopy copy) {
        this.store = store;
        this.copy = copy;
    }

    /** The new store: either a database, or an embedded store in a directory whose parent exists. */
    public record Target(Path directory, Optional<DatabaseConfig> database) {}

    /**
     * The process-level dependencies of a migration.
     *
     * @param random must be cryptographically strong and thread-safe
     */
    public record Environment(Disk disk, InstantSource clock, Ticker ticker, RandomGenerator random) {}

    /**
     * Opens the new store.
     *
     * @param source the filer to copy; not closed with the store
     * @param channel a channel to the same filer
     * @throws IOException if the store is unusable, or if a filer uses or has used it
     */
    public static StoreMigration open(FilerClient source, Channel channel, Target target, Environment environment)
            throws IOException {
        EntryStore store = EntryStoreFactory.open(
                Optional.of(target.directory),
                target.database,
                environment.disk,
                environment.clock,
                new StoreOwner(environment.ticker, environment.random));
        try {
            return new StoreMigration(
                    store, MetadataCopy.open(source, channel, store, environment.clock, environment.ticker));
        } catch (IOException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    /** Returns the copy, which must not be used after {@link #close}. */
    public MetadataCopy copy() {
        return copy;
    }

    @Override
    public void close() throws IOException {
        store.close();
    }
}
