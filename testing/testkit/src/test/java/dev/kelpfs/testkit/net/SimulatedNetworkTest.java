package dev.kelpfs.testkit.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests traffic from machine 1 to machine 2. The test opens the sockets that their processes would open. */
@ExtendWith(TestDirectories.class)
class SimulatedNetworkTest {
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int SILENCE_MILLIS = 100;

    private TestDirectory directory;
    private PortPair ports;
    private SimulatedNetwork network;
    private ServerSocket server;
    private Socket sender;
    private Socket receiver;

    @BeforeEach
    void connect(TestDirectory testDirectory) throws IOException {
        directory = testDirectory;
        ports = PortPair.reserve();
        network = new SimulatedNetwork(directory.path(), 3);
        network.join(1, List.of(ports.grpc()));
        network.join(2, List.of(ports.http()));
        server = new ServerSocket();
        server.bind(new InetSocketAddress("127.0.2.2", ports.http()));
        server.setSoTimeout(TIMEOUT_MILLIS);
        open();
    }

    @AfterEach
    void close() throws IOException {
        network.close();
        server.close();
        sender.close();
        receiver.close();
        ports.close();
    }

    @Test
    void eachMachineHasItsOwnHostsFile() throws IOException {
        assertThat(Files.readAllLines(directory.resolve("hosts-m2")))
                .containsExactly("127.0.0.1 localhost", "127.1.2.1 m1", "127.0.2.2 m2", "127.1.2.3 m3");
        assertThat(Files.readAllLines(directory.resolve("hosts-outside")))
                .contains("127.0.2.1 m1", "127.0.2.2 m2", "127.0.2.3 m3");
        assertThat(network.javaOption(2)).isEqualTo("-Djdk.net.hosts.file=" + directory.resolve("hosts-m2"));
        assertThat(SimulatedNetwork.reach("m2:8080/3,01")).isEqualTo("127.0.2.2:8080/3,01");
        assertThat(SimulatedNetwork.reach("localhost:8080/m2:1")).isEqualTo("localhost:8080/m2:1");
    }

    @Test
    void stallsOnlyOneDirection() throws IOException {
        network.send(2, 1, Flow.STALL);
        receiver.getOutputStream().write('a');
        sender.getOutputStream().write('b');
        assertThat(receiver.getInputStream().read()).isEqualTo('b');
        assertSilent(sender);
        network.heal();
        assertThat(sender.getInputStream().read()).isEqualTo('a');
    }

    @Test
    void dropAlsoAppliesToNewConnections() throws IOException {
        network.send(1, 2, Flow.DROP);
        sender.getOutputStream().write('a');
        receiver.getOutputStream().write('b');
        assertThat(sender.getInputStream().read()).isEqualTo('b');
        assertSilent(receiver);
        open();
        sender.getOutputStream().write('c');
        assertSilent(receiver);
    }

    @Test
    void refusesAndResetsConnectionsUntilHealed() throws IOException {
        network.refuse(1, 2);
        assertThatThrownBy(() -> sender.getInputStream().read()).isInstanceOf(SocketException.class);
        assertThatThrownBy(this::open).isInstanceOf(ConnectException.class);
        network.heal();
        open();
        sender.getOutputStream().write('a');
        assertThat(receiver.getInputStream().read()).isEqualTo('a');
    }

    @Test
    void stoppedAndRemovedMachinesRefuseConnections() throws IOException {
        network.listening(2, false);
        assertThatThrownBy(this::open).isInstanceOf(ConnectException.class);
        network.listening(2, true);
        open();
        network.leave(2);
        assertThatThrownBy(() -> sender.getInputStream().read()).isInstanceOf(SocketException.class);
        network.heal();
        assertThatThrownBy(this::open).isInstanceOf(ConnectException.class);
    }

    private void open() throws IOException {
        sender = new Socket(InetAddress.getByName("127.1.1.2"), ports.http());
        sender.setSoTimeout(TIMEOUT_MILLIS);
        receiver = server.accept();
        receiver.setSoTimeout(TIMEOUT_MILLIS);
    }

    /**
     * Asserts that no byte arrives within a short wait. On a slow machine the wait may be too short, which can cause a
     * false pass but never a false failure.
     */
    private static void assertSilent(Socket socket) throws IOException {
        socket.setSoTimeout(SILENCE_MILLIS);
        assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
        socket.setSoTimeout(TIMEOUT_MILLIS);
    }
}
