package dev.kelpfs.serving;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.http.HttpRuntime;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import dev.kelpfs.rpc.RpcRuntime;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalSocketTest {
    private static final String HOST = "127.0.0.1";

    @TempDir
    private Path directory;

    private final ExecutorService handlers = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpRuntime http = HttpRuntime.start(1, InstantSource.system(), Ticker.system());
    private final RpcRuntime rpc = RpcRuntime.start(1, handlers);

    @AfterEach
    void close() {
        http.close();
        rpc.close();
        handlers.shutdownNow();
    }

    private Server start(Path socket, boolean isRequired) throws IOException {
        ServerEnvironment environment = new ServerEnvironment(
                InstantSource.system(),
                Ticker.system(),
                new SecureRandom(),
                RealDisk.create(),
                http,
                rpc,
                new PrometheusRegistry(),
                _ -> {});
        Listeners listeners = Listeners.ephemeral(HOST).withLocalSocket(new LocalSocket(socket, isRequired));
        return Server.start("master", new ServerSettings(HOST, listeners), environment, server -> {
            server.http(Routes.builder()
                    .get(
                            "/readyz",
                            exchange -> exchange.respond(Response.json(
                                    200,
                                    "\""
                                            + exchange.request()
                                                    .remoteAddress()
                                                    .getAddress()
                                                    .isLoopbackAddress() + "\"")))
                    .build());
            server.listen();
        });
    }

    private static String get(Path socket) throws IOException {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            channel.write(
                    ByteBuffer.wrap("GET /readyz HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n".getBytes(US_ASCII)));
            return new String(Channels.newInputStream(channel).readAllBytes(), US_ASCII);
        }
    }

    @Test
    void servesOnSocketAndRemovesItOnStop() throws IOException {
        Path socket = directory.resolve("s");
        try (Server server = start(socket, true)) {
            assertThat(get(socket)).startsWith("HTTP/1.1 200 ").endsWith("\"true\"");
            assertThatThrownBy(() -> start(socket, true))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("another server is listening");
            try (Server other = start(socket, false)) {
                assertThat(other.address().httpPort())
                        .isNotEqualTo(server.address().httpPort());
            }
            assertThat(get(socket)).startsWith("HTTP/1.1 200 ");
        }
        assertThat(socket).doesNotExist();
    }

    @Test
    void replacesOnlyStaleSocket() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "precious");
        assertThatThrownBy(() -> start(file, true))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("the path exists and is not a socket");
        assertThat(file).hasContent("precious");

        Path stale = directory.resolve("left");
        try (ServerSocketChannel killed = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            killed.bind(UnixDomainSocketAddress.of(stale));
        }
        assertThat(Files.exists(stale)).isTrue();
        try (Server server = start(stale, true)) {
            assertThat(get(stale)).as("server %s", server.address()).startsWith("HTTP/1.1 200 ");
        }
    }
}
