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
 * The settings of one section of {@code filer.toml}. Environment variables override them: {@code WEED_REDIS2_ADDRESS} the key
 * {@code redis2.address}.
 *
 * @param type of the store, such as {@code redis2}
 * @param section where its settings are: named as the type, or {@code redis2.archive} for a store that has only some paths
 * @param files reads certificates and keys
 */
public record StoreSettings(String type, String section, Configuration configuration, TextFileReader files) {
    /** The settings of the section with the name of the type. */
    public StoreSettings(String type, Configuration configuration, TextFileReader files) {
        this(type, type, configuration, files);
    }

    /** Settings without a file, for tests. Certificates cannot be read with them. */
    public static StoreSettings of(String type, Map<String, String> settings) {
        Map<String, String> variables = new HashMap<>();
        settings.forEach((name, value) -> variables.put(Configuration.variable(type + "." + name), value));
        return new StoreSettings(type, Configuration.of(variables), file -> Optional.empty());
    }

    /** The name of a key for messages, such as {@code redis2.address}. */
    public String key(String name) {
        return section + "." + name;
    }

    public String text(String name, String otherwise) {
        return configuration.text(key(name)).filter(value -> !value.isEmpty()).orElse(otherwise);
    }

    /** The values of an array, without spaces around them; empty if it is not set. */
    public List<String> texts(String name) {
        return configuration.texts(key(name)).stream().map(String::strip).filter(value -> !value.isEmpty()).toList();
    }

    public boolean flag(String name, boolean otherwise) throws ConfigurationException {
        return configuration.flag(key(name), otherwise);
    }

    /** @throws ConfigurationException if the value is not an integer within the limits, which are both allowed */
    public int integer(String name, int otherwise, int least, int most) throws ConfigurationException {
        long value = configuration.integer(key(name), otherwise);
        if (value >= least && value <= most) return (int) value;
        throw new ConfigurationException(
                key(name) + " must be between " + least + " and " + most + ", got " + value + " from " + configuration.origin(key(name)));
    }

    /**
     * TLS to the database, from files in PEM form. Host names are checked.
     *
     * @param authority the key that names the certificate of the authority; if it is not set, Java's own are used
     * @param certificate the key that names the certificate of this client; set together with {@code privateKey}, or neither
     */
    public SSLContext tls(String authority, String certificate, String privateKey) throws ConfigurationException {
        Map<String, String> variables = new HashMap<>(Map.of(Configuration.variable("https.client.enabled"), "true"));
        variables.put(Configuration.variable("https.client.ca"), text(authority, ""));
        variables.put(Configuration.variable("https.client.cert"), text(certificate, ""));
        variables.put(Configuration.variable("https.client.key"), text(privateKey, ""));
        try {
            return new TlsSettings(Configuration.of(variables), files).outgoingHttp().tls().orElseThrow().context();
        } catch (ConfigurationException wrong) {
            throw new ConfigurationException("cannot load the TLS files from " + key(authority) + ", " + key(certificate) + " and " + key(privateKey) + ": " + wrong.getMessage(), wrong);
        }
    }

    /** Refuses a setting that would change what is stored, or protect it, and has no effect in this release. */
    public void refuse(String name, String reason) throws ConfigurationException {
        String value = text(name, "");
        if (value.isEmpty() || value.equalsIgnoreCase("false")) return;
        throw new ConfigurationException(key(name) + ", set by " + configuration.origin(key(name)) + ", is not supported: " + reason);
    }
}
