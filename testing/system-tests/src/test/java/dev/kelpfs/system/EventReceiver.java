package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A webhook receiver for bucket events. It initially responds as if overloaded. */
final class EventReceiver implements AutoCloseable {
    private final HttpServer server;
    private final List<String> events = new CopyOnWriteArrayList<>();
    private volatile boolean hasRejected;
    private volatile boolean isReady;

    EventReceiver() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String event = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            if (isReady) events.add(event);
            else hasRejected = true;
            exchange.sendResponseHeaders(isReady ? 200 : 503, -1);
            exchange.close();
        });
        server.start();
    }

    /**
     * Defines this receiver as a target, as the shell does.
     *
     * @return the ARN to use in notification rules
     */
    String define(String filer) throws IOException {
        String json = "{\"kind\": \"webhook\", \"endpoint\": \"http://127.0.0.1:"
                + server.getAddress().getPort() + "/hook\"}";
        long now = System.currentTimeMillis() / 1000;
        try (FilerClient client = FilerClient.connect(FilerClientOptions.of(ServerAddress.parse(filer)))) {
            client.create(CreateEntryRequest.newBuilder()
                    .setDirectory("/etc/s3/events")
                    .setEntry(Entry.newBuilder()
                            .setName("hook.json")
                            .setContent(ByteString.copyFromUtf8(json))
                            .setAttributes(FuseAttributes.newBuilder()
                                    .setCrtime(now)
                                    .setMtime(now)
                                    .setFileMode(0600)))
                    .build());
        }
        return "arn:minio:sqs::hook:webhook";
    }

    void awaitRejection() throws InterruptedException {
        Await.until("the first event is sent", Await.MAX_TIMEOUT, () -> hasRejected);
    }

    void startAccepting() {
        isReady = true;
    }

    /** Checks the events for an object that grew by one byte per write and was then deleted. Duplicates are ignored. */
    void requireAllInOrder(int last) throws InterruptedException {
        Await.until(
                "the delete event is received",
                Await.MAX_TIMEOUT,
                () -> events.stream().anyMatch(event -> event.contains("ObjectRemoved:Delete")));
        assertThat(events.getFirst()).contains("s3:TestEvent");
        List<Integer> sizes = events.stream()
                .filter(event -> event.contains("ObjectCreated:Put"))
                .map(event -> Integer.valueOf(event.replaceAll("(?s).*\"size\":(\\d+).*", "$1")))
                .distinct()
                .toList();
        assertThat(sizes).isSorted().hasSize(last);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
