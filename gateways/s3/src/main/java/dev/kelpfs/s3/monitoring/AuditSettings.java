package dev.kelpfs.s3.monitoring;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;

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
        Struct.Builder fields = Struct.newBuilder();
        try {
            JsonFormat.parser().merge(json, fields);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("invalid JSON: " + e.getMessage(), e);
        }
        String network = text(fields, "fluent_network");
        if (!network.isEmpty() && !network.equals("tcp"))
            throw new IllegalArgumentException("fluent_network must be tcp, got " + network);
        int port = (int) fields.getFieldsOrDefault(
                        "fluent_port",
                        Value.newBuilder().setNumberValue(FLUENT_PORT).build())
                .getNumberValue();
        String prefix = text(fields, "tag_prefix");
        AuditSettings settings = new AuditSettings(
                text(fields, "file"), text(fields, "fluent_host"), port, prefix.isEmpty() ? defaultPrefix : prefix);
        if (settings.file.isEmpty() == settings.host.isEmpty()) {
            throw new IllegalArgumentException("expected either fluent_host or file");
        }
        return settings;
    }

    private static String text(Struct.Builder fields, String name) {
        return fields.getFieldsOrDefault(name, Value.getDefaultInstance()).getStringValue();
    }

    String tag() {
        return (tagPrefix.isEmpty() ? "" : tagPrefix + ".") + "s3.access";
    }
}
