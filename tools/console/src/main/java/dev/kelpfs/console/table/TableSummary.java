package dev.kelpfs.console.table;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * What the console shows of an Iceberg table's metadata.
 *
 * @param snapshots the latest snapshots, newest first
 */
public record TableSummary(
        String location, String formatVersion, List<Column> columns, List<Version> snapshots, int snapshotCount) {
    private static final int MAX_SNAPSHOTS = 100;

    /** A top-level field of the current schema. */
    public record Column(String name, String type, boolean isRequired) {}

    /** A snapshot. The counts are empty if its writer did not record them. */
    public record Version(String id, Instant time, String operation, String rows, String files, boolean isCurrent) {}

    static TableSummary of(JsonNode metadata) {
        JsonNode schema = metadata.path("schemas")
                .valueStream()
                .filter(each -> each.path("schema-id").equals(metadata.path("current-schema-id")))
                .findFirst()
                .orElse(metadata.has("schemaV2") ? metadata.get("schemaV2") : metadata.path("schema"));
        return new TableSummary(
                metadata.path("location").asString(""),
                metadata.path("format-version").asString(""),
                schema.path("fields").valueStream().map(TableSummary::column).toList(),
                metadata.path("snapshots")
                        .valueStream()
                        .map(snapshot -> version(snapshot, metadata.path("current-snapshot-id")))
                        .sorted(Comparator.comparing(Version::time).reversed())
                        .limit(MAX_SNAPSHOTS)
                        .toList(),
                metadata.path("snapshots").size());
    }

    private static Column column(JsonNode field) {
        JsonNode type = field.path("type");
        return new Column(
                field.path("name").asString(""),
                (type.isObject() ? type.path("type") : type).asString(""),
                field.path("required").asBoolean(false));
    }

    private static Version version(JsonNode snapshot, JsonNode current) {
        JsonNode summary = snapshot.path("summary");
        return new Version(
                snapshot.path("snapshot-id").asString(""),
                Instant.ofEpochMilli(snapshot.path("timestamp-ms").asLong(0)),
                summary.path("operation").asString(""),
                summary.path("total-records").asString(""),
                summary.path("total-data-files").asString(""),
                snapshot.path("snapshot-id").equals(current));
    }
}
