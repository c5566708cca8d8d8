package dev.kelpfs.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A listening HTTP/1.1 server. Thread-safe. */
public final class HttpServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HttpServer.class);
    private static final int ACCEPT_QUEUE = 1024;

    @SuppressWarnings("StringConcatToTextBlock") // explicit CRLF line endings are clearer for wire data
    private static final byte[] TOO_MANY =
            ("HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\nRetry-After: 1\r\n"
                            + "Connection: close\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII);

    private final ServerContext serverContext;
    private final List<Channel> listeners;

    private HttpServer(ServerContext serverContext, List<Channel> listeners) {
        this.serverContext = serverContext;
        this.listeners = listeners;
    }

    /**
     * Starts a server that listens on all configured addresses. An address that is unavailable on this host (for
     * example, because IPv6 is disabled) is skipped as long as another address can be bound. An optional address that
     * is already in use is also skipped.
     *
     * @throws IOException if an address cannot be bound; the message includes the address
     */
    public static HttpServer start(HttpRuntime runtime, HttpServerOptions options, Routes routes) throws IOException {
        ServerContext serverContext = new ServerContext(runtime, options, routes);
        serverContext.start();
        List<Channel> listeners = new ArrayList<>();
        try {
            bindAll(serverContext, listeners);
        } catch (IOException | RuntimeException e) {
            new HttpServer(serverContext, listeners).close();
            throw e;
        }
        return new HttpServer(serverContext, new CopyOnWriteArrayList<>(listeners));
    }

    /**
     * Starts a server that listens only on a Unix socket, ignoring the addresses in the options.
     *
     * @throws IOException if the socket cannot be created; the message includes its path
     */
    public static HttpServer startLocal(HttpRuntime runtime, HttpServerOptions options, Routes routes, Path socket)
            throws IOException {
        ServerContext serverContext = new ServerContext(runtime, options, routes);
        serverContext.start();
        HttpServer server = new HttpServer(serverContext, new CopyOnWriteArrayList<>());
        try {
            server.listen(socket);
        } catch (IOException | RuntimeException e) {
            server.close();
            throw e;
        }
        return server;
    }

    /** Returns the number of requests received so far. */
    public long requests() {
        return serverContext.requests.sum();
    }

    /** Returns the bound port, which is the assigned ephemeral port if the options specified 0. */
    public int port() {
        return portOf(listeners.get(0));
    }

    /** Returns the bound addresses, excluding Unix sockets. */
    public List<InetSocketAddress> addresses() {
        return listeners.stream()
                .map(Channel::localAddress)
                .filter(InetSocketAddress.class::isInstance)
                .map(InetSocketAddress.class::cast)
                .toList();
    }

    /**
     * Additionally listens on a plaintext Unix socket, which only users with write access to its file can connect to.
     * The file must not exist, and is deleted when this server closes.
     *
     * @throws IOException if the socket cannot be created; the message includes its path
     */
    public void listen(Path socket) throws IOException {
        ServerBootstrap bootstrap = bootstrap(serverContext, Optional.empty())
                .channel(serverContext.runtime().localServerChannelType());
        var bound = bootstrap.bind(serverContext.runtime().localAddress(socket)).awaitUninterruptibly();
        if (!bound.isSuccess())
            throw new IOException(
                    "cannot listen on " + socket + ": " + bound.cause().getMessage(), bound.cause());
        listeners.add(bound.channel());
    }

    /**
     * Stops accepting connections, waits up to the drain timeout for in-flight requests, then closes the remaining
     * connections. Blocks, so it must not be called on an event loop.
     */
    @Override
    public void close() {
        close(serverContext.options().timeouts().drain());
    }

    /** Like {@link #close()}, but with a shorter drain timeout. */
    public void close(Duration timeout) {
        listeners.forEach(listener -> listener.close().awaitUninterruptibly());
        Duration configured = serverContext.options().timeouts().drain();
        serverContext.drain(timeout.compareTo(configured) < 0 ? timeout : configured);
    }

    private static void bindAll(ServerContext serverContext, List<Channel> listeners) throws IOException {
        ServerBootstrap bootstrap = bootstrap(
                        serverContext, serverContext.options().tls().map(TlsLayer::ofServer))
                .channel(serverContext.runtime().serverChannelType())
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true);
        List<IOException> skipped = new ArrayList<>();
        int port = serverContext.options().addresses().get(0).getPort();
        for (InetSocketAddress requested : serverContext.options().addresses()) {
            InetSocketAddress address = on(requested, port);
            var bound = bootstrap.bind(address).awaitUninterruptibly();
            if (bound.isSuccess()) {
                listeners.add(bound.channel());
                if (port == 0) port = portOf(bound.channel());
            } else if (isAddressUnavailable(bound.cause())) {
                skipped.add(bindFailure(address, bound.cause()));
            } else {
                throw bindFailure(address, bound.cause());
            }
        }
        if (listeners.isEmpty()) throw skipped.get(0);
        for (InetSocketAddress requested : serverContext.options().additionalAddresses()) {
            InetSocketAddress address = on(requested, port);
            var bound = bootstrap.bind(address).awaitUninterruptibly();
            if (bound.isSuccess()) listeners.add(bound.channel());
            else skipped.add(bindFailure(address, bound.cause()));
        }
        skipped.forEach(absent -> LOG.warn("{}; listening on the other addresses", absent.getMessage()));
    }

    private static InetSocketAddress on(InetSocketAddress requested, int port) {
        boolean open = requested.getPort() == 0 && port != 0 && requested.getAddress() != null;
        return open ? new InetSocketAddress(requested.getAddress(), port) : requested;
    }

    private static ServerBootstrap bootstrap(ServerContext serverContext, Optional<TlsLayer> tls) {
        HttpRuntime runtime = serverContext.runtime();
        int window = serverContext.options().limits().responseWindowBytes();
        return new ServerBootstrap()
                .group(runtime.loops(), runtime.loops())
                .option(ChannelOption.SO_BACKLOG, ACCEPT_QUEUE)
                .childOption(ChannelOption.ALLOCATOR, runtime.allocator())
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(window / 2, window))
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accept(serverContext, channel, tls);
                    }
                });
    }

    private static void accept(ServerContext serverContext, Channel channel, Optional<TlsLayer> tls) {
        if (!serverContext.addConnection(channel)) {
            if (tls.isPresent()) channel.close();
            else channel.writeAndFlush(Unpooled.wrappedBuffer(TOO_MANY)).addListener(ChannelFutureListener.CLOSE);
            return;
        }
        tls.ifPresent(layer -> layer.accept(channel));
        Connection connection = new Connection(serverContext, serverContext.loopState(channel.eventLoop()));
        channel.config().setRecvByteBufAllocator(new LimitedReads(connection::maxReadBytes));
        channel.pipeline().addLast(connection.decoder(), connection);
    }

    private static boolean isAddressUnavailable(Throwable cause) {
        String message = String.valueOf(cause.getMessage());
        return message.contains("Cannot assign requested address")
                || message.contains("Can't assign requested address")
                || message.contains("Address family not supported")
                || message.contains("Protocol family unavailable")
                || message.contains("Unsupported address type");
    }

    private static IOException bindFailure(InetSocketAddress address, Throwable cause) {
        String where = address.getHostString() + ":" + address.getPort();
        String advice = isAddressUnavailable(cause)
                ? ": this host has no such address; choose a different -ip or -ip.bind"
                : ": another server may be using the port; stop it or choose a different -port";
        BindException named =
                new BindException("cannot listen for HTTP on " + where + advice + " (" + cause.getMessage() + ")");
        named.initCause(cause);
        return named;
    }

    private static int portOf(Channel listener) {
        return ((InetSocketAddress) listener.localAddress()).getPort();
    }
}
