package dev.kelpfs.sync.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.core.tls.TlsSettings;
import dev.kelpfs.sync.notify.MessageQueue;
import dev.kelpfs.sync.notify.NotificationSettings;
import dev.kelpfs.testkit.tls.TestAuthority;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

/** Tests broker settings and certificates. {@code gateways/s3/real-brokers} tests against real brokers. */
class BrokerProvidersTest {
    private static final TestAuthority AUTHORITY = TestAuthority.named("brokers");
    private static final TestAuthority.Issued BROKER = AUTHORITY.issue("broker");
    private static final Map<String, String> TEXTS =
            Map.of("ca.crt", AUTHORITY.certificate(), "broker.crt", BROKER.certificate(), "broker.key", BROKER.key());
    private static final TextFileReader FILES = file -> Optional.ofNullable(TEXTS.get(file.toString()));
    private static final Map<String, Map<String, String>> VALID_SETTINGS =
            Map.of("nats", Map.of("subject", "s"), "amqp", Map.of("exchange", "e"));

    private static MessageQueue open(String kind, Map<String, String> settings) throws ConfigurationException {
        Map<String, String> variables = new HashMap<>();
        settings.forEach(
                (name, value) -> variables.put(Configuration.variable("notification." + kind + "." + name), value));
        return NotificationSettings.openMessages(kind, Configuration.of(variables), FILES);
    }

    private static Map<String, String> with(String kind, String... more) {
        Map<String, String> settings = new HashMap<>(VALID_SETTINGS.get(kind));
        settings.put("hosts", "localhost:1");
        for (int i = 0; i < more.length; i += 2) settings.put(more[i], more[i + 1]);
        return settings;
    }

    private static void assertRejected(String kind, String message, String... settings) {
        assertThatThrownBy(() -> open(kind, with(kind, settings)).close())
                .as(message)
                .hasMessageContaining(message)
                .hasMessageNotContaining("secret");
    }

    @Test
    void reportsInvalidSettings() {
        assertRejected("nats", "notification.nats.subject must be a dot-separated name", "subject", "all.*");
        assertRejected("amqp", "set notification.amqp.exchange", "exchange", "");
        for (String kind : VALID_SETTINGS.keySet()) {
            assertRejected(kind, kind + ".hosts is missing", "hosts", "");
            assertRejected(
                    kind, kind + ".hosts must be a list such as broker1", "hosts", "localhost:1,user:secret@localhost");
            assertRejected(kind, kind + ".tls_enabled is not true", "tls_ca_cert", "ca.crt");
            assertRejected(kind, "away.crt", "tls_enabled", "true", "tls_ca_cert", "away.crt");
        }
    }

    @Test
    void reportsUnreachableBroker() throws Exception {
        for (String kind : VALID_SETTINGS.keySet()) {
            try (MessageQueue queue = open(kind, with(kind))) {
                assertThatThrownBy(() -> queue.send("k", "{}"))
                        .hasMessageStartingWith("localhost:1 is unreachable: ")
                        .hasMessageContaining("refused");
            }
        }
    }

    @Test
    void verifiesHostnameBeforeSendingCredentials() throws Exception {
        Map<String, String> greetings = Map.of(
                "nats",
                        "INFO {\"server_id\":\"N\",\"version\":\"2.12.0\",\"headers\":true,\"tls_required\":true,\"max_payload\":1000}\r\n",
                "amqp", "");
        for (String kind : greetings.keySet()) {
            // Listen on all addresses; the certificate is valid only for 127.0.0.1.
            try (ServerSocket socket = new ServerSocket(0)) {
                BlockingQueue<String> received = broker(socket, greetings.get(kind));
                String[] tls = {
                    "tls_enabled", "true", "tls_ca_cert", "ca.crt", "hosts", "127.0.0.2:" + socket.getLocalPort()
                };
                try (MessageQueue queue = open(kind, with(kind, tls))) {
                    assertThatThrownBy(() -> queue.send("k", "{}")).as(kind).hasMessageContaining("127.0.0.2 found");
                }
                assertThat(received.take()).as(kind).isEmpty();
                tls[5] = tls[5].replace(".2:", ".1:");
                try (MessageQueue queue = open(kind, with(kind, tls))) {
                    Thread.ofVirtual().start(() -> {
                        try {
                            queue.send("k", "{}");
                        } catch (IOException expected) {
                            // The fake broker never responds.
                        }
                    });
                    assertThat(received.take()).isEqualTo(kind.equals("nats") ? "CONN" : "AMQP");
                }
            }
        }
    }

    /**
     * Starts a fake broker that greets each client in turn and then upgrades to TLS.
     *
     * @return the first bytes sent by each client, or an empty string if it disconnects
     */
    private static BlockingQueue<String> broker(ServerSocket socket, String greeting) throws ConfigurationException {
        Map<String, String> settings = Map.of(
                Configuration.variable("https.s3.cert"),
                "broker.crt",
                Configuration.variable("https.s3.key"),
                "broker.key");
        SSLContext context = new TlsSettings(Configuration.of(settings), FILES)
                .server("s3")
                .http()
                .orElseThrow()
                .context();
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        Thread.ofVirtual().start(() -> {
            while (!socket.isClosed()) {
                try (Socket client = socket.accept()) {
                    client.getOutputStream().write(greeting.getBytes(StandardCharsets.US_ASCII));
                    Socket secure = context.getSocketFactory().createSocket(client, null, false);
                    received.add(new String(secure.getInputStream().readNBytes(4), StandardCharsets.US_ASCII));
                } catch (IOException e) {
                    received.add("");
                }
            }
        });
        return received;
    }
}
