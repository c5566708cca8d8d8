package dev.kelpfs.benchmarks.ceiling;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpServerCodec;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/** Upper-bound baseline: a Netty server that returns a fixed 1 KiB body. Runs in a separate process. */
public final class BaselineServer implements AutoCloseable {
    /** Size of every response. */
    public static final int BODY_BYTES = 1024;

    private final EventLoopGroup loops;
    private final Channel channel;

    private BaselineServer(EventLoopGroup loops, Channel channel) {
        this.loops = loops;
        this.channel = channel;
    }

    /** Starts the server. Port 0 selects any free port. */
    public static BaselineServer start(InetSocketAddress listen, int loopThreads) throws InterruptedException {
        boolean epoll = Epoll.isAvailable();
        IoHandlerFactory io = epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        Class<? extends ServerChannel> type = epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(loopThreads, io);
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(loops)
                .channel(type)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel connection) {
                        connection.pipeline().addLast(new HttpServerCodec(), new BaselineHandler());
                    }
                });
        return new BaselineServer(loops, bootstrap.bind(listen).sync().channel());
    }

    /** Returns the bound address. */
    public InetSocketAddress address() {
        return (InetSocketAddress) channel.localAddress();
    }

    @Override
    public void close() {
        channel.close().awaitUninterruptibly();
        loops.shutdownGracefully(0, 5, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    /**
     * Runs until killed.
     *
     * @param args host and port
     */
    public static void main(String[] args) throws InterruptedException {
        InetSocketAddress listen = new InetSocketAddress(args[0], Integer.parseInt(args[1]));
        BaselineServer server = start(listen, Runtime.getRuntime().availableProcessors());
        System.out.println("baseline server ready on " + server.address());
        server.channel.closeFuture().sync();
    }
}
