package dev.kelpfs.console;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.KnownKey;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.identity.provider.AuthorizationCodeFlow.Client;
import dev.kelpfs.identity.provider.AuthorizationCodeFlow.Secret;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An identity provider that users can log in with.
 *
 * @param name the configuration section name, used in URLs
 * @param title display name
 * @param role ARN of the role that users assume; empty if their tokens carry policy names
 * @param console public URL of the console, with a trailing slash; empty to derive it from the request
 */
public record ProviderLogin(String name, String title, Client client, String role, Optional<URI> console) {
    /** The configuration keys in {@code security.toml}. */
    public static final List<KnownKey> KEYS = KnownKey.read(
            "console.login.*",
            "title",
            "issuer",
            "client_id",
            "client_secret",
            "client_secret_file",
            "role",
            "scopes",
            "url");

    private static final String SECTIONS = "console.login.";
    private static final String ISSUER = ".issuer";

    /**
     * Reads all configured providers.
     *
     * @param files reads the secret files that they refer to
     * @throws ConfigurationException if a provider is incomplete; the message says what is missing
     */
    public static List<ProviderLogin> all(Configuration configuration, TextFileReader files)
            throws ConfigurationException {
        List<ProviderLogin> found = new ArrayList<>();
        for (String key : configuration.keysInFiles().stream().sorted().toList()) {
            if (!key.startsWith(SECTIONS) || !key.endsWith(ISSUER)) continue;
            String name = key.substring(SECTIONS.length(), key.length() - ISSUER.length());
            // The sample configuration has a section with no issuer.
            if (configuration.text(key, "").isEmpty()) continue;
            ProviderLogin next = read(configuration, name, files);
            if (found.stream().anyMatch(each -> each.title.equals(next.title))) {
                throw new ConfigurationException(
                        "two [console.login.…] sections have the title \"" + next.title + "\"; titles must be unique");
            }
            found.add(next);
        }
        return found;
    }

    private static ProviderLogin read(Configuration configuration, String name, TextFileReader files)
            throws ConfigurationException {
        String section = SECTIONS + name + ".";
        if (!name.matches("[A-Za-z0-9_-]+")) {
            throw new ConfigurationException(
                    "[console.login.…] section names may contain only letters, digits, _ and -, got " + name);
        }
        String issuer = configuration.text(section + "issuer", "");
        if (!issuer.matches("https?://[A-Za-z0-9][\\x21-\\x7e&&[^?%]]*")) {
            throw new ConfigurationException(
                    section + "issuer must be the issuer URL that appears in the provider's tokens, e.g."
                            + " https://id.example.com/realms/staff, got \"" + issuer + "\"");
        }
        String id = configuration.text(section + "client_id", "");
        if (id.isEmpty())
            throw new ConfigurationException(
                    section + "client_id is missing; set it to the console's client ID at " + issuer);
        String role = configuration.text(section + "role", "");
        if (!role.isEmpty() && !role.matches("arn:aws:iam::[0-9]*:role/.+")) {
            throw new ConfigurationException(section
                    + "role must be a role ARN such as arn:aws:iam::000000000000:role/console, got \"" + role + "\"");
        }
        String scopes = configuration.text(section + "scopes", "");
        String title = configuration.text(section + "title", "");
        return new ProviderLogin(
                name,
                title.isEmpty() ? name : title,
                new Client(
                        issuer,
                        id,
                        secret(configuration, section, files),
                        scopes.isEmpty() ? "openid profile email" : scopes),
                role,
                console(configuration, section));
    }

    private static Secret secret(Configuration configuration, String section, TextFileReader files)
            throws ConfigurationException {
        String text = configuration.text(section + "client_secret", "");
        String file = configuration.text(section + "client_secret_file", "");
        if (!text.isEmpty() && !file.isEmpty()) {
            throw new ConfigurationException(
                    "set only one of " + section + "client_secret and " + section + "client_secret_file");
        }
        return file.isEmpty()
                ? () -> text
                : () -> files.read(LocalPath.of(file))
                        .map(String::strip)
                        .orElseThrow(() ->
                                new IOException(section + "client_secret_file: file " + file + " does not exist"));
    }

    private static Optional<URI> console(Configuration configuration, String section) throws ConfigurationException {
        String url = configuration.text(section + "url", "");
        if (url.isEmpty()) return Optional.empty();
        if (url.matches("https?://[A-Za-z0-9.:\\[\\]-]+(/[A-Za-z0-9._~-]+)*/?")) {
            return Optional.of(URI.create(url.replaceFirst("/?$", "/")));
        }
        throw new ConfigurationException(section
                + "url must be the public URL of the console, e.g. https://console.example.com/, got \"" + url + "\"");
    }
}
