package dev.kelpfs.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests ordinary requests and their responses. */
class ExchangeTest {
    private static final List<String> SEEN = new CopyOnWriteArrayList<>();
    private static TestServer server;
    private static ExecutorService pool;

    @BeforeAll
    static void start() throws Exception {
        pool = Executors.newSingleThreadExecutor();
        Routes.Builder routes = Routes.builder()
                .get("/hello", x -> x.respond(Response.text(200, "hello")))
                .any(
                        "/echo",
                        x -> x.collect(
                                100_000, body -> x.respond(Response.of(200).body(body.retain()))))
                .any(
                        "/late",
                        x -> x.collect(
                                100,
                                body -> x.offload(pool, () -> Response.of(200).body(body.retainedSlice()))))
                .any(
                        "/later",
                        x -> x.collect(100, body -> {
                            Thread first = Thread.currentThread();
                            x.later(() -> x.respond(Response.of(200)
                                    .body(Thread.currentThread() == first ? body.retain() : Unpooled.EMPTY_BUFFER)));
                        }))
                .any(
                        "/later-bug",
                        x -> x.later(() -> {
                            throw new HttpException(418, "short and stout");
                        }))
                .any(
                        "/thread",
                        EventLoopHandler.blocking(
                                r -> Response.text(200, Thread.currentThread().isVirtual() + " " + readAll(r))))
                .any("/head", x -> x.respond(Response.of(200).headLength(1234)))
                .any("/empty", x -> x.respond(Response.of(204)))
                .any(
                        "/big-header",
                        x -> x.respond(Response.of(200)
                                .header("Big", "b".repeat(70_000))
                                .body("after")))
                .any(
                        "/no-stream",
                        EventLoopHandler.blocking(r -> Response.of(204).stream(sink -> sink.write(bytes("never")))))
                .any("/same", x -> x.respond(Response.of(304).header("ETag", "\"1\"")))
                .any(
                        "/chunks",
                        EventLoopHandler.blocking(r -> Response.of(200).stream(sink -> {
                            sink.write(bytes("one "));
                            sink.write(bytes("two"));
                        })))
                .any("/known", x -> x.respond(Response.of(200).stream(6, sink -> sink.write(bytes("sixsix")))))
                .any("/nothing", EventLoopHandler.blocking(r -> Response.of(200).stream(sink -> {})))
                .any(
                        "/short",
                        EventLoopHandler.blocking(r -> Response.of(200).stream(6, sink -> sink.write(bytes("six")))))
                .any(
                        "/long",
                        EventLoopHandler.blocking(r -> Response.of(200).stream(2, sink -> sink.write(bytes("six")))))
                .any(
                        "/late-failure",
                        EventLoopHandler.blocking(r -> Response.of(200).stream(sink -> {
                            sink.write(bytes("one "));
                            throw new IOException("the disk broke");
                        })))
                .any(
                        "/early-failure",
                        x -> x.respond(Response.of(200).stream(sink -> {
                            throw new IOException("the disk broke");
                        })))
                .any("/teapot", x -> {
                    throw new HttpException(418, "short and stout");
                })
                .any("/bug", EventLoopHandler.blocking(r -> {
                    throw new IllegalStateException("secret");
                }))
                .any(
                        "/busy",
                        x -> x.offload(
                                work -> {
                                    throw new RejectedExecutionException("full");
                                },
                                () -> Response.of(200)))
                .any("/twice", x -> {
                    x.respond(Response.text(200, "once"));
                    try {
                        x.respond(Response.text(200, "twice"));
                    } catch (IllegalStateException e) {
                        SEEN.add("rejected");
                    }
                })
                .any("/unread", x -> x.respond(Response.text(200, "did not look")))
                .any(
                        "/inject",
                        x -> x.respond(Response.of(200)
                                .header("A", "b\r\nInjected: yes\u0000")
                                .header("B", "ä\u0141")))
                .get(
                        "/target",
                        x -> x.respond(Response.text(
                                200, x.request().path() + " " + x.request().rawQuery())))
                .fallback(x -> x.respond(Response.text(
                        200,
                        x.request().path() + " " + x.request().parameter("q").orElse("-"))));
        server = TestServer.start(
                routes,
                options -> options.withErrors(ErrorResponses.json()).withObserver(new ExchangeObserver() {
                    @Override
                    public void responding(Request request, Response response) {
                        response.header("Server", "test");
                    }

                    @Override
                    public void completed(Request request, int status, long nanos) {
                        SEEN.add(request.method() + " " + request.rawPath() + " " + status);
                    }
                }));
    }

