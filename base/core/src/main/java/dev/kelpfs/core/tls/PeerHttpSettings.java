package dev.kelpfs.core.tls;

import java.net.http.HttpClient;
import java.util.Optional;
import javax.net.ssl.SSLParameters;

/**
 * Settings for HTTP requests to other servers in the cluster, and the scheme of URLs returned to clients: either all
 * plaintext or all TLS. Immutable.
 */
public final class PeerHttpSettings {
    /** Plaintext HTTP. */
    public static final PeerHttpSettings PLAIN = new PeerHttpSettings(Optional.empty());

    private final Optional<Tls> tls;

    private PeerHttpSettings(Optional<Tls> tls) {
        this.tls = tls;
    }

    static PeerHttpSettings over(Tls tls) {
        return new PeerHttpSettings(Optional.of(tls));
    }

    /** Returns the TLS settings, or empty for plaintext. */
    public Optional<Tls> tls() {
        return tls;
    }

    /** Returns {@code http://} or {@code https://}. */
    public String scheme() {
        return tls.isPresent() ? "https://" : "http://";
    }

    /** Returns a JDK HTTP client builder configured with these settings and HTTP/1.1. */
    public HttpClient.Builder client() {
        HttpClient.Builder client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        if (tls.isEmpty()) return client.sslContext(NoTls.context());
        SSLParameters parameters = new SSLParameters();
        parameters.setProtocols(tls.get().protocols().toArray(new String[0]));
        if (!tls.get().cipherSuites().isEmpty())
            parameters.setCipherSuites(tls.get().cipherSuites().toArray(new String[0]));
        return client.sslContext(tls.get().context()).sslParameters(parameters);
    }
}
