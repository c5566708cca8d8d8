package dev.kelpfs.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests requests that are sent before the responses to earlier ones have arrived. */
class PipeliningTest {
    private static final int REQUESTS = 3000;
    private static final Duration LIMIT = Await.MAX_TIMEOUT;

    @ParameterizedTest(name = "nio {0}")
    @ValueSource(booleans = {false, true})
    void respondsInOrder(boolean nio) throws Exception {
        AtomicInteger running = new AtomicInteger();
        AtomicInteger maxConcurrency = new AtomicInteger();
        try (ExecutorService pool = Executors.newFixedThreadPool(4);
                TestServer server = start(
                        nio,
                        Routes.builder()
                                .any(
                                        "/loop",
                                        x -> x.respond(
                                                Response.text(200, x.request().rawQuery())))
                                .any(
                                        "/collect",
                                        x -> x.collect(
                                                10_000,
                                                body -> x.respond(Response.text(
                                                        200, x.request().rawQuery()))))
                                .any("/thread", EventLoopHandler.blocking(r -> {
                                    maxConcurrency.accumulateAndGet(running.incrementAndGet(), Math::max);
                                    running.decrementAndGet();
                                    byte[] text = r.rawQuery().getBytes(StandardCharsets.US_ASCII);
                                    return Response.of(200).stream(sink -> sink.write(ByteBuffer.wrap(text)));
                                }))
                                .any(
                                        "/pool",
                                        x -> x.offload(
                                                pool,
                                                () -> Response.text(
                                                        200, x.request().rawQuery()))));
                RawClient client = server.connect()) {
            RandomGenerator random = Seed.announced("PipeliningTest").random();
            String[] paths = {"/loop", "/collect", "/thread", "/pool"};
            StringBuilder all = new StringBuilder();
            for (int i = 0; i < REQUESTS; i++) {
                String target = paths[random.nextInt(paths.length)] + "?" + i;
                String body = "b".repeat(random.nextInt(3) == 0 ? random.nextInt(9000) : 0);
                all.append(body.isEmpty() ? ExchangeTest.get(target) : ExchangeTest.post(target, body));
            }
            Thread sender = Thread.ofVirtual().start(() -> {
                try {
                    client.send(all.toString());
                    // Responses to the requests already sent must still arrive.
                    client.finishSending();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            for (int i = 0; i < REQUESTS; i++)
                assertThat(client.readResponse().text()).isEqualTo(Integer.toString(i));
            assertThat(client.isClosedByServer()).isTrue();
            sender.join();
            assertThat(maxConcurrency).hasValue(1);
        }
    }

    @ParameterizedTest(name = "nio {0}")
    @ValueSource(booleans = {false, true})
    void nothingIsDecodedAheadOfABusyHandler(boolean nio) throws Exception {
        AtomicInteger started = new AtomicInteger();
        CompletableFuture<Exchange> first = new CompletableFuture<>();
        try (TestServer server = start(nio, Routes.builder().fallback(x -> {
                    if (started.incrementAndGet() == 1) first.complete(x);
                    else x.respond(Response.of(204));
                }));
                RawClient client = server.connect()) {
            client.send(ExchangeTest.get("/").repeat(100));
            Exchange waiting = first.get(60, TimeUnit.SECONDS);
            // A response on a second connection proves that the event loops have had time to make progress.
            assertThat(server.send(ExchangeTest.get("/")).status()).isEqualTo(204);
            assertThat(started).hasValue(2);
            waiting.respond(Response.of(204));
            for (int i = 0; i < 100; i++)
                assertThat(client.readResponse().status()).isEqualTo(204);
            Await.until("all requests have run", LIMIT, () -> started.get() == 101);
        }
    }

    private static TestServer start(boolean nio, Routes.Builder routes) throws Exception {
        return nio ? TestServer.onNio(routes) : TestServer.start(routes);
    }
}
