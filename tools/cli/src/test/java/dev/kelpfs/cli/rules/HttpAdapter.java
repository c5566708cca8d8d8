package dev.kelpfs.cli.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.entry.EntryMode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Adapter for the filer's HTTP API. */
final class HttpAdapter implements ProtocolAdapter, FileClient {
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
            case PARTS -> resumable(to, Operation.CONTENT.getBytes(UTF_8));
            case COPY_IN, COPY_OVER, COPY_OUT -> send("POST", to + "?overwrite=true&cp.from=" + from, "");
            case MOVE_IN, MOVE_OVER, MOVE_OUT, MOVE_DIRECTORY_IN, MOVE_DIRECTORY_OUT, RENAME_DIRECTORY, MOVE_ABOVE ->
                send("POST", to + "?mv.from=" + from, "");
            case DELETE -> send("DELETE", from, "");
            case DELETE_ABOVE -> send("DELETE", from + "?recursive=true", "");
            case RESTORE, COPY_DIRECTORY_IN, DELETE_BATCH ->
                throw new IllegalArgumentException(name() + " does not support " + operation);
        }
    }

    void resumable(String path, byte[] content) throws Exception {
        HttpResponse<String> created = http.send(
                request("/.tus" + path)
                        .header("Tus-Resumable", "1.0.0")
                        .header("Upload-Length", Integer.toString(content.length))
                        .POST(BodyPublishers.noBody())
                        .build(),
                BodyHandlers.ofString());
        checkResponse(created);
        String upload = created.headers().firstValue("Location").orElseThrow();
        int half = content.length / 2;
        for (int at : new int[] {0, half}) {
            byte[] part = Arrays.copyOfRange(content, at, at == 0 ? half : content.length);
            checkResponse(http.send(
                    request(upload)
                            .header("Tus-Resumable", "1.0.0")
                            .header("Upload-Offset", Integer.toString(at))
                            .header("Content-Type", "application/offset+octet-stream")
                            .method("PATCH", BodyPublishers.ofByteArray(part))
                            .build(),
                    BodyHandlers.ofString()));
        }
    }

    private HttpRequest.Builder request(String target) {
        return HttpRequest.newBuilder(URI.create(filer + target));
    }

    private void send(String method, String target, String body) throws Exception {
        send(http, request(target).method(method, BodyPublishers.ofString(body)));
    }

    /** Sends a request that must succeed, and returns the response's body. */
    static byte[] send(HttpClient http, HttpRequest.Builder request) throws Exception {
        HttpResponse<byte[]> response = http.send(request.build(), BodyHandlers.ofByteArray());
        if (response.statusCode() >= 300) checkStatus(response.statusCode(), new String(response.body(), UTF_8));
        return response.body();
    }

    /** Checks a response, distinguishing rejections from server failures. */
    static void checkResponse(HttpResponse<String> response) throws IOException, RejectedException {
        checkStatus(response.statusCode(), response.body());
    }

    private static void checkStatus(int status, String body) throws IOException, RejectedException {
        if (status >= 500 && status != READ_ONLY) throw new IOException(status + " " + body);
        if (status >= 300) throw new RejectedException(Integer.toString(status), body);
    }

    @Override
    public void write(String path, byte[] content) throws Exception {
        send(http, request(path).PUT(BodyPublishers.ofByteArray(content)));
    }

    @Override
    public byte[] read(String path) throws Exception {
        return send(http, request(path));
    }

    @Override
    public Map<String, Long> list(String directory) throws Exception {
        Struct.Builder listing = Struct.newBuilder();
        JsonFormat.parser()
                .merge(
                        new String(send(http, request(directory + "/").header("Accept", "application/json")), UTF_8),
                        listing);
        Map<String, Long> sizes = new TreeMap<>();
        for (Value value : listing.getFieldsOrDefault("Entries", Value.getDefaultInstance())
                .getListValue()
                .getValuesList()) {
            Struct entry = value.getStructValue();
            boolean isDirectory = ((long) entry.getFieldsOrThrow("Mode").getNumberValue() & EntryMode.DIRECTORY) != 0;
            sizes.put(
                    entry.getFieldsOrThrow("FullPath").getStringValue().substring(directory.length() + 1),
                    isDirectory
                            ? DIRECTORY
                            : (long) entry.getFieldsOrThrow("FileSize").getNumberValue());
        }
        return sizes;
    }

    @Override
    public void delete(String path) throws Exception {
        send("DELETE", path, "");
    }

    @Override
    public void rename(String from, String to) throws Exception {
        run(Operation.MOVE_OVER, from, to);
    }

    @Override
    public void copy(String from, String to) throws Exception {
        run(Operation.COPY_OVER, from, to);
    }

    @Override
    public void append(String path, byte[] content) throws Exception {
        write(path + "?op=append", content);
    }

    @Override
    public void close() {
        http.close();
    }
}
