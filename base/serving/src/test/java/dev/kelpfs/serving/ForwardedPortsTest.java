package dev.kelpfs.serving;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.testkit.net.PortPair;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ForwardedPortsTest {
    @Test
    void forwardsConnectionsUntilClosed() throws Exception {
        try (PortPair own = PortPair.reserve();
                ServerSocket http = listen();
                ServerSocket grpc = listen()) {
            ServerAddress target = new ServerAddress("127.0.0.1", http.getLocalPort(), grpc.getLocalPort());
            ServerSettings settings = new ServerSettings("127.0.0.1", Listeners.on("127.0.0.1", own.http()));
            try (ForwardedPorts ports = ForwardedPorts.open(settings, target)) {
                assertThat(exchange(own.http(), http)).isEqualTo("question, answered");
                assertThat(exchange(own.grpc(), grpc)).isEqualTo("question, answered");
                ports.setTarget(new ServerAddress("127.0.0.1", grpc.getLocalPort(), http.getLocalPort()));
                assertThat(exchange(own.http(), grpc)).isEqualTo("question, answered");
            }
            // The server itself can now bind the port.
            try (ServerSocket free = new ServerSocket(own.http(), 1, InetAddress.getLoopbackAddress())) {
                assertThat(free.isBound()).isTrue();
            }
        }
    }

    @Test
    @Timeout(60)
    void newTargetClosesConnectionsToSilentOldOne() throws Exception {
        try (PortPair own = PortPair.reserve();
                ServerSocket old = listen();
                ServerSocket successor = listen()) {
            ServerAddress first = new ServerAddress("127.0.0.1", old.getLocalPort(), old.getLocalPort());
            ServerSettings settings = new ServerSettings("127.0.0.1", Listeners.on("127.0.0.1", own.http()));
            try (ForwardedPorts ports = ForwardedPorts.open(settings, first);
                    Socket client = new Socket("127.0.0.1", own.http());
                    Socket accepted = old.accept()) {
                client.setSoTimeout(30_000);
                ports.setTarget(first);
                accepted.getOutputStream().write(1);
                assertThat(client.getInputStream().read()).isEqualTo(1);
                ports.setTarget(new ServerAddress("127.0.0.1", successor.getLocalPort(), successor.getLocalPort()));
                assertThat(client.getInputStream().read()).isEqualTo(-1);
            }
        }
    }

    @Test
    void rejectsClientsNotOnWhiteList() throws Exception {
        try (PortPair own = PortPair.reserve();
                ServerSocket http = listen()) {
            ServerAddress target = new ServerAddress("127.0.0.1", http.getLocalPort(), http.getLocalPort());
            ServerSettings settings = new ServerSettings("127.0.0.1", Listeners.on("127.0.0.1", own.http()))
                    .withSecurity(SecuritySettings.OPEN.withWhiteList("10.0.0.1"));
            try (ForwardedPorts ports = ForwardedPorts.open(settings, target);
                    Socket client = new Socket("127.0.0.1", own.http())) {
                assertThat(client.getInputStream().read()).isEqualTo(-1);
                ports.setTarget(target);
            }
        }
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    }

    /** Exchanges a request and a response; each side reads until the other closes its output. */
    private static String exchange(int port, ServerSocket server) throws IOException {
        try (Socket client = new Socket("127.0.0.1", port)) {
            client.getOutputStream().write("question".getBytes(US_ASCII));
            client.shutdownOutput();
            try (Socket accepted = server.accept()) {
                byte[] question = accepted.getInputStream().readAllBytes();
                accepted.getOutputStream().write(question);
                accepted.getOutputStream().write(", answered".getBytes(US_ASCII));
            }
            return new String(client.getInputStream().readAllBytes(), US_ASCII);
        }
    }
}
