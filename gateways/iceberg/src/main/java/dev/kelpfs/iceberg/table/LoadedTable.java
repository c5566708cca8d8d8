package dev.kelpfs.iceberg.table;

import dev.kelpfs.entry.TableAttributes;
import dev.kelpfs.tables.TableEntry;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;

/**
 * One version of a table. Immutable.
 *
 * @param json the metadata in UTF-8, which must not be modified
 */
public record LoadedTable(TableEntry entry, TableMetadata metadata, byte[] json) {
    /** Returns the keys of the directories that hold its files. */
    public List<String> locations() {
        return placement().all();
    }

    Placement placement() {
        return Placement.of(entry.id().bucket(), Optional.of(entry), urls(metadata), List.of());
    }

    /** Returns the mark that stands for this version. */
    TableAttributes.Reference reference() {
        return new TableAttributes.Reference(entry.protectionId().orElse(uuid(metadata)), entry.version());
    }

    static List<String> urls(TableMetadata metadata) {
        return Placement.urls(metadata.location(), metadata.properties());
    }

    /** Returns a table's UUID, which is optional in format version 1. */
    static String uuid(TableMetadata metadata) {
        return Objects.requireNonNullElse(metadata.uuid(), "none");
    }

    /** Serializes metadata. */
    public static byte[] toJson(TableMetadata metadata) {
        return TableMetadataParser.toJson(metadata).getBytes(StandardCharsets.UTF_8);
    }
}
