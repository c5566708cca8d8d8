package dev.kelpfs.rpc;

import dev.kelpfs.core.tls.Tls;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * Converts {@link Tls} settings to gRPC credentials. Client certificates are required if the settings verify clients.
 */
final class GrpcCredentials {
    private GrpcCredentials() {}

    static SslContext ofServer(Tls tls) {
        X509ExtendedKeyManager identity =
                tls.identity().orElseThrow(() -> new IllegalArgumentException("a TLS server requires a certificate"));
        SslContextBuilder builder = SslContextBuilder.forServer(identity);
        tls.trust().ifPresent(trust -> builder.trustManager(trust).clientAuth(ClientAuth.REQUIRE));
        return built(builder, tls);
    }

    static SslContext ofClient(Tls tls) {
        SslContextBuilder builder = SslContextBuilder.forClient();
        tls.identity().ifPresent(builder::keyManager);
        tls.trust().ifPresent(builder::trustManager);
        return built(builder, tls);
    }

    private static SslContext built(SslContextBuilder builder, Tls tls) {
        // Use the JDK provider: it consults the key and trust managers on each handshake, so certificates can be
        // rotated at runtime.
        GrpcSslContexts.configure(builder, SslProvider.JDK)
                .protocols(tls.protocols())
                .sessionTimeout(Tls.SESSION_SECONDS);
        if (!tls.cipherSuites().isEmpty()) builder.ciphers(tls.cipherSuites());
        try {
            return builder.build();
        } catch (SSLException e) {
            throw new IllegalStateException(
                    "this Java runtime does not support the configured TLS settings: " + e.getMessage(), e);
        }
    }
}
