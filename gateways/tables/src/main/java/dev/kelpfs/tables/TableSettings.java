package dev.kelpfs.tables;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.tables.TableException.Reason;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Changes the policies, tags and maintenance settings of table buckets and tables. Thread-safe. */
public final class TableSettings {
    private static final int MAX_POLICY_LENGTH = 20 << 10;
    private static final int MAX_TAGS = 50;
    private static final int MAX_TAG_KEY_LENGTH = 128;
    private static final int MAX_TAG_VALUE_LENGTH = 256;

    private final Directories directories;

    TableSettings(Directories directories) {
        this.directories = directories;
    }

    /** Returns the bucket or table, which must exist. */
    public CatalogEntry of(TableArn resource) throws IOException {
        return entry(resource, directories.files().find(path(resource)));
    }

    /** Returns the resource policy, which must exist. */
    public String policy(TableArn resource) throws IOException {
        CatalogEntry entry = of(resource);
        if (entry.policy().isEmpty()) throw Reason.NOT_FOUND.failure(entry.name() + " has no policy");
        return entry.policy();
    }

    public void putPolicy(TableArn resource, String policy) throws IOException {
        try {
            if (policy.length() > MAX_POLICY_LENGTH)
                throw new IllegalArgumentException("it has more than " + MAX_POLICY_LENGTH + " characters");
            Policy.parse(policy).requireValidConditions();
        } catch (IllegalArgumentException e) {
            throw Reason.INVALID.failure("Invalid policy: " + e.getMessage());
        }
        edit(resource, CatalogEntry.POLICY, entry -> policy);
    }

    public void deletePolicy(TableArn resource) throws IOException {
        edit(resource, CatalogEntry.POLICY, entry -> "");
    }

    /** Removes some tags and sets others. */
    public void updateTags(TableArn resource, Map<String, String> updates, Collection<String> removals)
            throws IOException {
        edit(resource, CatalogEntry.TAGS, entry -> {
            Map<String, String> tags = entry.tags();
            removals.forEach(tags::remove);
            tags.putAll(updates);
            return tagAttribute(tags).getOrDefault(CatalogEntry.TAGS, "");
        });
    }

    /** Sets the configuration of one type of maintenance job. */
    public void putMaintenance(TableArn resource, String type, JsonNode configuration) throws IOException {
        edit(
                resource,
                CatalogEntry.MAINTENANCE,
                entry -> entry.maintenance().set(type, configuration).toString());
    }

    /** Records the outcome of maintenance jobs, by type. */
    public void putMaintenanceStatus(TableName table, ObjectNode status) throws IOException {
        edit(
                TableArn.of(table),
                CatalogEntry.MAINTENANCE_STATUS,
                entry -> entry.maintenanceStatus().setAll(status).toString());
    }

    /** Validates tags, and returns the attribute that stores them unless there are none. */
    static Map<String, String> tagAttribute(Map<String, String> tags) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        tags.forEach((key, value) -> {
            if (tags.size() > MAX_TAGS
                    || key.isEmpty()
                    || key.length() > MAX_TAG_KEY_LENGTH
                    || value.length() > MAX_TAG_VALUE_LENGTH) {
                throw Reason.INVALID.failure("Invalid tags: expected at most " + MAX_TAGS + ", with keys of 1 to "
                        + MAX_TAG_KEY_LENGTH + " and values of up to " + MAX_TAG_VALUE_LENGTH + " characters");
            }
            json.put(key, value);
        });
        return tags.isEmpty() ? Map.of() : Map.of(CatalogEntry.TAGS, json.toString());
    }

    /** Replaces an attribute; an empty value removes it. */
    private void edit(TableArn resource, String attribute, Function<CatalogEntry, String> edit) throws IOException {
        EntryPath path = path(resource);
        directories.files().change(List.of(path), changes -> {
            String value = edit.apply(entry(resource, changes.find(path)));
            if (value.isEmpty()) directories.clear(changes, path, List.of(attribute));
            else directories.set(changes, path, Map.of(attribute, value));
            return value;
        });
    }

    private EntryPath path(TableArn resource) {
        if (resource.table().isEmpty()) return directories.path(resource.bucket());
        TableName table = resource.table().get();
        if (!table.isValid()) throw TableKind.TABLE.notFound(table);
        return directories.path(table);
    }

    private static CatalogEntry entry(TableArn resource, Optional<Entry> found) {
        if (resource.table().isEmpty()) return Directories.bucket(resource.bucket(), found);
        TableName table = resource.table().get();
        return Directories.table(table, found).orElseThrow(() -> TableKind.TABLE.notFound(table));
    }
}
