package dev.kelpfs.identity.ldap;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.KnownKey;
import dev.kelpfs.core.config.TextFileReader;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the {@code [ldap]} section of {@code security.toml}. The LDAP library is loaded only if there is one. */
public final class LdapSection {
    /** The configuration keys in {@code security.toml}. */
    public static final List<KnownKey> KEYS = Stream.of(
                    KnownKey.read("ldap", "url", "start_tls", "ca", "bind_dn", "bind_password", "bind_password_file"),
                    KnownKey.read("ldap", "user_base_dn", "user_filter", "username_attribute"),
                    KnownKey.read("ldap", "group_base_dn", "group_filter"),
                    KnownKey.read("ldap.grant.*", "dn", "policies"))
            .flatMap(List::stream)
            .toList();

    private LdapSection() {}

    /**
     * Returns the configured directory, or empty if {@code ldap.url} is not set. Does not connect.
     *
     * @param files reads the password and CA files, on every login
     * @throws ConfigurationException if a setting is missing or invalid; the message names it
     */
    public static Optional<LdapDirectory> read(Configuration configuration, TextFileReader files)
            throws ConfigurationException {
        return configuration.text("ldap.url", "").isBlank()
                ? Optional.empty()
                : Optional.of(new LdapDirectory(new LdapSettings(configuration, files)));
    }
}
