package dev.kelpfs.identity.ldap;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.ExtendedResult;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPConnectionOptions;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPURL;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchResultEntry;
import com.unboundid.ldap.sdk.SearchScope;
import com.unboundid.ldap.sdk.extensions.StartTLSExtendedRequest;
import com.unboundid.util.ssl.HostNameSSLSocketVerifier;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Checks passwords against a directory: finds the user's entry and groups, and then binds as the user. Every login uses
 * a new connection to the first server that responds. Thread-safe.
 *
 * <p>Source: RFC 4513, section 5.1; docs/ldap.md.
 */
public final class LdapDirectory {
    /** The provider of directory users' sessions, and the prefix of their names in ARNs and ACLs. */
    public static final String PROVIDER = "ldap";

    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int MAX_CONCURRENT_LOGINS = 64;
    private static final String MEMBER_OF = "memberOf";
    /** The results with which servers reject a wrong password, or a locked or disabled account. */
    private static final Set<ResultCode> REJECTIONS = Set.of(
            ResultCode.INVALID_CREDENTIALS,
            ResultCode.INAPPROPRIATE_AUTHENTICATION,
            ResultCode.CONSTRAINT_VIOLATION,
            ResultCode.UNWILLING_TO_PERFORM);

    private final LdapSettings settings;
    private final Semaphore logins = new Semaphore(MAX_CONCURRENT_LOGINS);

    /**
     * An authenticated user.
     *
     * @param dn the DN of the user's entry, normalized
     * @param name the user name as the directory spells it, which may differ from what was typed
     * @param policies the names of the policies granted to the user and its groups
     */
    public record User(String dn, String name, List<String> policies) {}

    LdapDirectory(LdapSettings settings) {
        this.settings = settings;
    }

    /**
     * Returns the user, or empty if the name or the password is wrong. Blocks.
     *
     * @throws IOException if no server can decide; the message is for operators
     */
    public Optional<User> authenticate(String username, String password) throws IOException {
        // Servers treat a bind without a password as anonymous, and report success.
        if (username.isBlank() || password.isEmpty()) return Optional.empty();
        if (!logins.tryAcquire()) throw new IOException(MAX_CONCURRENT_LOGINS + " logins are already in progress");
        try {
            List<String> failures = new ArrayList<>();
            for (LDAPURL server : settings.servers) {
                try (LDAPConnection connection = connect(server)) {
                    return authenticate(connection, username, password);
                } catch (LDAPException | GeneralSecurityException e) {
                    failures.add(server + ": " + e.getMessage());
                }
            }
            throw new IOException(String.join("; ", failures));
        } finally {
            logins.release();
        }
    }

    private Optional<User> authenticate(LDAPConnection connection, String username, String password)
            throws LDAPException, IOException {
        if (!settings.bindDn.isEmpty()) {
            try {
                connection.bind(settings.bindDn, settings.bindPassword());
            } catch (LDAPException e) {
                throw new LDAPException(e.getResultCode(), "bind as ldap.bind_dn failed: " + e.getMessage(), e);
            }
        }
        List<SearchResultEntry> found = connection
                .search(
                        settings.userBase,
                        SearchScope.SUB,
                        LdapSettings.filter(settings.userFilter, username, ""),
                        settings.usernameAttribute,
                        MEMBER_OF)
                .getSearchEntries();
        if (found.isEmpty()) return Optional.empty();
        if (found.size() > 1) throw new IOException("ldap.user_filter matches " + found.size() + " entries");
        SearchResultEntry entry = found.getFirst();
        // Directories ignore case and spaces, so the typed name must not reach policies.
        String name = entry.getAttributeValue(settings.usernameAttribute);
        if (name == null) {
            throw new IOException(
                    entry.getDN() + " has no " + settings.usernameAttribute + " (ldap.username_attribute)");
        }
        Set<DN> memberships = memberships(connection, entry, name);
        try {
            connection.bind(entry.getDN(), password);
        } catch (LDAPException e) {
            if (REJECTIONS.contains(e.getResultCode())) return Optional.empty();
            throw e;
        }
        List<String> policies = settings.grants.stream()
                .filter(grant -> memberships.contains(grant.dn()))
                .flatMap(grant -> grant.policies().stream())
                .distinct()
                .toList();
        return Optional.of(new User(entry.getParsedDN().toNormalizedString(), name, policies));
    }

    /** Returns the DNs of a user and its groups. */
    private Set<DN> memberships(LDAPConnection connection, SearchResultEntry user, String name) throws LDAPException {
        Set<DN> all = new HashSet<>(Set.of(user.getParsedDN()));
        if (settings.groupBase.isEmpty()) {
            if (user.hasAttribute(MEMBER_OF))
                for (String group : user.getAttributeValues(MEMBER_OF)) all.add(new DN(group));
            return all;
        }
        SearchRequest groups = new SearchRequest(
                settings.groupBase,
                SearchScope.SUB,
                LdapSettings.filter(settings.groupFilter, name, user.getDN()),
                SearchRequest.NO_ATTRIBUTES);
        for (SearchResultEntry group : connection.search(groups).getSearchEntries()) all.add(group.getParsedDN());
        return all;
    }

    private LDAPConnection connect(LDAPURL server) throws LDAPException, GeneralSecurityException, IOException {
        LDAPConnectionOptions options = new LDAPConnectionOptions();
        options.setConnectTimeoutMillis(TIMEOUT_MILLIS);
        options.setResponseTimeoutMillis(TIMEOUT_MILLIS);
        options.setUseSynchronousMode(true);
        options.setSSLSocketVerifier(new HostNameSSLSocketVerifier(true));
        if (server.getScheme().equals("ldaps"))
            return new LDAPConnection(tls().getSocketFactory(), options, server.getHost(), server.getPort());
        if (!settings.startsTls) return new LDAPConnection(options, server.getHost(), server.getPort());
        StartTLSExtendedRequest upgrade = new StartTLSExtendedRequest(tls());
        LDAPConnection connection = new LDAPConnection(options, server.getHost(), server.getPort());
        try {
            ExtendedResult result = connection.processExtendedOperation(upgrade);
            if (!result.getResultCode().equals(ResultCode.SUCCESS)) throw new LDAPException(result);
            return connection;
        } catch (LDAPException e) {
            connection.close();
            throw new LDAPException(e.getResultCode(), "StartTLS (ldap.start_tls) failed: " + e.getMessage(), e);
        }
    }

    private SSLContext tls() throws GeneralSecurityException, IOException {
        Optional<String> authorities = settings.authorities();
        if (authorities.isEmpty()) return SSLContext.getDefault();
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        for (Certificate each : CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(authorities.get().getBytes(StandardCharsets.UTF_8))))
            trusted.setCertificateEntry("ca-" + trusted.size(), each);
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
