package dev.kelpfs.iceberg.table;

import dev.kelpfs.entry.NameRange;
import dev.kelpfs.entry.TableAttributes.Reference;
import dev.kelpfs.tables.CatalogEntry;
import dev.kelpfs.tables.NamespaceName;
import dev.kelpfs.tables.TableCatalog;
import dev.kelpfs.tables.TableEntry;
import dev.kelpfs.tables.TableException;
import dev.kelpfs.tables.TableKind;
import dev.kelpfs.tables.TableLocations;
import dev.kelpfs.tables.TableName;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.ExpireSnapshots;
import org.apache.iceberg.StaticTableOperations;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.inmemory.InMemoryFileIO;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Compacts tables, expires snapshots and removes orphan files. Each gateway skips the tables that another has maintained recently, but
 * concurrent runs are safe. Thread-safe.
 *
 * <p>Source: docs/design/tables.md, Maintenance.
 */
public final class Maintenance {
    private static final Logger LOG = LoggerFactory.getLogger(Maintenance.class);

    /** The number of files that are compared with the metadata in one pass, which bounds the memory. */
    private static final int MAX_CANDIDATES = 200_000;

    private static final int PAGE_SIZE = 100;

    private final TableCatalog catalog;
    private final Tables tables;
    private final MetadataFiles files;
    private final ProtectedFiles protection;
    private final InstantSource clock;
    private final Duration interval;

    /**
     * Creates the jobs.
     *
     * @param interval the minimum time between two runs on one table
     */
    public Maintenance(
            TableCatalog catalog, Tables tables, MetadataFiles files, InstantSource clock, Duration interval) {
        this.catalog = catalog;
        this.tables = tables;
        this.files = files;
        this.protection = new ProtectedFiles(catalog, files);
        this.clock = clock;
        this.interval = interval;
    }

    /** Runs the jobs that are due. A job's failure is recorded in its table's status. */
    public void run() throws IOException {
        for (CatalogEntry bucket : catalog.buckets(NameRange.ALL, TableCatalog.ALL)) {
            for (CatalogEntry entry : catalog.namespaces(bucket.name(), NameRange.ALL, TableCatalog.ALL)) {
                NamespaceName namespace = NamespaceName.parse(bucket.name(), entry.name());
                List<TableEntry> page = catalog.tables(namespace, TableKind.TABLE, NameRange.ALL, PAGE_SIZE);
                while (!page.isEmpty()) {
                    for (TableEntry table : page) maintain(bucket, table);
                    page = catalog.tables(
                            namespace,
                            TableKind.TABLE,
                            NameRange.after(page.getLast().name()),
                            PAGE_SIZE);
                }
            }
        }
    }

    private void maintain(CatalogEntry bucket, TableEntry table) throws IOException {
        ObjectNode outcomes = JsonNodeFactory.instance.objectNode();
        for (MaintenanceJob job : MaintenanceJob.values()) {
            if (table.metadataLocation().isEmpty() || !job.isEnabled(bucket, table) || !isDue(table, job)) continue;
            ObjectNode outcome = outcomes.putObject(job.type())
                    .put("lastRunTimestamp", clock.instant().toString());
            try {
                switch (job) {
                    case COMPACTION -> compact(bucket, table.id());
                    case SNAPSHOT_EXPIRY -> tables.expire(table.id(), current -> expired(bucket, current));
                    case ORPHAN_REMOVAL -> removeOrphans(bucket, table);
                }
                outcome.put("status", "Successful");
            } catch (IOException | RuntimeException | LinkageError e) {
                // The plug-in may lack a jar or a native library.
                if (Thread.currentThread().isInterrupted()) throw e;
                LOG.warn("{} failed for {} in bucket {}: {}", job.type(), table.id(), bucket.name(), e.toString());
                outcome.put("status", "Failed").put("failureMessage", String.valueOf(e.getMessage()));
            }
        }
        try {
            if (!outcomes.isEmpty()) catalog.settings().putMaintenanceStatus(table.id(), outcomes);
        } catch (TableException e) {
            LOG.debug("{} was dropped or renamed during its maintenance", table.id());
        }
    }

    private boolean isDue(TableEntry table, MaintenanceJob job) {
        try {
            String last = table.maintenanceStatus()
                    .path(job.type())
                    .path("lastRunTimestamp")
                    .asString("");
            return !Instant.parse(last).plus(interval).isAfter(clock.instant());
        } catch (DateTimeParseException e) {
            return true;
        }
    }

