package dev.kelpfs.filer;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.KnownKey;
import dev.kelpfs.core.tls.TlsSettings;
import dev.kelpfs.entry.EntryPath;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The configuration keys in {@code filer.toml} and the filer's keys in {@code security.toml}. Source:
 * docs/protocol/configuration.md, Keys.
 */
public final class FilerKeys {
    private static final Set<String> FILER = Set.of("filer");

    public static final List<KnownKey> ALL = Stream.of(
                    TlsSettings.keysOf("filer"),
                    KnownKey.read("filer.options", "recursive_delete", "buckets_folder"),
                    KnownKey.read(
                            "jwt.filer_signing",
                            "key",
                            "expires_after_seconds",
                            "read.key",
                            "read.expires_after_seconds"),
                    KnownKey.read("cors.allowed_origins", "values"),
                    KnownKey.read("filer.expose_directory_metadata", "enabled"),
                    KnownKey.ignored(FILER, "https.filer", "disable_tls_verify_client_cert"),
                    KnownKey.ignored(FILER, "filer.options", "max_file_name_length", "s3.empty_folder_cleanup_delay"),
                    StoreSections.KEYS)
            .flatMap(List::stream)
            .toList();

    private FilerKeys() {}

    /** Returns the {@code filer.toml} section that selects the metadata database, or empty for the embedded store. */
    public static Optional<String> database(Configuration configuration) throws ConfigurationException {
        return StoreSections.selectedDatabase(configuration);
    }

    /**
     * Returns the {@code filer.toml} key that sets the embedded store's directory, such as {@code leveldb2.dir}, or
     * empty if there is none.
     */
    public static Optional<String> directoryKey(Configuration configuration) throws ConfigurationException {
        return StoreSections.directoryKey(configuration);
    }

    /** Returns the {@code filer.toml} sections that select path-specific databases, keyed by directory. */
    public static Map<EntryPath, String> databasesForPaths(Configuration configuration) throws ConfigurationException {
        return StoreSections.forPaths(configuration);
    }
}
