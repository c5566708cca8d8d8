package dev.kelpfs.namespace.store.external;

import dev.kelpfs.core.DriverLibraries;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.FilerStoreProvider;
import dev.kelpfs.filerstore.StoreSettings;
import java.io.IOException;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;

/**
 * A filer's database configuration.
 *
 * @param drivers the class loader for the {@link FilerStoreProvider} and its driver, whose name appears in error
 *     messages. Nothing is loaded until {@link #open}
 * @param others path-specific databases, keyed by directory. These directories must not be nested, and these databases
 *     must not have path-specific databases themselves
 */
public record DatabaseConfig(StoreSettings settings, ClassLoader drivers, Map<EntryPath, DatabaseConfig> others) {
    /** Creates a configuration with one database for all paths. */
    public DatabaseConfig(StoreSettings settings, ClassLoader drivers) {
        this(settings, drivers, Map.of());
    }

    /** Prefix of the {@code filer.toml} sections that select a third-party database. */
    public static final String PLUGIN = "plugin.";

    /**
     * Connects to this database, but not to the path-specific ones.
     *
     * @throws IOException if the connection fails or a setting is invalid; the message explains how to fix it
     */
    public FilerStore open() throws IOException {
        try {
            for (FilerStoreProvider provider : ServiceLoader.load(FilerStoreProvider.class, drivers)) {
                if (provider.types().contains(settings.type())) return provider.open(settings);
            }
        } catch (ConfigurationException e) {
            throw new IOException(e.getMessage(), e);
        } catch (ServiceConfigurationError | LinkageError e) {
            throw new IOException(
                    "cannot load the jars in " + drivers.getName() + " for [" + settings.type() + "]: " + e, e);
        }
        throw new IOException("no jar in " + drivers.getName() + " provides a store for [" + settings.type() + "]"
                + (settings.type().startsWith(PLUGIN) ? "" : "; " + DriverLibraries.REMEDY));
    }
}
