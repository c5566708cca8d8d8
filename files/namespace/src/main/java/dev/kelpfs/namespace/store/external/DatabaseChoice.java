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
 * The configured database of a filer.
 *
 * @param drivers where its {@link FilerStoreProvider} and its driver are found; its name tells people where that is. Nothing is loaded
 *     from there before {@link #open}
 * @param others databases for the contents of some directories, by directory. None of these directories is below another one, and none of
 *     these databases has others itself
 */
public record DatabaseChoice(StoreSettings settings, ClassLoader drivers, Map<EntryPath, DatabaseChoice> others) {
    /** One database for all paths. */
    public DatabaseChoice(StoreSettings settings, ClassLoader drivers) {
        this(settings, drivers, Map.of());
    }

    /** What the sections of {@code filer.toml} begin with that choose a database which does not come with Kelp. */
    public static final String PLUGIN = "plugin.";

    /** Connects to it, and not to the others. @throws IOException if that fails, or a setting is wrong; the message says what to do */
    public FilerStore open() throws IOException {
        try {
            for (FilerStoreProvider provider : ServiceLoader.load(FilerStoreProvider.class, drivers)) {
                if (provider.types().contains(settings.type())) return provider.open(settings);
            }
        } catch (ConfigurationException wrong) {
            throw new IOException(wrong.getMessage(), wrong);
        } catch (ServiceConfigurationError | LinkageError broken) {
            throw new IOException("cannot load the jars in " + drivers.getName() + " for [" + settings.type() + "]: " + broken, broken);
        }
        throw new IOException("no jar in " + drivers.getName() + " provides a store for [" + settings.type() + "]" + (settings.type().startsWith(PLUGIN) ? "" : "; " + DriverLibraries.REMEDY));
    }
}
