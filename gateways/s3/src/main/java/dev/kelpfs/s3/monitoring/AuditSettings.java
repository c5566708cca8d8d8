package dev.kelpfs.s3.monitoring;

import dev.kelpfs.core.json.JsonTree;
import tools.jackson.databind.JsonNode;

/**
 * The audit log destination.
 *
 * @param file the file to append JSON lines to; empty for none
 * @param host the host of a server that speaks the Fluentd forward protocol; empty for none
 * @param tagPrefix the prefix of the record tag, {@code <prefix>.s3.access}
 */
public record AuditSettings(String file, String host, int port, String tagPrefix) {
    private static final int FLUENT_PORT = 24224;

    /**
     * Parses a configuration file with either Fluent client settings or {@code file}.
     *
     * @param defaultPrefix the tag prefix to use if the file sets none
     * @throws IllegalArgumentException if it specifies neither a host nor a file, or has an unsupported setting
     */
    public static AuditSettings parse(String json, String defaultPrefix) {
        JsonNode fields = JsonTree.object(json);
        String network = text(fields, "fluent_network");
        if (!network.isEmpty() && !network.equals("tcp"))
            throw new IllegalArgumentException("fluent_network must be tcp, got " + network);
        int port = fields.has("fluent_port") ? fields.get("fluent_port").intValue(0) : FLUENT_PORT;
        String prefix = text(fields, "tag_prefix");
        AuditSettings settings = new AuditSettings(
                text(fields, "file"), text(fields, "fluent_host"), port, prefix.isEmpty() ? defaultPrefix : prefix);
        if (settings.file.isEmpty() == settings.host.isEmpty()) {
            throw new IllegalArgumentException("expected either fluent_host or file");
        }
        return settings;
    }

    private static String text(JsonNode fields, String name) {
        return fields.path(name).stringValue("");
    }

    String tag() {
        return (tagPrefix.isEmpty() ? "" : tagPrefix + ".") + "s3.access";
    }
}
