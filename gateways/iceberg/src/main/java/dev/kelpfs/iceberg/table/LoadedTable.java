package dev.kelpfs.iceberg.table;

import com.fasterxml.jackson.core.JsonEncoding;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import dev.kelpfs.entry.TableAttributes;
import dev.kelpfs.tables.TableEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.util.JsonUtil;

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

    /** Serializes metadata, without the detour through a string that a long history would make costly. */
    public static byte[] toJson(TableMetadata metadata) {
        ByteArrayBuilder json = new ByteArrayBuilder();
        try (JsonGenerator generator = JsonUtil.factory().createGenerator(json, JsonEncoding.UTF8)) {
            TableMetadataParser.toJson(metadata, generator);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return json.toByteArray();
    }
}
