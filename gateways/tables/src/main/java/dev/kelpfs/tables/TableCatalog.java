package dev.kelpfs.tables;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.entry.TableAttributes;
import dev.kelpfs.filerclient.Listing;
import dev.kelpfs.filesystem.object.FolderEntry;
import dev.kelpfs.filesystem.object.KeyLocation;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.fs.Changes;
import dev.kelpfs.fs.FileApi;
import dev.kelpfs.tables.TableException.Reason;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * The table buckets of a filer, with their namespaces, tables and views. Every change is one transaction, so any number
 * of gateways can share them. Checks no permissions. Thread-safe.
 *
 * <p>Methods throw {@link TableException} if they reject a request, and {@link IOException} if the filer fails.
 *
 * <p>Source: docs/design/tables.md, Entries.
 */
public final class TableCatalog {
    /** The header in which a gateway reports the port of its Iceberg REST catalog, in response to HeadBucket. */
    public static final String PORT_HEADER = "Kelp-Catalog-Port";

    /** The limit for listing everything. */
    public static final int ALL = Integer.MAX_VALUE;

    private static final Pattern BUCKET_NAME = Pattern.compile("[a-z0-9][a-z0-9-]{1,61}[a-z0-9]");
    private static final int MAX_LEVELS = 16;
    private static final int MAX_DESCRIPTION_LENGTH = 64 << 10;

    private final Directories directories;
    private final FileApi files;

    /**
     * Creates a catalog.
     *
     * @param buckets the parent directory of all buckets
     */
    public TableCatalog(FileApi files, EntryPath buckets, InstantSource clock, RandomGenerator random) {
        this.files = files;
        this.directories = new Directories(files, buckets, clock, random);
    }

    /** Returns the operations that move the pointers of tables. */
    public TablePointers pointers() {
        return new TablePointers(this, directories);
    }

    /** Returns the operations on policies, tags and maintenance settings. */
    public TableSettings settings() {
        return new TableSettings(directories);
    }

    /** Returns the operations on a table's files. */
    public TableFiles files(String bucket) {
        return new TableFiles(directories, bucket);
    }

    /**
     * Creates a table bucket.
     *
     * @param account the id of the account that owns it
     */
    public void createBucket(String name, String account, Map<String, String> tags) throws IOException {
        if (!BUCKET_NAME.matcher(name).matches()) {
            throw Reason.INVALID.failure(
                    "Invalid table bucket name " + name + ": expected 3 to 63 lowercase letters, digits and hyphens");
        }
        Map<String, String> attributes = new HashMap<>(TableSettings.tagAttribute(tags));
        attributes.put(TableAttributes.BUCKET, "true");
        attributes.put(StoredObject.OWNER, account);
        attributes.put(
                CatalogEntry.METADATA,
                directories
                        .description(account)
                        .put("name", name)
                        .put("format", "ICEBERG")
                        .toString());
        EntryPath path = directories.path(name);
        files.change(List.of(path), changes -> {
            if (changes.find(path).isPresent()) throw Reason.ALREADY_EXISTS.failure("Bucket already exists: " + name);
            directories.set(changes, path, attributes);
            return path;
        });
    }

    /** Returns a table bucket, which must exist. */
    public CatalogEntry bucket(String name) throws IOException {
        return Directories.bucket(name, files.find(directories.path(name)));
    }

    /** Lists table buckets in name order. */
    public List<CatalogEntry> buckets(NameRange range, int limit) throws IOException {
        return directories.children(directories.buckets(), range, limit, TableAttributes::isTableBucket).stream()
                .map(CatalogEntry::new)
                .toList();
    }

    /** Deletes a table bucket that has neither namespaces nor objects. */
    public void deleteBucket(String name) throws IOException {
        EntryPath path = directories.path(name);
        files.change(List.of(path), changes -> {
            Directories.bucket(name, changes.find(path));
            if (!changes.isEmpty(path)) requireNoContent(name, path);
            changes.delete(path);
            return path;
        });
    }

    private void requireNoContent(String bucket, EntryPath directory) throws IOException {
        Listing children = files.list(directory);
        while (children.hasNext()) {
            Entry entry = children.next();
            EntryPath path = directory.child(entry.getName());
            if (path.equals(directories.path(bucket).child(KeyLocation.UPLOADS))) continue;
            if (!EntryMode.isDirectory(entry)
                    || CatalogEntry.isDescribed(entry)
                    || !FolderEntry.of(entry).isPlain()) {
                throw Reason.NOT_EMPTY.failure("Table bucket " + bucket + " still contains " + path
                        + "; delete its namespaces, and the objects that dropped tables have left");
            }
            requireNoContent(bucket, path);
        }
    }

    /** Creates a namespace, and the enclosing ones if they are missing. */
    public void createNamespace(NamespaceName name, String account, Map<String, String> properties) throws IOException {
        name.requireValid();
        if (name.levels().size() > MAX_LEVELS)
            throw Reason.INVALID.failure("A namespace has at most " + MAX_LEVELS + " levels, got " + name);
        EntryPath bucket = directories.path(name.bucket());
        files.change(List.of(bucket), changes -> {
            Directories.bucket(name.bucket(), changes.find(bucket));
            for (int depth = 1; depth <= name.levels().size(); depth++) {
                NamespaceName each = name.truncated(depth);
                EntryPath path = directories.path(each);
                if (changes.find(path).filter(CatalogEntry::isDescribed).isPresent()) {
                    if (each.equals(name)) throw Reason.ALREADY_EXISTS.failure("Namespace already exists: " + name);
                    continue;
                }
                ObjectNode description = directories.description(account);
                each.levels().forEach(description.putArray("namespace")::add);
                describe(changes, path, description, each.equals(name) ? properties : Map.of());
            }
            return bucket;
        });
    }

