package dev.kelpfs.iceberg.table;

import dev.kelpfs.core.DriverLibraries;
import dev.kelpfs.tables.CatalogEntry;
import dev.kelpfs.tables.TableEntry;
import dev.kelpfs.tables.TableException.Reason;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The maintenance jobs, with their settings as the S3 Tables API names them. Source: docs/tables.md, Maintenance. */
public enum MaintenanceJob {
    /** Needs a {@link Compactor}. */
    COMPACTION("icebergCompaction", Map.of("targetFileSizeMB", 512)),
    SNAPSHOT_EXPIRY("icebergSnapshotManagement", Map.of("minSnapshotsToKeep", 5, "maxSnapshotAgeHours", 168)),
    /** Configured for a whole bucket. */
    ORPHAN_REMOVAL("icebergUnreferencedFileRemoval", Map.of("unreferencedDays", 3));

    private final String type;

    @SuppressWarnings("ImmutableEnumChecker") // The maps are immutable.
    private final Map<String, Integer> defaults;

    MaintenanceJob(String type, Map<String, Integer> defaults) {
        this.type = type;
        this.defaults = defaults;
    }

    public String type() {
        return type;
    }

    /**
     * Returns whether the job runs on a table. Unless a client has enabled or disabled it, it runs only on tables that Kelp
     * has created, because other catalogs may share the files of the rest.
     */
    public boolean isEnabled(CatalogEntry bucket, TableEntry table) {
        // Orphan removal has no setting for a table, and follows the one for snapshot expiry.
        String own = status(table, this == ORPHAN_REMOVAL ? SNAPSHOT_EXPIRY : this);
        boolean isManaged = own.equals("enabled") || table.isCreatedHere();
        return isAvailable() && isManaged && !(this == ORPHAN_REMOVAL ? status(bucket, this) : own).equals("disabled");
    }

    private void requireAvailable() {
        if (isAvailable()) return;
        throw Reason.UNSUPPORTED.failure(
                "Compaction needs its plug-in; set " + DriverLibraries.PLUGINS + " to the directory with its jars");
    }

    private boolean isAvailable() {
        return this != COMPACTION || Compactor.installed().isPresent();
    }

    /** Returns whether a client has enabled a job for a bucket or table. */
    boolean isRequested(CatalogEntry entry) {
        return status(entry, this).equals("enabled");
    }

    private static String status(CatalogEntry entry, MaintenanceJob job) {
        return entry.maintenance().path(job.type).path("status").asString("");
    }

    int setting(CatalogEntry entry, String name) {
        int stored = entry.maintenance()
                .path(type)
                .path("settings")
                .path(type)
                .path(name)
                .asInt(0);
        return stored > 0 ? stored : Objects.requireNonNull(defaults.get(name));
    }

    /** Returns the settings in effect for a bucket or table. */
    public ObjectNode describe(CatalogEntry entry, boolean isEnabled) {
        ObjectNode value = JsonNodeFactory.instance.objectNode().put("status", isEnabled ? "enabled" : "disabled");
        ObjectNode settings = value.putObject("settings").putObject(type);
        defaults.keySet().forEach(name -> settings.put(name, setting(entry, name)));
        return value;
    }

    /** Returns whether a bucket's orphan removal has not been disabled. */
    public static boolean removesOrphans(CatalogEntry bucket) {
        return !status(bucket, ORPHAN_REMOVAL).equals("disabled");
    }

    /** Checks a client's configuration, and returns it in the form to store. */
    public ObjectNode validate(JsonNode value) {
        String status = value.path("status").asString("enabled");
        if (!Set.of("enabled", "disabled").contains(status))
            throw Reason.INVALID.failure("Expected the status enabled or disabled, got " + status);
        if (status.equals("enabled")) requireAvailable();
        ObjectNode stored = JsonNodeFactory.instance.objectNode().put("status", status);
        ObjectNode settings = stored.putObject("settings").putObject(type);
        for (Map.Entry<String, JsonNode> each :
                value.path("settings").path(type).properties()) {
            boolean isBinPacking = this == COMPACTION
                    && each.getKey().equals("strategy")
                    && Set.of("auto", "binpack").contains(each.getValue().asString(""));
            if (isBinPacking) continue;
            if (!defaults.containsKey(each.getKey()))
                throw Reason.UNSUPPORTED.failure(
                        "The setting " + each.getKey() + "=" + each.getValue() + " is not supported");
            if (!each.getValue().isInt() || each.getValue().asInt() < 1)
                throw Reason.INVALID.failure(each.getKey() + " must be a positive number, got " + each.getValue());
            settings.set(each.getKey(), each.getValue());
        }
        return stored;
    }
}
