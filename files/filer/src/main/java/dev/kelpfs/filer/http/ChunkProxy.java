package dev.kelpfs.filer.http;

import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.client.Location;
import dev.kelpfs.client.UnresponsiveServers;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.tls.LazyHttpClient;
import dev.kelpfs.core.tls.PeerHttpSettings;
import dev.kelpfs.http.BodyInputStream;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.ProxyHeaders;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.client.PeerClient;
import dev.kelpfs.http.client.PeerClient.PeerException;
import dev.kelpfs.http.client.PeerFailure;
import dev.kelpfs.http.client.PeerRequest;
import dev.kelpfs.http.client.PeerResponse;
import dev.kelpfs.serving.AccessControl;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/**
 * Proxies single-chunk requests to a volume server, for clients that can reach only the filer. Read responses are
 * streamed unchanged; if a server does not respond, fails or lacks the chunk, the next replica is tried. Servers that
 * timed out are tried last for a while.
 *
 * <p>Source: docs/protocol/filer-http.md, Chunk proxy.
 */
public final class ChunkProxy implements AutoCloseable {
    static final String PARAMETER = "proxyChunkId";

    private static final int NOT_FOUND = 404;
    private static final int SERVER_ERROR = 500;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    /** Total read timeout across all replicas of a volume. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(60);
    /** Minimum expected throughput, used to extend the write timeout in proportion to the body size. */
    private static final long MIN_BYTES_PER_SECOND = 1 << 20;

    private static final long MAX_CHUNK_BYTES = 256 << 20;
    private static final long MAX_RESPONSE_BYTES = 64 << 10;
    /** Headers that concern only the filer, in lower case. */
    private static final Set<String> FILER_HEADERS = Set.of("cookie", "origin", "x-amz-request-id");

    private final KelpClient cluster;
    private final AccessControl access;
    private final PeerClient peers;
    private final UnresponsiveServers unresponsive;
    /** Streams the bodies of write requests. */
    private final LazyHttpClient http;

    /**
     * Creates a proxy.
     *
     * @param peers not closed by this class
     */
    public ChunkProxy(
            KelpClient cluster,
            AccessControl access,
            PeerClient peers,
            PeerHttpSettings outgoing,
            UnresponsiveServers unresponsive) {
        this.cluster = cluster;
        this.access = access;
        this.peers = peers;
        this.unresponsive = unresponsive;
        this.http = new LazyHttpClient(() -> outgoing.client().connectTimeout(CONNECT_TIMEOUT));
    }

    /**
     * Parses the chunk id parameter.
     *
     * @throws HttpException 400 if it is not a valid file id
     */
    static FileId chunk(Request request) {
        try {
            return FileId.parse(request.parameter(PARAMETER).orElse(""));
        } catch (IllegalArgumentException e) {
            throw new HttpException(400, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Proxies a request to a server that has the chunk.
     *
     * @throws KelpException if no server responds in time
     */
    Response forward(Request request) throws IOException, InterruptedException {
        FileId chunk = chunk(request);
        List<Location> servers = unresponsive.deprioritize(cluster.locate(chunk.volume()));
        if (servers.isEmpty()) throw new HttpException(404, "unknown volume " + chunk.volume());
        return request.isRead() ? read(request, chunk, servers) : write(request, servers.getFirst());
    }

    private Response read(Request request, FileId chunk, List<Location> servers)
            throws IOException, InterruptedException {
        List<String> headers = new ArrayList<>();
        request.headers().forEach(header -> {
            if (isForwarded(header.getKey()) && !header.getKey().equalsIgnoreCase("authorization")) {
                headers.addAll(List.of(header.getKey(), header.getValue()));
            }
        });
        if (access.volumeReads().isSet()) {
            headers.addAll(
                    List.of("Authorization", "Bearer " + access.volumeReads().sign(chunk.toString())));
        }
        String reasons = "";
        Duration timeout = Duration.ofNanos(READ_TIMEOUT.toNanos() / servers.size());
        for (int i = 0; i < servers.size(); i++) {
            String server = servers.get(i).url();
            try {
                // Use GET even for HEAD, because a peer response is expected to have a body.
                PeerResponse upstream = peers.open(
                        new PeerRequest(HttpMethod.GET, server, target(request), headers, List.of(), timeout));
                unresponsive.remove(server);
                boolean mayBeElsewhere = upstream.status() == NOT_FOUND || upstream.status() >= SERVER_ERROR;
                if (!mayBeElsewhere || i == servers.size() - 1) return upstream.relay(request, ChunkProxy::isForwarded);
                upstream.close();
                reasons += "; " + server + " returned " + upstream.status();
            } catch (PeerException e) {
                if (e.kind() == PeerFailure.TIMEOUT) unresponsive.add(server);
                reasons += "; " + e.getMessage();
            }
        }
        throw KelpException.unavailable("failed to read chunk " + chunk + reasons);
    }

    private Response write(Request request, Location server) throws IOException, InterruptedException {
        long bytes = request.contentLength();
        Duration timeout = WRITE_TIMEOUT.plusSeconds((bytes < 0 ? MAX_CHUNK_BYTES : bytes) / MIN_BYTES_PER_SECOND);
        HttpRequest.Builder forwarded =
                HttpRequest.newBuilder(URI.create(peers.scheme() + server.url() + target(request)));
        request.headers().forEach(header -> {
            if (isForwarded(header.getKey())) forwarded.header(header.getKey(), header.getValue());
        });
        CompletableFuture<HttpResponse<byte[]>> running = http.get()
                .sendAsync(
                        forwarded.method(request.method().name(), body(request)).build(),
                        BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_RESPONSE_BYTES));
        try {
            HttpResponse<byte[]> upstream = running.get(timeout.toSeconds(), TimeUnit.SECONDS);
            Response response = Response.of(upstream.statusCode());
            upstream.headers().map().forEach((name, values) -> {
                if (isForwarded(name)) values.forEach(value -> response.addHeader(name, value));
            });
            return upstream.body().length == 0 ? response : response.body(upstream.body());
        } catch (TimeoutException e) {
            unresponsive.add(server.url());
            throw KelpException.unavailable(server.url() + " did not respond within " + timeout.toSeconds() + " s");
        } catch (ExecutionException e) {
            throw KelpException.unavailable(server.url() + " failed: " + e.getCause());
        } finally {
            running.cancel(true);
        }
    }

    private static boolean isForwarded(CharSequence name) {
        return ProxyHeaders.isForwarded(name)
                && !FILER_HEADERS.contains(name.toString().toLowerCase(Locale.ROOT));
    }

    /** Returns the path and query to send to the volume server. */
    private static String target(Request request) {
        String query = Arrays.stream(request.rawQuery().split("&"))
                .filter(part -> !part.startsWith(PARAMETER + "=") && !(request.isRead() && part.startsWith("jwt=")))
                .collect(Collectors.joining("&"));
        return "/" + request.parameter(PARAMETER).orElseThrow() + (query.isEmpty() ? "" : "?" + query);
    }

    private static BodyPublisher body(Request request) {
        long bytes = request.contentLength();
        if (bytes == 0) return BodyPublishers.noBody();
        BodyPublisher stream = BodyPublishers.ofInputStream(() -> new BodyInputStream(request.body()));
        return bytes < 0 ? stream : BodyPublishers.fromPublisher(stream, bytes);
    }

    @Override
    public void close() {
        http.ifCreated().ifPresent(client -> {
            client.shutdownNow();
            client.close();
        });
    }
}
