package dev.kelpfs.testkit.net;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/**
 * Simulates a slowloris-style attack: opens many connections that send an initial request as fast as the server accepts
 * it, then trickle one byte per second, and never read. One thread serves all connections. Thread-safe.
 */
public final class SlowClients implements AutoCloseable {
    private static final Duration DRIP_INTERVAL = Duration.ofSeconds(1);
    private static final int RECEIVE_BYTES = 4 << 10;

    /**
     * The initial data that a client sends.
     *
     * @param head the request line and headers, in ASCII
     * @param moreBytes number of zero bytes that follow the headers
     */
    public record InitialRequest(String head, long moreBytes) {}

    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(64 << 10).asReadOnlyBuffer();

    /** Data that a client has yet to send. */
    private static final class Pending {
        private final ByteBuffer head;
        private long moreBytes;

        Pending(InitialRequest opening) {
            head = ByteBuffer.wrap(opening.head.getBytes(StandardCharsets.US_ASCII));
            moreBytes = opening.moreBytes;
        }

        boolean isDone() {
            return !head.hasRemaining() && moreBytes == 0;
        }

        int send(SocketChannel channel) throws IOException {
            if (head.hasRemaining()) return channel.write(head);
            int sent = channel.write(ZEROS.slice(0, (int) Math.min(ZEROS.capacity(), moreBytes)));
            moreBytes -= sent;
            return sent;
        }
    }

    private final Selector selector;
    private final List<SocketChannel> channels = new ArrayList<>();
    private final AtomicInteger started = new AtomicInteger();
    private final AtomicInteger ended = new AtomicInteger();
    private final byte drip;
    private final Thread thread =
            Thread.ofPlatform().name("slow-clients").daemon().unstarted(this::run);

    private SlowClients(Selector selector, byte drip) {
        this.selector = selector;
        this.drip = drip;
    }

    /**
     * Starts connecting and returns immediately.
     *
     * @param opening supplies each client's initial data
     * @param drip the byte that each client then sends every second; 0 for none
     */
    public static SlowClients open(InetSocketAddress server, int count, IntFunction<InitialRequest> opening, char drip)
            throws IOException {
        SlowClients clients = new SlowClients(Selector.open(), (byte) drip);
        try {
            for (int i = 0; i < count; i++) {
                SocketChannel channel = SocketChannel.open();
                clients.channels.add(channel);
                // Use the smallest receive buffer that the system allows, so that the server quickly notices that the
                // client is not reading.
                channel.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BYTES);
                channel.configureBlocking(false);
                Pending first = new Pending(opening.apply(i));
                boolean connected = channel.connect(server);
                channel.register(clients.selector, connected ? SelectionKey.OP_WRITE : SelectionKey.OP_CONNECT, first);
            }
        } catch (IOException | RuntimeException e) {
            clients.closeAll();
            throw e;
        }
        clients.thread.start();
        return clients;
    }

    /** Returns the number of connections that have sent data. */
    public int started() {
        return started.get();
    }

    /** Returns the number of connections that failed or were closed by the server. */
    public int ended() {
        return ended.get();
    }

    private void run() {
        long nextDrip = System.nanoTime() + DRIP_INTERVAL.toNanos();
        try {
            while (selector.isOpen()) {
                selector.select(this::serve, Math.max(1, (nextDrip - System.nanoTime()) / 1_000_000));
                if (System.nanoTime() - nextDrip < 0) continue;
                nextDrip += DRIP_INTERVAL.toNanos();
                if (drip != 0) selector.keys().forEach(this::sendSlowly);
            }
        } catch (ClosedSelectorException e) {
            return;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void serve(SelectionKey key) {
        Pending pending = (Pending) key.attachment();
        try {
            SocketChannel channel = (SocketChannel) key.channel();
            if (key.isConnectable()) channel.finishConnect();
            boolean first = pending.head.position() == 0;
            int sent = pending.send(channel);

            if (first && sent > 0) started.incrementAndGet();
            key.interestOps(pending.isDone() ? 0 : SelectionKey.OP_WRITE);
        } catch (IOException e) {
            end(key);
        }
    }

    private void sendSlowly(SelectionKey key) {
        if (!key.isValid() || !((Pending) key.attachment()).isDone()) return;
        try {
            ((SocketChannel) key.channel()).write(ByteBuffer.wrap(new byte[] {drip}));
        } catch (IOException e) {
            end(key);
        }
    }

    private void end(SelectionKey key) {
        key.cancel();
        ended.incrementAndGet();
        try {
            key.channel().close();
        } catch (IOException e) {
            // The connection is closed either way.
        }
    }

    private void closeAll() throws IOException {
        selector.close();
        for (SocketChannel channel : channels) channel.close();
    }

    @Override
    public void close() throws IOException {
        selector.close();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        closeAll();
    }
}
