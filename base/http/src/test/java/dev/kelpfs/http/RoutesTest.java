package dev.kelpfs.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.handler.codec.http.HttpMethod;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests how requests are routed to handlers. */
class RoutesTest {
    private static TestServer server;

    @BeforeAll
    static void start() throws Exception {
        PrometheusRegistry registry = new PrometheusRegistry();
        Counter.builder()
                .name("kelp_test_total")
                .help("A test.")
                .register(registry)
                .inc(3);
        server = TestServer.start(Routes.builder()
                .cleanPaths()
                .get("/status", respondWith("status"))
                .on(HttpMethod.POST, "/status", respondWith("post status"))
                .get("/only-get", respondWith("get"))
                .get("/metrics", EventLoopHandler.blocking(new PrometheusHandler(registry)))
                .anyPrefix("/static/", respondWith("static"))
                .onPrefix(HttpMethod.GET, "/static/deep/", respondWith("deep"))
                .fallback(HttpMethod.GET, respondWith("file"))
                .fallback(HttpMethod.DELETE, respondWith("delete")));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void exactThenLongestPrefixThenFallback() throws Exception {
        assertThat(send("GET", "/status")).isEqualTo("200 status");
        assertThat(send("POST", "/status")).isEqualTo("200 post status");
        assertThat(send("GET", "/status?x=y")).isEqualTo("200 status");
        assertThat(send("GET", "/st%61tus")).isEqualTo("200 status");
        assertThat(send("GET", "/static/a")).isEqualTo("200 static");
        assertThat(send("PUT", "/static/deep/a")).isEqualTo("200 static");
        assertThat(send("GET", "/static/deep/a")).isEqualTo("200 deep");
        assertThat(send("GET", "/3,01")).isEqualTo("200 file");
        assertThat(send("DELETE", "/status")).isEqualTo("200 delete");
    }

    @Test
    void unmatchedRequestReturns404Or405() throws Exception {
        assertThat(send("POST", "/only-get")).startsWith("405 ");
        assertThat(send("POST", "/3,01")).startsWith("404 ");
        assertThat(send("BREW", "/status")).startsWith("405 ");
    }

    @Test
    void uncleanPathsAreRedirected() throws Exception {
        RawClient.RawResponse response = server.send("GET /a/..//b%20c/./d?x=/../y HTTP/1.1\r\nHost: x\r\n\r\n");
        assertThat(response.status()).isEqualTo(307);
        assertThat(response.header("Location")).isEqualTo("/b%20c/d?x=/../y");
        assertThat(response.text()).isEqualTo("<a href=\"/b%20c/d?x=/../y\">Temporary Redirect</a>.\n\n");
        RawClient.RawResponse post = server.send("POST //status HTTP/1.1\r\nHost: x\r\nContent-Length: 3\r\n\r\nabc");
        assertThat(post.status()).isEqualTo(307);
        assertThat(post.body()).isEmpty();
        assertThat(server.send("GET //evil.example HTTP/1.1\r\nHost: x\r\n\r\n").header("Location"))
                .isEqualTo("/evil.example");
    }

    @Test
    void metricsAreText() throws Exception {
        RawClient.RawResponse response = server.send("GET /metrics HTTP/1.1\r\nHost: x\r\n\r\n");
        assertThat(response.header("Content-Type")).startsWith("text/plain");
        assertThat(response.text()).contains("kelp_test_total 3.0");
    }

    @Test
    void rejectsDuplicateRoute() {
        Routes.Builder builder = Routes.builder().get("/a", respondWith("a"));
        assertThatThrownBy(() -> builder.get("/a", respondWith("b"))).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> builder.get("a", respondWith("b"))).hasMessageContaining("must start with /");
    }

    private static String send(String method, String target) throws Exception {
        RawClient.RawResponse response = server.send(method + " " + target + " HTTP/1.1\r\nHost: x\r\n\r\n");
        return response.status() + " " + response.text();
    }

    private static EventLoopHandler respondWith(String text) {
        return exchange -> exchange.respond(Response.text(200, text));
    }
}
