package dev.kelpfs.filer;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filer.replication.MetadataCopy;
import dev.kelpfs.filer.replication.Replication;
import dev.kelpfs.filesystem.data.KnownFilers;
import dev.kelpfs.namespace.BucketPaths;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.external.DatabaseConfig;
import dev.kelpfs.namespace.store.external.StoreOwner;
import dev.kelpfs.rpc.RpcChannels;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Migrates the metadata of a running filer to a new store. A filer that is later started on the new store keeps
 * replicating from the old filer.
 */
public final class StoreMigration implements AutoCloseable {
    private final EntryStore store;
    private final Namespace namespace;
    private final MetadataCopy copy;

    private StoreMigration(EntryStore store, Namespace namespace, MetadataCopy copy) {
        this.store = store;
        this.namespace = namespace;
        this.copy = copy;
    }

    /** The new store: either a database, or an embedded store in a directory whose parent exists. */
    public record Target(Path directory, Optional<DatabaseConfig> database) {}

    /**
     * The process-level dependencies of a migration.
     *
     * @param random must be cryptographically strong and thread-safe
     */
    public record Environment(
            Disk disk, InstantSource clock, Ticker ticker, RandomGenerator random, RpcChannels channels) {}

    /**
     * Opens the new store.
     *
     * @throws IOException if the store is unusable or in use by a filer; the message identifies it
     */
    public static StoreMigration open(ServerAddress filer, Target target, Environment environment) throws IOException {
        EntryStore store = EntryStoreFactory.open(
                Optional.of(target.directory),
                target.database,
                environment.disk,
                environment.clock,
                new StoreOwner(environment.ticker, environment.random));
        try {
            ChangeLog log = ChangeLog.open(store, environment.clock, environment.random);
            Namespace namespace = Namespace.open(
                    store, log, environment.clock, new BucketPaths(EntryPath.parse("/buckets")), () -> PathRules.NONE);
            KnownFilers knownFilers = KnownFilers.open(store, log, environment.ticker, false);
            Replication.Parts parts =
                    new Replication.Parts(namespace, log, store, knownFilers, environment.channels, environment.ticker);
            return new StoreMigration(store, namespace, new MetadataCopy(filer, parts));
        } catch (IOException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    /**
     * Returns the task that copies the metadata and then verifies the copy. Changes continue to be applied until
     * {@link #close}.
     */
    public MetadataCopy copy() {
        return copy;
    }

    @Override
    public void close() throws IOException {
        copy.close();
        namespace.close();
        store.close();
    }
}
