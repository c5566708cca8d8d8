package dev.kelpfs.core.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** A trust manager with a replaceable set of CAs that also verifies host names or client common names. Thread-safe. */
final class ReloadableAuthorities extends X509ExtendedTrustManager {
    /** Host name verification mode for server certificates. */
    enum Hosts {
        /** The certificate must match the host name of the connection. */
        CHECKED,
        /** Any certificate issued by a trusted CA is accepted. */
        NOT_CHECKED
    }

    private final Hosts hosts;
    private final AllowedCommonNames clients;
    private volatile X509ExtendedTrustManager authorities;

    ReloadableAuthorities(X509ExtendedTrustManager authorities, Hosts hosts, AllowedCommonNames clients) {
        this.authorities = authorities;
        this.hosts = hosts;
        this.clients = clients;
    }

    /** Replaces the trusted CAs for subsequent handshakes. */
    void replaceWith(X509ExtendedTrustManager changed) {
        authorities = changed;
    }

    /**
     * Creates a trust manager.
     *
     * @param certificates the CA certificates, or empty for the JVM's default trust store
     */
    static X509ExtendedTrustManager authorities(List<X509Certificate> certificates) throws GeneralSecurityException {
        KeyStore store = null;
        if (!certificates.isEmpty()) {
            store = KeyStore.getInstance("PKCS12");
            try {
                store.load(null, null);
            } catch (IOException e) {
                throw new IllegalStateException("cannot initialize an empty key store", e);
            }
            for (int i = 0; i < certificates.size(); i++) store.setCertificateEntry("ca" + i, certificates.get(i));
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        for (TrustManager candidate : factory.getTrustManagers()) {
            if (candidate instanceof X509ExtendedTrustManager manager) return manager;
        }
        throw new GeneralSecurityException("this Java runtime has no X.509 trust manager");
    }

    private void checkClient(X509Certificate[] chain, String keyType) throws CertificateException {
        authorities.checkClientTrusted(chain, keyType);
        if (clients.allows(chain[0])) return;
        String name = AllowedCommonNames.commonName(chain[0]).orElse("none");
        // The logger is created lazily, because client applications may have no logging configured.
        LoggerFactory.getLogger(ReloadableAuthorities.class)
                .warn(
                        "client rejected: common name {} is not allowed by allowed_commonNames or"
                                + " allowed_wildcard_domain",
                        name);
        throw new CertificateException("common name " + name + " is not allowed");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String keyType) throws CertificateException {
        checkClient(chain, keyType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String keyType, @Nullable Socket socket)
            throws CertificateException {
        checkClient(chain, keyType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String keyType, @Nullable SSLEngine engine)
            throws CertificateException {
        checkClient(chain, keyType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String keyType) throws CertificateException {
        if (hosts == Hosts.CHECKED)
            throw new CertificateException("cannot verify the server certificate: the target host name is unknown");
        authorities.checkServerTrusted(chain, keyType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String keyType, @Nullable Socket socket)
            throws CertificateException {
        if (hosts == Hosts.CHECKED) authorities.checkServerTrusted(chain, keyType, socket);
        else authorities.checkServerTrusted(chain, keyType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String keyType, @Nullable SSLEngine engine)
            throws CertificateException {
        if (hosts == Hosts.CHECKED) authorities.checkServerTrusted(chain, keyType, engine);
        else authorities.checkServerTrusted(chain, keyType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.getAcceptedIssuers();
    }
}
