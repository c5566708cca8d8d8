package dev.kelpfs.content;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.http.HttpRuntime;
import dev.kelpfs.http.HttpServer;
import dev.kelpfs.http.HttpServerOptions;
import dev.kelpfs.http.Routes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.InstantSource;
import java.util.List;

/** A real HTTP server with the given routes, plus a client for it. */
public final class ContentServer implements AutoCloseable {
    private final HttpRuntime runtime;
    private final HttpServer server;
    private final HttpClient client = HttpClient.newHttpClient();

    public ContentServer(Routes.Builder routes) throws IOException {
        runtime = HttpRuntime.start(1, InstantSource.system(), Ticker.system());
        server = HttpServer.start(
                runtime,
                HttpServerOptions.on(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))),
                routes.build());
    }

    /**
     * Sends a request.
     *
     * @param headers alternating names and values
     */
    public HttpResponse<String> send(String method, String path, String body, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://localhost:" + server.port() + path))
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        if (headers.length > 0) request.headers(headers);
        return client.send(request.build(), BodyHandlers.ofString());
    }

    @Override
    public void close() {
        client.shutdownNow();
        server.close();
        runtime.close();
    }
}
