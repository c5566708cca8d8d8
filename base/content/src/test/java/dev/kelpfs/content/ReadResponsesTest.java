package dev.kelpfs.content;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.content.RangeResponses.RangeRules;
import dev.kelpfs.http.EventLoopHandler;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests preconditions, ranges and headers together, the way a file server uses them. */
class ReadResponsesTest {
    private static final String TAG = "\"a,b\"";
    private static final long MODIFIED = 1_700_000_000;
    private static final String DATE = "Tue, 14 Nov 2023 22:13:20 GMT";
    private static final String EARLIER = "Tue, 14 Nov 2023 22:13:19 GMT";

    private static ContentServer server;

    @BeforeAll
    static void start() throws IOException {
        RangeResponses ranges = new RangeResponses(RangeRules.STANDARD, new SplittableRandom(1));
        server = new ContentServer(Routes.builder()
                .any("/file", EventLoopHandler.blocking(request -> read(request, ranges)))
                .any(
                        "/missing",
                        EventLoopHandler.blocking(request -> Response.text(
                                200, Preconditions.check(request, "", 0).name()))));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Response read(Request request, RangeResponses ranges) throws IOException, InterruptedException {
        return switch (Preconditions.check(request, TAG, MODIFIED)) {
            case NOT_MODIFIED -> Response.of(304);
            case FAILED -> Response.of(412);
            case PROCEED ->
                ranges.of(request, new InMemoryContent("0123456789".getBytes(US_ASCII)), response -> {
                    response.header("ETag", TAG);
                    ContentHeaders.lastModified(response, MODIFIED);
                    ContentHeaders.typeAndName(response, "a b.txt", "", ResponseOptions.of(request));
                });
        };
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "GET | If-Match            | \"a,b\"               | 200",
                "GET | If-Match            | *                     | 200",
                "GET | If-Match            | a,b                   | 412",
                "GET | If-Match            | \"x\", \"a,b\"        | 200",
                "GET | If-Match            | W/\"a,b\"             | 412",
                "GET | If-Match            | \"x\"                 | 412",
                "GET | If-Unmodified-Since | " + DATE + "          | 200",
                "GET | If-Unmodified-Since | " + EARLIER + "       | 412",
                "GET | If-Unmodified-Since | yesterday             | 200",
                "GET | If-None-Match       | \"x\", W/\"a,b\"      | 304",
                "GET | If-None-Match       | *                     | 304",
                "GET | If-None-Match       | \"a\"                 | 200",
                "PUT | If-None-Match       | *                     | 412",
                "GET | If-Modified-Since   | " + DATE + "          | 304",
                "GET | If-Modified-Since   | " + EARLIER + "       | 200",
                "PUT | If-Modified-Since   | " + DATE + "          | 200",
            })
    void evaluatesPreconditions(String method, String header, String value, int status) throws Exception {
        assertThat(server.send(method, "/file", "", header, value).statusCode()).isEqualTo(status);
    }

    @Test
    void etagsOverrideDatesAndMissingFileNeverMatches() throws Exception {
        assertThat(server.send("GET", "/file", "", "If-None-Match", "\"x\"", "If-Modified-Since", DATE)
                        .statusCode())
                .isEqualTo(200);
        assertThat(server.send("GET", "/file", "", "If-Match", TAG, "If-Unmodified-Since", EARLIER)
                        .statusCode())
                .isEqualTo(200);
        assertThat(server.send("PUT", "/missing", "", "If-None-Match", "*").body())
                .isEqualTo("PROCEED");
        assertThat(server.send("PUT", "/missing", "", "If-Match", "*").body()).isEqualTo("FAILED");
    }

    @Test
    void unsatisfiableRangeReportsLength() throws Exception {
        HttpResponse<String> rejected = server.send("GET", "/file", "", "Range", "bytes=10-");
        assertThat(rejected.statusCode()).isEqualTo(416);
        assertThat(rejected.headers().firstValue("Content-Range")).contains("bytes */10");
        HttpResponse<String> part = server.send("GET", "/file", "", "Range", "bytes=8-", "If-Range", TAG);
        assertThat(part.body()).isEqualTo("89");
        assertThat(part.headers().firstValue("Content-Range")).contains("bytes 8-9/10");
        assertThat(server.send("GET", "/file", "", "Range", "bytes=8-", "If-Range", "\"x\"")
                        .body())
                .isEqualTo("0123456789");
    }

    @Test
    void queryParametersOverrideHeaders() throws Exception {
        HttpResponse<String> plain = server.send("GET", "/file", "");
        assertThat(plain.headers().firstValue("Content-Disposition")).contains("inline; filename=\"a b.txt\"");
        assertThat(plain.headers().firstValue("Content-Type")).contains("text/plain; charset=utf-8");
        HttpResponse<String> changed = server.send("GET", "/file?dl=true&response-content-type=x/y", "");
        assertThat(changed.headers().firstValue("Content-Disposition")).contains("attachment; filename=\"a b.txt\"");
        assertThat(changed.headers().firstValue("Content-Type")).contains("x/y");
    }
}
