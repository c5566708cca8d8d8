package dev.kelpfs.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Await;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests startup, shutdown and the connection limit. */
class HttpServerTest {
    private static final Routes.Builder HELLO = Routes.builder().fallback(x -> x.respond(Response.text(200, "hello")));

    @Test
    void listensOnAllResolvedAddresses() throws Exception {
        List<InetSocketAddress> addresses = ListenAddresses.of("localhost", 0);
        try (HttpRuntime runtime = HttpRuntime.start(1, InstantSource.system(), Ticker.system());
                HttpServer server = HttpServer.start(runtime, HttpServerOptions.on(addresses), HELLO.build())) {
            assertThat(server.addresses())
                    .isNotEmpty()
                    .allSatisfy(address -> assertThat(address.getPort()).isEqualTo(server.port()));
            for (InetSocketAddress address : server.addresses()) {
                try (var socket = new Socket(address.getAddress(), address.getPort())) {
                    assertThat(socket.isConnected()).isTrue();
                }
            }
        }
    }

    @Test
    void skipsNonLocalAddresses() throws Exception {
        // 203.0.113.0/24 is reserved for documentation, so no local interface has this address.
        InetSocketAddress absent = new InetSocketAddress("203.0.113.1", 0);
        try (HttpRuntime runtime = HttpRuntime.start(1, InstantSource.system(), Ticker.system())) {
            HttpServerOptions both = HttpServerOptions.on(List.of(TestServer.loopback(0), absent));
            try (HttpServer server = HttpServer.start(runtime, both, HELLO.build())) {
                assertThat(server.addresses()).hasSize(1);
            }
            assertThatThrownBy(() -> HttpServer.start(runtime, HttpServerOptions.on(List.of(absent)), HELLO.build()))
                    .isInstanceOf(BindException.class)
                    .hasMessageContaining("203.0.113.1")
                    .hasMessageContaining("-ip");
        }
    }

    @Test
    void skipsAdditionalAddressInUse() throws Exception {
        try (TestServer first = TestServer.start(HELLO);
                HttpRuntime runtime = HttpRuntime.start(1, InstantSource.system(), Ticker.system())) {
            HttpServerOptions options = HttpServerOptions.on(List.of(TestServer.loopback(0)));
            InetSocketAddress taken = TestServer.loopback(first.port());
            try (HttpServer server =
                    HttpServer.start(runtime, options.withAdditionalAddresses(List.of(taken)), HELLO.build())) {
                assertThat(server.addresses()).hasSize(1);
            }
            InetSocketAddress free = new InetSocketAddress("127.0.0.2", 0);
            try (HttpServer server =
                    HttpServer.start(runtime, options.withAdditionalAddresses(List.of(free)), HELLO.build())) {
                assertThat(server.addresses())
                        .hasSize(2)
                        .allSatisfy(address -> assertThat(address.getPort()).isEqualTo(server.port()));
            }
        }
    }

    @Test
    void addsLoopbackOnlyWhenNotCovered() {
        InetSocketAddress foreign = new InetSocketAddress("203.0.113.7", 80);
        assertThat(ListenAddresses.additionalLoopback(List.of(foreign)))
                .containsExactly(new InetSocketAddress(InetAddress.getLoopbackAddress(), 80));
        assertThat(ListenAddresses.additionalLoopback(List.of(foreign, TestServer.loopback(80))))
                .isEmpty();
        assertThat(ListenAddresses.additionalLoopback(List.of(new InetSocketAddress(80))))
                .isEmpty();
    }

    @Test
    void reportsPortInUse() throws Exception {
        try (TestServer first = TestServer.start(HELLO);
                HttpRuntime runtime = HttpRuntime.start(1, InstantSource.system(), Ticker.system())) {
            HttpServerOptions same = HttpServerOptions.on(List.of(TestServer.loopback(first.port())));
            assertThatThrownBy(() -> HttpServer.start(runtime, same, HELLO.build()))
                    .isInstanceOf(BindException.class)
                    .hasMessageContaining(":" + first.port())
                    .hasMessageContaining("-port");
        }
    }

    @Test
    void reportsUnknownHost() {
        assertThatThrownBy(() -> ListenAddresses.of("no-such-name.invalid", 1))
                .isInstanceOf(UnknownHostException.class)
                .hasMessageContaining("no-such-name.invalid");
    }

    @Test
    void literalAddressesNeedNoResolving() throws Exception {
        assertThat(ListenAddresses.of("[::1]", 7))
                .containsExactly(new InetSocketAddress(InetAddress.getByName("::1"), 7));
        assertThat(ListenAddresses.of("", 7)).containsExactly(new InetSocketAddress(7));
    }

    @Test
    void rejectsExcessConnections() throws Exception {
        try (TestServer server = TestServer.start(
                HELLO, options -> options.withLimits(HttpLimits.defaults().withMaxConnections(2)))) {
            RawClient first = server.connect();
            try (first;
                    RawClient second = server.connect()) {
                for (RawClient client : List.of(first, second)) {
                    client.send(ExchangeTest.get("/"));
                    assertThat(client.readResponse().status()).isEqualTo(200);
                }
                try (RawClient third = server.connect()) {
                    RawClient.RawResponse response = third.readResponse();
                    assertThat(response.status()).isEqualTo(503);
                    assertThat(third.isClosedByServer()).isTrue();
                }
            }
            Await.until(
                    "a connection slot is free again",
                    Duration.ofSeconds(60),
                    () -> server.send(ExchangeTest.get("/")).status() == 200);
        }
    }

    @Test
    void closeLetsRunningRequestsFinish() throws Exception {
        CompletableFuture<Exchange> running = new CompletableFuture<>();
        TestServer server = TestServer.start(
                Routes.builder().get("/slow", running::complete).fallback(x -> x.respond(Response.text(200, "hello"))),
                options -> options.withTimeouts(HttpTimeouts.defaults().withDrain(Duration.ofSeconds(30))));
        try (server;
                RawClient idle = server.connect();
                RawClient busy = server.connect()) {
            idle.send(ExchangeTest.get("/"));
            assertThat(idle.readResponse().status()).isEqualTo(200);
            busy.send(ExchangeTest.get("/slow"));
            Exchange exchange = running.get(60, TimeUnit.SECONDS);
            Thread closer = Thread.ofVirtual().start(server.server()::close);
            assertThat(idle.isClosedByServer()).isTrue();
            assertThatThrownBy(server::connect).isInstanceOf(IOException.class);
            exchange.respond(Response.text(200, "finished"));
            RawClient.RawResponse response = busy.readResponse();
            assertThat(response.text()).isEqualTo("finished");
            assertThat(response.header("Connection")).isEqualTo("close");
            assertThat(busy.isClosedByServer()).isTrue();
            closer.join();
        }
    }

    @Test
    void closeDoesNotWaitForever() throws Exception {
        CompletableFuture<Exchange> running = new CompletableFuture<>();
        TestServer server = TestServer.start(
                Routes.builder().fallback(running::complete),
                options -> options.withTimeouts(HttpTimeouts.defaults().withDrain(Duration.ofMillis(50))));
        try (server;
                RawClient client = server.connect()) {
            client.send(ExchangeTest.get("/"));
            Exchange exchange = running.get(60, TimeUnit.SECONDS);
            server.server().close();
            assertThat(client.isClosedByServer()).isTrue();
            // The client has disconnected, which must not fail the handler.
            exchange.respond(Response.text(200, "too late"));
        }
    }
}
