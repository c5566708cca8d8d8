package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.filer.FilerKeys;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Locates a filer's embedded metadata store. The directory comes from {@code filer.toml}, such as {@code dir} in
 * {@code [leveldb2]}, or else from the command line. If existing metadata is found elsewhere, startup fails, because
 * with an empty store all files would appear to be lost.
 */
final class MetadataDirectory {
    /** Name of the subdirectory that holds the store. */
    static final String STORE = "filer";
    /** Name of SeaweedFS's store directory. */
    private static final String SEAWEED_STORE = "filerldb2";
    /**
     * Relative paths at which a SeaweedFS store keeps its first database: one for [leveldb2], one for [leveldb3], and
     * the store directory itself for other store types.
     */
    private static final List<String> SEAWEED_DATABASES = List.of("00", "_main", "");
    /** A file that every LevelDB-style database contains. */
    private static final String DATABASE_MARKER = "CURRENT";

    /** Supplies the directory from the command line. */
    @FunctionalInterface
    interface Fallback {
        Path prepare() throws StartException;
    }

    private final ProcessContext context;
    private final Disk disk;

    MetadataDirectory(ProcessContext context) {
        this.context = context;
        this.disk = context.disk().get();
    }

    /**
     * Returns the store's parent directory.
     *
     * @param fallback supplies the directory if the configuration does not set one
     * @param fallbackText the fallback directory as given on the command line; it may not exist
     * @return an existing, writable directory
     */
    Path find(Configuration configuration, Fallback fallback, String fallbackText) throws StartException {
        Optional<String> key;
        try {
            key = FilerKeys.directoryKey(configuration);
        } catch (ConfigurationException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
        if (key.isEmpty()) return SpaceReserve.adjust(disk, fallback.prepare());
        Path directory = new DirectoryFlags(context).prepareSetting(key.get(), configuration.text(key.get(), ""));
        Path store = directory.resolve(STORE);
        Path other = Path.of(fallbackText).resolve(STORE);
        if (!disk.isDirectory(store) && isStore(other)) {
            throw new StartException(
                    "this filer's metadata is in " + other + ", but " + key.get() + " in filer.toml selects "
                            + directory + "; move " + other + " to " + store + ", or remove that key");
        }
        return SpaceReserve.adjust(disk, directory);
    }

    private boolean isStore(Path directory) {
        return disk.exists(directory.resolve(DATABASE_MARKER));
    }

    /**
     * Fails if the directory holds only a SeaweedFS filer's store, so that the filer does not start with an empty
     * namespace.
     */
    void requireNoSeaweedStore(Path directory) throws StartException {
        if (disk.isDirectory(directory.resolve(STORE))) return;
        Path nested = directory.resolve(SEAWEED_STORE);
        boolean isSeaweedStore = SEAWEED_DATABASES.stream().anyMatch(part -> isStore(directory.resolve(part)));
        if (!isSeaweedStore && !disk.isDirectory(nested)) return;
        Path found = isSeaweedStore ? directory : nested;
        throw new StartException(found
                + " contains a SeaweedFS filer's metadata. To import it, run weed filer.import -from=" + found
                + " -defaultStoreDir=" + directory + "; or move that directory aside to start with an empty namespace");
    }
}
