package dev.kelpfs.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the timeouts for slow and idle clients. */
class TimeoutsTest {
    private static final Duration SHORT = Duration.ofMillis(150);
    private static final Duration LONG = Duration.ofSeconds(50);

    @Test
    void closesIdleConnectionSilently() throws Exception {
        try (TestServer server = start(HttpTimeouts.defaults().withIdle(SHORT))) {
            // A client that is late with its first request also counts as idle; in that case, retry with a new one.
            Await.until("the idle connection is closed after a timely request", LONG, () -> {
                try (RawClient client = server.connect()) {
                    client.send(ExchangeTest.get("/"));
                    assertThat(client.readResponse().status()).isEqualTo(200);
                    assertThat(client.readToEnd()).isEmpty();
                    return true;
                }
            });
        }
    }

    @Test
    void slowHeadGets408AndClose() throws Exception {
        try (TestServer server = start(HttpTimeouts.defaults().withHead(SHORT));
                RawClient client = server.connect()) {
            client.send("GET / HTTP/1.1\r\nHo");
            RawClient.RawResponse response = client.readResponse();
            assertThat(response.status()).isEqualTo(408);
            assertThat(client.readToEnd()).isEmpty();
        }
    }

    @Test
    void tricklingHeadTimesOut() throws Exception {
        try (TestServer server = start(HttpTimeouts.defaults().withHead(SHORT));
                RawClient client = server.connect()) {
            client.send("GET / HTTP/1.1\r\nHost: x\r\n");
            Await.until("the server times out", Duration.ofSeconds(60), () -> {
                if (client.hasUnreadBytes()) return true;
                client.send("A: b\r\n");
                return false;
            });
            assertThat(client.readResponse().status()).isEqualTo(408);
        }
    }

    @Test
    void stalledBodyGets408AndClose() throws Exception {
        try (TestServer server = start(HttpTimeouts.defaults().withBody(SHORT, 0))) {
            for (String path : new String[] {"/collect", "/stream"}) {
                try (RawClient client = server.connect()) {
                    client.send("POST " + path + " HTTP/1.1\r\nHost: x\r\nContent-Length: 100\r\n\r\nabc");
                    assertThat(client.readResponse().status()).isEqualTo(408);
                    assertThat(client.readToEnd()).isEmpty();
                }
            }
        }
    }

    @Test
    void tricklingBodyTimesOut() throws Exception {
        try (TestServer server = start(HttpTimeouts.defaults().withBody(SHORT, 1_000_000));
                RawClient client = server.connect()) {
            client.send("POST /collect HTTP/1.1\r\nHost: x\r\nContent-Length: 100000\r\n\r\nabc");
            Await.until("the server times out", Duration.ofSeconds(60), () -> {
                if (client.hasUnreadBytes()) return true;
                client.send("a");
                return false;
            });
            assertThat(client.readResponse().status()).isEqualTo(408);
        }
    }

    @Test
    void slowHandlerDoesNotTimeOut() throws Exception {
        CompletableFuture<Exchange> waiting = new CompletableFuture<>();
        // Long enough to send a request on a new connection, even on a busy machine.
        Duration idleLimit = Duration.ofSeconds(3);
        HttpTimeouts strict =
                HttpTimeouts.defaults().withIdle(idleLimit).withHead(SHORT).withBody(SHORT, 1_000_000);
        try (TestServer server = TestServer.start(
                        Routes.builder().get("/slow", waiting::complete).fallback(x -> x.respond(Response.of(204))),
                        options -> options.withTimeouts(strict.withDrain(Duration.ZERO)));
                RawClient client = server.connect()) {
            client.send(ExchangeTest.get("/slow"));
            Exchange exchange = waiting.get(60, TimeUnit.SECONDS);
            try (RawClient idle = server.connect()) {
                idle.send(ExchangeTest.get("/"));
                assertThat(idle.readResponse().status()).isEqualTo(204);
                // Once a later idle connection has been closed, the busy connection's timeouts have been checked too.
                assertThat(idle.readToEnd()).isEmpty();
            }
            exchange.respond(Response.text(200, "at last"));
            assertThat(client.readResponse().text()).isEqualTo("at last");
        }
    }

    @Test
    void disconnectsClientThatDoesNotRead() throws Exception {
        CountDownLatch cut = new CountDownLatch(1);
        HttpTimeouts strict = HttpTimeouts.defaults().withIdle(SHORT);
        try (TestServer server = TestServer.start(
                Routes.builder()
                        .fallback(EventLoopHandler.blocking(r -> Response.of(200).stream(sink -> {
                            try {
                                while (true) sink.write(ByteBuffer.allocate(100_000));
                            } catch (IOException e) {
                                cut.countDown();
                                throw e;
                            }
                        }))),
                options -> options.withTimeouts(strict))) {
            Await.until("the stalled client is disconnected after a timely request", LONG, () -> {
                try (RawClient client = server.connect()) {
                    client.send(ExchangeTest.get("/"));
                    assertThat(client.head().status()).isEqualTo(200);
                    return cut.await(LONG.toSeconds(), TimeUnit.SECONDS);
                }
            });
        }
    }

    @Test
    void responseReachesClientThatKeepsSending() throws Exception {
        try (TestServer server = start(HttpTimeouts.defaults().withLinger(Duration.ofSeconds(30)));
                RawClient client = server.connect()) {
            client.send("POST /refuse HTTP/1.1\r\nHost: x\r\nContent-Length: 100000000\r\n\r\n");
            for (int i = 0; i < 100; i++) client.send(new byte[10_000]);
            assertThat(client.readResponse().status()).isEqualTo(403);
            client.finishSending();
            assertThat(client.isClosedByServer()).isTrue();
        }
    }

    private static TestServer start(HttpTimeouts timeouts) throws IOException {
        return TestServer.start(
                Routes.builder()
                        .any("/collect", x -> x.collect(1_000_000, body -> x.respond(Response.of(200))))
                        .any("/stream", EventLoopHandler.blocking(r -> {
                            r.body().read(ByteBuffer.allocate(10));
                            r.body().read(ByteBuffer.allocate(10));
                            return Response.of(200);
                        }))
                        .any("/refuse", x -> x.respond(Response.error(403, "no")))
                        .fallback(x -> x.respond(Response.text(200, "hello"))),
                options -> options.withTimeouts(timeouts.withDrain(Duration.ZERO)));
    }
}
