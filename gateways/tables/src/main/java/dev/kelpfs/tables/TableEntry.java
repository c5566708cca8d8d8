package dev.kelpfs.tables;

import dev.kelpfs.entry.TableAttributes;
import dev.kelpfs.wire.filer.Entry;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The catalog entry of a table or view, which points to its current metadata file. Immutable. */
public final class TableEntry extends CatalogEntry {
    static final String TYPE = "s3tables.entryType";

    /** All attributes that belong to the table rather than to its directory. */
    static final List<String> ATTRIBUTES = List.of(
            METADATA,
            TYPE,
            POLICY,
            TAGS,
            MAINTENANCE,
            MAINTENANCE_STATUS,
            "s3tables.metadataVersion",
            TableAttributes.STATE);

    private final TableName id;
    private final ObjectNode state;

    TableEntry(TableName id, Entry entry) {
        super(entry);
        this.id = id;
        this.state = json(TableAttributes.STATE);
    }

    public TableName id() {
        return id;
    }

    public TableKind kind() {
        return TableAttributes.text(entry(), TYPE).equals("view") ? TableKind.VIEW : TableKind.TABLE;
    }

    /** Returns whether it has Iceberg's format. SeaweedFS also stores Lance tables. */
    public boolean isIceberg() {
        return field("format").isEmpty() || field("format").equals("ICEBERG");
    }

    /** Returns the URL of the current metadata file, or an empty string if there is none yet. */
    public String metadataLocation() {
        return field("metadataLocation");
    }

    /** Returns a value that changes with every commit and rename. */
    public String versionToken() {
        return field("versionToken");
    }

    /** Returns a number that grows with every commit. */
    public long version() {
        return metadata().path("metadataVersion").asLong(0);
    }

    /** Returns the time of the last commit in RFC 3339 format. */
    public String modifiedAt() {
        return field("modifiedAt").isEmpty() ? createdAt() : field("modifiedAt");
    }

    /** Returns the S3 Tables API's definition of a table without a metadata file; a missing node if it has none. */
    public JsonNode definition() {
        return metadata().path("metadata").path("iceberg").deepCopy();
    }

    /** Returns the key of the directory that a table without a metadata file should use. */
    public String reservedLocation() {
        return TableLocations.generate(id, versionToken().replaceAll("[^0-9a-f]", ""));
    }

    /** Returns the id that marks the table's files, or empty if Kelp has not committed to the table yet. */
    public Optional<String> protectionId() {
        return Optional.of(state.path("id").asString("")).filter(text -> !text.isEmpty());
    }

    /** Returns whether Kelp created the table, as opposed to registering it or opening it in place. */
    public boolean isCreatedHere() {
        return state.path("createdHere").asBoolean(false);
    }

    /** Returns the keys of the directories that hold the table's files, without a trailing slash. */
    public List<String> locations() {
        if (protectionId().isPresent()) {
            return state.path("locations").valueStream().map(JsonNode::asString).toList();
        }
        int end = metadataLocation().lastIndexOf("/metadata/");
        return end < 0
                ? List.of()
                : TableLocations.keyOf(id.bucket(), metadataLocation().substring(0, end)).stream()
                        .toList();
    }
}
