package dev.kelpfs.cli.rules;

import dev.kelpfs.core.ServerAddress;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.EnumSet;
import java.util.Set;

/** Adapter for the filer's HTTP API. */
final class HttpAdapter implements ProtocolAdapter {
    /** Status code that SeaweedFS clients expect for a read-only path. */
    private static final int READ_ONLY = 507;

    private final HttpClient http = HttpClient.newHttpClient();
    private final String filer;

    HttpAdapter(ServerAddress filer) {
        this.filer = "http://" + filer.http();
    }

    @Override
    public String name() {
        return "HTTP";
    }

    @Override
    public Set<Operation> unsupported() {
        return EnumSet.of(Operation.RESTORE, Operation.COPY_DIRECTORY_IN, Operation.DELETE_BATCH);
    }

    @Override
    public void read(String path, int from, int count, OutputStream out) throws Exception {
        read(http, request(path), from, count, out);
    }

    /** Sends a range request and copies the response. */
    static void read(HttpClient http, HttpRequest.Builder request, int from, int count, OutputStream out)
            throws Exception {
        HttpResponse<InputStream> response = http.send(
                request.header("Range", "bytes=" + from + "-" + (from + count - 1))
                        .build(),
                BodyHandlers.ofInputStream());
        try (InputStream body = response.body()) {
            if (response.statusCode() >= 300) throw new IOException("status " + response.statusCode());
            ProtocolAdapter.copy(body, count, out);
        }
    }

    @Override
    public void run(Operation operation, String from, String to) throws Exception {
        switch (operation) {
            case UPLOAD, REPLACE -> send("PUT", to, Operation.CONTENT);
            case APPEND -> send("PUT", to + "?op=append", Operation.CONTENT);
            case EDIT -> send("PUT", to + "?offset=1", Operation.CONTENT);
            case PARTS -> resumable(to);
            case COPY_IN, COPY_OVER, COPY_OUT -> send("POST", to + "?overwrite=true&cp.from=" + from, "");
            case MOVE_IN, MOVE_OVER, MOVE_OUT, MOVE_DIRECTORY_IN, MOVE_DIRECTORY_OUT, RENAME_DIRECTORY, MOVE_ABOVE ->
                send("POST", to + "?mv.from=" + from, "");
            case DELETE -> send("DELETE", from, "");
            case DELETE_ABOVE -> send("DELETE", from + "?recursive=true", "");
            case RESTORE, COPY_DIRECTORY_IN, DELETE_BATCH ->
                throw new IllegalArgumentException(name() + " does not support " + operation);
        }
    }

    private void resumable(String path) throws Exception {
        HttpResponse<String> created = http.send(
                request("/.tus" + path)
                        .header("Tus-Resumable", "1.0.0")
                        .header("Upload-Length", Integer.toString(Operation.CONTENT.length()))
                        .POST(BodyPublishers.noBody())
                        .build(),
                BodyHandlers.ofString());
        checkResponse(created);
        String upload = created.headers().firstValue("Location").orElseThrow();
        int half = Operation.CONTENT.length() / 2;
        for (int at : new int[] {0, half}) {
            String part = at == 0 ? Operation.CONTENT.substring(0, half) : Operation.CONTENT.substring(half);
            checkResponse(http.send(
                    request(upload)
                            .header("Tus-Resumable", "1.0.0")
                            .header("Upload-Offset", Integer.toString(at))
                            .header("Content-Type", "application/offset+octet-stream")
                            .method("PATCH", BodyPublishers.ofString(part))
                            .build(),
                    BodyHandlers.ofString()));
        }
    }

    private HttpRequest.Builder request(String target) {
        return HttpRequest.newBuilder(URI.create(filer + target));
    }

    private void send(String method, String target, String body) throws Exception {
        checkResponse(http.send(
                request(target).method(method, BodyPublishers.ofString(body)).build(), BodyHandlers.ofString()));
    }

    /** Checks a response, distinguishing rejections from server failures. */
    static void checkResponse(HttpResponse<String> response) throws IOException, RejectedException {
        String description = response.statusCode() + " " + response.body();
        if (response.statusCode() >= 500 && response.statusCode() != READ_ONLY) throw new IOException(description);
        if (response.statusCode() >= 300) throw new RejectedException(description);
    }

    @Override
    public void close() {
        http.close();
    }
}
