package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.WorldWritablePaths;
import dev.kelpfs.core.DriverLibraries;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filer.FilerKeys;
import dev.kelpfs.filerstore.StoreSettings;
import dev.kelpfs.namespace.store.external.DatabaseConfig;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Loads database-backed stores and their drivers. Bundled drivers are
 * {@linkplain DriverLibraries packaged separately from the application}; third-party drivers are loaded from the
 * {@code plugins} directory next to {@code filer.toml}.
 */
final class StoreLibraries {
    private static final String PLUGINS = "plugins";
    private static final String WORLD_WRITABLE_WARNING =
            "they could run code as this server's user; fix it with chmod o-w";

    private StoreLibraries() {}

    /**
     * Returns the database selected by a {@code filer.toml} section, along with the path-specific databases and the
     * class loaders for their drivers. The jars stay open for the lifetime of the process.
     *
     * @throws ConfigurationException if the jar directory is missing or unreadable
     */
    static DatabaseConfig choice(String section, Configuration configuration, TextFileReader files)
            throws ConfigurationException {
        ClassLoader drivers =
                section.startsWith(DatabaseConfig.PLUGIN) ? plugins(section, configuration) : DriverLibraries.loader();
        Map<EntryPath, DatabaseConfig> pathDatabases = new LinkedHashMap<>();
        for (Map.Entry<EntryPath, String> other :
                FilerKeys.databasesForPaths(configuration).entrySet()) {
            String type = other.getValue().substring(0, other.getValue().indexOf('.'));
            StoreSettings settings = new StoreSettings(type, other.getValue(), configuration, files);
            pathDatabases.put(other.getKey(), new DatabaseConfig(settings, DriverLibraries.loader()));
        }
        return new DatabaseConfig(new StoreSettings(section, configuration, files), drivers, pathDatabases);
    }

    private static ClassLoader plugins(String section, Configuration configuration) throws ConfigurationException {
        Path directory = configuration
                .file("filer")
                .map(file -> file.resolveSibling(PLUGINS))
                .orElse(Path.of(PLUGINS));
        if (Files.isDirectory(directory)) return loader(directory);
        throw new ConfigurationException(
                "[" + section + "] requires a store that is not bundled with Kelp; put its jar and its driver jars in "
                        + directory.toAbsolutePath().normalize() + ". See docs/filer-stores.md for how to write one");
    }

    private static ClassLoader loader(Path directory) throws ConfigurationException {
        List<URL> jars = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.jar")) {
            WorldWritablePaths.reject(directory, WORLD_WRITABLE_WARNING);
            for (Path file : files) {
                WorldWritablePaths.reject(file, WORLD_WRITABLE_WARNING);
                jars.add(file.toUri().toURL());
            }
        } catch (IOException e) {
            throw new ConfigurationException(
                    "cannot read the database drivers in " + directory + ": " + e.getMessage(), e);
        }
        ClassLoader pluginApi = new PluginApiClassLoader(StoreLibraries.class.getClassLoader());
        return new URLClassLoader(directory.toString(), jars.toArray(new URL[0]), pluginApi);
    }
}
