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
 * Finds the directory of a filer's embedded store: that of {@code filer.toml}, as {@code dir} of {@code [leveldb2]}, else that of the
 * command line. If names lie elsewhere, the filer does not start with none: all files would seem to be lost.
 */
final class NamesDirectory {
    /** The store in that directory. */
    static final String STORE = "filer";
    /** Where SeaweedFS has its own. */
    private static final String REFERENCE_STORE = "filerldb2";
    /** Its first database: of [leveldb2], of [leveldb3], and that of the others is the directory itself. */
    private static final List<String> REFERENCE_PARTS = List.of("00", "_main", "");
    /** Each database of that kind has this file. */
    private static final String DATABASE = "CURRENT";

    /** The directory of the command line. */
    @FunctionalInterface
    interface Usual {
        Path prepare() throws StartException;
    }

    private final ProcessContext context;
    private final Disk disk;

    NamesDirectory(ProcessContext context) {
        this.context = context;
        this.disk = context.disk().get();
    }

    /**
     * @param usual the directory if the configuration has none
     * @param usualText the same as it was typed; it may not exist
     * @return existing and writable
     */
    Path find(Configuration configuration, Usual usual, String usualText) throws StartException {
        Optional<String> key;
        try {
            key = FilerKeys.directoryKey(configuration);
        } catch (ConfigurationException wrong) {
            throw new StartException(String.valueOf(wrong.getMessage()), wrong);
        }
        if (key.isEmpty()) return usual.prepare();
        Path directory = new DirectoryFlags(context).prepareSetting(key.get(), configuration.text(key.get(), ""));
        Path store = directory.resolve(STORE);
        Path other = Path.of(usualText).resolve(STORE);
        if (!disk.isDirectory(store) && isStore(other)) {
            throw new StartException("this filer's metadata is in " + other + ", but " + key.get() + " in filer.toml selects " + directory + "; move " + other + " to " + store + ", or remove that key");
        }
        return directory;
    }

    private boolean isStore(Path directory) {
        return disk.exists(directory.resolve(DATABASE));
    }

    /** Refuses to start an empty filer where SeaweedFS's filer has its store. */
    void requireNoOtherNames(Path directory) throws StartException {
        if (disk.isDirectory(directory.resolve(STORE))) return;
        Path beside = directory.resolve(REFERENCE_STORE);
        boolean isItself = REFERENCE_PARTS.stream().anyMatch(part -> isStore(directory.resolve(part)));
        if (!isItself && !disk.isDirectory(beside)) return;
        Path found = isItself ? directory : beside;
        throw new StartException(found + " contains a SeaweedFS filer's metadata. To import it, run weed filer.import -from=" + found + " -defaultStoreDir=" + directory + "; or move that directory aside to start with an empty namespace");
    }
}
