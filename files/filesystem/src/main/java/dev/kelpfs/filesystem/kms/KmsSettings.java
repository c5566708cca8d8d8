package dev.kelpfs.filesystem.kms;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.KnownKey;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.core.tls.PeerHttpSettings;
import dev.kelpfs.core.tls.TlsSettings;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The KMS endpoint and the credentials that this gateway uses for it.
 *
 * <p>Source: docs/protocol/s3.md, KMS keys.
 *
 * @param address the KMS URL, such as {@code https://bao.example.com:8200}
 * @param mount the mount path of the transit engine
 * @param defaultKey the key for clients that specify none; empty to require one
 * @param timeout how long a request waits for the KMS
 */
public record KmsSettings(
        URI address,
        String mount,
        String defaultKey,
        Credentials credentials,
        Connections connections,
        Duration timeout) {
    /** The KMS configuration keys in {@code security.toml}. */
    public static final List<KnownKey> KEYS = Stream.of(
                    KnownKey.read("kms", "default_provider"),
                    KnownKey.read(
                            "kms.providers.*",
                            "type",
                            "address",
                            "transit_path",
                            "default_key",
                            "token",
                            "token_file",
                            "role_id",
                            "secret_id",
                            "secret_id_file",
                            "ca_cert",
                            "client_cert",
                            "client_key",
                            "tls_skip_verify",
                            "request_timeout"),
                    KnownKey.ignored(Set.of("s3"), "kms.providers.*", "cache_enabled", "cache_ttl", "max_cache_size"),
                    KnownKey.rejected(Set.of("s3"), "kms.buckets.*", "provider"))
            .flatMap(List::stream)
            .toList();

    private static final String PROVIDERS = "kms.providers.";
    private static final String TYPE = ".type";
    /** Provider type for keys derived from the server key. */
    private static final String SERVER = "server";

    private static final Set<String> TRANSIT = Set.of("transit", "openbao", "vault");
    private static final int MAX_TIMEOUT_SECONDS = 60;

    /** Reads a secret from a file that may be rotated at any time. */
    @FunctionalInterface
    public interface Secret {
        String read() throws IOException;
    }

    /**
     * Credentials for the KMS.
     *
     * @param role the ID of the AppRole that the secret belongs to; empty if the secret is a token
     */
    public record Credentials(String role, Secret secret) {}

    /**
     * Connection settings for the KMS.
     *
     * @param files the certificate files, which can be reloaded
     */
    public record Connections(PeerHttpSettings http, TlsSettings files) {}

    /**
     * Reads the settings; returns empty if no KMS is configured.
     *
     * @param files reads the secrets and certificates that the settings refer to
     * @throws ConfigurationException if the settings are incomplete or the provider type is unsupported
     */
    public static Optional<KmsSettings> of(Configuration configuration, TextFileReader files)
            throws ConfigurationException {
        String name = provider(configuration);
        if (name.isEmpty() || name.equals(SERVER)) return Optional.empty();
        String section = PROVIDERS + name + ".";
        String type = configuration.text(section + "type", "");
        if (type.equals(SERVER)) return Optional.empty();
        if (!TRANSIT.contains(type)) {
            throw new ConfigurationException(
                    section + "type must be openbao, vault or server, got \"" + type + "\" from "
                            + configuration.origin(section + "type") + "; other KMS providers are not supported yet");
        }
        URI address = address(configuration, section);
        String mount = configuration.text(section + "transit_path", "transit").replaceAll("^/+|/+$", "");
        if (!mount.matches("[A-Za-z0-9_-][A-Za-z0-9_.-]*(/[A-Za-z0-9_-][A-Za-z0-9_.-]*)*")) {
            throw new ConfigurationException(
                    section + "transit_path must be a mount path such as transit, got \"" + mount + "\"");
        }
        String key = configuration.text(section + "default_key", "");
        if (!key.isEmpty() && KeyNames.of(key).isEmpty()) {
            throw new ConfigurationException(section + "default_key must be a key name, got \"" + key + "\"");
        }
        long seconds = configuration.integer(section + "request_timeout", 5);
        if (seconds < 1 || seconds > MAX_TIMEOUT_SECONDS) {
            throw new ConfigurationException(
                    section + "request_timeout must be from 1 to " + MAX_TIMEOUT_SECONDS + " seconds, got " + seconds);
        }
        return Optional.of(new KmsSettings(
                address,
                mount,
                key,
                credentials(configuration, section, files),
                connections(configuration, section, address, files),
                Duration.ofSeconds(seconds)));
    }

    /** Returns the name of the active provider section, or an empty string if there is none. */
    private static String provider(Configuration configuration) throws ConfigurationException {
        String chosen = configuration.text("kms.default_provider", "");
        if (!chosen.isEmpty()) return chosen;
        Set<String> all = configuration.keysInFiles().stream()
                .filter(key -> key.startsWith(PROVIDERS) && key.endsWith(TYPE))
                .map(key -> key.substring(PROVIDERS.length(), key.length() - TYPE.length()))
                // Skip providers without an address, such as the placeholder in the sample configuration.
                .filter(name -> !TRANSIT.contains(configuration.text(PROVIDERS + name + TYPE, ""))
                        || !configuration
                                .text(PROVIDERS + name + ".address", "")
                                .isEmpty())
                .collect(Collectors.toSet());
        if (all.size() < 2) return String.join("", all);
        throw new ConfigurationException("kms.default_provider must name one of " + String.join(", ", all));
    }

    private static URI address(Configuration configuration, String section) throws ConfigurationException {
        String text = configuration.text(section + "address", "");
        try {
            URI address = new URI(text);
            boolean isValid = Set.of("http", "https").contains(String.valueOf(address.getScheme()))
                    && address.getHost() != null
                    && address.getRawQuery() == null
                    && address.getRawFragment() == null;
            if (isValid) return new URI(text.replaceAll("/+$", ""));
        } catch (URISyntaxException e) {
            // Reported below.
        }
        throw new ConfigurationException(
                section + "address must be a URL such as https://bao.example.com:8200, got \"" + text + "\"");
    }

    private static Credentials credentials(Configuration configuration, String section, TextFileReader files)
            throws ConfigurationException {
        String role = configuration.text(section + "role_id", "");
        String setting = section + (role.isEmpty() ? "token" : "secret_id");
        String file = configuration.text(setting + "_file", "");
        String text = configuration.text(setting, "");
        if (file.isEmpty() == text.isEmpty()) {
            throw new ConfigurationException("to authenticate to " + section + "address, set exactly one of " + setting
                    + "_file and " + setting + (role.isEmpty() ? ", or use role_id with secret_id" : ""));
        }
        Secret secret = file.isEmpty()
                ? () -> text
                : () -> files.read(LocalPath.of(file))
                        .map(String::strip)
                        .orElseThrow(
                                () -> new IOException(setting + "_file refers to " + file + ", which does not exist"));
        return new Credentials(role, secret);
    }

    private static Connections connections(
            Configuration configuration, String section, URI address, TextFileReader files)
            throws ConfigurationException {
        Configuration settings = Configuration.empty();
        Map<String, String> names = Map.of(
                "ca", "ca_cert", "cert", "client_cert", "key", "client_key", "insecure_skip_verify", "tls_skip_verify");
        for (Map.Entry<String, String> each : names.entrySet()) {
            String key = section + each.getValue();
            settings = settings.with("https.client." + each.getKey(), configuration.text(key, ""), key);
        }
        boolean isSecure = address.getScheme().equals("https");
        if (!isSecure && !settings.keysInFiles().isEmpty()) {
            throw new ConfigurationException(
                    section + "address starts with http://, but TLS settings are present; use https://");
        }
        settings = settings.with("https.client.enabled", Boolean.toString(isSecure), section + "address");
        for (String key : List.of("tls.min_version", "tls.max_version", "tls.cipher_suites")) {
            settings = settings.with(key, configuration.text(key, ""), configuration.origin(key));
        }
        TlsSettings tls = new TlsSettings(settings, files);
        return new Connections(tls.outgoingHttp(), tls);
    }

    /** Omits the credentials to keep them out of logs. */
    @Override
    public String toString() {
        return "KmsSettings[" + address + "/v1/" + mount + "]";
    }
}
