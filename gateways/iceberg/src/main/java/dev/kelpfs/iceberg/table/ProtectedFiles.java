package dev.kelpfs.iceberg.table;

import dev.kelpfs.entry.TableAttributes.Reference;
import dev.kelpfs.http.PercentCoding;
import dev.kelpfs.tables.TableCatalog;
import dev.kelpfs.tables.TableFiles;
import dev.kelpfs.tables.TableLocations;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableProperties;

/**
 * Keeps the marks on files in step with table metadata. Only files within a table's locations are ever marked or deleted.
 * Thread-safe.
 *
 * <p>Source: docs/design/tables.md, Protected files.
 */
record ProtectedFiles(TableCatalog catalog, MetadataFiles files) {
    private static final int BATCH_SIZE = 1000;

    /** Returns a view that rejects files that an author could not read or destroy without the help of a table. */
    ProtectedFiles as(Author author) {
        return new ProtectedFiles(catalog, files.as(author));
    }

    /**
     * Returns the keys of the files that the new snapshots of a version add.
     *
     * @throws dev.kelpfs.tables.TableException if a manifest list is outside the table's locations, or a manifest cannot be read
     */
    List<String> added(String bucket, Placement placement, Optional<TableMetadata> base, TableMetadata next)
            throws IOException {
        References references = new References(files, bucket, true);
        Set<String> keys = new LinkedHashSet<>();
        for (Snapshot snapshot :
                base.map(old -> References.snapshotsOnlyIn(next, old)).orElseGet(next::snapshots)) {
            if (snapshot.manifestListLocation() != null) placement.requireKey(bucket, snapshot.manifestListLocation());
            for (String url : references.added(snapshot, References.parent(next, snapshot))) {
                files.requireAdd(bucket, placement, url);
                placement.keyOf(bucket, url).ifPresent(keys::add);
            }
        }
        return new ArrayList<>(keys);
    }

    /** Checks the files that a metadata file from a client adds to the metadata log. */
    void requireLog(String bucket, Placement placement, TableMetadata base, TableMetadata next) throws IOException {
        Set<String> urls = References.metadataFiles(next);
        urls.removeAll(References.metadataFiles(base));
        for (String url : urls) files.requireAdd(bucket, placement, url);
    }

    /** Marks the statistics files that a version adds, if they exist. A table is readable without them. */
    void protectStatistics(
            String bucket, Placement placement, Optional<TableMetadata> base, TableMetadata next, Reference mark)
            throws IOException {
        Set<String> urls = References.statistics(next);
        base.ifPresent(old -> urls.removeAll(References.statistics(old)));
        for (String url : urls) files.requireAdd(bucket, placement, url);
        catalog.files(bucket).protect(keys(bucket, placement, urls), mark, false);
    }

    /** Marks all existing files of metadata that the catalog has not written itself. */
    void protectAll(String bucket, Placement placement, TableMetadata table, Reference mark) throws IOException {
        inBatches(bucket, placement, table, keys -> catalog.files(bucket).protect(keys, mark, false));
    }

    /** Deletes the files of a dropped table. */
    void purge(LoadedTable table) throws IOException {
        String bucket = table.entry().id().bucket();
        Reference everyVersion = new Reference(table.reference().tableId(), Long.MAX_VALUE);
        // A table with gc.enabled=false shares its data files with another.
        if (ownsFiles(table.metadata())) {
            inBatches(
                    bucket,
                    table.placement(),
                    table.metadata(),
                    keys -> catalog.files(bucket).delete(keys, everyVersion));
        } else {
            catalog.files(bucket)
                    .delete(keys(bucket, table.placement(), References.metadataFiles(table.metadata())), everyVersion);
        }
    }

    static boolean ownsFiles(TableMetadata table) {
        return table.propertyAsBoolean(TableProperties.GC_ENABLED, TableProperties.GC_ENABLED_DEFAULT);
    }

    /** Returns the keys of the files that drop out of the metadata log. Once the log is full, every commit has one. */
    static List<String> leftLog(String bucket, Placement placement, TableMetadata base, TableMetadata next) {
        Set<String> log = References.metadataFiles(base);
        log.removeAll(References.metadataFiles(next));
        return keys(bucket, placement, log);
    }

    /**
     * Releases the files that a commit has made unreferenced.
     *
     * @param deletes whether to delete those of expired snapshots, rather than leave that to the client
     */
    void release(TableMetadata base, LoadedTable next, boolean deletes) throws IOException {
        String bucket = next.entry().id().bucket();
        TableFiles stored = catalog.files(bucket);
        Placement placement = next.placement();
        List<String> log = leftLog(bucket, placement, base, next.metadata());
        boolean deletesLog = next.metadata()
                .propertyAsBoolean(
                        TableProperties.METADATA_DELETE_AFTER_COMMIT_ENABLED,
                        TableProperties.METADATA_DELETE_AFTER_COMMIT_ENABLED_DEFAULT);
        if (deletesLog) stored.delete(log, next.reference());
        // The commit itself has released the first.
        else stored.release(log.stream().skip(1).toList(), next.reference());

        Set<String> statistics = References.statistics(base);
        statistics.removeAll(References.statistics(next.metadata()));
        Set<String> expired = new LinkedHashSet<>(keys(bucket, placement, statistics));
        new References(files, bucket, false)
                .ofSnapshots(
                        References.snapshotsOnlyIn(base, next.metadata()),
                        url -> placement.keyOf(bucket, url).ifPresent(expired::add));
        if (deletes) stored.delete(unreferenced(next, expired), next.reference());
        else stored.release(unreferenced(next, expired), next.reference());
    }

    /**
     * Removes the keys that a table references from a set, and returns the rest.
     *
     * @throws dev.kelpfs.tables.TableException if a manifest cannot be read, because it may reference any of them
     */
    List<String> unreferenced(LoadedTable table, Set<String> candidates) throws IOException {
        if (candidates.isEmpty()) return List.of();
        String bucket = table.entry().id().bucket();
        new References(files, bucket, true).all(table.metadata(), url -> {
            spellings(bucket, url).forEach(candidates::remove);
        });
        return List.copyOf(candidates);
    }

    /** Returns every key that some engine may mean by a URL, whatever its scheme and whether or not it decodes it. */
    private static List<String> spellings(String bucket, String url) {
        String normalized = url.replaceFirst("^[A-Za-z][A-Za-z0-9+.-]*://", "s3://");
        return Stream.concat(Stream.of(normalized), PercentCoding.decodePath(normalized).stream())
                .flatMap(each -> TableLocations.keyOf(bucket, each).stream())
                .toList();
    }

    private static List<String> keys(String bucket, Placement placement, Collection<String> urls) {
        return urls.stream()
                .flatMap(url -> placement.keyOf(bucket, url).stream())
                .toList();
    }

    private interface Batch {
        void apply(List<String> keys) throws IOException;
    }

    private void inBatches(String bucket, Placement placement, TableMetadata table, Batch batch) throws IOException {
        List<String> keys = new ArrayList<>();
        new References(files, bucket, false).all(table, url -> {
            files.requireAdd(bucket, placement, url);
            placement.keyOf(bucket, url).ifPresent(keys::add);
            if (keys.size() < BATCH_SIZE) return;
            batch.apply(keys);
            keys.clear();
        });
        batch.apply(keys);
    }
}
