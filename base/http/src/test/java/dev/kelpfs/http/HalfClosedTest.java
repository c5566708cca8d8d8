package dev.kelpfs.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests clients that half-close the connection after the request and wait for the response. */
class HalfClosedTest {
    private static final int PIECE_BYTES = 100_000;
    private static final int PIECES = 50;

    private static TestServer start(boolean nio, Routes.Builder routes) throws Exception {
        return nio ? TestServer.onNio(routes) : TestServer.start(routes);
    }

    @ParameterizedTest(name = "nio {0}")
    @ValueSource(booleans = {false, true})
    void receivesDelayedResponse(boolean nio) throws Exception {
        CompletableFuture<Exchange> slow = new CompletableFuture<>();
        try (TestServer server = start(nio, Routes.builder().fallback(slow::complete));
                RawClient client = server.connect()) {
            client.send(ExchangeTest.get("/"));
            client.finishSending();
            Exchange exchange = slow.get(60, TimeUnit.SECONDS);
            // A response on a second connection proves that the event loops have seen EOF on the first.
            try (RawClient other = server.connect()) {
                other.send("GET / HTTP/1.1\r\n\r\n");
                assertThat(other.readResponse().status()).isEqualTo(400);
            }
            exchange.respond(Response.text(200, "at last"));
            assertThat(client.readResponse().text()).isEqualTo("at last");
            assertThat(client.isClosedByServer()).isTrue();
        }
    }

    @ParameterizedTest(name = "nio {0}")
    @ValueSource(booleans = {false, true})
    void receivesCompleteLargeResponse(boolean nio) throws Exception {
        EventLoopHandler large =
                EventLoopHandler.blocking(request -> Response.of(200).stream((long) PIECE_BYTES * PIECES, sink -> {
                    for (int i = 0; i < PIECES; i++) sink.write(ByteBuffer.allocate(PIECE_BYTES));
                }));
        try (TestServer server = start(nio, Routes.builder().fallback(large));
                RawClient client = server.connect()) {
            client.send(ExchangeTest.get("/"));
            client.finishSending();
            assertThat(client.readResponse().body()).hasSize(PIECE_BYTES * PIECES);
            assertThat(client.isClosedByServer()).isTrue();
        }
    }

    @ParameterizedTest(name = "nio {0}")
    @ValueSource(booleans = {false, true})
    void isDistinguishedFromDisconnect(boolean nio) throws Exception {
        BlockingQueue<Exchange> slow = new LinkedBlockingQueue<>();
        try (TestServer server = start(nio, Routes.builder().fallback(slow::add));
                RawClient waiting = server.connect();
                RawClient leaving = server.connect()) {
            waiting.send(ExchangeTest.get("/"));
            waiting.finishSending();
            Exchange halfClosed = slow.take();
            leaving.send(ExchangeTest.get("/"));
            Exchange disconnected = slow.take();
            assertThat(disconnected.request().isAbandoned()).isFalse();
            leaving.reset();
            Await.until(
                    "the disconnect is detected",
                    Duration.ofSeconds(60),
                    () -> disconnected.request().isAbandoned());
            assertThat(halfClosed.request().isAbandoned()).isFalse();
            disconnected.respond(Response.of(204));
            halfClosed.respond(Response.of(204));
            assertThat(waiting.readResponse().status()).isEqualTo(204);
        }
    }

    @ParameterizedTest(name = "nio {0}")
    @ValueSource(booleans = {false, true})
    void partialRequestGetsNoResponse(boolean nio) throws Exception {
        try (TestServer server = start(nio, Routes.builder().fallback(x -> x.respond(Response.of(204))));
                RawClient client = server.connect()) {
            client.send(ExchangeTest.get("/") + "GET / HTTP/1.1\r\nHost:");
            client.finishSending();
            assertThat(client.readResponse().status()).isEqualTo(204);
            assertThat(client.isClosedByServer()).isTrue();
        }
    }
}
