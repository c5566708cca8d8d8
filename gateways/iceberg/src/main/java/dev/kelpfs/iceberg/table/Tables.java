package dev.kelpfs.iceberg.table;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.kelpfs.iceberg.table.Commits.Draft;
import dev.kelpfs.tables.TableCatalog;
import dev.kelpfs.tables.TableEntry;
import dev.kelpfs.tables.TableException;
import dev.kelpfs.tables.TableException.Reason;
import dev.kelpfs.tables.TableKind;
import dev.kelpfs.tables.TableLocations;
import dev.kelpfs.tables.TableName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;

/**
 * Creates, loads, changes and drops Iceberg tables. Checks no permissions. Thread-safe.
 *
 * <p>Methods throw {@link TableException} if they reject a request. After any other exception, the outcome of a change is
 * unknown.
 */
public final class Tables {
    /** Counts the JSON only. The parsed metadata takes a few times as much. */
    private static final int MAX_CACHED_BYTES = Math.min(16 << 20, HeldMemory.BUDGET_BYTES / 2);

    private static final int MAX_TABLES_PER_COMMIT = 100;

    private final TableCatalog catalog;
    private final MetadataFiles files;
    private final Commits commits;
    private final Cache<TableName, LoadedTable> latest = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumWeight(MAX_CACHED_BYTES)
            .weigher((TableName name, LoadedTable table) -> table.json().length)
            .build();

    public Tables(TableCatalog catalog, MetadataFiles files) {
        this.catalog = catalog;
        this.files = files;
        this.commits = new Commits(catalog, files, new ProtectedFiles(catalog, files));
    }

    /**
     * A table that does not exist yet.
     *
     * @param locations the keys of the directories that will hold its files
     */
    public record Staged(TableMetadata metadata, List<String> locations) {}

    /** Returns the current version of a table. Writes the first metadata file of one that only has a definition. */
    public LoadedTable load(TableName name) throws IOException {
        return Conflicts.retry(() -> {
            TableEntry entry = catalog.require(name, TableKind.TABLE);
            if (!entry.metadataLocation().isEmpty()) return () -> load(entry);
            if (entry.definition().isMissingNode())
                throw Reason.NO_TABLE.failure("Table " + name + " has neither a schema nor a metadata location yet");
            Draft draft = draft(name, Optional.of(entry), TableDefinition.parse(entry.definition()), Map.of());
            return () -> commit(draft, Author.catalog(entry));
        });
    }

    private LoadedTable load(TableEntry entry) throws IOException {
        LoadedTable cached = latest.getIfPresent(entry.id());
        if (cached != null
                && cached.entry().versionToken().equals(entry.versionToken())
                && cached.entry().metadataLocation().equals(entry.metadataLocation()))
            return new LoadedTable(entry, cached.metadata(), cached.json());
        TableMetadata metadata;
        try {
            metadata = read(files, entry.id().bucket(), entry.metadataLocation());
        } catch (TableException e) {
            // Later commits may have deleted the file.
            boolean isCurrent =
                    catalog.require(entry.id(), TableKind.TABLE).versionToken().equals(entry.versionToken());
            throw isCurrent ? e : Reason.CONFLICT.failure("Table " + entry.id() + " has changed");
        }
        LoadedTable table = new LoadedTable(entry, metadata, LoadedTable.toJson(metadata));
        latest.put(entry.id(), table);
        return table;
    }

    private static TableMetadata read(MetadataFiles files, String bucket, String url) throws IOException {
        return TableChange.requireSupported(files.read(bucket, url, TableMetadataParser::fromJson));
    }

    public LoadedTable create(TableName name, TableDefinition definition, Author author, Map<String, String> tags)
            throws IOException {
        return Conflicts.retry(() -> {
            catalog.requireAbsent(name, TableKind.TABLE);
            Draft draft = draft(name, Optional.empty(), definition, tags);
            return () -> commit(draft, author);
        });
    }

    /** Returns the metadata that a new table would have. Stores nothing; a later commit creates the table. */
    public Staged stage(TableName name, TableDefinition definition, Author author) throws IOException {
        catalog.requireAbsent(name, TableKind.TABLE);
        Draft draft = draft(name, Optional.empty(), definition, Map.of());
        Placement placement = draft.placement();
        author.requireLocations(name, placement.chosen());
        catalog.pointers().requireUnused(name, placement.chosen());
        return new Staged(draft.next(), placement.all());
    }

