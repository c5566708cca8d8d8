package dev.kelpfs.core.tls;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.token.ClusterKey;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Client credentials for a secured cluster: TLS settings, and the key that authenticates gRPC calls.
 *
 * @param http settings for HTTP to volume servers
 * @param grpc TLS for gRPC to all servers; empty for plaintext
 * @param key signs gRPC calls; if it is empty, calls carry no token
 */
public record ClientTls(PeerHttpSettings http, Optional<Tls> grpc, ClusterKey key) {
    /** Plaintext everywhere, with no key. */
    public static final ClientTls NONE = new ClientTls(PeerHttpSettings.PLAIN, Optional.empty(), new ClusterKey(""));

    /**
     * Returns a copy with a signing key, for clusters whose {@code security.toml} sets JWT keys.
     *
     * @param text the first of {@code jwt.signing.key}, {@code jwt.filer_signing.key}, {@code jwt.signing.read.key} and
     *     {@code jwt.filer_signing.read.key} that is set
     */
    public ClientTls withKey(String text) {
        return new ClientTls(http, grpc, new ClusterKey(text));
    }

    /**
     * Creates settings that use one certificate for both HTTPS and gRPC, for applications without configuration files.
     * All arguments are PEM text.
     *
     * @param authority the certificate of the CA that issued the server certificates
     * @param certificate the client certificate, issued by the same CA
     * @param key the certificate's unencrypted private key
     * @throws ConfigurationException if they are unusable or do not match
     */
    public static ClientTls of(String authority, String certificate, String key) throws ConfigurationException {
        Map<Path, String> texts =
                Map.of(Path.of("authority"), authority, Path.of("certificate"), certificate, Path.of("key"), key);
        Configuration settings = Configuration.of(Map.of(
                Configuration.variable("grpc.ca"), "authority",
                Configuration.variable("grpc.client.cert"), "certificate",
                Configuration.variable("grpc.client.key"), "key",
                Configuration.variable("https.client.enabled"), "true",
                Configuration.variable("https.client.ca"), "authority",
                Configuration.variable("https.client.cert"), "certificate",
                Configuration.variable("https.client.key"), "key"));
        return new TlsSettings(settings, path -> Optional.ofNullable(texts.get(path))).client();
    }
}