    private void describe(Changes changes, EntryPath path, ObjectNode description, Map<String, String> properties)
            throws IOException {
        properties.forEach(description.putObject("properties")::put);
        String text = description.toString();
        if (text.length() > MAX_DESCRIPTION_LENGTH) {
            throw Reason.INVALID.failure("The properties of a namespace are limited to " + MAX_DESCRIPTION_LENGTH
                    + " characters, got " + text.length());
        }
        directories.set(changes, path, Map.of(CatalogEntry.METADATA, text));
    }

    /** Returns a namespace, which must exist. */
    public CatalogEntry namespace(NamespaceName name) throws IOException {
        return Directories.namespace(name, files.find(directories.path(name)));
    }

    /** Lists a bucket's namespaces of all levels, in the order of their joined names. */
    public List<CatalogEntry> namespaces(String bucket, NameRange range, int limit) throws IOException {
        return directories
                .children(
                        directories.path(bucket),
                        range,
                        limit,
                        entry -> CatalogEntry.isDescribed(entry)
                                && NamespaceName.parse(bucket, entry.getName()).isValid())
                .stream()
                .map(CatalogEntry::new)
                .toList();
    }

    /** Returns the namespaces one level below the parent in name order, including those that only enclose others. */
    public List<NamespaceName> children(NamespaceName parent) throws IOException {
        boolean isTop = parent.levels().isEmpty();
        List<NamespaceName> children =
                namespaces(parent.bucket(), NameRange.startingWith(isTop ? "" : parent + "."), ALL).stream()
                        .map(entry -> NamespaceName.parse(parent.bucket(), entry.name()))
                        .filter(name -> name.isBelow(parent))
                        .map(name -> name.truncated(parent.levels().size() + 1))
                        .distinct()
                        .sorted(Comparator.comparing(NamespaceName::toString))
                        .toList();
        if (children.isEmpty() && !isTop) namespace(parent);
        return children;
    }

    /**
     * Changes a namespace's properties.
     *
     * @return the previous properties
     */
    public Map<String, String> updateProperties(
            NamespaceName name, Map<String, String> updates, Collection<String> removals) throws IOException {
        EntryPath path = directories.path(name);
        return files.change(List.of(path), changes -> {
            CatalogEntry current = Directories.namespace(name, changes.find(path));
            Map<String, String> properties = current.properties();
            removals.forEach(properties::remove);
            properties.putAll(updates);
            describe(changes, path, current.metadata().deepCopy(), properties);
            return current.properties();
        });
    }

    /** Deletes a namespace that has no tables, views or namespaces. The files of dropped tables remain. */
    public void deleteNamespace(NamespaceName name) throws IOException {
        EntryPath path = directories.path(name);
        files.change(List.of(path.parent()), changes -> {
            Directories.namespace(name, changes.find(path));
            boolean hasTables = !changes.isEmpty(path)
                    && !tables(name, NameRange.ALL, 1, table -> true).isEmpty();
            if (hasTables || !children(name).isEmpty())
                throw Reason.NOT_EMPTY.failure("Namespace " + name + " is not empty");
            directories.clear(changes, path, List.of(CatalogEntry.METADATA));
            return path;
        });
    }

    /** Returns the table or view with this name, if any. */
    public Optional<TableEntry> find(TableName name) throws IOException {
        return name.isValid() ? Directories.table(name, files.find(directories.path(name))) : Optional.empty();
    }

    /** Returns an Iceberg table or view, which must exist. */
    public TableEntry require(TableName name, TableKind kind) throws IOException {
        return find(name)
                .filter(entry -> entry.kind() == kind && entry.isIceberg())
                .orElseThrow(() -> kind.notFound(name));
    }

    /** Checks that a table or view with this name can be created. */
    public void requireAbsent(TableName name, TableKind kind) throws IOException {
        name.requireValid();
        namespace(name.namespace());
        Optional<TableEntry> existing = find(name);
        if (existing.isPresent()) throw existing.get().kind().exists(name, kind);
    }

    /** Lists the Iceberg tables or views of a namespace in name order. */
    public List<TableEntry> tables(NamespaceName namespace, TableKind kind, NameRange range, int limit)
            throws IOException {
        return tables(namespace, range, limit, table -> table.kind() == kind && table.isIceberg());
    }

    /** Lists the tables and views of a namespace that pass a filter, in name order. */
    public List<TableEntry> tables(NamespaceName namespace, NameRange range, int limit, Predicate<TableEntry> filter)
            throws IOException {
        List<TableEntry> found = new ArrayList<>();
        files.list(directories.path(namespace), range, entry -> {
            Directories.table(namespace.table(entry.getName()), Optional.of(entry))
                    .filter(filter)
                    .ifPresent(found::add);
            return found.size() < limit;
        });
        return found;
    }

    /** Returns a random UUID for the name of a file. */
    public UUID newUuid() {
        return new UUID(directories.random().nextLong(), directories.random().nextLong());
    }

    /** Returns the key of a directory that no table has used before. */
    public String newLocation(TableName table) {
        return TableLocations.generate(table, directories.token());
    }
}
