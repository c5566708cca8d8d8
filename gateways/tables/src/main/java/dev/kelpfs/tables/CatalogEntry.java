package dev.kelpfs.tables;

import dev.kelpfs.core.json.JsonTree;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.TableAttributes;
import dev.kelpfs.wire.filer.Entry;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A directory that describes a table bucket, a namespace, a table or a view. Immutable.
 *
 * <p>Source: docs/design/tables.md, Entries.
 */
public sealed class CatalogEntry permits TableEntry {
    static final String METADATA = "s3tables.metadata";
    static final String POLICY = "s3tables.policy";
    static final String TAGS = "s3tables.tags";
    static final String MAINTENANCE = "s3tables.maintenance";
    static final String MAINTENANCE_STATUS = "s3tables.maintenanceStatus";

    private final Entry entry;
    private final ObjectNode metadata;

    CatalogEntry(Entry entry) {
        this.entry = entry;
        this.metadata = json(METADATA);
    }

    /** Returns whether an entry is a namespace, a table or a view rather than an ordinary directory or file. */
    static boolean isDescribed(Entry entry) {
        return EntryMode.isDirectory(entry) && entry.containsExtended(METADATA);
    }

    /** Returns the directory's name. */
    public final String name() {
        return entry.getName();
    }

    /** Returns the id of the account that created it. */
    public final String owner() {
        return field("ownerAccountId");
    }

    /** Returns the creation time in RFC 3339 format. */
    public final String createdAt() {
        String stored = field("createdAt");
        return stored.isEmpty()
                ? Instant.ofEpochSecond(entry.getAttributes().getCrtime()).toString()
                : stored;
    }

    /** Returns a namespace's properties. */
    public final Map<String, String> properties() {
        return texts(metadata.path("properties"));
    }

    public final Map<String, String> tags() {
        return texts(json(TAGS));
    }

    /** Returns the resource policy, or an empty string if there is none. */
    public final String policy() {
        return TableAttributes.text(entry, POLICY);
    }

    /** Returns the maintenance settings by job type, in the form of the S3 Tables API. */
    public final ObjectNode maintenance() {
        return json(MAINTENANCE);
    }

    /** Returns the outcome of the last maintenance run by job type, in the form of the S3 Tables API. */
    public final ObjectNode maintenanceStatus() {
        return json(MAINTENANCE_STATUS);
    }

    /** Returns the directory as it is stored. */
    public final Entry entry() {
        return entry;
    }

    /** Returns the parsed description, which the caller must not modify. */
    final ObjectNode metadata() {
        return metadata;
    }

    final String field(String name) {
        return metadata.path(name).asString("");
    }

    final ObjectNode json(String attribute) {
        String text = TableAttributes.text(entry, attribute);
        return JsonTree.object(text.isEmpty() || text.equals("null") ? "{}" : text);
    }

    private static Map<String, String> texts(JsonNode object) {
        Map<String, String> texts = new TreeMap<>();
        object.properties()
                .forEach(member -> texts.put(member.getKey(), member.getValue().asString("")));
        return texts;
    }
}
