package dev.kelpfs.filerstore;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.core.tls.TlsSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The settings in one section of {@code filer.toml}. Environment variables take precedence; for example,
 * {@code WEED_REDIS2_ADDRESS} overrides {@code redis2.address}.
 *
 * @param type the store type, such as {@code redis2}
 * @param section the section name: the same as the type, or a name like {@code redis2.archive} for a path-specific
 *     store
 * @param files reads certificates and keys
 */
public record StoreSettings(String type, String section, Configuration configuration, TextFileReader files) {
    /** Creates settings for the section named after the type. */
    public StoreSettings(String type, Configuration configuration, TextFileReader files) {
        this(type, type, configuration, files);
    }

    /** Creates settings that are not backed by a file, for tests. They cannot load certificates. */
    public static StoreSettings of(String type, Map<String, String> settings) {
        Map<String, String> variables = new HashMap<>();
        settings.forEach((name, value) -> variables.put(Configuration.variable(type + "." + name), value));
        return new StoreSettings(type, Configuration.of(variables), file -> Optional.empty());
    }

    /** Returns the full name of a key for use in messages, such as {@code redis2.address}. */
    public String key(String name) {
        return section + "." + name;
    }

    public String text(String name, String defaultValue) {
        return configuration.text(key(name)).filter(value -> !value.isEmpty()).orElse(defaultValue);
    }

    /** Returns the trimmed values of an array, or an empty list if it is not set. */
    public List<String> texts(String name) {
        return configuration.stringList(key(name)).stream()
                .map(String::strip)
                .filter(value -> !value.isEmpty())
                .toList();
    }

    public boolean flag(String name, boolean defaultValue) throws ConfigurationException {
        return configuration.flag(key(name), defaultValue);
    }

    /**
     * Returns an integer setting.
     *
     * @throws ConfigurationException if the value is not an integer within the inclusive bounds
     */
    public int integer(String name, int defaultValue, int min, int max) throws ConfigurationException {
        long value = configuration.integer(key(name), defaultValue);
        if (value >= min && value <= max) return (int) value;
        throw new ConfigurationException(key(name) + " must be between " + min + " and " + max + ", got " + value
                + " from " + configuration.origin(key(name)));
    }

    /**
     * Builds the TLS context for database connections from PEM files. Host names are verified.
     *
     * @param authority the key for the CA certificate; if unset, Java's default trust store is used
     * @param certificate the key for the client certificate; must be set together with {@code privateKey} or not at all
     */
    public SSLContext tls(String authority, String certificate, String privateKey) throws ConfigurationException {
        Configuration client = Configuration.empty()
                .with("https.client.enabled", "true", "the store")
                .with("https.client.ca", text(authority, ""), key(authority))
                .with("https.client.cert", text(certificate, ""), key(certificate))
                .with("https.client.key", text(privateKey, ""), key(privateKey));
        try {
            return new TlsSettings(client, files)
                    .outgoingHttp()
                    .tls()
                    .orElseThrow()
                    .context();
        } catch (ConfigurationException e) {
            throw new ConfigurationException(
                    "cannot load the TLS files from " + key(authority) + ", " + key(certificate) + " and "
                            + key(privateKey) + ": " + e.getMessage(),
                    e);
        }
    }

    /**
     * Throws if the given setting is enabled. Used for settings that would affect or protect stored data but are not
     * supported in this release.
     */
    public void rejectUnsupported(String name, String reason) throws ConfigurationException {
        String value = text(name, "");
        if (value.isEmpty() || value.equalsIgnoreCase("false")) return;
        throw new ConfigurationException(
                key(name) + ", set by " + configuration.origin(key(name)) + ", is not supported: " + reason);
    }
}
