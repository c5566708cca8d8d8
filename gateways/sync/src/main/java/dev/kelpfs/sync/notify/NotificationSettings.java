package dev.kelpfs.sync.notify;

import dev.kelpfs.core.DriverLibraries;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.KnownKey;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.sync.follow.ChangeQueue;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the queue settings from {@code notification.toml}. Source: docs/protocol/configuration.md, Keys. */
public final class NotificationSettings {
    private static final String WEBHOOK = "notification.webhook";
    private static final String KAFKA = "notification.kafka";
    private static final int MAX_TIMEOUT_SECONDS = 300;
    /** Maximum send timeout for a {@link MessageQueue}, whose callers need to fail fast. */
    private static final int MAX_MESSAGE_TIMEOUT_SECONDS = 60;

    /** Configuration keys read by this class. */
    public static final List<KnownKey> KEYS = Stream.of(
                    KnownKey.read("notification.log", "enabled"),
                    KnownKey.read(
                            KAFKA,
                            "enabled",
                            "hosts",
                            "topic",
                            "sasl_enabled",
                            "sasl_mechanism",
                            "sasl_username",
                            "sasl_password",
                            "tls_enabled",
                            "tls_ca_cert",
                            "tls_client_cert",
                            "tls_client_key",
                            "tls_insecure_skip_verify"),
                    KnownKey.read(
                            WEBHOOK,
                            "enabled",
                            "endpoint",
                            "bearer_token",
                            "timeout_seconds",
                            "workers",
                            "event_types",
                            "path_prefixes"))
            .flatMap(List::stream)
            .toList();

    private NotificationSettings() {}

    /**
     * Opens all enabled queues.
     *
     * @throws ConfigurationException if a setting is invalid; the message names its key
     */
    public static List<NotificationQueue> open(Configuration configuration) throws ConfigurationException {
        List<NotificationQueue> queues = new ArrayList<>();
        if (configuration.flag("notification.log.enabled", false)) queues.add(new LogQueue());
        if (configuration.flag(WEBHOOK + ".enabled", false)) {
            queues.add(new WebhookQueue(webhook(configuration, MAX_TIMEOUT_SECONDS), options(configuration)));
        }
        if (configuration.flag(KAFKA + ".enabled", false))
            queues.add(provider(QueueProvider.class, KAFKA).open(configuration));
        return queues;
    }

    /**
     * Opens a consumer for the queue to which a filer has published its changes.
     *
     * @param reader consumer name; each consumer receives all changes, and unacknowledged changes are redelivered after
     *     a restart
     * @throws ConfigurationException if no readable queue is enabled, or a setting is invalid
     */
    public static ChangeQueue openSource(Configuration configuration, String reader) throws ConfigurationException {
        if (configuration.flag(KAFKA + ".enabled", false))
            return provider(QueueProvider.class, KAFKA).openSource(configuration, reader);
        throw new ConfigurationException(
                "notification.toml must enable " + KAFKA + ", as on the filer; other queue types cannot be consumed");
    }

    /**
     * Opens a queue for messages other than filer changes. Sending a message times out after at most a minute.
     *
     * @param kind {@code webhook}, {@code kafka}, {@code nats} or {@code amqp}
     * @param configuration holds the keys of section {@code notification.<kind>}, which need not be enabled
     * @param files reader for certificate files
     * @throws ConfigurationException if the kind is unknown, or a setting is invalid
     */
    public static MessageQueue openMessages(String kind, Configuration configuration, TextFileReader files)
            throws ConfigurationException {
        return switch (kind) {
            case "webhook" -> webhook(configuration, MAX_MESSAGE_TIMEOUT_SECONDS);
            case "kafka", "nats", "amqp" ->
                provider(MessageQueueProvider.class, "notification." + kind).openMessages(configuration, files);
            default ->
                throw new ConfigurationException(
                        "message target must be webhook, kafka, nats or amqp, got \"" + kind + "\"");
        };
    }

    private static <P extends MessageQueueProvider> P provider(Class<P> kind, String section)
            throws ConfigurationException {
        try {
            return DriverLibraries.find(kind, provider -> provider.section().equals(section), "[" + section + "]");
        } catch (IOException e) {
            throw new ConfigurationException(String.valueOf(e.getMessage()), e);
        }
    }

    private static Webhook webhook(Configuration configuration, int maxSeconds) throws ConfigurationException {
        return new Webhook(
                endpoint(configuration.text(WEBHOOK + ".endpoint", "")),
                token(configuration.text(WEBHOOK + ".bearer_token", "")),
                Duration.ofSeconds(boundedInt(configuration, WEBHOOK + ".timeout_seconds", 10, maxSeconds)));
    }

    private static WebhookQueue.Options options(Configuration configuration) throws ConfigurationException {
        return new WebhookQueue.Options(
                boundedInt(configuration, WEBHOOK + ".workers", 5, 100),
                types(configuration.stringList(WEBHOOK + ".event_types")),
                configuration.stringList(WEBHOOK + ".path_prefixes"));
    }

    private static URI endpoint(String text) throws ConfigurationException {
        try {
            URI endpoint = new URI(text);
            boolean isHttp = "http".equals(endpoint.getScheme()) || "https".equals(endpoint.getScheme());
            if (isHttp && endpoint.getHost() != null) return endpoint;
        } catch (URISyntaxException e) {
            // Do not echo the URL: many services embed a secret in the path.
            throw new ConfigurationException(
                    WEBHOOK + ".endpoint is not a valid URL: " + e.getReason() + " at position " + e.getIndex(), e);
        }
        throw new ConfigurationException(
                WEBHOOK + ".endpoint must be a URL with a scheme and host, such as https://example.com/hook");
    }

    /** Checks that the token can be sent in a header. The error message must not reveal the token. */
    private static String token(String text) throws ConfigurationException {
        if (text.chars().allMatch(c -> c > ' ' && c <= '~')) return text;
        throw new ConfigurationException(
                WEBHOOK + ".bearer_token must contain only printable ASCII characters, without spaces or line breaks");
    }

    private static int boundedInt(Configuration configuration, String key, int defaultValue, int max)
            throws ConfigurationException {
        long number = configuration.integer(key, defaultValue);
        if (number >= 1 && number <= max) return (int) number;
        throw new ConfigurationException(key + " must be between 1 and " + max + ", got " + number);
    }

    private static Set<Notification.Type> types(List<String> names) throws ConfigurationException {
        Set<Notification.Type> types = EnumSet.noneOf(Notification.Type.class);
        for (String name : names) {
            try {
                types.add(Notification.Type.valueOf(name.strip().toUpperCase(Locale.ROOT)));
            } catch (IllegalArgumentException e) {
                throw new ConfigurationException(
                        WEBHOOK + ".event_types must contain only create, update, delete or rename, got \"" + name
                                + "\"",
                        e);
            }
        }
        return types;
    }
}
