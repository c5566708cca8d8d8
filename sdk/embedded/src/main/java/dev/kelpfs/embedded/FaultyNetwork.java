package dev.kelpfs.embedded;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** A TCP proxy that injects faults on demand. Uses two threads per connection. Thread-safe. */
final class FaultyNetwork implements AutoCloseable {
    private static final int BUFFER_BYTES = 16 << 10;
    private static final int BACKLOG = 100;
    private static final long NEVER = -1;

    private final InetSocketAddress server;
    private final ServerSocket listening;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    /**
     * Number of response bytes left to forward before the connection is cut. Decremented as responses are forwarded.
     */
    private final AtomicLong breakAfter = new AtomicLong(NEVER);

    private volatile long delayMillis;
    private volatile boolean cut;

    private FaultyNetwork(InetSocketAddress server, ServerSocket listening) {
        this.server = server;
        this.listening = listening;
    }

    static FaultyNetwork to(URI server) throws IOException {
        FaultyNetwork network = new FaultyNetwork(
                new InetSocketAddress(server.getHost(), server.getPort()),
                new ServerSocket(0, BACKLOG, InetAddress.getByName("127.0.0.1")));
        start(network::accept);
        return network;
    }

    private static void start(Runnable work) {
        Thread thread = new Thread(work, "kelp-faults");
        thread.setDaemon(true);
        thread.start();
    }

    int port() {
        return listening.getLocalPort();
    }

    void delay(Duration delay) {
        delayMillis = delay.toMillis();
    }

    void cut(boolean isCut) {
        cut = isCut;
        if (isCut) closeAll();
    }

    void breakNextAfter(long bytes) {
        if (bytes < 0) throw new IllegalArgumentException("byte count must not be negative, got " + bytes);
        breakAfter.set(bytes);
    }

    private void accept() {
        while (!listening.isClosed()) {
            try {
                connect(listening.accept());
            } catch (IOException e) {
                // The client was disconnected, or the proxy is closing.
            }
        }
    }

    private void connect(Socket client) throws IOException {
        if (cut) {
            client.close();
            return;
        }
        Socket target = new Socket();
        open.add(client);
        open.add(target);
        try {
            target.connect(server);
        } catch (IOException e) {
            close(client, target);
            throw e;
        }
        start(() -> forward(client, target, false));
        start(() -> forward(target, client, true));
    }

    private void forward(Socket from, Socket to, boolean isResponse) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                if (isResponse && delayMillis > 0) Thread.sleep(delayMillis);
                long left = isResponse ? breakAfter.get() : NEVER;
                if (left != NEVER && left <= read && breakAfter.compareAndSet(left, NEVER)) {
                    out.write(buffer, 0, (int) left);
                    break;
                }
                if (left != NEVER) breakAfter.compareAndSet(left, left - read);
                out.write(buffer, 0, read);
            }
        } catch (IOException e) {
            // Closing the sockets notifies the other side.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            close(from, to);
        }
    }

    private void close(Socket... sockets) {
        for (Socket socket : sockets) {
            open.remove(socket);
            try {
                socket.close();
            } catch (IOException ignored) {
                // Already closed.
            }
        }
    }

    private void closeAll() {
        close(open.toArray(new Socket[0]));
    }

    @Override
    public void close() {
        try {
            listening.close();
        } catch (IOException ignored) {
            // Already closed.
        }
        closeAll();
    }
}
