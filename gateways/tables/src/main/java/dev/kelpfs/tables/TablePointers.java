package dev.kelpfs.tables;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.entry.TableAttributes;
import dev.kelpfs.entry.TableAttributes.Reference;
import dev.kelpfs.fs.Changes;
import dev.kelpfs.tables.TableException.Reason;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates, commits, renames and drops tables and views. A change to an existing one fails with {@link Reason#CONFLICT}
 * unless it is still the version that the caller has read. Thread-safe.
 *
 * <p>Source: docs/design/tables.md, Commits.
 */
public final class TablePointers {
    /** On a table bucket: a token that changes whenever a table gets a location that a client has chosen. */
    private static final String LAYOUT = "Kelp-Table-Layout";

    private final TableCatalog catalog;
    private final Directories directories;

    TablePointers(TableCatalog catalog, Directories directories) {
        this.catalog = catalog;
        this.directories = directories;
    }

    /**
     * A new version of a table or view.
     *
     * @param base the entry to replace; empty to create one
     * @param locations the keys of all directories that hold its files
     * @param chosen those of the locations that are new and that the client has chosen
     * @param added the keys of the files that it references from now on, which must exist
     * @param released the key of a file that it no longer references; releasing it here saves a transaction
     * @param attribution where it comes from; the account and tags apply only to a new entry
     */
    public record Update(
            TableName name,
            TableKind kind,
            Optional<TableEntry> base,
            String metadataLocation,
            List<String> locations,
            List<String> chosen,
            List<String> added,
            Optional<String> released,
            Attribution attribution) {
        /** Creates an update that releases no file. */
        public Update(
                TableName name,
                TableKind kind,
                Optional<TableEntry> base,
                String metadataLocation,
                List<String> locations,
                List<String> chosen,
                List<String> added,
                Attribution attribution) {
            this(name, kind, base, metadataLocation, locations, chosen, added, Optional.empty(), attribution);
        }

        /** Returns the mark for the files that this version adds. */
        public Reference reference() {
            return attribution.referenceAfter(base);
        }
    }

    /**
     * Where a table comes from.
     *
     * @param uuid the UUID in its metadata
     * @param account the id of the caller's account
     * @param isCreatedHere see {@link TableEntry#isCreatedHere}
     */
    public record Attribution(String uuid, String account, boolean isCreatedHere, Map<String, String> tags) {
        /** Returns the mark of the version that follows an entry, or of the first version. */
        public Reference referenceAfter(Optional<TableEntry> base) {
            return new Reference(
                    base.flatMap(TableEntry::protectionId).orElse(uuid),
                    base.map(TableEntry::version).orElse(0L) + 1);
        }
    }

    /**
     * Creates a table that has no metadata file yet.
     *
     * @param definition its schema and properties as the S3 Tables API defines them; a missing node for none
     */
    public TableEntry declare(TableName name, String account, JsonNode definition, Map<String, String> tags)
            throws IOException {
        name.requireValid();
        EntryPath path = directories.path(name);
        ObjectNode description = versioned(directories.description(account), name, 0);
        if (!definition.isMissingNode()) description.putObject("metadata").set("iceberg", definition);
        Map<String, String> attributes = new HashMap<>(TableSettings.tagAttribute(tags));
        attributes.put(CatalogEntry.METADATA, description.toString());
        attributes.put(TableEntry.TYPE, "table");
        return directories.files().change(List.of(path.parent()), changes -> {
            requireAbsent(changes, name, TableKind.TABLE);
            directories.set(changes, path, attributes);
            return new TableEntry(name, changes.require(path));
        });
    }

    /**
     * Moves the pointers of tables in one bucket, all or none, and protects the files that they add.
     *
     * @return the new entries, in the order of the updates
     */
    public List<TableEntry> commit(List<Update> updates) throws IOException {
        String bucket = updates.getFirst().name.bucket();
        EntryPath bucketPath = directories.path(bucket);
        boolean hasChosen = updates.stream().anyMatch(update -> !update.chosen.isEmpty());
        // Searching for overlaps takes too long for a transaction, which only checks that the result is still valid.
        String layout = hasChosen ? TableAttributes.text(catalog.bucket(bucket).entry(), LAYOUT) : "";
        if (hasChosen) requireSeparate(updates);
        TableFiles files = catalog.files(bucket);
        boolean isSmall =
                updates.stream().mapToInt(update -> update.added.size()).sum() <= TableFiles.BATCH_SIZE;
        Set<EntryPath> paths = new LinkedHashSet<>(hasChosen ? List.of(bucketPath) : List.of());
        for (Update update : updates) {
            EntryPath path = directories.path(update.name);
            paths.add(update.base.isEmpty() ? path.parent() : path);
            update.locations.forEach(key -> paths.add(directories.path(bucket, key)));
            if (!isSmall) files.protect(update.added, update.reference(), true);
        }
        return directories.files().change(paths, changes -> {
            if (hasChosen) {
                if (!TableAttributes.text(changes.require(bucketPath), LAYOUT).equals(layout))
                    throw Reason.CONFLICT.failure("Cannot commit: another table has been given a location meanwhile");
                directories.set(changes, bucketPath, Map.of(LAYOUT, directories.token()));
            }
            List<TableEntry> committed = new ArrayList<>();
            for (Update update : updates) {
                committed.add(apply(changes, update));
                if (isSmall) files.protect(changes, update.added, update.reference(), true);
                if (update.released.isPresent())
                    TableFiles.release(changes, directories.path(bucket, update.released.get()), update.reference());
            }
            return committed;
        });
    }

    private TableEntry apply(Changes changes, Update update) throws IOException {
        Map<String, String> attributes = new HashMap<>();
        ObjectNode description;
        if (update.base.isPresent()) {
            description = requireCurrent(changes, update.base.get()).metadata().deepCopy();
        } else {
            requireAbsent(changes, update.name, update.kind);
            description = directories.description(update.attribution.account);
            attributes.putAll(TableSettings.tagAttribute(update.attribution.tags));
        }
        Reference reference = update.reference();
        // SeaweedFS keeps a copy of the metadata file here and would go on serving it, although it is stale now.
        description.remove("metadata");
        versioned(description, update.name, reference.version()).put("metadataLocation", update.metadataLocation);
        Optional<TableEntry> known =
                update.base.filter(base -> base.protectionId().isPresent());
        ObjectNode state = JsonNodeFactory.instance
                .objectNode()
                .put("id", reference.tableId())
                .put("createdHere", update.attribution.isCreatedHere);
        update.locations.forEach(state.putArray("locations")::add);
        for (String key : update.locations) {
            if (known.isPresent() && known.get().locations().contains(key)) continue;
            EntryPath location = directories.path(update.name.bucket(), key);
            directories.set(changes, location, Map.of(TableAttributes.LOCATION, reference.tableId()));
        }
        attributes.put(CatalogEntry.METADATA, description.toString());
        attributes.put(TableEntry.TYPE, update.kind.name().toLowerCase(Locale.ROOT));
        attributes.put(TableAttributes.STATE, state.toString());
        EntryPath path = directories.path(update.name);
        directories.set(changes, path, attributes);
        return new TableEntry(update.name, changes.require(path));
    }

    private ObjectNode versioned(ObjectNode description, TableName name, long version) {
        return description
                .put("name", name.name())
                .put("namespace", name.namespace().toString())
                .put("format", "ICEBERG")
                .put("modifiedAt", directories.clock().instant().toString())
                .put("versionToken", directories.token())
                .put("metadataVersion", version);
    }

    private void requireSeparate(List<Update> updates) throws IOException {
        for (Update update : updates) {
            requireUnused(update.name, update.chosen);
            for (Update other : updates) {
                if (other != update) requireApart(update.chosen, other.locations);
            }
        }
    }

    /** Checks that the directories are neither in nor around a location of any other table or view. */
    public void requireUnused(TableName table, List<String> locations) throws IOException {
        if (locations.isEmpty()) return;
        for (CatalogEntry entry : catalog.namespaces(table.bucket(), NameRange.ALL, TableCatalog.ALL)) {
            NamespaceName namespace = NamespaceName.parse(table.bucket(), entry.name());
            Predicate<TableEntry> overlaps =
                    other -> !other.id().equals(table) && overlap(locations, other.locations());
            for (TableEntry other : catalog.tables(namespace, NameRange.ALL, 1, overlaps))
                requireApart(locations, other.locations());
        }
    }

    private static void requireApart(List<String> locations, List<String> others) {
        if (!overlap(locations, others)) return;
        throw Reason.INVALID.failure(
                "Invalid location " + String.join(", ", locations) + ": it overlaps that of another table or view");
    }

    private static boolean overlap(List<String> some, List<String> others) {
        return some.stream().anyMatch(key -> TableLocations.isWithin(key, others))
                || others.stream().anyMatch(key -> TableLocations.isWithin(key, some));
    }

    /** Renames a table or view within its bucket. Its files stay where they are. */
    public void rename(TableEntry table, TableName to) throws IOException {
        to.requireValid();
        EntryPath source = directories.path(table.id());
        EntryPath target = directories.path(to);
        // Changing the bucket's layout keeps a concurrent search for overlaps from missing the table under both names.
        EntryPath bucket = directories.path(to.bucket());
        directories.files().change(List.of(bucket), changes -> {
            TableEntry current = requireCurrent(changes, table);
            Directories.namespace(to.namespace(), changes.find(target.parent()));
            Optional<TableEntry> existing = Directories.table(to, changes.find(target));
            if (existing.isPresent()) {
                throw Reason.ALREADY_EXISTS.failure("Cannot rename " + table.id() + " to " + to + ". "
                        + existing.get().kind() + " already exists");
            }
            Map<String, String> attributes = new HashMap<>();
            for (String name : TableEntry.ATTRIBUTES) {
                if (current.entry().containsExtended(name))
                    attributes.put(name, TableAttributes.text(current.entry(), name));
            }
            attributes.put(
                    CatalogEntry.METADATA,
                    versioned(current.metadata().deepCopy(), to, current.version())
                            .toString());
            directories.set(changes, target, attributes);
            directories.clear(changes, source, TableEntry.ATTRIBUTES);
            directories.set(changes, bucket, Map.of(LAYOUT, directories.token()));
            return target;
        });
    }

    /** Drops a table or view. Its files remain, and are no longer protected. */
    public void drop(TableEntry table) throws IOException {
        EntryPath path = directories.path(table.id());
        List<EntryPath> locations = table.protectionId().isEmpty()
                ? List.of()
                : table.locations().stream()
                        .map(key -> directories.path(table.id().bucket(), key))
                        .toList();
        directories
                .files()
                .change(Stream.concat(Stream.of(path), locations.stream()).toList(), changes -> {
                    requireCurrent(changes, table);
                    for (EntryPath location : locations) {
                        Optional<String> owner = changes.find(location)
                                .map(entry -> TableAttributes.text(entry, TableAttributes.LOCATION));
                        if (owner.equals(table.protectionId()))
                            directories.clear(changes, location, List.of(TableAttributes.LOCATION));
                    }
                    directories.clear(changes, path, TableEntry.ATTRIBUTES);
                    return path;
                });
    }

    private TableEntry requireCurrent(Changes changes, TableEntry expected) throws IOException {
        return Directories.table(expected.id(), changes.find(directories.path(expected.id())))
                .filter(current -> current.versionToken().equals(expected.versionToken())
                        && current.metadataLocation().equals(expected.metadataLocation()))
                .orElseThrow(() -> Reason.CONFLICT.failure("Cannot commit: " + expected.id() + " has changed"));
    }

    private void requireAbsent(Changes changes, TableName name, TableKind kind) throws IOException {
        EntryPath path = directories.path(name);
        Directories.namespace(name.namespace(), changes.find(path.parent()));
        Optional<TableEntry> existing = Directories.table(name, changes.find(path));
        if (existing.isPresent()) throw existing.get().kind().exists(name, kind);
    }
}
