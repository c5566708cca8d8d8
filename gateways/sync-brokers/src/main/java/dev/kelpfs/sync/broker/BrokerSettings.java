package dev.kelpfs.sync.broker;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.core.tls.TlsSettings;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The settings common to all brokers: {@code hosts}, {@code tls_enabled}, {@code tls_ca_cert}, {@code tls_client_cert}
 * and {@code tls_client_key}.
 *
 * @param files reads certificates and keys
 */
record BrokerSettings(String section, Configuration configuration, TextFileReader files) {
    private static final String HOST = "(\\[[0-9A-Fa-f:.]+\\]|[A-Za-z0-9._-]+)(:[0-9]{1,5})?";

    String text(String name, String defaultValue) {
        return configuration.text(key(name)).filter(value -> !value.isEmpty()).orElse(defaultValue);
    }

    String required(String name) throws ConfigurationException {
        String text = text(name, "");
        if (text.isEmpty()) throw new ConfigurationException(key(name) + " is missing");
        return text;
    }

    String key(String name) {
        return section + "." + name;
    }

    /** Returns the broker addresses, each with an optional port. */
    List<String> hosts() throws ConfigurationException {
        required("hosts");
        List<String> hosts = configuration.stringList(key("hosts")).stream()
                .map(String::strip)
                .toList();
        if (hosts.stream().allMatch(host -> host.matches(HOST))) return hosts;
        // Omit the value from the message, since it may contain a password.
        throw new ConfigurationException(
                key("hosts") + " must be a list such as broker1:1234,broker2:1234, without a scheme or user");
    }

    /**
     * Returns the TLS context, if TLS is enabled.
     *
     * @throws ConfigurationException if a file is unusable, or is set while TLS is disabled
     */
    Optional<SSLContext> tls() throws ConfigurationException {
        Configuration client = Configuration.empty()
                .with("https.client.ca", text("tls_ca_cert", ""), key("tls_ca_cert"))
                .with("https.client.cert", text("tls_client_cert", ""), key("tls_client_cert"))
                .with("https.client.key", text("tls_client_key", ""), key("tls_client_key"));
        if (!configuration.flag(key("tls_enabled"), false)) {
            if (client.keysInFiles().isEmpty()) return Optional.empty();
            throw new ConfigurationException(
                    section + " has certificates configured, but " + key("tls_enabled") + " is not true");
        }
        client = client.with("https.client.enabled", "true", key("tls_enabled"));
        try {
            return Optional.of(new TlsSettings(client, files)
                    .outgoingHttp()
                    .tls()
                    .orElseThrow()
                    .context());
        } catch (ConfigurationException e) {
            throw new ConfigurationException("cannot load the certificates of " + section + ": " + e.getMessage(), e);
        }
    }
}
