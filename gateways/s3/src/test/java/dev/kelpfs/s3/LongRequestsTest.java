package dev.kelpfs.s3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.http.EventLoopHandler;
import dev.kelpfs.http.HttpRuntime;
import dev.kelpfs.http.HttpServer;
import dev.kelpfs.http.HttpServerOptions;
import dev.kelpfs.http.RequestIds;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import dev.kelpfs.s3.operation.EarlyResponse;
import dev.kelpfs.s3.protocol.BucketHosts;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlElement;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.protocol.XmlWriter;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Tests operations that outlast a client's read timeout. */
class LongRequestsTest {
    private static final RequestIds IDS = new RequestIds(InstantSource.system(), new Random(1));

    private final CountDownLatch paddingReceived = new CountDownLatch(1);

    /**
     * Returns the response body. The operation is allowed to finish once the client has read the first keep-alive
     * space.
     */
    private String respond(Callable<Response> operation) throws Exception {
        LongRunningRequests requests =
                new LongRunningRequests(Duration.ofMillis(1), new S3Errors(IDS, BucketHosts.NONE));
        Routes routes = Routes.builder()
                .fallback(EventLoopHandler.blocking(request -> {
                    EarlyResponse early = EarlyResponse.possible();
                    return requests.run(request, early, () -> {
                        early.allow(head -> head.header("x-amz-copy-source-version-id", "7"));
                        paddingReceived.await();
                        return operation.call();
                    });
                }))
                .build();
        HttpServerOptions options =
                HttpServerOptions.on(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)));
        try (HttpRuntime runtime = HttpRuntime.start(1, InstantSource.system(), Ticker.system());
                HttpServer server = HttpServer.start(runtime, options, routes);
                HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<InputStream> response = client.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + "/b/k"))
                            .build(),
                    BodyHandlers.ofInputStream());
            assertThat(response.statusCode()).isEqualTo(200);
            assertThat(response.headers().firstValue("x-amz-copy-source-version-id"))
                    .contains("7");
            try (InputStream body = response.body()) {
                String start = new String(body.readNBytes(XmlWriter.DECLARATION.length() + 1), StandardCharsets.UTF_8);
                assertThat(start).isEqualTo(XmlWriter.DECLARATION + " ");
                paddingReceived.countDown();
                return start + new String(body.readAllBytes(), StandardCharsets.UTF_8);
            }
        }
    }

    @Test
    void resultFollowsKeepAlivePadding() throws Exception {
        String document = respond(
                () -> XmlResponses.of(XmlWriter.document("CopyObjectResult").text("ETag", "tag")));
        assertThat(XmlElement.parse(document.getBytes(StandardCharsets.UTF_8), "CopyObjectResult")
                        .text("ETag"))
                .isEqualTo("tag");
    }

    @Test
    void failureYieldsErrorDocument() throws Exception {
        String document = respond(() -> {
            throw S3Error.PRECONDITION_FAILED.failure();
        });
        XmlElement error = XmlElement.parse(document.getBytes(StandardCharsets.UTF_8), "Error");
        assertThat(error.text("Code")).isEqualTo("PreconditionFailed");
        // minio-go parses this as a copy result, and detects the error only because the timestamp is invalid.
        assertThat(error.text("LastModified")).isEqualTo("never, because of PreconditionFailed");
    }
}
