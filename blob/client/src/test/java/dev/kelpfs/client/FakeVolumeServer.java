package dev.kelpfs.client;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.kelpfs.client.FakeCluster.StoredForm;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.rpc.RpcServer;
import dev.kelpfs.rpc.RpcServerOptions;
import dev.kelpfs.wire.master.Location;
import dev.kelpfs.wire.volume.BatchDeleteRequest;
import dev.kelpfs.wire.volume.BatchDeleteResponse;
import dev.kelpfs.wire.volume.DeleteResult;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A volume server in a {@link FakeCluster}. Supports HTTP and batch deletes. */
final class FakeVolumeServer implements AutoCloseable {
    private final FakeCluster cluster;
    private final HttpServer http;
    private final RpcServer rpc;
    private final int httpPort;
    private final int grpcPort;
    /** If true, requests get no response, as with a paused process. */
    volatile boolean hangs;
    /** Number of requests left without a response. */
    final AtomicInteger hungRequests = new AtomicInteger();

    FakeVolumeServer(FakeCluster cluster, RpcRuntime runtime, ExecutorService threads) throws IOException {
        this.cluster = cluster;
        http = HttpServer.create(FakeCluster.loopback(), 0);
        http.createContext("/", this::serve);
        http.setExecutor(threads);
        http.start();
        rpc = RpcServer.start(
                runtime,
                RpcServerOptions.on(List.of(FakeCluster.loopback())),
                List.of(new Administration()),
                () -> "id");
        httpPort = http.getAddress().getPort();
        grpcPort = rpc.port();
    }

    String url() {
        return "127.0.0.1:" + httpPort;
    }

    Location location() {
        return Location.newBuilder()
                .setUrl(url())
                .setPublicUrl("localhost:" + httpPort)
                .setGrpcPort(grpcPort)
                .setDataCenter(dataCenter())
                .build();
    }

    /** Returns a data center name unique to this server. */
    String dataCenter() {
        return "dc-" + httpPort;
    }

    int grpcPort() {
        return grpcPort;
    }

    /** Stops the server abruptly, as in a crash. */
    void stop() {
        http.stop(0);
        rpc.close();
    }