    private void compact(CatalogEntry bucket, TableName name) throws IOException {
        LoadedTable table = tables.loadPrivately(name);
        MaintenanceJob job = MaintenanceJob.COMPACTION;
        if (!ProtectedFiles.ownsFiles(table.metadata()) || !job.isEnabled(bucket, table.entry())) return;
        long targetBytes = table.metadata()
                .propertyAsLong(
                        TableProperties.WRITE_TARGET_FILE_SIZE_BYTES,
                        (long) job.setting(table.entry(), "targetFileSizeMB") << 20);
        LocalFileIO io = new LocalFileIO(catalog, files, table);
        Table api = new BaseTable(new LocalOperations(tables, io, table), name.bucket() + "." + name, report -> {});
        Compactor.installed().orElseThrow().compact(api, targetBytes, io::isOwn);
    }

    /** Returns the metadata without its expired snapshots. The table's properties take precedence over the settings. */
    private TableMetadata expired(CatalogEntry bucket, LoadedTable current) {
        TableEntry table = current.entry();
        TableMetadata metadata = current.metadata();
        MaintenanceJob job = MaintenanceJob.SNAPSHOT_EXPIRY;
        // Another table may have been registered under this name since it was listed.
        if (!ProtectedFiles.ownsFiles(metadata) || !job.isEnabled(bucket, table)) return metadata;
        long maxAgeMillis = metadata.propertyAsLong(
                TableProperties.MAX_SNAPSHOT_AGE_MS,
                Duration.ofHours(job.setting(table, "maxSnapshotAgeHours")).toMillis());
        AtomicReference<TableMetadata> result = new AtomicReference<>(metadata);
        // Iceberg only chooses the snapshots here; it neither commits nor touches a file.
        StaticTableOperations operations = new StaticTableOperations(metadata, new InMemoryFileIO(), null) {
            @Override
            public void commit(TableMetadata base, TableMetadata next) {
                result.set(next);
            }
        };
        new BaseTable(operations, table.id().toString())
                .expireSnapshots()
                .expireOlderThan(clock.millis() - maxAgeMillis)
                .retainLast(metadata.propertyAsInt(
                        TableProperties.MIN_SNAPSHOTS_TO_KEEP, job.setting(table, "minSnapshotsToKeep")))
                .cleanupLevel(ExpireSnapshots.CleanupLevel.NONE)
                .commit();
        return Objects.requireNonNull(result.get());
    }

    private void removeOrphans(CatalogEntry bucket, TableEntry entry) throws IOException {
        LoadedTable table = tables.load(entry.id());
        if (!ProtectedFiles.ownsFiles(table.metadata())
                || !MaintenanceJob.ORPHAN_REMOVAL.isEnabled(bucket, table.entry())) return;
        // A directory that a client has chosen may hold unrelated files.
        boolean isRequested = MaintenanceJob.SNAPSHOT_EXPIRY.isRequested(table.entry());
        List<String> locations = table.locations().stream()
                .filter(key -> isRequested || TableLocations.isGenerated(key))
                .toList();
        Duration grace = Duration.ofDays(MaintenanceJob.ORPHAN_REMOVAL.setting(bucket, "unreferencedDays"));
        long before = clock.instant().minus(grace).getEpochSecond();
        String id = table.reference().tableId();
        Set<String> candidates = new HashSet<>();
        for (String location : locations) {
            catalog.files(bucket.name()).walk(location, (key, file) -> {
                // A copy may have kept its modification time, so the creation time counts too.
                long written = Math.max(
                        file.getAttributes().getMtime(), file.getAttributes().getCrtime());
                // A client may have chosen the generated location of a dropped table, whose files still have its mark.
                boolean isForeign = !isRequested
                        && Reference.of(file)
                                .filter(mark -> !mark.tableId().equals(id))
                                .isPresent();
                if (written < before && !isForeign && !key.endsWith("/version-hint.text")) candidates.add(key);
                if (candidates.size() == MAX_CANDIDATES) removeOrphans(table, candidates);
            });
        }
        removeOrphans(table, candidates);
    }

    private void removeOrphans(LoadedTable table, Set<String> candidates) throws IOException {
        List<String> orphans = protection.unreferenced(table, candidates);
        candidates.clear();
        if (orphans.isEmpty()) return;
        TableName name = table.entry().id();
        // SeaweedFS lets tables share a location.
        catalog.pointers().requireUnused(name, table.locations());
        catalog.files(name.bucket()).delete(orphans, table.reference());
        LOG.info("removed {} orphan files of {} in bucket {}", orphans.size(), name, name.bucket());
    }
}
