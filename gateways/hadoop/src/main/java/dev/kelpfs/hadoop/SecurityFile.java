package dev.kelpfs.hadoop;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationDirectory;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.ConfigurationLoader;
import dev.kelpfs.core.config.KnownKeys;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.core.tls.TlsSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * This machine's {@code security.toml}, which configures TLS.
 *
 * <p>Source: docs/protocol/configuration.md, Files and environment, TLS between servers.
 */
final class SecurityFile {
    private static final TextFileReader FILES =
            file -> Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();

    private SecurityFile() {}

    /**
     * Loads the TLS settings.
     *
     * @return plaintext settings if the file does not exist
     * @throws IOException if the file is unusable; the message gives the reason
     */
    static ClientTls tls() throws IOException {
        ConfigurationDirectory directories =
                ConfigurationDirectory.of("", Optional.of(Path.of(System.getProperty("user.home", "/"))));
        try {
            Configuration settings = new ConfigurationLoader(
                            directories, FILES, System.getenv(), new KnownKeys(List.of(TlsSettings.KEYS)))
                    .loadStrict(List.of("security"), Configuration.empty());
            return new TlsSettings(settings, FILES).client();
        } catch (ConfigurationException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