    private Draft draft(
            TableName name, Optional<TableEntry> entry, TableDefinition definition, Map<String, String> tags) {
        String generated = newLocation(name);
        return new Draft(name, entry, Optional.empty(), definition.toMetadata(generated), Optional.of(generated), tags);
    }

    private String newLocation(TableName name) {
        return TableLocations.url(name.bucket(), catalog.newLocation(name));
    }

    /** Creates a table from an existing metadata file, or points an existing one to it if {@code overwrites} is set. */
    public LoadedTable register(TableName name, String url, boolean overwrites, Author author) throws IOException {
        return Conflicts.retry(() -> {
            Optional<TableEntry> entry = catalog.find(name)
                    .filter(found -> overwrites && found.kind() == TableKind.TABLE && found.isIceberg());
            if (entry.isEmpty()) catalog.requireAbsent(name, TableKind.TABLE);
            Draft draft =
                    new Draft(name, entry, Optional.empty(), readOwn(name, url, author), Optional.empty(), Map.of());
            return () -> commit(draft, author);
        });
    }

    /** Commits a metadata file that the client has written, unless the table has changed since it had this token. */
    public LoadedTable moveTo(TableName name, String versionToken, String url, Author author) throws IOException {
        TableEntry entry = catalog.require(name, TableKind.TABLE);
        // A repeated request, whose first response was lost.
        if (entry.metadataLocation().equals(url)) return load(entry);
        requireVersion(entry, Optional.of(versionToken));
        TableMetadata next = readOwn(name, url, author);
        Draft draft = entry.metadataLocation().isEmpty()
                ? new Draft(name, Optional.of(entry), Optional.empty(), next, Optional.empty(), Map.of())
                : Draft.of(load(entry), next);
        return commit(draft, author);
    }

    /** Reads a file that a client names, unless it belongs to another table. */
    private TableMetadata readOwn(TableName name, String url, Author author) throws IOException {
        catalog.pointers().requireUnused(name, List.of(TableLocations.requireDirectory(name.bucket(), url)));
        return read(files.as(author), name.bucket(), url);
    }

    /**
     * Applies changes to tables of one bucket, all or none. If they have been applied before, that counts as success, so
     * that a client that has missed the response does not clean up after a commit that took effect.
     *
     * @return the tables, in the order of the changes
     */
    public List<LoadedTable> commit(List<TableChange> changes, Author author) throws IOException {
        long tables = changes.stream().map(TableChange::name).distinct().count();
        if (tables != changes.size() || tables == 0 || tables > MAX_TABLES_PER_COMMIT)
            throw Reason.INVALID.failure(
                    "A commit must name 1 to " + MAX_TABLES_PER_COMMIT + " tables, each of them once");
        return Conflicts.retry(() -> {
            Map<TableChange, LoadedTable> bases = new LinkedHashMap<>();
            for (TableChange change : changes) {
                boolean exists = catalog.find(change.name())
                        .filter(entry -> entry.kind() == TableKind.TABLE)
                        .isPresent();
                if (exists || !change.isCreation()) bases.put(change, load(change.name()));
            }
            if (isRepeated(changes, bases)) return () -> current(changes);
            List<Draft> drafts = new ArrayList<>();
            try {
                for (TableChange change : changes) {
                    LoadedTable base = bases.get(change);
                    drafts.add(base == null ? creation(change) : Draft.of(base, change.applyTo(base.metadata())));
                }
            } catch (TableException e) {
                if (e.reason() != Reason.ALREADY_EXISTS || !isAppliedNow(changes)) throw e;
                return () -> current(changes);
            }
            if (drafts.size() == 1 && drafts.getFirst().isWritten()) return () -> List.copyOf(bases.values());
            return () -> {
                try (HeldMemory held = new HeldMemory()) {
                    bases.values().forEach(base -> held.add(base.json().length));
                    return remember(commits.commit(drafts, author, false));
                }
            };
        });
    }

    /**
     * Returns whether the commit has been applied before. It is atomic, so one table that shows this suffices; the others
     * may have been read before it.
     */
    private static boolean isRepeated(List<TableChange> changes, Map<TableChange, LoadedTable> bases) {
        return changes.stream()
                .anyMatch(change -> bases.containsKey(change)
                        && change.isAppliedTo(bases.get(change).metadata()));
    }

