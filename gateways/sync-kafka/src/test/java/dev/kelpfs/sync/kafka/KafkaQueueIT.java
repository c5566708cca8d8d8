package dev.kelpfs.sync.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.ChangeQueue;
import dev.kelpfs.sync.notify.MessageQueue;
import dev.kelpfs.sync.notify.Notification;
import dev.kelpfs.sync.notify.NotificationQueue;
import dev.kelpfs.sync.notify.NotificationSettings;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestDirectories.class)
class KafkaQueueIT {
    private static Configuration configuration(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(Map.of("WEED_NOTIFICATION_KAFKA_ENABLED", "true"));
        settings.forEach((key, value) -> all.put("WEED_NOTIFICATION_KAFKA_" + key, value));
        return Configuration.of(all);
    }

    private static NotificationQueue queue(Map<String, String> settings) throws ConfigurationException {
        return NotificationSettings.open(configuration(settings)).getFirst();
    }

    private static Notification created(String name) {
        return new Notification(
                "/a/" + name,
                Notification.Type.CREATE,
                EventNotification.newBuilder()
                        .setNewEntry(Entry.newBuilder().setName(name))
                        .setNewParentPath("/a")
                        .build());
    }

    @Test
    void rejectsInvalidSettings() {
        assertThatThrownBy(() -> queue(Map.of("TOPIC", "t")))
                .hasMessageContaining("notification.kafka.hosts is missing");
        assertThatThrownBy(() -> queue(Map.of("HOSTS", "localhost:1")))
                .hasMessageContaining("notification.kafka.topic is missing");
        assertThatThrownBy(() -> queue(Map.of(
                        "HOSTS", "localhost:1", "TOPIC", "t", "SASL_ENABLED", "true", "SASL_MECHANISM", "OTHER")))
                .hasMessageContaining("SCRAM-SHA-256");
        assertThatThrownBy(() -> queue(Map.of(
                        "HOSTS", "localhost:1", "TOPIC", "t", "TLS_ENABLED", "true", "TLS_CLIENT_CERT", "c.pem")))
                .hasMessageContaining("tls_client_cert");
    }

    @Test
    void deliversChangesAcrossBrokerRestart(TestDirectory directory) throws Exception {
        try (KafkaBroker broker = KafkaBroker.start(directory.path());
                NotificationQueue queue = queue(login(broker, KafkaBroker.PASSWORD))) {
            Await.until("the first change is accepted", Await.MAX_TIMEOUT, () -> trySend(queue, "first"));
            try (NotificationQueue unauthorized = queue(login(broker, "wrong"))) {
                assertThatThrownBy(() -> unauthorized.send(created("refused"))).isInstanceOf(IOException.class);
            }
            assertSendsGenericMessages(broker);
            broker.kill();
            assertThat(trySend(queue, "lost")).isFalse();
            broker.restart();
            Await.until("the broker accepts changes again", Await.MAX_TIMEOUT, () -> trySend(queue, "second"));

            assertThat(read(broker, "/a/second"))
                    .containsSubsequence("/a/first", "/a/second")
                    .doesNotContain("/a/refused");
            Await.until("the third change is accepted", Await.MAX_TIMEOUT, () -> trySend(queue, "third"));
            assertThat(read(broker, "/a/third"))
                    .as("only uncommitted changes are redelivered")
                    .containsOnly("/a/third");
        }
    }

    /** Sends and reads back a generic message, such as a bucket event. */
    private static void assertSendsGenericMessages(KafkaBroker broker) throws Exception {
        Map<String, String> settings = new HashMap<>(login(broker, KafkaBroker.PASSWORD));
        settings.put("TOPIC", "events");
        try (MessageQueue events =
                NotificationSettings.openMessages("kafka", configuration(settings), file -> Optional.empty())) {
            Await.until("the message is accepted", Await.MAX_TIMEOUT, () -> {
                events.send("photos/a", "{}");
                return true;
            });
        }
        String password = KafkaBroker.PASSWORD.replace("\\", "\\\\").replace("\"", "\\\"");
        Map<String, Object> reader = Map.of(
                "bootstrap.servers",
                broker.address(),
                "group.id",
                "events",
                "auto.offset.reset",
                "earliest",
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"" + KafkaBroker.USER
                        + "\" password=\"" + password + "\";");
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(reader, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("events"));
            List<String> read = new ArrayList<>();
            Await.until("the message is read", Await.MAX_TIMEOUT, () -> {
                consumer.poll(Duration.ofSeconds(1))
                        .forEach(message -> read.add(message.key() + " " + message.value()));
                return !read.isEmpty();
            });
            assertThat(read).containsOnly("photos/a {}");
        }
    }

    private static Map<String, String> login(KafkaBroker broker, String password) {
        return Map.of(
                "HOSTS",
                broker.address(),
                "TOPIC",
                "changes",
                "SASL_ENABLED",
                "true",
                "SASL_USERNAME",
                KafkaBroker.USER,
                "SASL_PASSWORD",
                password);
    }

    /**
     * Reads and commits changes until one for the given path arrives.
     *
     * @return the paths of all changes read
     */
    private static List<String> read(KafkaBroker broker, String last) throws Exception {
        List<String> paths = new ArrayList<>();
        try (ChangeQueue source =
                NotificationSettings.openSource(configuration(login(broker, KafkaBroker.PASSWORD)), "reader")) {
            Await.until("the change to " + last + " is read", Await.MAX_TIMEOUT, () -> {
                for (Change change : source.next()) paths.addAll(change.paths());
                return paths.contains(last);
            });
            source.acknowledge();
        }
        return paths;
    }

    private static boolean trySend(NotificationQueue queue, String name) {
        try {
            queue.send(created(name));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
