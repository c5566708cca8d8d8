package dev.kelpfs.sync.kafka;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.sync.follow.ChangeQueue;
import dev.kelpfs.sync.notify.MessageQueue;
import dev.kelpfs.sync.notify.NotificationQueue;
import dev.kelpfs.sync.notify.QueueProvider;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;

/** Reads {@code [notification.kafka]} and opens the topic. Source: docs/protocol/configuration.md, Keys. */
public final class KafkaProvider implements QueueProvider {
    private static final String SECTION = "notification.kafka";
    private static final List<String> MECHANISMS = List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512");

    @Override
    public String section() {
        return SECTION;
    }

    @Override
    public NotificationQueue open(Configuration configuration) throws ConfigurationException {
        return with(configuration, KafkaQueue::new);
    }

    @Override
    public MessageQueue openMessages(Configuration configuration, TextFileReader files) throws ConfigurationException {
        return with(configuration, KafkaQueue::new);
    }

    @Override
    public ChangeQueue openSource(Configuration configuration, String reader) throws ConfigurationException {
        return with(configuration, (topic, settings) -> new KafkaSource(topic, reader, settings));
    }

    /**
     * Creates a Kafka client with this module's class loader as the context class loader. Kafka loads classes through
     * the context class loader, and the application's loader cannot see them. The client's threads inherit this
     * setting.
     */
    static <T> T withModuleClassLoader(Supplier<T> client) {
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        thread.setContextClassLoader(KafkaProvider.class.getClassLoader());
        try {
            return client.get();
        } finally {
            thread.setContextClassLoader(previous);
        }
    }

    /**
     * Creates a client from the configuration.
     *
     * @param client builds it from a topic and Kafka properties
     */
    private static <T> T with(Configuration configuration, BiFunction<String, Map<String, String>, T> client)
            throws ConfigurationException {
        Map<String, String> settings = new HashMap<>();
        settings.put(
                "bootstrap.servers", required("hosts", String.join(",", configuration.stringList(SECTION + ".hosts"))));
        boolean isEncrypted = configuration.flag(SECTION + ".tls_enabled", false);
        boolean hasLogin = configuration.flag(SECTION + ".sasl_enabled", false);
        settings.put("security.protocol", (hasLogin ? "SASL_" : "") + (isEncrypted ? "SSL" : "PLAINTEXT"));
        if (hasLogin) login(configuration, settings);
        if (isEncrypted) encryption(configuration, settings);
        try {
            String topic = required("topic", configuration.text(SECTION + ".topic", ""));
            return withModuleClassLoader(() -> client.apply(topic, settings));
        } catch (KafkaException e) {
            throw new ConfigurationException(SECTION + ": " + e.getMessage(), e);
        }
    }

    private static String required(String key, String value) throws ConfigurationException {
        if (value.isEmpty()) throw new ConfigurationException(SECTION + "." + key + " is missing");
        return value;
    }

    private static void login(Configuration configuration, Map<String, String> settings) throws ConfigurationException {
        String mechanism = configuration.text(SECTION + ".sasl_mechanism", "PLAIN");
        if (!MECHANISMS.contains(mechanism)) {
            throw new ConfigurationException(
                    SECTION + ".sasl_mechanism must be one of " + MECHANISMS + ", got " + mechanism);
        }
        String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        settings.put("sasl.mechanism", mechanism);
        settings.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security." + module + " required username="
                        + quoted(configuration, "sasl_username") + " password=" + quoted(configuration, "sasl_password")
                        + ";");
    }

    private static String quoted(Configuration configuration, String key) {
        String text = configuration.text(SECTION + "." + key, "");
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    private static void encryption(Configuration configuration, Map<String, String> settings)
            throws ConfigurationException {
        String authority = configuration.text(SECTION + ".tls_ca_cert", "");
        if (!authority.isEmpty()) {
            settings.put("ssl.truststore.type", "PEM");
            settings.put("ssl.truststore.location", authority);
        }
        for (String key : List.of("tls_client_cert", "tls_client_key")) {
            if (configuration.text(SECTION + "." + key, "").isEmpty()) continue;
            throw new ConfigurationException(SECTION + "." + key
                    + " is set, but this release does not support client certificates for Kafka; use sasl_enabled");
        }
        if (configuration.flag(SECTION + ".tls_insecure_skip_verify", false)) {
            throw new ConfigurationException(SECTION
                    + ".tls_insecure_skip_verify is not supported, because it would let anyone read and modify the"
                    + " traffic; set tls_ca_cert to the CA certificate");
        }
    }
}
