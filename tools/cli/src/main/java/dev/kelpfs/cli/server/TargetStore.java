package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.ConfigurationKeys;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationDirectory;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.ConfigurationLoader;
import dev.kelpfs.filer.FilerKeys;
import dev.kelpfs.filer.StoreMigration;
import dev.kelpfs.namespace.store.external.DatabaseConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Resolves the store configured by a file in {@code filer.toml} format, for tools that copy metadata into it. */
final class TargetStore {
    private static final String SUFFIX = ".toml";

    private TargetStore() {}

    /**
     * Returns the configured store.
     *
     * @param file an existing configuration file
     * @param defaultStoreDir value of {@code -defaultStoreDir}: the directory for an embedded store, if the file does
     *     not configure a database
     */
    static StoreMigration.Target of(ProcessContext context, Path file, String defaultStoreDir) throws StartException {
        String name = file.getFileName().toString();
        if (!name.endsWith(SUFFIX)) throw new StartException("the file name " + file + " must end in " + SUFFIX);
        Path directory = file.toAbsolutePath().getParent();
        try {
            Configuration configuration = new ConfigurationLoader(
                            new ConfigurationDirectory(List.of(directory)),
                            context.files(),
                            context.environment(),
                            ConfigurationKeys.ALL)
                    .loadStrict(
                            List.of(name.substring(0, name.length() - SUFFIX.length())),
                            Configuration.of(context.environment()));
            Optional<String> section = FilerKeys.database(configuration);
            Optional<DatabaseConfig> database = section.isEmpty()
                    ? Optional.empty()
                    : Optional.of(StoreLibraries.choice(section.get(), configuration, context.files()));
            Path embedded = database.isPresent()
                    ? Path.of(".")
                    : new MetadataDirectory(context)
                            .find(
                                    configuration,
                                    () -> new DirectoryFlags(context).prepare("defaultStoreDir", defaultStoreDir),
                                    defaultStoreDir);
            return new StoreMigration.Target(embedded.resolve(MetadataDirectory.STORE), database);
        } catch (ConfigurationException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }
}