    @Override
    public void close() {
        stop();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (hangs) {
                hungRequests.incrementAndGet();
                new CountDownLatch(1).await();
            }
            String path = exchange.getRequestURI().getPath();
            boolean deletedToo =
                    "readDeleted=true".equals(exchange.getRequestURI().getQuery());
            cluster.requests.add(exchange.getRequestMethod() + " " + path + (deletedToo ? "?readDeleted=true" : ""));
            byte[] body = exchange.getRequestBody().readAllBytes();
            Integer failure = cluster.failures.poll();
            if (failure != null) {
                respond(exchange, failure, "injected failure".getBytes(StandardCharsets.UTF_8));
                return;
            }
            String authorization = exchange.getRequestHeaders().getFirst("Authorization");
            if (!cluster.token.isEmpty() && !("Bearer " + cluster.token).equals(authorization)) {
                respond(exchange, 401, "wrong jwt".getBytes(StandardCharsets.UTF_8));
                return;
            }
            switch (exchange.getRequestMethod()) {
                case "POST" -> {
                    cluster.files.put(path, form(exchange, body));
                    exchange.getResponseHeaders().add("ETag", "\"0badcafe\"");
                    respond(exchange, 201, new byte[0]);
                }
                case "GET", "HEAD" -> read(exchange, cluster.files.get(path));
                case "DELETE" -> respond(exchange, cluster.files.remove(path) == null ? 404 : 202, new byte[0]);
                default -> respond(exchange, 400, new byte[0]);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static StoredForm form(HttpExchange exchange, byte[] body) {
        String text = new String(body, StandardCharsets.ISO_8859_1);
        String boundary = text.substring(0, text.indexOf("\r\n"));
        int headEnd = text.indexOf("\r\n\r\n") + 4;
        int end = text.lastIndexOf("\r\n" + boundary + "--");
        String head = new String(body, 0, headEnd, StandardCharsets.UTF_8);
        String query = exchange.getRequestURI().getRawQuery();
        Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(exchange.getRequestHeaders());
        return new StoredForm(head, Arrays.copyOfRange(body, headEnd, end), query == null ? "" : query, headers);
    }

    private void read(HttpExchange exchange, StoredForm file) throws IOException {
        if (file == null) {
            respond(exchange, 404, new byte[0]);
            return;
        }
        byte[] content = file.content();
        exchange.getResponseHeaders().add("ETag", "\"" + Integer.toHexString(Arrays.hashCode(content)) + "\"");
        exchange.getResponseHeaders().add("Content-Type", "text/plain");
        exchange.getResponseHeaders().add("Content-Disposition", "inline; filename=\"one.txt\"");
        exchange.getResponseHeaders().add("Last-Modified", "Mon, 02 Nov 2026 10:00:00 GMT");
        String range = exchange.getRequestHeaders().getFirst("Range");
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.getResponseHeaders().add("Content-Length", String.valueOf(content.length));
            exchange.sendResponseHeaders(200, -1);
        } else if (range == null) {
            send(exchange, 200, content);
        } else {
            part(exchange, content, range.substring("bytes=".length()));
        }
    }

    private void part(HttpExchange exchange, byte[] content, String range) throws IOException {
        int dash = range.indexOf('-');
        int from = dash == 0
                ? Math.max(0, content.length - Integer.parseInt(range.substring(1)))
                : Integer.parseInt(range.substring(0, dash));
        boolean open = dash == 0 || dash == range.length() - 1;
        int end = open ? content.length : Math.min(content.length, Integer.parseInt(range.substring(dash + 1)) + 1);
        if (from >= content.length) {
            respond(exchange, 416, new byte[0]);
            return;
        }
        exchange.getResponseHeaders().add("Content-Range", "bytes " + from + "-" + (end - 1) + "/" + content.length);
        send(exchange, 206, Arrays.copyOfRange(content, from, end));
    }

    private void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        Integer cut = cluster.cuts.poll();
        if (cut == null) {
            respond(exchange, status, body);
            return;
        }
        exchange.sendResponseHeaders(status, body.length);
        byte[] sent = body.clone();
        if (cluster.corruptsBeforeCut) sent[0]++;
        exchange.getResponseBody().write(sent, 0, Math.min(cut, sent.length - 1));
        exchange.getResponseBody().flush();
        cluster.abortGate.orTimeout(1, TimeUnit.MINUTES).join();
    }

    private static void respond(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        if (body.length > 0) exchange.getResponseBody().write(body);
    }

    private final class Administration extends VolumeServerGrpc.VolumeServerImplBase {
        @Override
        public void batchDelete(BatchDeleteRequest request, StreamObserver<BatchDeleteResponse> observer) {
            cluster.requests.add("BatchDelete of " + request.getFileIdsCount());
            BatchDeleteResponse.Builder results = BatchDeleteResponse.newBuilder();
            for (String id : request.getFileIdsList()) results.addResults(delete(id));
            observer.onNext(results.build());
            observer.onCompleted();
        }

        private DeleteResult delete(String id) {
            StoredForm file = cluster.files.get("/" + id);
            DeleteResult.Builder result = DeleteResult.newBuilder().setFileId(id);
            if (file == null) return result.setStatus(404).setError("not found").build();
            if (file.query().contains("cm=true"))
                return result.setStatus(406).setError("ChunkManifest").build();
            if (id.endsWith("00000bad"))
                return result.setStatus(500).setError("injected failure").build();
            // Real servers do not forward a batch delete, so each deletes only its own replica.
            cluster.batchDeleted.add(id + " at " + url());
            return result.setStatus(202).build();
        }
    }
}
