package dev.kelpfs.benchmarks.runner;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.DefaultFileRegion;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.stream.ChunkedNioFile;
import io.netty.handler.stream.ChunkedWriteHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Plain Netty, without any Kelp module, sending the same response to every request. It shows the most that this machine
 * can serve.
 */
public final class BaselineServer implements AutoCloseable {
    private static final int CHUNK_BYTES = 256 << 10;
    private static final ByteBuf BODY = Unpooled.unreleasableBuffer(
            Unpooled.directBuffer(1024).writeZero(1024).asReadOnly());

    private final EventLoopGroup loops;
    private final Channel channel;

    private BaselineServer(InetSocketAddress listen, int loopThreads, Supplier<ChannelHandler[]> handlers)
            throws InterruptedException {
        boolean epoll = Epoll.isAvailable();
        loops = new MultiThreadIoEventLoopGroup(
                loopThreads, epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
        channel = new ServerBootstrap()
                .group(loops)
                .channel(epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel connection) {
                        connection.pipeline().addLast(new HttpServerCodec()).addLast(handlers.get());
                    }
                })
                .bind(listen)
                .sync()
                .channel();
    }

    /** Starts a server that sends 1 KiB from memory. */
    static BaselineServer start(InetSocketAddress listen, int loopThreads) throws InterruptedException {
        return new BaselineServer(
                listen, loopThreads, () -> new ChannelHandler[] {new Handler(BaselineServer::sendFromMemory)});
    }

    /**
     * Serves until the process is killed. The arguments are the host and the port, optionally followed by a file to send
     * and by {@code copy} or {@code sendfile}.
     */
    public static void main(String[] args) throws InterruptedException {
        InetSocketAddress listen = new InetSocketAddress(args[0], Integer.parseInt(args[1]));
        int cores = Runtime.getRuntime().availableProcessors();
        BaselineServer server = args.length == 2
                ? start(listen, cores)
                : new BaselineServer(listen, cores, () -> new ChannelHandler[] {
                    new ChunkedWriteHandler(),
                    new Handler(context -> sendFile(context, new File(args[2]), args[3].equals("copy")))
                });
        server.channel.closeFuture().sync();
    }

    private static void sendFromMemory(ChannelHandlerContext context) {
        FullHttpResponse response =
                new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK, BODY.duplicate());
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, "application/octet-stream");
        response.headers().setInt(HttpHeaderNames.CONTENT_LENGTH, BODY.readableBytes());
        context.write(response, context.voidPromise());
    }

    private static void sendFile(ChannelHandlerContext context, File file, boolean copies) throws IOException {
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        head.headers().set(HttpHeaderNames.CONTENT_LENGTH, file.length());
        context.write(head);
        context.write(copies ? new ChunkedNioFile(file, CHUNK_BYTES) : new DefaultFileRegion(file, 0, file.length()));
        context.write(LastHttpContent.EMPTY_LAST_CONTENT);
    }

    InetSocketAddress address() {
        return (InetSocketAddress) channel.localAddress();
    }

    @Override
    public void close() {
        channel.close().awaitUninterruptibly();
        loops.shutdownGracefully(0, 5, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    private interface Responder {
        void respond(ChannelHandlerContext context) throws IOException;
    }

    private static final class Handler extends ChannelInboundHandlerAdapter {
        private final Responder responder;

        Handler(Responder responder) {
            this.responder = responder;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) throws IOException {
            ReferenceCountUtil.release(message);
            if (message instanceof LastHttpContent) responder.respond(context);
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            context.flush();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
