package dev.kelpfs.filerstore;

import dev.kelpfs.core.config.ConfigurationException;
import java.io.IOException;
import java.util.Set;

/**
 * Opens databases of one family. Loaded by {@link java.util.ServiceLoader}, so implementations need a public
 * no-argument constructor.
 */
public interface FilerStoreProvider {
    /** Returns the {@code filer.toml} sections that select a database of this family, such as {@code redis2}. */
    Set<String> types();

    /**
     * Connects to the database.
     *
     * @param settings the settings of the section with {@code enabled = true}
     * @throws ConfigurationException if a setting is missing or invalid; the message names it
     * @throws IOException if the database is unreachable or a table is missing; the message gives its address and the
     *     remedy
     */
    FilerStore open(StoreSettings settings) throws ConfigurationException, IOException;
}
