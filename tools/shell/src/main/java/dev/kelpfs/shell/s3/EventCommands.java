package dev.kelpfs.shell.s3;

import com.google.protobuf.ByteString;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.files.Buckets;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The command that manages bucket event notification targets. Source: docs/protocol/s3.md, Events. */
public final class EventCommands {
    private static final String DIRECTORY = "/etc/s3/events";
    private static final String DELIVERIES = "/etc/s3/event-deliveries";
    private static final String SUFFIX = ".json";
    private static final int MODE = 0600;
    private static final String RULES = "s3-bucket-notification-configuration-xml";

    /** The setting names supported by each target type; they match the keys in {@code notification.toml}. */
    private static final Map<String, List<String>> SETTINGS = Map.of(
            "webhook", List.of("endpoint", "bearer_token", "timeout_seconds"),
            "kafka",
                    List.of(
                            "hosts",
                            "topic",
                            "sasl_enabled",
                            "sasl_mechanism",
                            "sasl_username",
                            "sasl_password",
                            "tls_enabled",
                            "tls_ca_cert"),
            "nats",
                    List.of(
                            "hosts",
                            "subject",
                            "username",
                            "password",
                            "token",
                            "tls_enabled",
                            "tls_ca_cert",
                            "tls_client_cert",
                            "tls_client_key"),
            "amqp",
                    List.of(
                            "hosts",
                            "exchange",
                            "routing_key",
                            "virtual_host",
                            "username",
                            "password",
                            "tls_enabled",
                            "tls_ca_cert",
                            "tls_client_cert",
                            "tls_client_key"));

    private static final Map<String, List<String>> REQUIRED = Map.of(
            "webhook",
            List.of("endpoint"),
            "kafka",
            List.of("hosts", "topic"),
            "nats",
            List.of("hosts", "subject"),
            "amqp",
            List.of("hosts"));
    private static final List<Flag> FLAGS = List.of(
            Flag.text("endpoint", "", "webhook: endpoint URL, e.g. https://example.com/hook"),
            Flag.text("bearer_token", "", "webhook: bearer token sent with each event"),
            Flag.text("timeout_seconds", "", "webhook: response timeout in seconds; defaults to 10"),
            Flag.text("hosts", "", "kafka, nats, amqp: broker addresses, e.g. kafka1:9092,kafka2:9092"),
            Flag.text("topic", "", "kafka: topic"),
            Flag.text("subject", "", "nats: subject; must belong to a JetStream stream"),
            Flag.text("exchange", "", "amqp: exchange; if empty, the default exchange is used"),
            Flag.text("routing_key", "", "amqp: routing key, or the queue name if no exchange is set"),
            Flag.text("virtual_host", "", "amqp: virtual host; defaults to /"),
            Flag.text("username", "", "nats, amqp: username"),
            Flag.text("password", "", "nats, amqp: password"),
            Flag.text("token", "", "nats: token; alternative to a username"),
            Flag.text("sasl_enabled", "", "kafka: set to true to enable SASL authentication"),
            Flag.text("sasl_mechanism", "", "kafka: PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512"),
            Flag.text("sasl_username", "", "kafka: SASL username"),
            Flag.text("sasl_password", "", "kafka: SASL password"),
            Flag.text("tls_enabled", "", "kafka, nats, amqp: set to true to enable TLS"),
            Flag.text("tls_ca_cert", "", "kafka, nats, amqp: path to the CA certificate on each gateway"),
            Flag.text(
                    "tls_client_cert",
                    "",
                    "nats, amqp: path to the gateway's client certificate, if the broker requires one"),
            Flag.text("tls_client_key", "", "nats, amqp: path to the client certificate's private key"));
    private static final List<String> SECRETS = List.of("bearer_token", "sasl_password", "password", "token");

    private EventCommands() {}

    public static List<ShellCommand> all() {
        List<Flag> commonFlags = List.of(
                Flag.text("name", "", "target name; letters, digits, - and _ only"),
                Flag.text("kind", "webhook", "webhook, kafka, nats or amqp"),
                Flag.text(
                        "url",
                        "",
                        "nats, amqp: connection URL with broker, credentials and TLS, e.g."
                                + " amqps://user:password@host/virtual-host"),
                Flag.toggle("delete", false, "delete the target"),
                CommandRun.FORMAT);
        return List.of(ShellCommand.named("s3.events", "configure or list bucket event notification targets")
                .description("""
                Creates or replaces a target (a webhook or message broker) for bucket event notifications. Without -name,
                lists all targets and their delivery lag. Use the printed ARN in bucket notification configurations.

                    s3.events -name=hook -endpoint=https://example.com/hook""")
                .flags(commonFlags)
                .flags(FLAGS)
                .mutatesOnlyWith("name")
                .runs(EventCommands::run));
    }

    private static void run(CommandRun run) throws CommandException, IOException {
        FilerClient filer = run.filer();
        String name = run.flags().text("name");
        if (name.isEmpty()) {
            list(run, filer);
            return;
        }
        if (!name.matches("[A-Za-z0-9_-]{1,64}"))
            throw new CommandException("-name may contain only letters, digits, - and _, got \"" + name + "\"");
        if (run.flags().isOn("delete")) delete(run, filer, name);
        else save(run, filer, name);
    }