    @AfterAll
    static void stop() {
        server.close();
        pool.shutdownNow();
    }

    @AfterEach
    void clearSeen() {
        SEEN.clear();
    }

    @Test
    void smallResponseHasStandardHeaders() throws Exception {
        RawClient.RawResponse response = server.send(get("/hello"));
        assertThat(response.text()).isEqualTo("hello");
        assertThat(response.headers())
                .contains("Content-Type: text/plain; charset=utf-8", "Content-Length: 5", "Server: test");
        assertThat(HttpDates.parse(response.header("Date"))).isPresent();
        assertThat(response.header("Connection")).isEmpty();
        // A response that an earlier test aborted may be reported as completed only now.
        assertThat(SEEN).filteredOn(line -> line.contains("/hello")).containsExactly("GET /hello 200");
    }

    @Test
    void bodyIsCollected() throws Exception {
        assertThat(server.send(post("/echo", "abc")).text()).isEqualTo("abc");
        assertThat(server.send(post("/echo", "a".repeat(99_000))).text()).isEqualTo("a".repeat(99_000));
        assertThat(server.send(post("/echo", "")).text()).isEmpty();
        assertThat(server.send(get("/echo")).text()).isEmpty();
        assertThat(server.send(chunked("/echo", "3\r\nabc\r\n2;x=y\r\nde\r\n0\r\nTrailer: t\r\n\r\n"))
                        .text())
                .isEqualTo("abcde");
    }

    @Test
    void collectedBodySurvivesOffload() throws Exception {
        assertThat(server.send(post("/late", "later")).text()).isEqualTo("later");
    }

    @Test
    void deferredWorkStaysOnLoopAndReportsFailure() throws Exception {
        String body = "z".repeat(100);
        assertThat(server.send(post("/later", body)).text()).isEqualTo(body);
        assertThat(server.send(get("/later-bug")).status()).isEqualTo(418);
    }

    @Test
    void rejectsOversizedContentLengthImmediately() throws Exception {
        RawClient.RawResponse response =
                server.send("POST /echo HTTP/1.1\r\nHost: x\r\nContent-Length: 100001\r\n\r\n");
        assertThat(response.status()).isEqualTo(413);
        assertThat(response.text()).startsWith("{\"error\":\"request body of 100001 bytes");
    }

    @Test
    void blockingHandlersReadTheBodyOnVirtualThreads() throws Exception {
        assertThat(server.send(post("/thread", "abc")).text()).isEqualTo("true abc");
        assertThat(server.send(get("/thread")).text()).isEqualTo("true ");
    }

    @Test
    void headGetsHeadersOnly() throws Exception {
        try (RawClient client = server.connect()) {
            for (String path : List.of("/hello", "/known", "/chunks", "/head", "/hello")) {
                client.send("HEAD " + path + " HTTP/1.1\r\nHost: x\r\n\r\n");
            }
            assertThat(client.head().header("Content-Length")).isEqualTo("5");
            assertThat(client.head().header("Content-Length")).isEqualTo("6");
            assertThat(client.head().header("Content-Length")).isEmpty();
            assertThat(client.head().header("Content-Length")).isEqualTo("1234");
            assertThat(client.head().header("Content-Length")).isEqualTo("5");
        }
    }

    @Test
    void statusesWithoutBodyHaveNoLength() throws Exception {
        try (RawClient client = server.connect()) {
            client.send(get("/empty") + get("/no-stream") + get("/same") + get("/hello"));
            assertThat(client.readResponse().header("Content-Length")).isEmpty();
            assertThat(client.readResponse().status()).isEqualTo(204);
            RawClient.RawResponse same = client.readResponse();
            assertThat(same.status()).isEqualTo(304);
            assertThat(same.header("Content-Length")).isEmpty();
            assertThat(same.header("ETag")).isEqualTo("\"1\"");
            assertThat(client.readResponse().text()).isEqualTo("hello");
        }
    }

