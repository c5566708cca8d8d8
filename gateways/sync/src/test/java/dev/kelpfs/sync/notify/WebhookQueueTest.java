package dev.kelpfs.sync.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.sync.notify.NotificationQueue.RejectedException;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WebhookQueueTest {
    private static final Entry FILE = Entry.newBuilder()
            .setName("f")
            .setAttributes(FuseAttributes.newBuilder().setFileSize(5L << 32).setMtime(1_797_000_000))
            .addChunks(FileChunk.newBuilder().setFileId("3,01637037d6").setSize(9))
            .putExtended("tag", ByteString.copyFromUtf8("a/b?"))
            .build();

    private static final TextFileReader NO_FILES = file -> Optional.empty();

    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private HttpServer receiver;
    private volatile int status = 200;

    @BeforeEach
    void startReceiver() throws IOException {
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/hook", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            received.add(exchange.getRequestHeaders().getFirst("Authorization") + " " + body);
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        receiver.start();
    }

    @AfterEach
    void stopReceiver() {
        receiver.stop(0);
    }

    private NotificationQueue queue(String name, String value) throws ConfigurationException {
        String address = "http://127.0.0.1:" + receiver.getAddress().getPort() + "/hook";
        Map<String, String> settings = new HashMap<>(Map.of(
                "WEED_NOTIFICATION_WEBHOOK_ENABLED",
                "true",
                "WEED_NOTIFICATION_WEBHOOK_ENDPOINT",
                address,
                "WEED_NOTIFICATION_WEBHOOK_BEARER_TOKEN",
                "secret"));
        settings.put("WEED_NOTIFICATION_WEBHOOK_" + name, value);
        return NotificationSettings.open(Configuration.of(settings)).getFirst();
    }

    private static Notification renamed() {
        return Notification.of(new Change(
                7,
                Optional.of(new Located("/a/f", FILE)),
                Optional.of(new Located("/b/f", FILE)),
                List.of(42),
                true,
                false,
                Optional.empty()));
    }

    /** Consumers written for SeaweedFS depend on these field names and formats. */
    @Test
    void bodyMatchesSeaweedFormat() throws Exception {
        try (NotificationQueue queue = queue("WORKERS", "2")) {
            queue.send(renamed());
        }
        String entry = "{\"name\":\"f\",\"chunks\":[{\"file_id\":\"3,01637037d6\",\"size\":9}],"
                + "\"attributes\":{\"file_size\":21474836480,\"mtime\":1797000000},\"extended\":{\"tag\":\"YS9iPw==\"}}";
        assertThat(received.take())
                .isEqualTo("Bearer secret {\"key\":\"/a/f\",\"event_type\":\"rename\",\"message\":{"
                        + "\"old_entry\":" + entry + ",\"new_entry\":" + entry + ",\"new_parent_path\":\"/b\","
                        + "\"is_from_other_cluster\":true,\"signatures\":[42]}}");
    }

    @Test
    void distinguishesRejectedPayloadFromOutage() throws Exception {
        try (NotificationQueue queue = queue("WORKERS", "2")) {
            NotificationTarget target = new NotificationTarget(queue);
            status = 413;
            assertThatThrownBy(() -> queue.send(renamed()))
                    .isInstanceOfSatisfying(
                            RejectedException.class,
                            rejected -> assertThat(target.isOutage(rejected)).isFalse());
            for (int each : List.of(401, 404, 429, 500, 503)) {
                status = each;
                assertThatThrownBy(() -> queue.send(renamed()))
                        .hasMessageContaining(String.valueOf(each))
                        .isInstanceOfSatisfying(
                                IOException.class,
                                outage -> assertThat(target.isOutage(outage)).isTrue());
            }
            status = 301;
            assertThatThrownBy(() -> queue.send(renamed()))
                    .hasMessageContaining("has moved")
                    .hasMessageNotContaining("/hook");
            receiver.stop(0);
            assertThatThrownBy(() -> queue.send(renamed())).hasMessageContaining("did not respond");
        }
    }

    @Test
    void sendsGenericMessagesUnchanged() throws Exception {
        Map<String, String> settings = new HashMap<>(Map.of(
                "WEED_NOTIFICATION_WEBHOOK_ENDPOINT",
                "http://127.0.0.1:" + receiver.getAddress().getPort() + "/hook"));
        try (MessageQueue queue = NotificationSettings.openMessages("webhook", Configuration.of(settings), NO_FILES)) {
            queue.send("a", "{}");
            assertThat(received.take()).isEqualTo("null {}");
            status = 422;
            assertThatThrownBy(() -> queue.send("a", "{}")).isInstanceOf(RejectedException.class);
            status = 410;
            assertThatThrownBy(() -> queue.send("a", "{}")).isInstanceOf(MessageQueue.GoneException.class);
        }
        settings.put("WEED_NOTIFICATION_WEBHOOK_TIMEOUT_SECONDS", "61");
        assertThatThrownBy(() -> NotificationSettings.openMessages("webhook", Configuration.of(settings), NO_FILES))
                .hasMessageContaining("between 1 and 60");
        assertThatThrownBy(() -> NotificationSettings.openMessages("mqtt", Configuration.of(settings), NO_FILES))
                .hasMessageContaining("got \"mqtt\"");
    }

    @Test
    void omitsContentAndKeysFromLog() {
        Entry encrypted = FILE.toBuilder()
                .setContent(ByteString.copyFromUtf8("text"))
                .setChunks(0, FILE.getChunks(0).toBuilder().setCipherKey(ByteString.copyFromUtf8("key")))
                .build();
        Notification change = Notification.of(
                new Change(7, Optional.empty(), Optional.of(new Located("/a/f", encrypted)), List.of()));
        assertThat(change.json()).contains("\"cipher_key\"", "\"content\"");
        assertThat(change.forLog().json()).contains("3,01637037d6").doesNotContain("\"cipher_key\"", "\"content\"");
    }

    @Test
    void filtersChanges() throws Exception {
        try (NotificationQueue queue = queue("PATH_PREFIXES", "/a,/c")) {
            assertThat(queue.wants(renamed())).isTrue();
        }
        try (NotificationQueue queue = queue("PATH_PREFIXES", "/b/")) {
            assertThat(queue.wants(renamed())).as("renamed into the directory").isTrue();
        }
        try (NotificationQueue queue = queue("PATH_PREFIXES", "/c/")) {
            assertThat(queue.wants(renamed())).isFalse();
        }
        try (NotificationQueue queue = queue("EVENT_TYPES", "create,delete")) {
            assertThat(queue.wants(renamed())).isFalse();
        }
        assertThatThrownBy(() -> queue("EVENT_TYPES", "move")).hasMessageContaining("create, update, delete or rename");
        assertThatThrownBy(() -> queue("BEARER_TOKEN", "a secret\n"))
                .hasMessageContaining("bearer_token")
                .hasMessageNotContaining("a secret");
        assertThatThrownBy(() -> queue("ENDPOINT", "example.com")).hasMessageContaining("endpoint must be a URL");
    }
}
