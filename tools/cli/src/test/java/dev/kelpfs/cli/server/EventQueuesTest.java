package dev.kelpfs.cli.server;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.s3.notification.TargetDefinition;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EventQueuesTest {
    /** Webhook paths are secrets, so they must not be exposed to bucket users or in logs. */
    @Test
    void rejectsInvalidTargets() {
        assertRejected(
                "link-local address",
                Map.of("kind", "webhook", "endpoint", "http://169.254.1.1/secret"),
                "in a disallowed network");
        assertRejected("no endpoint", Map.of("kind", "webhook"), "endpoint must be a URL");
        assertRejected(
                "no scheme", Map.of("kind", "webhook", "endpoint", "example.com/secret"), "endpoint must be a URL");
        assertRejected(
                "space in URL",
                Map.of("kind", "webhook", "endpoint", "https://example.com/a secret"),
                "Illegal character in path at position 21");
        assertRejected(
                "unknown kind",
                Map.of("kind", "mqtt", "url", "mqtt://localhost/secret"),
                "webhook, kafka, nats or amqp, got \"mqtt\"");
    }

    private static void assertRejected(String name, Map<String, String> settings, String reason) {
        assertThatThrownBy(() -> new EventQueues(file -> Optional.empty())
                        .open(new TargetDefinition("t", settings, 0))
                        .close())
                .as(name)
                .hasMessageContaining(reason)
                .hasMessageNotContaining("secret");
    }
}
