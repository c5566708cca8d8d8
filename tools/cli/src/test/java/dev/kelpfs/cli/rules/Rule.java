package dev.kelpfs.cli.rules;

import java.util.List;
import java.util.Set;

/** Rules that an operator can apply to files, and the operations that each one rejects. */
enum Rule {
    READ_ONLY("\"readOnly\": true", "read_only"),
    WRITE_ONCE("\"worm\": true", "worm", "worm_grace_period_seconds", "worm_retention_time_seconds"),
    SHORT_NAMES("\"maxFileNameLength\": 2", "max_file_name_length"),
    TIME_TO_LIVE("\"ttl\": \"3d\"", "ttl"),
    /** Placement settings, all of which go into a single request to the master. */
    PLACE(
            "\"replication\": \"001\", \"rack\": \"r2\"",
            "collection",
            "replication",
            "disk_type",
            "data_center",
            "rack",
            "data_node",
            "volume_growth_count"),
    SYNCED("\"fsync\": true", "fsync"),
    KEPT_DATA("\"disableChunkDeletion\": true", "disable_chunk_deletion"),
    /** The file has a hard link, created before the rule, under a write-once path. */
    OTHER_NAME(""),
    /** A user policy with a condition. */
    POLICY(""),
    /** A bucket policy that applies to all principals. */
    BUCKET_POLICY(""),
    /** The bucket has reached its quota. */
    QUOTA(""),
    /** Files have a legal hold, in the format that the S3 gateway stores. */
    OBJECT_LOCK("");

    /** The rule as written in {@code filer.conf}; empty if it is configured elsewhere. */
    final String json;
    /** The {@code FilerConf.PathConf} fields that this rule covers. */
    final Set<String> fields;

    Rule(String json, String... fields) {
        this.json = json;
        this.fields = Set.copyOf(List.of(fields));
    }

    String bucket() {
        return switch (this) {
            case OBJECT_LOCK -> "/buckets/locked";
            case QUOTA -> "/buckets/full";
            default -> "/buckets/table";
        };
    }

    /** Returns whether the rule applies to clients of the given protocol. */
    boolean appliesTo(ProtocolAdapter protocol) {
        return switch (this) {
            case POLICY, BUCKET_POLICY -> protocol.hasUsers();
            // The other protocols create a file before its data is rejected: docs/design/buckets.md, Quotas.
            case QUOTA -> protocol.name().startsWith("S3");
            // S3 clients only add versions and delete markers, so nothing is lost. LockTest covers what is rejected.
            case OBJECT_LOCK -> !protocol.name().startsWith("S3");
            default -> true;
        };
    }

    boolean rejects(Operation operation) {
        boolean writes = operation.to.startsWith(Cell.RULE_PREFIX);
        boolean removes = !operation.from.isEmpty() && !operation.copies() && !operation.from.startsWith("out");
        boolean replaces = operation.to.equals("a/in/old");
        return switch (this) {
            case READ_ONLY, SHORT_NAMES -> writes;
            case WRITE_ONCE, OBJECT_LOCK -> removes || replaces;
            case POLICY, BUCKET_POLICY -> writes || removes || operation == Operation.RENAME_DIRECTORY;
            case QUOTA -> operation.storesData();
            case OTHER_NAME -> operation == Operation.APPEND || operation == Operation.EDIT;
            case TIME_TO_LIVE, PLACE, SYNCED, KEPT_DATA -> false;
        };
    }
}