    private boolean isAppliedNow(List<TableChange> changes) throws IOException {
        for (TableChange change : changes) {
            Optional<TableEntry> entry = catalog.find(change.name()).filter(found -> found.kind() == TableKind.TABLE);
            if (entry.isPresent() && change.isAppliedTo(load(change.name()).metadata())) return true;
        }
        return false;
    }

    /** Returns the tables of a repeated commit. */
    private List<LoadedTable> current(List<TableChange> changes) throws IOException {
        List<LoadedTable> tables = new ArrayList<>();
        for (TableChange change : changes) {
            LoadedTable table = load(change.name());
            if (change.isRecognizable() && !change.isAppliedTo(table.metadata()))
                throw Reason.CONFLICT.failure("Cannot commit: only some of the tables already have these snapshots");
            tables.add(table);
        }
        return tables;
    }

    private Draft creation(TableChange change) throws IOException {
        catalog.requireAbsent(change.name(), TableKind.TABLE);
        String generated = newLocation(change.name());
        return new Draft(
                change.name(),
                Optional.empty(),
                Optional.empty(),
                change.create(generated),
                Optional.of(generated),
                Map.of());
    }

    /**
     * Like {@link #load}, but returns a copy that is not cached. Iceberg keeps the manifests that it reads in the snapshots,
     * which would grow the cache beyond its limit.
     */
    LoadedTable loadPrivately(TableName name) throws IOException {
        LoadedTable shared = load(name);
        return new LoadedTable(
                shared.entry(),
                TableMetadataParser.fromJson(
                        shared.entry().metadataLocation(), new String(shared.json(), StandardCharsets.UTF_8)),
                shared.json());
    }

    /** Commits a version that the catalog has derived, unless the table has changed. */
    void replace(LoadedTable base, TableMetadata next) throws IOException {
        commits.commit(List.of(Draft.of(base, next)), Author.catalog(base.entry()), false);
    }

    /** Commits the removal of snapshots, and deletes the files that only they reference. */
    void expire(TableName name, Function<LoadedTable, TableMetadata> removal) throws IOException {
        Conflicts.retry(() -> {
            LoadedTable base = load(name);
            Draft draft = Draft.of(base, removal.apply(base));
            return () -> draft.isWritten()
                    ? List.of()
                    : remember(commits.commit(List.of(draft), Author.catalog(base.entry()), true));
        });
    }

    private LoadedTable commit(Draft draft, Author author) throws IOException {
        return remember(commits.commit(List.of(draft), author, false)).getFirst();
    }

    private List<LoadedTable> remember(List<LoadedTable> tables) {
        tables.forEach(table -> latest.put(table.entry().id(), table));
        return tables;
    }

    /**
     * Renames a table or view.
     *
     * @param versionToken the version that it must have, if any
     */
    public void rename(TableKind kind, TableName from, TableName to, Optional<String> versionToken) throws IOException {
        Conflicts.retry(() -> {
            TableEntry entry = requireVersion(catalog.require(from, kind), versionToken);
            return () -> {
                catalog.pointers().rename(entry, to);
                return entry;
            };
        });
    }

    /**
     * Drops a table or view.
     *
     * @param purges whether to delete the files that a table's metadata references within its locations
     * @param versionToken the version that it must have, if any
     */
    public void drop(TableKind kind, TableName name, boolean purges, Optional<String> versionToken) throws IOException {
        Optional<LoadedTable> doomed = Conflicts.retry(() -> {
            TableEntry entry = requireVersion(catalog.require(name, kind), versionToken);
            return () -> {
                Optional<LoadedTable> table =
                        purges && !entry.metadataLocation().isEmpty() ? Optional.of(load(entry)) : Optional.empty();
                catalog.pointers().drop(entry);
                return table;
            };
        });
        latest.invalidate(name);
        if (doomed.isPresent()) commits.protection().purge(doomed.get());
    }

    private static TableEntry requireVersion(TableEntry entry, Optional<String> versionToken) {
        if (versionToken.orElse(entry.versionToken()).equals(entry.versionToken())) return entry;
        throw Reason.CONFLICT.failure(
                "Expected version token " + entry.versionToken() + ", got " + versionToken.orElseThrow());
    }
}
