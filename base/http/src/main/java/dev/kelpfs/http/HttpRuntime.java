package dev.kelpfs.http;

import dev.kelpfs.core.MemoryBudget;
import dev.kelpfs.core.Ticker;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * Resources shared by all HTTP servers in a process: event loops, buffers, virtual threads for blocking handlers, and
 * clocks. Create one per process and close it after the last server. Thread-safe.
 */
public final class HttpRuntime implements AutoCloseable {
    private static final int PAGE_BYTES = 8 << 10;
    /** Netty allocator order for 1 MiB chunks, which keeps the memory retained by an idle arena small. */
    private static final int CHUNK_ORDER = 7;
    /** Number of released buffers per size class that an event loop caches for reuse. */
    private static final int SMALL_CACHED = 256;

    private static final int NORMAL_CACHED = 32;
    private static final int CLOSE_SECONDS = 5;

    private final BufferBudget requestWindows = new BufferBudget(MemoryBudget.REQUEST_WINDOWS.bytes());
    private final BufferBudget collectedBodies = new BufferBudget(MemoryBudget.COLLECTED_BODIES.bytes());
    private final BufferBudget responseWindows = new BufferBudget(MemoryBudget.RESPONSE_WINDOWS.bytes());
    private final EventLoopGroup loops;
    private final boolean epoll;
    private final PooledByteBufAllocator allocator;
    private final ExecutorService handlers;
    private final InstantSource clock;
    private final Ticker ticker;

    private HttpRuntime(
            EventLoopGroup loops,
            boolean epoll,
            PooledByteBufAllocator allocator,
            ExecutorService handlers,
            InstantSource clock,
            Ticker ticker) {
        this.loops = loops;
        this.epoll = epoll;
        this.allocator = allocator;
        this.handlers = handlers;
        this.clock = clock;
        this.ticker = ticker;
    }

    /**
     * Starts the event loops, using epoll where available.
     *
     * @param loopThreads number of event loop threads, at least 1; one per core works well
     * @param clock the clock for the {@code Date} header
     * @param ticker the time source for timeouts and durations
     */
    public static HttpRuntime start(int loopThreads, InstantSource clock, Ticker ticker) {
        if (!Epoll.isAvailable() && "Linux".equals(System.getProperty("os.name"))) {
            LoggerFactory.getLogger(HttpRuntime.class)
                    .warn(
                            "falling back to the slower NIO transport, because the epoll library could not be loaded from {}: {}",
                            System.getProperty("java.io.tmpdir"),
                            String.valueOf(Epoll.unavailabilityCause()));
        }
        return start(loopThreads, clock, ticker, Epoll.isAvailable());
    }

    static HttpRuntime start(int loopThreads, InstantSource clock, Ticker ticker, boolean epoll) {
        if (loopThreads < 1)
            throw new IllegalArgumentException("at least one event loop is required, got " + loopThreads);
        IoHandlerFactory io = epoll ? RegisteredEpollChannel.factory() : NioIoHandler.newFactory();
        EventLoopGroup loops =
                new MultiThreadIoEventLoopGroup(loopThreads, new DefaultThreadFactory("kelp-http", true), io);
        // One direct arena per event loop, but only one heap arena, because bodies use direct buffers.
        PooledByteBufAllocator allocator = new PooledByteBufAllocator(
                true, 1, loopThreads, PAGE_BYTES, CHUNK_ORDER, SMALL_CACHED, NORMAL_CACHED, false);
        ExecutorService handlers = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("kelp-http-handler-", 0).factory());
        return new HttpRuntime(loops, epoll, allocator, handlers, clock, ticker);
    }

    /** Returns the process-wide pooled allocator, which prefers direct buffers. */
    public ByteBufAllocator allocator() {
        return allocator;
    }

    /** Returns the off-heap memory used by buffers, including pooled free buffers. */
    public long bufferBytes() {
        return allocator.metric().usedDirectMemory();
    }

    /** Stops the event loops and interrupts running handlers. Close the servers first. */
    @Override
    public void close() {
        handlers.shutdownNow();
        loops.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
    }

    /** Returns the event loops, for code that opens its own connections. */
    public EventLoopGroup loops() {
        return loops;
    }

    /** Returns the channel class that matches the event loops. */
    public Class<? extends Channel> channelType() {
        return epoll ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    Class<? extends ServerChannel> serverChannelType() {
        return epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    /** Returns the Unix socket channel class that matches the event loops. */
    Class<? extends ServerChannel> localServerChannelType() {
        return epoll ? EpollServerDomainSocketChannel.class : NioServerDomainSocketChannel.class;
    }

    /** Returns the Unix socket address to use with {@link #localServerChannelType}. */
    SocketAddress localAddress(Path socket) {
        return epoll ? new DomainSocketAddress(socket.toString()) : UnixDomainSocketAddress.of(socket);
    }

    BufferBudget requestWindows() {
        return requestWindows;
    }

    BufferBudget collectedBodies() {
        return collectedBodies;
    }

    BufferBudget responseWindows() {
        return responseWindows;
    }

    ExecutorService handlers() {
        return handlers;
    }

    InstantSource clock() {
        return clock;
    }

    Ticker ticker() {
        return ticker;
    }
}
