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
 * TLS settings of one end of connections: its certificate, the authorities it trusts, and the protocol versions. Safe
 * for all threads. {@link TlsSettings#refresh} reads certificate, key and authorities again, for new connections.
 */
public final class Tls {
    /**
     * How long a TLS session can be resumed without checking certificates again, in seconds. Short, so that a
     * certificate that is no longer trusted stops working soon.
     */
    public static final int SESSION_SECONDS = 300;

    /**
     * The files that the settings of one end come from.
     *
     * @param certificate and {@code key}: both or none
     * @param authorities empty for the default ones of Java, if the other end is checked at all
     */
    record Origin(Optional<ConfiguredFile> certificate, Optional<ConfiguredFile> key, Optional<ConfiguredFile> authorities) {}

    private final Origin origin;
    private final TextFileReader files;
    private final TlsProtocols versions;
    private final Optional<ReloadableCertificate> identity;
    private final Optional<X509ExtendedTrustManager> trust;

    private Tls(
            Origin origin, TextFileReader files, TlsProtocols versions, Optional<ReloadableCertificate> identity,
            Optional<X509ExtendedTrustManager> trust) {
        this.origin = origin;
        this.files = files;
        this.versions = versions;
        this.identity = identity;
        this.trust = trust;
    }

    /** Settings of a server; with authorities, it accepts only clients with a certificate of one of them. */
    static Tls server(Origin origin, TextFileReader files, TlsProtocols versions, AllowedCommonNames clients)
            throws ConfigurationException {
        Optional<X509ExtendedTrustManager> trust = origin.authorities.isEmpty() ? Optional.empty()
                : Optional.of(new ReloadableAuthorities(authorities(origin, files), ReloadableAuthorities.Hosts.NOT_CHECKED, clients));
        return new Tls(origin, files, versions, identity(origin, files).map(ReloadableCertificate::new), trust);
    }

    static Tls client(Origin origin, TextFileReader files, TlsProtocols versions,
            ReloadableAuthorities.Hosts hosts) throws ConfigurationException {
        ReloadableAuthorities trust = new ReloadableAuthorities(authorities(origin, files), hosts, AllowedCommonNames.ALL);
        return new Tls(origin, files, versions, identity(origin, files).map(ReloadableCertificate::new), Optional.of(trust));
    }

    static Tls clientThatTrustsAll(Origin origin, TextFileReader files, TlsProtocols versions) throws ConfigurationException {
        return new Tls(
                origin, files, versions, identity(origin, files).map(ReloadableCertificate::new), Optional.of(new TrustAllCertificates()));
    }

    /** Presents the certificate; empty for a client without one. */
    public Optional<X509ExtendedKeyManager> identity() {
        return identity.map(known -> known);
    }

    /** Checks the certificate of the other side; empty for a server that accepts all clients. */
    public Optional<X509ExtendedTrustManager> trust() {
        return trust;
    }

    /** Protocol versions, by their names in Java. */
    public List<String> protocols() {
        return versions.protocols();
    }

    /** Cipher suites in the order of preference; empty for the default ones. */
    public List<String> cipherSuites() {
        return versions.cipherSuites();
    }

    /** The context for parts of Java that need one; it does not include the protocol versions and cipher suites. */
    public SSLContext context() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    identity.map(known -> new KeyManager[] {known}).orElse(new KeyManager[0]),
                    trust.map(known -> new TrustManager[] {known}).orElse(new TrustManager[0]), null);
            context.getClientSessionContext().setSessionTimeout(SESSION_SECONDS);
            return context;
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java runtime does not support TLS", missing);
        }
    }

    /** Reads the files again. @throws ConfigurationException if one cannot be used; nothing is changed then */
    void refresh() throws ConfigurationException {
        Optional<CertificateAndKey> fresh = identity(origin, files);
        if (trust.isPresent() && trust.get() instanceof ReloadableAuthorities reloadable) {
            reloadable.replaceBy(authorities(origin, files));
        }
        identity.ifPresent(shown -> fresh.ifPresent(shown::replaceBy));
    }

    private static Optional<CertificateAndKey> identity(Origin origin, TextFileReader files) throws ConfigurationException {
        if (origin.certificate.isEmpty() || origin.key.isEmpty()) return Optional.empty();
        ConfiguredFile certificate = origin.certificate.get();
        ConfiguredFile key = origin.key.get();
        List<X509Certificate> chain = certificates(certificate, files);
        String text = key.text(files);
        boolean fits;
        CertificateAndKey identity;
        try {
            identity = new CertificateAndKey(chain, Pem.privateKey(text, chain.get(0).getPublicKey()));
            fits = identity.matches();
        } catch (GeneralSecurityException unusable) {
            throw key.invalid("contains no usable key for " + certificate + ": " + unusable.getMessage(), unusable);
        }
        if (!fits) throw key.invalid("does not match " + certificate + "; the key and certificate must be generated as a pair", null);
        return Optional.of(identity);
    }

    private static X509ExtendedTrustManager authorities(Origin origin, TextFileReader files) throws ConfigurationException {
        List<X509Certificate> certificates =
                origin.authorities.isPresent() ? certificates(origin.authorities.get(), files) : List.of();
        try {
            return ReloadableAuthorities.authorities(certificates);
        } catch (GeneralSecurityException unusable) {
            throw new ConfigurationException("cannot use the CA certificates: " + unusable.getMessage(), unusable);
        }
    }

    private static List<X509Certificate> certificates(ConfiguredFile file, TextFileReader files) throws ConfigurationException {
        try {
            return Pem.certificates(file.text(files));
        } catch (GeneralSecurityException unusable) {
            throw file.invalid("cannot be used: " + unusable.getMessage(), unusable);
        }
    }
}
