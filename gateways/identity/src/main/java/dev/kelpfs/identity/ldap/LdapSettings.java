package dev.kelpfs.identity.ldap;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPURL;
import dev.kelpfs.core.config.CommaList;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.core.config.TextFileReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The {@code [ldap]} section of {@code security.toml}. Immutable. Source: docs/ldap.md, Settings. */
final class LdapSettings {

    private static final String GRANTS = "ldap.grant.";

    final List<LDAPURL> servers = new ArrayList<>();
    final boolean startsTls;
    /** The DN of the account that searches; empty to search anonymously. */
    final String bindDn;

    final String userBase;
    final String userFilter;
    final String usernameAttribute;
    /** The base of the group search; empty to rely on the user's {@code memberOf} attribute. */
    final String groupBase;

    final String groupFilter;
    final List<Grant> grants = new ArrayList<>();
    private final String authoritiesFile;
    private final String bindPassword;
    private final String bindPasswordFile;
    private final TextFileReader files;

    /** Gives policies to a user, or to the members of a group. */
    record Grant(DN dn, List<String> policies) {}

    LdapSettings(Configuration configuration, TextFileReader files) throws ConfigurationException {
        this.files = files;
        for (String url : CommaList.split(configuration.text("ldap.url", ""))) servers.add(server(url));
        startsTls = configuration.flag("ldap.start_tls", true);
        authoritiesFile = configuration.text("ldap.ca", "");
        bindDn = configuration.text("ldap.bind_dn", "");
        bindPassword = configuration.text("ldap.bind_password", "");
        bindPasswordFile = configuration.text("ldap.bind_password_file", "");
        if (!bindDn.isEmpty() && bindPassword.isEmpty() == bindPasswordFile.isEmpty()) {
            throw new ConfigurationException(
                    "ldap.bind_dn requires exactly one of ldap.bind_password and ldap.bind_password_file");
        }
        userBase = dn(configuration, "ldap.user_base_dn").toString();
        userFilter = filter(configuration, "ldap.user_filter", "(uid=%s)");
        usernameAttribute = text(configuration, "ldap.username_attribute", "uid");
        groupBase = configuration.text("ldap.group_base_dn", "").isEmpty()
                ? ""
                : dn(configuration, "ldap.group_base_dn").toString();
        groupFilter = filter(configuration, "ldap.group_filter", "(|(member=%d)(uniqueMember=%d)(memberUid=%s))");
        List<String> sections = configuration.keysInFiles().stream()
                .filter(key -> key.startsWith(GRANTS))
                .map(key -> key.substring(0, key.lastIndexOf('.')))
                .distinct()
                .sorted()
                .toList();
        for (String section : sections) {
            List<String> policies = configuration.stringList(section + ".policies");
            if (policies.isEmpty()) throw new ConfigurationException(section + ".policies must name a policy");
            grants.add(new Grant(dn(configuration, section + ".dn"), policies));
        }
        if (grants.isEmpty())
            throw new ConfigurationException("[ldap] requires an [ldap.grant.NAME] section with a dn and its policies");
    }

    String bindPassword() throws IOException {
        return bindPasswordFile.isEmpty()
                ? bindPassword
                : read("ldap.bind_password_file", bindPasswordFile).strip();
    }

    /** Returns the trusted CA certificates in PEM format, or empty to trust those of the JVM. */
    Optional<String> authorities() throws IOException {
        return authoritiesFile.isEmpty() ? Optional.empty() : Optional.of(read("ldap.ca", authoritiesFile));
    }

    private String read(String key, String file) throws IOException {
        return files.read(LocalPath.of(file))
                .orElseThrow(() -> new IOException(key + ": file " + file + " does not exist"));
    }

    /** Fills in a filter, in which {@code %s} stands for the user name and {@code %d} for the user's DN. */
    static Filter filter(String template, String username, String dn) throws LDAPException {
        // A single pass, so that a placeholder in a value is not replaced in turn.
        StringBuilder filter = new StringBuilder();
        for (String part : template.splitWithDelimiters("%[sd]", -1)) {
            filter.append(
                    switch (part) {
                        case "%s" -> Filter.encodeValue(username);
                        case "%d" -> Filter.encodeValue(dn);
                        default -> part;
                    });
        }
        return Filter.create(filter.toString());
    }

    private static String filter(Configuration configuration, String key, String defaultFilter)
            throws ConfigurationException {
        String template = text(configuration, key, defaultFilter);
        String problem = key + " must be a filter such as " + defaultFilter + ", got " + template;
        try {
            // A filter without a placeholder would find the same entries for every user.
            if (filter(template, "a", "cn=a").equals(filter(template, "b", "cn=b")))
                throw new ConfigurationException(problem);
            return template;
        } catch (LDAPException e) {
            throw new ConfigurationException(problem);
        }
    }

    private static String text(Configuration configuration, String key, String defaultText) {
        return configuration.text(key).filter(text -> !text.isEmpty()).orElse(defaultText);
    }

    private static LDAPURL server(String url) throws ConfigurationException {
        String problem = "ldap.url must be a URL such as ldaps://ldap.example.com, got " + url;
        if (!url.matches("ldaps?://[^/:][^/]*/?")) throw new ConfigurationException(problem);
        try {
            return new LDAPURL(url);
        } catch (LDAPException e) {
            throw new ConfigurationException(problem);
        }
    }

    private static DN dn(Configuration configuration, String key) throws ConfigurationException {
        String text = configuration.text(key, "");
        String problem = key + " must be a DN such as ou=people,dc=example,dc=com, got \"" + text + "\"";
        if (text.isBlank()) throw new ConfigurationException(problem);
        try {
            return new DN(text);
        } catch (LDAPException e) {
            throw new ConfigurationException(problem);
        }
    }
}
