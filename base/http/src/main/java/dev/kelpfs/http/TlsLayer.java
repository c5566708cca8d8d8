package dev.kelpfs.http;

import dev.kelpfs.core.tls.Tls;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedKeyManager;

/** Adds TLS at the front of a connection's pipeline, so that all later handlers see plaintext. Thread-safe. */
public final class TlsLayer {
    /** The key types for which Netty can select a certificate in BoringSSL. */
    private static final List<String> NATIVE_KEY_TYPES = List.of("RSA", "EC");

    /** Supplies the context for the next connection. */
    private final Supplier<SslContext> context;

    private TlsLayer(Supplier<SslContext> context) {
        this.context = context;
    }

    /**
     * Creates the layer for inbound connections. Client certificates are required if the settings verify clients.
     *
     * <p>BoringSSL encrypts with less CPU time, and is used if its library is present and it can honor the settings.
     * Otherwise the JDK's provider is. Both consult the key manager on each handshake, so certificates can be rotated.
     */
    static TlsLayer ofServer(Tls tls) {
        X509ExtendedKeyManager identity =
                tls.identity().orElseThrow(() -> new IllegalArgumentException("a TLS server requires a certificate"));
        SslContextBuilder builder = SslContextBuilder.forServer(identity);
        tls.trust().ifPresent(trust -> builder.trustManager(trust).clientAuth(ClientAuth.REQUIRE));
        SslContext jdk = built(builder, SslProvider.JDK, tls);
        // BoringSSL would keep announcing the CAs that it started with, and cannot restrict the TLS 1.3 suites.
        if (tls.trust().isPresent() || !tls.cipherSuites().isEmpty() || !OpenSsl.isAvailable())
            return new TlsLayer(() -> jdk);
        // Netty's defaults include RSA key exchange, which has no forward secrecy and is disabled in the JDK.
        builder.ciphers(
                null,
                (requested, defaults, supported) -> defaults.stream()
                        .filter(suite -> !suite.startsWith("TLS_RSA_"))
                        .toArray(String[]::new));
        SslContext boringSsl = built(builder, SslProvider.OPENSSL, tls);
        return new TlsLayer(() ->
                NATIVE_KEY_TYPES.stream().anyMatch(type -> identity.getServerAliases(type, null) != null)
                        ? boringSsl
                        : jdk);
    }

    /** Creates the layer for outbound connections. */
    public static TlsLayer ofClient(Tls tls) {
        SslContextBuilder builder = SslContextBuilder.forClient();
        tls.identity().ifPresent(builder::keyManager);
        tls.trust().ifPresent(builder::trustManager);
        SslContext jdk = built(builder, SslProvider.JDK, tls);
        return new TlsLayer(() -> jdk);
    }

    private static SslContext built(SslContextBuilder builder, SslProvider provider, Tls tls) {
        builder.sslProvider(provider).protocols(tls.protocols()).sessionTimeout(Tls.SESSION_SECONDS);
        if (!tls.cipherSuites().isEmpty()) builder.ciphers(tls.cipherSuites());
        try {
            return builder.build();
        } catch (SSLException e) {
            throw new IllegalStateException(
                    "this Java runtime does not support the configured TLS settings: " + e.getMessage(), e);
        }
    }

    /** Adds TLS to an accepted connection. */
    void accept(Channel channel) {
        channel.pipeline().addLast(new PlainTextDetector(), context.get().newHandler(channel.alloc()));
    }

    /** Adds TLS to an outbound connection. The returned handler signals handshake completion. */
    public SslHandler connect(Channel channel, String host, int port) {
        SslHandler handler = context.get().newHandler(channel.alloc(), host, port);
        channel.pipeline().addLast(handler);
        return handler;
    }

    /** Half-closes a connection, with or without TLS, leaving the inbound side open. */
    static void endOutput(DuplexChannel channel) {
        ChannelPipeline pipeline = channel.pipeline();
        SslHandler tls = pipeline.get(SslHandler.class);
        if (tls == null) channel.shutdownOutput();
        else tls.closeOutbound().addListener(closed -> channel.shutdownOutput());
    }
}
