package dev.kelpfs.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests large range reads, which use a different code path than small ones. */
class BlockingReadsTest {
    private static final ByteRange PART = ByteRange.of(5, BlockingReads.MIN_BYTES);

    private final byte[] content = new byte[2 * BlockingReads.MIN_BYTES];
    private final byte[] part = new byte[BlockingReads.MIN_BYTES];
    private FakeCluster cluster;
    private KelpClient client;
    private StoredFile stored;

    @BeforeEach
    void start() throws IOException {
        new Random(1).nextBytes(content);
        System.arraycopy(content, 5, part, 0, part.length);
        cluster = new FakeCluster(2);
        client = KelpClient.connect(ClientOptions.of(cluster.masterAddress())
                .withRequestTimeout(Duration.ofSeconds(3))
                .near(cluster.server(0).dataCenter()));
        stored = client.put(NewFile.of(content), Placement.DEFAULT);
    }

    @AfterEach
    void stop() {
        client.close();
        cluster.close();
    }

    @Test
    void appliesOnlyToLargeRanges() {
        assertThat(PART.hasAtLeast(BlockingReads.MIN_BYTES)).isTrue();
        assertThat(PART.hasAtLeast(BlockingReads.MIN_BYTES + 1)).isFalse();
        assertThat(ByteRange.last(7).hasAtLeast(7)).isTrue();
        assertThat(ByteRange.last(7).hasAtLeast(8)).isFalse();
        for (ByteRange other : List.of(ByteRange.from(0), new ByteRange("0-4,9-3000000")))
            assertThat(other.hasAtLeast(1)).isFalse();
    }

    @Test
    void resumesAbortedLargeRead() throws IOException {
        cluster.cuts.addAll(List.of(10, 500_000, 1));
        FileContent read = client.get(stored.id(), PART).orElseThrow();
        assertThat(read.offset()).isEqualTo(5);
        assertThat(read.info().bytes()).hasValue(content.length);
        assertThat(Arrays.equals(read.readAll(), part)).isTrue();
        assertThat(cluster.cuts).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1000, BlockingReads.MIN_BYTES})
    void resumesStalledBodyFromOtherReplica(int bytes) throws IOException {
        try (KelpClient patient = KelpClient.connect(ClientOptions.of(cluster.masterAddress()))) {
            // The first read lowers the hedge delay.
            patient.get(stored.id(), ByteRange.of(0, 1)).orElseThrow().readAll();
            cluster.cuts.add(100);
            // Unless the client moves on, the server gives up first, which completes the gate.
            cluster.abortGate = new CompletableFuture<Void>().completeOnTimeout(null, 20, TimeUnit.SECONDS);
            byte[] read = patient.get(stored.id(), ByteRange.of(5, bytes))
                    .orElseThrow()
                    .readAll();
            assertThat(cluster.abortGate.complete(null))
                    .as("the first server was still silent")
                    .isTrue();
            assertThat(Arrays.equals(read, Arrays.copyOf(part, bytes))).isTrue();
        }
    }

    @Test
    void handlesErrorsLikeSmallReads() throws IOException {
        cluster.failures.addAll(List.of(503, 500, 429));
        assertThat(Arrays.equals(client.get(stored.id(), PART).orElseThrow().readAll(), part))
                .isTrue();
        assertThat(cluster.failures).isEmpty();
        assertThatThrownBy(() -> client.get(stored.id(), ByteRange.of(content.length, content.length)))
                .isInstanceOfSatisfying(
                        KelpException.class,
                        rejected -> assertThat(rejected.httpStatus()).hasValue(416));
        client.delete(stored.id());
        assertThat(client.get(stored.id(), PART)).isEqualTo(Optional.empty());
    }

    @Test
    void avoidsUnresponsiveServer() throws IOException {
        cluster.server(0).hangs = true;
        for (int i = 0; i < 4; i++)
            assertThat(Arrays.equals(client.get(stored.id(), PART).orElseThrow().readAll(), part))
                    .isTrue();
        assertThat(cluster.server(0).hungRequests.get()).isPositive().isLessThan(4);
    }

    @Test
    void interruptAbortsRead() throws IOException {
        try (FileContent read = client.get(stored.id(), PART).orElseThrow()) {
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> read.body().readAllBytes()).hasMessageContaining("interrupted");
            assertThatThrownBy(() -> client.get(stored.id(), PART)).hasMessageContaining("interrupted");
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    /** Returns a stream that delivers one byte after the given number of socket timeouts. */
    private static InputStream after(int timeouts) {
        return new InputStream() {
            private int left = timeouts;

            @Override
            public int read() {
                throw new UnsupportedOperationException();
            }

            @Override
            public int read(byte[] to, int offset, int length) throws IOException {
                if (left-- > 0) throw new SocketTimeoutException();
                return 1;
            }
        };
    }

    @Test
    void stallMayExceedSocketTimeout() throws IOException {
        Duration second = Duration.ofSeconds(1);
        Duration pause = Duration.ofSeconds(3);
        assertThat(new BlockingReads.Body(after(2), 1, second, pause, () -> {}).read(new byte[1]))
                .isEqualTo(1);
        assertThatThrownBy(() -> new BlockingReads.Body(after(3), 1, second, pause, () -> {}).read(new byte[1]))
                .hasMessageContaining("no data received for 3000 ms");
        assertThatThrownBy(() -> new BlockingReads.Body(after(1), -1, second, pause, () -> {}).read(new byte[1]))
                .hasMessageContaining("no data received for 1000 ms");
    }

    /** Redirects are followed as for small reads, even if the application has disabled them globally. */
    @Test
    void preservesRangeOnRedirect() throws IOException {
        HttpServer server = HttpServer.create(FakeCluster.loopback(), 0);
        server.createContext("/there", exchange -> {
            byte[] range = exchange.getRequestHeaders().getFirst("Range").getBytes(StandardCharsets.US_ASCII);
            exchange.sendResponseHeaders(200, range.length);
            exchange.getResponseBody().write(range);
            exchange.close();
        });
        String address = "http://127.0.0.1:" + server.getAddress().getPort();
        server.createContext("/here", exchange -> {
            exchange.getResponseHeaders().set("Location", address + "/there");
            exchange.sendResponseHeaders(302, -1);
            exchange.close();
        });
        server.start();
        boolean original = HttpURLConnection.getFollowRedirects();
        HttpURLConnection.setFollowRedirects(false);
        try {
            HttpRequest request = HttpRequest.newBuilder(URI.create(address + "/here"))
                    .header("Range", "bytes=" + PART.header())
                    .build();
            try (InputStream body = BlockingReads.get(
                            request, Duration.ofSeconds(30), Duration.ofSeconds(30), BodyTimeout.DEFAULT)
                    .body()) {
                assertThat(body.readAllBytes())
                        .asString(StandardCharsets.US_ASCII)
                        .isEqualTo("bytes=" + PART.header());
            }
        } finally {
            HttpURLConnection.setFollowRedirects(original);
            server.stop(0);
        }
    }
}
