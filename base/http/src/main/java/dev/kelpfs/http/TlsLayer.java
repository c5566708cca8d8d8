package dev.kelpfs.http;

import dev.kelpfs.core.tls.Tls;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * Adds TLS at the start of a connection's pipeline, so that all handlers behind it read and write plain text. Safe for
 * all threads.
 */
public final class TlsLayer {
    private final SslContext context;

    private TlsLayer(SslContext context) {
        this.context = context;
    }

    /** For connections that come in. Clients must present a certificate if the options check them. */
    static TlsLayer ofServer(Tls tls) {
        X509ExtendedKeyManager identity = tls.identity()
                .orElseThrow(() -> new IllegalArgumentException("a TLS server requires a certificate"));
        SslContextBuilder builder = SslContextBuilder.forServer(identity);
        tls.trust().ifPresent(trust -> builder.trustManager(trust).clientAuth(ClientAuth.REQUIRE));
        return new TlsLayer(built(builder, tls));
    }

    /** For connections that go out. */
    public static TlsLayer ofClient(Tls tls) {
        SslContextBuilder builder = SslContextBuilder.forClient();
        tls.identity().ifPresent(builder::keyManager);
        tls.trust().ifPresent(builder::trustManager);
        return new TlsLayer(built(builder, tls));
    }

    private static SslContext built(SslContextBuilder builder, Tls tls) {
        // The provider of the JDK works with its key and trust managers, so certificates can be replaced while the
        // server runs.
        builder.sslProvider(SslProvider.JDK).protocols(tls.protocols()).sessionTimeout(Tls.SESSION_SECONDS);
        if (!tls.cipherSuites().isEmpty()) builder.ciphers(tls.cipherSuites());
        try {
            return builder.build();
        } catch (SSLException missing) {
            throw new IllegalStateException("this Java runtime does not support the configured TLS settings: " + missing.getMessage(), missing);
        }
    }

    /** Adds TLS to an accepted connection. */
    void accept(Channel channel) {
        channel.pipeline().addLast(new PlainTextDetector(), context.newHandler(channel.alloc()));
    }

    /** Adds TLS to an outgoing connection; the returned handler tells when the handshake is done. */
    public SslHandler connect(Channel channel, String host, int port) {
        SslHandler handler = context.newHandler(channel.alloc(), host, port);
        channel.pipeline().addLast(handler);
        return handler;
    }

    /** Ends our side of a connection and leaves the other's open, whether or not it is encrypted. */
    static void endOutput(DuplexChannel channel) {
        ChannelPipeline pipeline = channel.pipeline();
        SslHandler tls = pipeline.get(SslHandler.class);
        if (tls == null) channel.shutdownOutput();
        else tls.closeOutbound().addListener(told -> channel.shutdownOutput());
    }
}
