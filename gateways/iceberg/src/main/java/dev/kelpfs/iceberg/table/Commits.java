package dev.kelpfs.iceberg.table;

import dev.kelpfs.entry.TableAttributes.Reference;
import dev.kelpfs.tables.TableCatalog;
import dev.kelpfs.tables.TableEntry;
import dev.kelpfs.tables.TableException;
import dev.kelpfs.tables.TableKind;
import dev.kelpfs.tables.TableLocations;
import dev.kelpfs.tables.TableName;
import dev.kelpfs.tables.TablePointers.Attribution;
import dev.kelpfs.tables.TablePointers.Update;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.TableMetadata;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes new versions of tables current: writes their metadata files, protects what they add and moves their pointers.
 * Thread-safe.
 *
 * <p>Source: docs/design/tables.md, Commits.
 */
record Commits(TableCatalog catalog, MetadataFiles files, ProtectedFiles protection) {
    private static final Logger LOG = LoggerFactory.getLogger(Commits.class);

    /**
     * A version to commit.
     *
     * @param entry the table's current entry; empty for a new table
     * @param base the table's current metadata; empty if it has none
     * @param next the new metadata; its file is written unless it has one
     * @param generated the URL of a location that the catalog has generated for it, if any
     * @param tags the tags of a new table
     */
    record Draft(
            TableName name,
            Optional<TableEntry> entry,
            Optional<TableMetadata> base,
            TableMetadata next,
            Optional<String> generated,
            Map<String, String> tags) {
        static Draft of(LoadedTable base, TableMetadata next) {
            return new Draft(
                    base.entry().id(),
                    Optional.of(base.entry()),
                    Optional.of(base.metadata()),
                    next,
                    Optional.empty(),
                    Map.of());
        }

        Placement placement() {
            List<String> trusted = new ArrayList<>(base.map(LoadedTable::urls).orElse(List.of()));
            generated.filter(next.location()::equals).ifPresent(trusted::add);
            return Placement.of(name.bucket(), entry, trusted, LoadedTable.urls(next));
        }

        boolean isWritten() {
            return next.metadataFileLocation() != null;
        }
    }

    private record Prepared(Draft draft, Update update, byte[] json) {}

    /**
     * Commits versions of tables in one bucket, all or none.
     *
     * @param deletesExpired whether to delete the files of the snapshots that they remove
     */
    List<LoadedTable> commit(List<Draft> drafts, Author author, boolean deletesExpired) throws IOException {
        List<Prepared> prepared = new ArrayList<>();
        List<TableEntry> entries;
        try {
            for (Draft draft : drafts) prepared.add(prepare(draft, author));
            entries = catalog.pointers()
                    .commit(prepared.stream().map(Prepared::update).toList());
        } catch (TableException e) {
            for (Prepared each : prepared) {
                if (!each.draft.isWritten()) discard(catalog, each.update);
            }
            throw e;
        }
        List<LoadedTable> committed = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) committed.add(finish(prepared.get(i), entries.get(i), deletesExpired));
        return committed;
    }

    private Prepared prepare(Draft draft, Author author) throws IOException {
        String bucket = draft.name.bucket();
        TableMetadata next = draft.next;
        Placement placement = draft.placement();
        author.requireLocations(draft.name, placement.chosen());
        // The commit checks this again, but nothing may be written into another table's location before that.
        catalog.pointers().requireUnused(draft.name, placement.chosen());
        References.requireNoCycle(next);
        if (draft.base.isPresent() && draft.isWritten())
            protection.as(author).requireLog(bucket, placement, draft.base.get(), next);
        boolean isCreatedHere = draft.base.isEmpty()
                ? !draft.isWritten()
                : draft.entry.orElseThrow().isCreatedHere();
        Attribution attribution = new Attribution(LoadedTable.uuid(next), author.account(), isCreatedHere, draft.tags);
        Reference mark = attribution.referenceAfter(draft.entry);
        List<String> added = new ArrayList<>();
        if (draft.base.isPresent()
                && draft.entry.flatMap(TableEntry::protectionId).isEmpty())
            protection.protectAll(bucket, placement, draft.base.get(), mark);
        if (draft.base.isEmpty() && draft.isWritten()) {
            protection.as(author).protectAll(bucket, placement, next, mark);
        } else {
            added.addAll(protection.as(author).added(bucket, placement, draft.base, next));
            protection.as(author).protectStatistics(bucket, placement, draft.base, next, mark);
        }
        byte[] json = LoadedTable.toJson(next);
        String url = draft.isWritten()
                ? next.metadataFileLocation()
                : TableLocations.url(
                        bucket, files.write(bucket, next.location(), next.properties(), mark.version() - 1, json));
        added.add(placement.requireKey(bucket, url));
        return new Prepared(
                draft,
                new Update(
                        draft.name,
                        TableKind.TABLE,
                        draft.entry,
                        url,
                        placement.all(),
                        placement.chosen(),
                        added,
                        draft.base.flatMap(base -> ProtectedFiles.leftLog(bucket, placement, base, next).stream()
                                .findFirst()),
                        attribution),
                json);
    }

    /** Deletes the metadata file of a rejected update. */
    static void discard(TableCatalog catalog, Update update) {
        String bucket = update.name().bucket();
        Reference unused =
                new Reference(update.reference().tableId(), update.reference().version() - 1);
        try {
            catalog.files(bucket)
                    .delete(
                            TableLocations.keyOf(bucket, update.metadataLocation()).stream()
                                    .toList(),
                            unused);
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot delete the unused file {}: {}", update.metadataLocation(), e.toString());
        }
    }

    private LoadedTable finish(Prepared prepared, TableEntry entry, boolean deletesExpired) {
        Draft draft = prepared.draft;
        TableMetadata stored = draft.isWritten()
                ? draft.next
                : TableMetadata.buildFrom(draft.next)
                        .discardChanges()
                        .withMetadataLocation(entry.metadataLocation())
                        .build();
        LoadedTable table = new LoadedTable(entry, stored, prepared.json);
        try {
            if (draft.base.isPresent()) protection.release(draft.base.get(), table, deletesExpired);
        } catch (IOException | RuntimeException e) {
            // The commit has succeeded, and orphan removal deletes these files regardless of their marks.
            LOG.warn("cannot release the files that {} no longer references: {}", entry.id(), e.toString());
        }
        return table;
    }
}
