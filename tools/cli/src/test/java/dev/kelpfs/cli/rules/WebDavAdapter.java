package dev.kelpfs.cli.rules;

import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.EnumSet;
import java.util.Set;

/** Adapter for WebDAV. */
final class WebDavAdapter implements ProtocolAdapter {
    private final HttpClient http = HttpClient.newHttpClient();
    private final String server;

    WebDavAdapter(int port) {
        this.server = "http://127.0.0.1:" + port;
    }

    @Override
    public String name() {
        return "WebDAV";
    }

    @Override
    public boolean hasUsers() {
        return true;
    }

    @Override
    public Set<Operation> unsupported() {
        return EnumSet.of(Operation.RESTORE, Operation.PARTS, Operation.APPEND, Operation.EDIT, Operation.DELETE_BATCH);
    }

    @Override
    public void read(String path, int from, int count, OutputStream out) throws Exception {
        HttpAdapter.read(http, request(path), from, count, out);
    }

    @Override
    public void run(Operation operation, String from, String to) throws Exception {
        switch (operation) {
            case UPLOAD, REPLACE -> send("PUT", to, "");
            case COPY_IN, COPY_OVER, COPY_OUT, COPY_DIRECTORY_IN -> send("COPY", from, to);
            case MOVE_IN, MOVE_OVER, MOVE_OUT, MOVE_DIRECTORY_IN, MOVE_DIRECTORY_OUT, RENAME_DIRECTORY, MOVE_ABOVE ->
                send("MOVE", from, to);
            case DELETE, DELETE_ABOVE -> send("DELETE", from, "");
            case RESTORE, PARTS, APPEND, EDIT, DELETE_BATCH ->
                throw new IllegalArgumentException(name() + " does not support " + operation);
        }
    }

    private HttpRequest.Builder request(String path) {
        String login = AllProtocolsCluster.USER + ":" + AllProtocolsCluster.SECRET;
        return HttpRequest.newBuilder(URI.create(server + path))
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
    }

    private void send(String method, String path, String destination) throws Exception {
        HttpRequest.Builder request = request(path)
                .method(
                        method,
                        method.equals("PUT") ? BodyPublishers.ofString(Operation.CONTENT) : BodyPublishers.noBody());
        if (!destination.isEmpty()) request.header("Destination", server + destination);
        HttpAdapter.checkResponse(http.send(request.build(), BodyHandlers.ofString()));
    }

    @Override
    public void close() {
        http.close();
    }
}
