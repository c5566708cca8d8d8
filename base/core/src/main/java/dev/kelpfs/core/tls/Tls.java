package dev.kelpfs.core.tls;

import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.TextFileReader;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The TLS settings of one endpoint: its certificate, trusted CAs and protocol versions. {@link TlsSettings#refresh}
 * reloads the certificate, key and CAs for new connections. Thread-safe.
 */
public final class Tls {
    /**
     * How long a TLS session can be resumed without revalidating certificates, in seconds. Kept short so that a
     * certificate stops working soon after it is no longer trusted.
     */
    public static final int SESSION_SECONDS = 300;

    /**
     * The files from which an endpoint's settings are loaded.
     *
     * @param certificate the certificate file; present if and only if {@code key} is present
     * @param authorities the CA file; if empty, any peer verification uses the JVM's default trust store
     */
    record Origin(
            Optional<ConfiguredFile> certificate, Optional<ConfiguredFile> key, Optional<ConfiguredFile> authorities) {}

    private final Origin origin;
    private final TextFileReader files;
    private final TlsProtocols versions;
    private final Optional<ReloadableCertificate> identity;
    private final Optional<X509ExtendedTrustManager> trust;

    private Tls(
            Origin origin,
            TextFileReader files,
            TlsProtocols versions,
            Optional<ReloadableCertificate> identity,
            Optional<X509ExtendedTrustManager> trust) {
        this.origin = origin;
        this.files = files;
        this.versions = versions;
        this.identity = identity;
        this.trust = trust;
    }

    /** Creates server settings. If CAs are configured, clients must present a certificate issued by one of them. */
    static Tls server(Origin origin, TextFileReader files, TlsProtocols versions, AllowedCommonNames clients)
            throws ConfigurationException {
        Optional<X509ExtendedTrustManager> trust = origin.authorities.isEmpty()
                ? Optional.empty()
                : Optional.of(new ReloadableAuthorities(
                        authorities(origin, files), ReloadableAuthorities.Hosts.NOT_CHECKED, clients));
        return new Tls(origin, files, versions, identity(origin, files).map(ReloadableCertificate::new), trust);
    }

    static Tls client(Origin origin, TextFileReader files, TlsProtocols versions, ReloadableAuthorities.Hosts hosts)
            throws ConfigurationException {
        ReloadableAuthorities trust =
                new ReloadableAuthorities(authorities(origin, files), hosts, AllowedCommonNames.ALL);
        return new Tls(
                origin, files, versions, identity(origin, files).map(ReloadableCertificate::new), Optional.of(trust));
    }

    static Tls clientThatTrustsAll(Origin origin, TextFileReader files, TlsProtocols versions)
            throws ConfigurationException {
        return new Tls(
                origin,
                files,
                versions,
                identity(origin, files).map(ReloadableCertificate::new),
                Optional.of(new TrustAllCertificates()));
    }

    /** Returns the key manager, or empty for a client without a certificate. */
    public Optional<X509ExtendedKeyManager> identity() {
        return identity.map(manager -> manager);
    }

    /** Returns the trust manager that verifies the peer, or empty for a server that accepts all clients. */
    public Optional<X509ExtendedTrustManager> trust() {
        return trust;
    }

    /** Returns the enabled protocol versions, by their JSSE names. */
    public List<String> protocols() {
        return versions.protocols();
    }

    /** Returns the cipher suites in order of preference, or an empty list for the defaults. */
    public List<String> cipherSuites() {
        return versions.cipherSuites();
    }

    /** Returns an SSL context for Java APIs that need one. It does not carry the protocol versions or cipher suites. */
    public SSLContext context() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    identity.map(manager -> new KeyManager[] {manager}).orElse(new KeyManager[0]),
                    trust.map(manager -> new TrustManager[] {manager}).orElse(new TrustManager[0]),
                    null);
            context.getClientSessionContext().setSessionTimeout(SESSION_SECONDS);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not support TLS", e);
        }
    }

    /**
     * Reloads the certificate, key and CA files.
     *
     * @throws ConfigurationException if any file is unusable, in which case nothing is changed
     */
    void refresh() throws ConfigurationException {
        Optional<CertificateAndKey> fresh = identity(origin, files);
        if (trust.isPresent() && trust.get() instanceof ReloadableAuthorities reloadable) {
            reloadable.replaceWith(authorities(origin, files));
        }
        identity.ifPresent(current -> fresh.ifPresent(current::replaceWith));
    }

    private static Optional<CertificateAndKey> identity(Origin origin, TextFileReader files)
            throws ConfigurationException {
        if (origin.certificate.isEmpty() || origin.key.isEmpty()) return Optional.empty();
        ConfiguredFile certificate = origin.certificate.get();
        ConfiguredFile key = origin.key.get();
        List<X509Certificate> chain = certificates(certificate, files);
        String text = key.text(files);
        boolean matches;
        CertificateAndKey identity;
        try {
            identity = new CertificateAndKey(
                    chain, Pem.privateKey(text, chain.get(0).getPublicKey()));
            matches = identity.matches();
        } catch (GeneralSecurityException e) {
            throw key.invalid("contains no usable key for " + certificate + ": " + e.getMessage(), e);
        }
        if (!matches)
            throw key.invalid(
                    "does not match " + certificate + "; the key and certificate must be generated as a pair", null);
        return Optional.of(identity);
    }

    private static X509ExtendedTrustManager authorities(Origin origin, TextFileReader files)
            throws ConfigurationException {
        List<X509Certificate> certificates =
                origin.authorities.isPresent() ? certificates(origin.authorities.get(), files) : List.of();
        try {
            return ReloadableAuthorities.authorities(certificates);
        } catch (GeneralSecurityException e) {
            throw new ConfigurationException("cannot use the CA certificates: " + e.getMessage(), e);
        }
    }

    private static List<X509Certificate> certificates(ConfiguredFile file, TextFileReader files)
            throws ConfigurationException {
        try {
            return Pem.certificates(file.text(files));
        } catch (GeneralSecurityException e) {
            throw file.invalid("cannot be used: " + e.getMessage(), e);
        }
    }
}
