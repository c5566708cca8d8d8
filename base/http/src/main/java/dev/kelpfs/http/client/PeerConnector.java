package dev.kelpfs.http.client;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.http.HttpRuntime;
import dev.kelpfs.http.TlsLayer;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.resolver.NoopAddressResolverGroup;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Opens connections from one event loop to one peer. Host names are resolved on a virtual thread, never on the loop,
 * and each resolved address is tried in turn.
 */
final class PeerConnector {
    private static final int CONNECT_MILLIS = 5_000;
    private static final int MAX_PIECE_BYTES = 64 << 10;
    private static final int MAX_HEAD_BYTES = 128 << 10;
    private static final int MAX_LINE_BYTES = 8 << 10;
    private static final int MAX_PORT = 65_535;

    private final EventLoop loop;
    private final HttpRuntime runtime;
    private final Ticker ticker;
    private final String peer;
    private final Optional<TlsLayer> tls;

    /**
     * Creates a connector.
     *
     * @param peer {@code host:port}
     * @param tls the TLS layer, or empty for plaintext
     */
    PeerConnector(EventLoop loop, HttpRuntime runtime, Ticker ticker, String peer, Optional<TlsLayer> tls) {
        this.tls = tls;
        this.loop = loop;
        this.runtime = runtime;
        this.ticker = ticker;
        this.peer = peer;
    }

    Ticker ticker() {
        return ticker;
    }

    /**
     * Connects, then invokes one of the two callbacks on the loop. The connection decodes HTTP responses; the caller
     * adds a handler for them.
     */
    void connect(Consumer<Channel> onConnected, BiConsumer<PeerFailure, String> onFailure) {
        int colon = peer.lastIndexOf(':');
        int port = colon < 1 ? 0 : port(peer.substring(colon + 1));
        if (port < 1) {
            onFailure.accept(PeerFailure.REFUSED, "\"" + peer + "\" is not a valid host:port");
            return;
        }
        String host = peer.substring(0, colon);
        byte[] literal = NetUtil.createByteArrayFromIpAddressString(host);
        if (literal != null) {
            connect(List.of(new InetSocketAddress(address(literal), port)), 0, onConnected, onFailure);
            return;
        }
        Thread.ofVirtual().name("kelp-peer-name").start(() -> {
            List<InetSocketAddress> found = new ArrayList<>();
            String failure = "";
            try {
                for (InetAddress address : InetAddress.getAllByName(host))
                    found.add(new InetSocketAddress(address, port));
            } catch (UnknownHostException e) {
                failure = peer + ": cannot resolve host \"" + host + "\"";
            }
            String reason = failure;
            try {
                loop.execute(() -> {
                    if (found.isEmpty()) onFailure.accept(PeerFailure.REFUSED, reason);
                    else connect(found, 0, onConnected, onFailure);
                });
            } catch (RejectedExecutionException e) {
                // The event loop has terminated, so no caller is waiting.
            }
        });
    }

    private void connect(
            List<InetSocketAddress> addresses,
            int index,
            Consumer<Channel> onConnected,
            BiConsumer<PeerFailure, String> onFailure) {
        ChannelFuture attempt = bootstrap().connect(addresses.get(index));
        attempt.addListener(done -> {
            if (done.isSuccess()) {
                if (tls.isEmpty()) onConnected.accept(attempt.channel());
                else PeerHandshake.await(attempt.channel(), peer, onConnected, onFailure);
            } else if (index + 1 < addresses.size()) {
                connect(addresses, index + 1, onConnected, onFailure);
            } else if (done.cause() instanceof ConnectTimeoutException) {
                onFailure.accept(
                        PeerFailure.TIMEOUT,
                        "connecting to " + peer + " timed out after " + CONNECT_MILLIS / 1e3 + " s");
            } else {
                onFailure.accept(
                        PeerFailure.REFUSED,
                        peer + " is unreachable: " + done.cause().getMessage());
            }
        });
    }

    private Bootstrap bootstrap() {
        return new Bootstrap()
                .group(loop)
                .channel(runtime.channelType())
                .resolver(NoopAddressResolverGroup.INSTANCE)
                .option(ChannelOption.ALLOCATOR, runtime.allocator())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        tls.ifPresent(layer -> PeerHandshake.begin(channel, layer, peer));
                        channel.pipeline()
                                .addLast(new HttpResponseDecoder(new HttpDecoderConfig()
                                        .setMaxInitialLineLength(MAX_LINE_BYTES)
                                        .setMaxHeaderSize(MAX_HEAD_BYTES)
                                        .setMaxChunkSize(MAX_PIECE_BYTES)));
                    }
                });
    }

    private static int port(String digits) {
        try {
            int port = Integer.parseInt(digits);
            return port > MAX_PORT ? 0 : port;
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    private static InetAddress address(byte[] literal) {
        try {
            return InetAddress.getByAddress(literal);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an IP address must have 4 or 16 bytes", e);
        }
    }
}