    @Test
    void streamsOfUnknownLengthAreChunked() throws Exception {
        RawClient.RawResponse response = server.send(get("/chunks"));
        assertThat(response.header("Transfer-Encoding")).isEqualTo("chunked");
        assertThat(response.text()).isEqualTo("one two");
        assertThat(server.send(get("/nothing")).text()).isEmpty();
    }

    @Test
    void streamsOfKnownLengthAreNotChunked() throws Exception {
        RawClient.RawResponse response = server.send(get("/known"));
        assertThat(response.header("Content-Length")).isEqualTo("6");
        assertThat(response.text()).isEqualTo("sixsix");
    }

    @Test
    void http10ResponsesAreNotChunked() throws Exception {
        try (RawClient client = server.connect()) {
            client.send("GET /chunks HTTP/1.0\r\nConnection: keep-alive\r\n\r\n");
            RawClient.RawResponse response = client.readResponse();
            assertThat(response.header("Transfer-Encoding")).isEmpty();
            assertThat(response.header("Connection")).isEqualTo("close");
            assertThat(response.text()).isEqualTo("one two");
        }
    }

    @Test
    void http10KeepAliveIsOptIn() throws Exception {
        try (RawClient client = server.connect()) {
            client.send("GET /hello HTTP/1.0\r\nConnection: keep-alive\r\n\r\n");
            assertThat(client.readResponse().header("Connection")).isEqualTo("keep-alive");
            client.send("GET /hello HTTP/1.0\r\n\r\n");
            assertThat(client.readResponse().header("Connection")).isEqualTo("close");
            assertThat(client.isClosedByServer()).isTrue();
        }
    }

    @Test
    void lengthMismatchClosesConnection() throws Exception {
        for (String path : List.of("/short", "/late-failure")) {
            try (RawClient client = server.connect()) {
                client.send(get(path));
                assertThatThrownBy(client::readResponse).as(path).isInstanceOf(IOException.class);
            }
        }
        assertThat(server.send(get("/long")).status()).isEqualTo(500);
    }

    @Test
    void failureBeforeFirstByteReturnsError() throws Exception {
        assertThat(server.send(get("/early-failure")).status()).isEqualTo(500);
        RawClient.RawResponse teapot = server.send(get("/teapot"));
        assertThat(teapot.status()).isEqualTo(418);
        assertThat(teapot.text()).isEqualTo("{\"error\":\"short and stout\"}");
        assertThat(teapot.header("Server")).isEqualTo("test");
        RawClient.RawResponse bug = server.send(get("/bug"));
        assertThat(bug.status()).isEqualTo(500);
        assertThat(bug.text()).doesNotContain("secret");
    }

    @Test
    void rejectedExecutionReturns503() throws Exception {
        RawClient.RawResponse response = server.send(get("/busy"));
        assertThat(response.status()).isEqualTo(503);
        assertThat(response.header("Retry-After")).isEqualTo("1");
    }

    @Test
    void rejectsSecondResponse() throws Exception {
        try (RawClient client = server.connect()) {
            client.send(get("/twice") + get("/hello"));
            assertThat(client.readResponse().text()).isEqualTo("once");
            assertThat(client.readResponse().text()).isEqualTo("hello");
        }
        assertThat(SEEN).contains("rejected");
    }

    @Test
    void unreadBodiesAreDrainedOrTheConnectionIsClosed() throws Exception {
        try (RawClient client = server.connect()) {
            client.send(
                    post("/unread", "a".repeat(50_000)) + chunked("/unread", "3\r\nabc\r\n0\r\n\r\n") + get("/hello"));
            assertThat(client.readResponse().text()).isEqualTo("did not look");
            assertThat(client.readResponse().text()).isEqualTo("did not look");
            assertThat(client.readResponse().text()).isEqualTo("hello");
        }
        try (RawClient client = server.connect()) {
            client.send("POST /unread HTTP/1.1\r\nHost: x\r\nContent-Length: 100000000\r\n\r\n" + "a".repeat(1000));
            RawClient.RawResponse response = client.readResponse();
            assertThat(response.header("Connection")).isEqualTo("close");
            assertThat(client.isClosedByServer()).isTrue();
        }
    }

