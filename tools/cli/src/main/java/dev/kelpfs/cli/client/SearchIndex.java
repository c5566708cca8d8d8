package dev.kelpfs.cli.client;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.core.Md5;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.tls.HttpCalls;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.SecretDirectories;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;

/**
 * An Elasticsearch index with one document per entry, whose id is the MD5 of the entry's path. Not thread-safe.
 *
 * <p>Source: docs/changes.md, Indexing in Elasticsearch.
 */
final class SearchIndex implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Thrown if no server accepted a change, but one may do so later. */
    static final class UnavailableException extends IOException {
        private static final long serialVersionUID = 1L;

        UnavailableException(String message) {
            super(message);
        }
    }

    private final List<URI> servers;
    private final String index;
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    /** The position of the server that responded last. */
    private int current;

    private SearchIndex(List<URI> servers, String index) {
        this.servers = servers;
        this.index = index;
    }

    /**
     * Creates a client, without contacting a server.
     *
     * @param urls servers of one cluster, optionally with {@code user:password@}
     */
    static SearchIndex of(List<String> urls, String index) throws InvalidArgumentsException {
        if (!index.matches("[a-z0-9][a-z0-9_.-]*"))
            throw new InvalidArgumentsException("-es.index must be a lowercase index name, got \"" + index + "\"");
        List<URI> servers = new ArrayList<>();
        for (String url : urls) servers.add(parse(url));
        return new SearchIndex(servers, index);
    }

    private static URI parse(String url) throws InvalidArgumentsException {
        // The message omits the URL, which may contain a password.
        String problem = "-es must list URLs such as http://localhost:9200";
        try {
            URI server = URI.create(url.replaceAll("/+$", ""));
            if (server.getHost() != null && url.matches("https?://.*")) return server;
        } catch (IllegalArgumentException e) {
            throw new InvalidArgumentsException(problem);
        }
        throw new InvalidArgumentsException(problem);
    }

    /** Applies a change. Idempotent. Entries in the directories that hold credentials are never indexed. */
    void apply(SubscribeMetadataResponse change) throws IOException {
        EventNotification event = change.getEventNotification();
        String directory = event.getNewParentPath().isEmpty() ? change.getDirectory() : event.getNewParentPath();
        String from = path(change.getDirectory(), event.getOldEntry());
        String to = event.hasNewEntry() ? path(directory, event.getNewEntry()) : "";
        if (!to.isEmpty() && SecretDirectories.ALL.stream().noneMatch(EntryPath.parseStored(to)::isWithin))
            send("PUT", to, document(directory, event.getNewEntry()));
        if (event.hasOldEntry() && !from.equals(to)) send("DELETE", from, "");
    }

    private static String path(String directory, Entry entry) {
        return (directory.equals("/") ? "" : directory) + "/" + entry.getName();
    }

    private static String document(String directory, Entry entry) {
        String extended = JsonObject.of(
                json -> new TreeMap<>(entry.getExtendedMap()).forEach((name, value) -> json.put(name, text(value))));
        return JsonObject.of(json -> json.put("dir", directory)
                .put("name", entry.getName())
                .put("isDir", entry.getIsDirectory())
                .put("size", EntryContent.storedSize(entry))
                .put("uid", Integer.toUnsignedLong(entry.getAttributes().getUid()))
                .put("gid", Integer.toUnsignedLong(entry.getAttributes().getGid()))
                .put("userName", entry.getAttributes().getUserName())
                .put("crtime", entry.getAttributes().getCrtime())
                .put("mtime", entry.getAttributes().getMtime())
                .put("mime", entry.getAttributes().getMime())
                .raw("extended", extended));
    }

    private static String text(ByteString value) {
        return value.isValidUtf8()
                ? value.toStringUtf8()
                : "base64:" + Base64.getEncoder().encodeToString(value.toByteArray());
    }

    /** Tries each server once, beginning with the last one that responded. */
    private void send(String method, String path, String body) throws IOException {
        String problem = "";
        for (int tried = 0; tried < servers.size(); tried++, current = (current + 1) % servers.size()) {
            HttpResponse<String> response;
            try {
                response = HttpCalls.send(
                        client,
                        request(servers.get(current), method, path, body),
                        HttpResponse.BodyHandlers.ofString(),
                        TIMEOUT);
            } catch (InterruptedIOException e) {
                throw e;
            } catch (IOException e) {
                problem = e.toString();
                continue;
            }
            int status = response.statusCode();
            if (status / 100 == 2 || (status == 404 && method.equals("DELETE"))) return;
            problem = status + " " + response.body().strip();
            if (status < 500 && status != 429) throw new IOException("Elasticsearch rejected " + path + ": " + problem);
        }
        throw new UnavailableException("waiting for Elasticsearch: " + problem);
    }

    private HttpRequest.Builder request(URI server, String method, String path, String body) {
        String id = HexFormat.of().formatHex(Md5.start().digest(path.getBytes(StandardCharsets.UTF_8)));
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(server + "/" + index + "/_doc/" + id))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (server.getUserInfo() == null) return request;
        byte[] login = server.getUserInfo().getBytes(StandardCharsets.UTF_8);
        return request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
