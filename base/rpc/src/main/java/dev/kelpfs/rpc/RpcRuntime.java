package dev.kelpfs.rpc;

import dev.kelpfs.core.MemoryBudget;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.ServerChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollServerSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * The threads for all gRPC in a process: a few event loops for network I/O, and an executor for handlers and callbacks.
 * Create one per process and close it after the last server and channel. Thread-safe.
 */
public final class RpcRuntime implements AutoCloseable {
    private static final int IDLE_SECONDS = 60;

    private final EventLoopGroup loops;
    private final boolean epoll;
    private final Executor handlers;
    /**
     * Pool for CPU-bound handlers. Virtual threads yield only when they block, so running many CPU-bound handlers on
     * them would delay all other calls. This pool uses time-sliced platform threads and at most half of the CPUs. Each
     * call has at most one queued task.
     */
    private final ThreadPoolExecutor heavyHandlers;

    private final MessageMemory messages;
    private final AtomicInteger watchedConnections = new AtomicInteger();
    private boolean isServing;

    private RpcRuntime(EventLoopGroup loops, boolean epoll, Executor handlers, long messageBytes) {
        this.loops = loops;
        this.epoll = epoll;
        this.handlers = handlers;
        this.messages = new MessageMemory(messageBytes);
        int heavyThreads = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        this.heavyHandlers = new ThreadPoolExecutor(
                heavyThreads,
                heavyThreads,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new DefaultThreadFactory("kelp-rpc-heavy", true));
        heavyHandlers.allowCoreThreadTimeOut(true);
    }

    /**
     * Starts a runtime.
     *
     * @param loopThreads number of event loop threads, at least 1
     * @param handlers runs all work that may block, never on the calling thread; servers use one virtual thread per
     *     task
     */
    public static RpcRuntime start(int loopThreads, Executor handlers) {
        return start(loopThreads, handlers, MemoryBudget.RPC_MESSAGES.bytes());
    }

    /**
     * Starts a runtime with an explicit memory budget.
     *
     * @param messageBytes total memory for inbound messages across all servers
     */
    static RpcRuntime start(int loopThreads, Executor handlers, long messageBytes) {
        boolean epoll = Epoll.isAvailable();
        DefaultThreadFactory threads = new DefaultThreadFactory("kelp-rpc", true);
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(
                loopThreads, threads, epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
        return new RpcRuntime(loops, epoll, handlers, messageBytes);
    }

    /**
     * Creates a runtime with the same executor and a dedicated event loop, for messages that must not be delayed by
     * traffic on thousands of other connections. The caller must close the new runtime.
     */
    public RpcRuntime withOwnLoop() {
        return start(1, handlers);
    }

    EventLoopGroup loops() {
        return loops;
    }

    ServerChannel newServerChannel() {
        return epoll ? new EpollServerSocketChannel() : new NioServerSocketChannel();
    }

    /** Creates the socket for a connection of the given gRPC channel. */
    Channel newChannel(Supplier<ManagedChannel> owner) {
        Channel socket = epoll ? new EpollSocketChannel() : new NioSocketChannel();
        socket.pipeline().addLast(new HandshakeTimeout(), new MovedPeerWatch(owner, handlers, watchedConnections));
        return socket;
    }

    Executor handlers() {
        return handlers;
    }

    Executor heavyHandlers() {
        return heavyHandlers;
    }

    /** Returns the message memory shared by all servers. */
    synchronized MessageMemory messages() {
        if (!isServing) {
            int seconds = RpcLimits.SLOW_MESSAGE_CHECK_SECONDS;
            loops.scheduleWithFixedDelay(messages::checkSlow, seconds, seconds, TimeUnit.SECONDS);
            isServing = true;
        }
        return messages;
    }

    /** Stops the event loops and closes any open connections. */
    @Override
    public void close() {
        loops.shutdownGracefully(0, 2, TimeUnit.SECONDS);
        heavyHandlers.shutdown();
    }
}
