package dev.kelpfs.cli.rules;

import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/** Adapter for WebDAV. */
final class WebDavAdapter implements ProtocolAdapter, FileClient {
    private final HttpClient http = HttpClient.newHttpClient();
    private final String server;

    private final String name;
    private final String user;

    WebDavAdapter(int port) {
        this("WebDAV", port, AllProtocolsCluster.USER);
    }

    WebDavAdapter(String name, int port, String user) {
        this.name = name;
        this.user = user;
        this.server = "http://127.0.0.1:" + port;
    }

    @Override
    public String name() {
        return name;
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
        String login = user + ":" + AllProtocolsCluster.SECRET;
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
        HttpAdapter.send(http, request);
    }

    @Override
    public void write(String path, byte[] content) throws Exception {
        HttpAdapter.send(http, request(path).PUT(BodyPublishers.ofByteArray(content)));
    }

    @Override
    public byte[] read(String path) throws Exception {
        return HttpAdapter.send(http, request(path));
    }

    @Override
    public Map<String, Long> list(String directory) throws Exception {
        byte[] listing = HttpAdapter.send(
                http, request(directory).header("Depth", "1").method("PROPFIND", BodyPublishers.noBody()));
        NodeList responses = DocumentBuilderFactory.newDefaultNSInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(listing))
                .getElementsByTagNameNS("DAV:", "response");
        Map<String, Long> sizes = new TreeMap<>();
        // The first response describes the directory itself.
        for (int i = 1; i < responses.getLength(); i++) {
            Element response = (Element) responses.item(i);
            Node length =
                    response.getElementsByTagNameNS("DAV:", "getcontentlength").item(0);
            sizes.put(
                    response.getElementsByTagNameNS("DAV:", "displayname")
                            .item(0)
                            .getTextContent(),
                    length == null ? DIRECTORY : Long.parseLong(length.getTextContent()));
        }
        return sizes;
    }

    @Override
    public void delete(String path) throws Exception {
        send("DELETE", path, "");
    }

    @Override
    public void rename(String from, String to) throws Exception {
        send("MOVE", from, to);
    }

    @Override
    public void copy(String from, String to) throws Exception {
        send("COPY", from, to);
    }

    @Override
    public void setModified(String path, Instant time) throws Exception {
        String update = "<propertyupdate xmlns='DAV:'><set><prop><lastmodified>" + time.getEpochSecond()
                + "</lastmodified></prop></set></propertyupdate>";
        HttpAdapter.send(http, request(path).method("PROPPATCH", BodyPublishers.ofString(update)));
    }

    @Override
    public void close() {
        http.close();
    }
}
