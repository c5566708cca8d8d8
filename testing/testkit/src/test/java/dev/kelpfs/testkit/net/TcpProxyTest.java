package dev.kelpfs.testkit.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.testkit.Await;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TcpProxyTest {
    private static final Duration TIMEOUT = Await.MAX_TIMEOUT;
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    /** Reserved for this test so that no other process can bind the port while the proxy refuses connections. */
    private PortPair port;

    private ServerSocket echo;
    private TcpProxy proxy;

    @BeforeEach
    void start() throws IOException {
        port = PortPair.reserve();
        echo = new ServerSocket();
        echo.bind(new InetSocketAddress(LOOPBACK, 0));
        Thread.ofVirtual().start(this::echoForever);
        InetSocketAddress listen = new InetSocketAddress(LOOPBACK, port.http());
        proxy = TcpProxy.start("client", "echo", listen, (InetSocketAddress) echo.getLocalSocketAddress());
    }

    @AfterEach
    void stop() throws IOException {
        proxy.close();
        echo.close();
        port.close();
    }

    @Test
    void forwardsBytesAndEndOfStream() throws Exception {
        try (Socket socket = connect()) {
            send(socket, "hello");
            socket.shutdownOutput();
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .isEqualTo("hello");
        }
        Await.until("the connection is released", TIMEOUT, () -> proxy.openConnections() == 0);
        assertThat(proxy.acceptedConnections()).isEqualTo(1);
        assertThat(proxy)
                .hasToString("proxy client -> echo (" + proxy.address() + " -> " + echo.getLocalSocketAddress() + ")");
    }

    @Test
    void stalledBytesArriveIntactLater() throws Exception {
        try (Socket socket = connect()) {
            send(socket, "a");
            assertReceives(socket, "a");
            proxy.toSender(Flow.STALL);
            send(socket, "bcd");
            assertSilent(socket);
            proxy.toSender(Flow.PASS);
            assertReceives(socket, "bcd");
        }
    }

    @Test
    void resetsStreamAfterDroppingBytes() throws Exception {
        try (Socket socket = connect()) {
            send(socket, "a");
            assertReceives(socket, "a");
        }
        Await.until("a stream with a gap is reset", TIMEOUT, this::isResetAfterGap);
        try (Socket fresh = connect()) {
            send(fresh, "works");
            assertReceives(fresh, "works");
        }
    }

    @Test
    void cutResetsOpenConnectionsAndRefuseNewBlocksNewOnes() throws Exception {
        try (Socket socket = connect()) {
            send(socket, "a");
            assertReceives(socket, "a");
            proxy.refuseNew();
            assertThatThrownBy(this::connect).isInstanceOf(ConnectException.class);
            send(socket, "open ones go on");
            assertReceives(socket, "open ones go on");
            proxy.cut();
            assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(SocketException.class);
        }
        proxy.acceptNew();
        try (Socket again = connect()) {
            send(again, "b");
            assertReceives(again, "b");
        }
    }

    @Test
    void unreachableTargetResetsSender() throws Exception {
        echo.close();
        try (Socket socket = connect()) {
            assertThatThrownBy(() -> {
                        if (socket.getInputStream().read() < 0) throw new SocketException("closed");
                    })
                    .isInstanceOf(SocketException.class);
        }
    }

    /**
     * Returns whether the stream is reset after dropped bytes. Returns false if the proxy was so slow that it read
     * those bytes only after forwarding had resumed.
     */
    private boolean isResetAfterGap() throws IOException {
        try (Socket socket = connect()) {
            proxy.toReceiver(Flow.DROP);
            send(socket, "b");
            assertSilent(socket);
            proxy.toReceiver(Flow.PASS);
            try {
                send(socket, "c");
                int next = socket.getInputStream().read();
                assertThat(next).as("a byte sent after the gap").isNotEqualTo('c');
                return next < 0;
            } catch (SocketException e) {
                return true;
            }
        }
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(proxy.address().getAddress(), proxy.address().getPort());
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        return socket;
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    private static void assertReceives(Socket socket, String text) throws IOException {
        InputStream in = socket.getInputStream();
        byte[] expected = text.getBytes(StandardCharsets.UTF_8);
        assertThat(new String(in.readNBytes(expected.length), StandardCharsets.UTF_8))
                .isEqualTo(text);
    }

    /**
     * Asserts that no byte arrives within a short wait. On a slow machine the wait may be too short, which can cause a
     * false pass but never a false failure.
     */
    private static void assertSilent(Socket socket) throws IOException {
        socket.setSoTimeout(100);
        assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
        socket.setSoTimeout((int) TIMEOUT.toMillis());
    }

    private void echoForever() {
        while (!echo.isClosed()) {
            try {
                Socket socket = echo.accept();
                Thread.ofVirtual().start(() -> {
                    try (socket) {
                        socket.getInputStream().transferTo(socket.getOutputStream());
                    } catch (IOException e) {
                        // The tests reset connections on purpose.
                    }
                });
            } catch (IOException e) {
                return;
            }
        }
    }
}