    @Test
    void handlesExpectContinue() throws Exception {
        String head = " HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\nContent-Length: 3\r\n\r\n";
        for (String path : List.of("/echo", "/thread")) {
            try (RawClient client = server.connect()) {
                client.send("POST " + path + head);
                assertThat(client.head().status()).isEqualTo(100);
                client.send("abc");
                assertThat(client.readResponse().text()).endsWith("abc");
            }
        }
        try (RawClient client = server.connect()) {
            client.send("POST /unread" + head);
            RawClient.RawResponse response = client.readResponse();
            assertThat(response.status()).isEqualTo(200);
            assertThat(response.header("Connection")).isEqualTo("close");
        }
        try (RawClient client = server.connect()) {
            for (int request = 0; request < 2; request++) {
                client.send("POST /unread" + head.replace("Length: 3", "Length: 0"));
                assertThat(client.head().status()).as("for an empty body").isEqualTo(100);
                assertThat(client.readResponse().status()).isEqualTo(200);
            }
        }
    }

    @Test
    void unknownExpectationsAreIgnored() throws Exception {
        try (RawClient client = server.connect()) {
            client.send("POST /echo HTTP/1.1\r\nHost: x\r\nExpect: more\r\nContent-Length: 3\r\n\r\nabc");
            RawClient.RawResponse response = client.readResponse();
            assertThat(response.status()).isEqualTo(200);
            assertThat(response.text()).endsWith("abc");
        }
    }

    @Test
    void headersCannotBeInjected() throws Exception {
        RawClient.RawResponse response = server.send(get("/inject"));
        assertThat(response.headers()).contains("A: b  Injected: yes ", "B: ä?");
        assertThat(response.header("Injected")).isEmpty();
        assertThatThrownBy(() -> Response.of(200).header("A\r\nB", "c")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> Response.of(200).header("", "c")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> Response.of(200).header("content-length", "5"))
                .hasMessageContaining("reserved for the server");
    }

    @Test
    void headersMayBeLong() throws Exception {
        for (int i = 0; i < 2; i++) {
            RawClient.RawResponse response = server.send(get("/big-header"));
            assertThat(response.header("Big")).hasSize(70_000);
            assertThat(response.text()).isEqualTo("after");
        }
    }

    @Test
    void parsesRequestTargets() throws Exception {
        assertThat(server.send(get("/target?a=%20b?c")).text()).isEqualTo("/target a=%20b?c");
        assertThat(server.send(get("http://host:1/target?a")).text()).isEqualTo("/target a");
        assertThat(server.send(get("/a%2Fb%C3%A4+c?q=1+2")).text()).isEqualTo("/a/b\u00c3\u00a4+c 1 2");
        assertThat(server.send(get("http://host?q=x")).text()).isEqualTo("/ x");
        assertThat(server.send("OPTIONS * HTTP/1.1\r\nHost: x\r\n\r\n").text()).isEqualTo("* -");
    }

    @Test
    void toleratesBlankLinesBetweenRequests() throws Exception {
        try (RawClient client = server.connect()) {
            client.send(get("/hello") + "\r\n\r\n" + get("/hello"));
            assertThat(client.readResponse().text()).isEqualTo("hello");
            assertThat(client.readResponse().text()).isEqualTo("hello");
        }
    }

    @Test
    void unsentResponseCanBeReleased() {
        ByteBuf bytes = Unpooled.buffer(8);
        Response response = Response.of(200)
                .header("a", "1")
                .header("A", "2")
                .addHeader("a", "3")
                .body(bytes);
        assertThat(response.header("a")).contains("2");
        response.header("a", "4").removeHeader("b").release();
        assertThat(bytes.refCnt()).isZero();
    }

    static String get(String target) {
        return "GET " + target + " HTTP/1.1\r\nHost: x\r\n\r\n";
    }

    static String post(String path, String body) {
        return "POST " + path + " HTTP/1.1\r\nHost: x\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
    }

    private static String chunked(String path, String chunks) {
        return "POST " + path + " HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n" + chunks;
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static String readAll(Request request) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(1 << 20);
        while (request.body().read(buffer) != BodyReader.END) {}
        return new String(buffer.array(), 0, buffer.position(), StandardCharsets.ISO_8859_1);
    }
}