    private static void save(CommandRun run, FilerClient filer, String name) throws CommandException, IOException {
        String kind = run.flags().text("kind");
        if (!SETTINGS.containsKey(kind))
            throw new CommandException("-kind must be webhook, kafka, nats or amqp, got " + kind);
        String url = run.flags().text("url");
        Map<String, String> parts = url.isEmpty() ? Map.of() : BrokerUrl.settings(kind, url);
        JsonObject json = new JsonObject().put("kind", kind);
        for (Flag flag : FLAGS) {
            String value = run.flags().text(flag.name());
            if (!value.isEmpty() && !SETTINGS.getOrDefault(kind, List.of()).contains(flag.name())) {
                throw new CommandException("-" + flag.name() + " does not apply to -kind=" + kind);
            }
            if (!value.isEmpty() && parts.containsKey(flag.name())) {
                throw new CommandException("-" + flag.name() + " is already specified in -url; use only one of them");
            }
            json.putIfPresent(flag.name(), parts.getOrDefault(flag.name(), value));
        }
        for (String setting : REQUIRED.getOrDefault(kind, List.of())) {
            if (!parts.containsKey(setting)) run.required(setting);
        }
        ByteString content = ByteString.copyFromUtf8(json.toString());
        Entry.Builder file =
                NewEntries.inline(content, MODE, run.admin().clock().instant());
        // Delivery starts from the target's creation time, so preserve it across updates.
        filer.find(path(name))
                .ifPresent(old -> file.getAttributesBuilder()
                        .setCrtime(old.getAttributes().getCrtime()));
        filer.create(EntryName.of(path(name)).creation(file.build()).build());
        run.out().println(arn(name, kind));
    }

    private static String path(String name) {
        return DIRECTORY + "/" + name + SUFFIX;
    }

    private static String arn(String name, String kind) {
        return "arn:minio:sqs::" + name + ":" + kind;
    }

    private static void delete(CommandRun run, FilerClient filer, String name) throws CommandException, IOException {
        if (filer.find(path(name)).isEmpty())
            throw new CommandException("target " + name + " not found; run s3.events to list the targets");
        List<String> dependentBuckets = Buckets.of(run.admin()).all().stream()
                .filter(bucket -> Buckets.text(bucket, RULES).matches("(?s).*>arn:[^<]*:" + name + "(:[^<:]*)?<.*"))
                .map(Entry::getName)
                .toList();
        if (!dependentBuckets.isEmpty()) {
            throw new CommandException(
                    "target " + name + " is still used by buckets " + String.join(", ", dependentBuckets)
                            + "; update them first with aws s3api put-bucket-notification-configuration");
        }
        filer.delete(DIRECTORY, name + SUFFIX, false);
        filer.delete(DELIVERIES, name, false);
        filer.delete(DELIVERIES, name + ".buckets", false);
    }

    private static void list(CommandRun run, FilerClient filer) throws CommandException, IOException {
        long latest = filer.latestChangeNanos();
        for (Entry file : filer.list(DIRECTORY).toList()) {
            if (!file.getName().endsWith(SUFFIX)) continue;
            String name = file.getName().substring(0, file.getName().length() - SUFFIX.length());
            Map<String, Object> shown = new LinkedHashMap<>();
            settings(name, file).forEach((key, value) -> {
                String setting = String.valueOf(key);
                shown.put(setting, SECRETS.contains(setting) ? "***" : value);
            });
            shown.put("arn", arn(name, String.valueOf(shown.get("kind"))));
            Optional<Entry> delivery = filer.find(DELIVERIES + "/" + name);
            String position =
                    delivery.map(found -> Buckets.text(found, "position")).orElse("");
            // An idle target may appear a few seconds behind, because its position is saved only periodically.
            if (position.matches("[0-9]{1,18}|[1-8][0-9]{18}")) {
                shown.put(
                        "sentUntil",
                        Instant.EPOCH.plusNanos(Long.parseLong(position)).toString());
                shown.put(
                        "secondsBehind",
                        Math.max(
                                0,
                                Duration.ofNanos(latest - Long.parseLong(position))
                                        .toSeconds()));
            }
            shown.put(
                    "problem",
                    delivery.map(found -> Buckets.text(found, "problem"))
                            .orElse("no gateway has started delivery yet"));
            if (run.wantsJson()) run.json(shown);
            else run.out().println(text(name, shown));
        }
    }

    private static Map<?, ?> settings(String name, Entry file) throws CommandException {
        try {
            return new JsonMapper().readValue(file.getContent().toStringUtf8(), Map.class);
        } catch (JacksonException e) {
            throw new CommandException(path(name) + " is not valid JSON: " + e.getMessage());
        }
    }

    private static String text(String name, Map<String, Object> shown) {
        StringBuilder line = new StringBuilder(name);
        shown.forEach((key, value) -> {
            if (!value.equals("")) line.append('\t').append(key).append(':').append(value);
        });
        return line.toString();
    }
}
