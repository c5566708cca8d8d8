package dev.kelpfs.iceberg.access;

import dev.kelpfs.identity.ActionKind;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** The policy actions of the S3 Tables API, which also govern the REST catalog. Source: docs/tables.md, Permissions. */
public enum TableAction {
    CREATE_TABLE_BUCKET(ActionKind.ADMIN),
    PUT_TABLE_BUCKET_MAINTENANCE_CONFIGURATION(ActionKind.ADMIN),
    PUT_TABLE_MAINTENANCE_CONFIGURATION(ActionKind.ADMIN),
    GET_TABLE_BUCKET_POLICY(ActionKind.ADMIN),
    GET_TABLE_POLICY(ActionKind.ADMIN),
    DELETE_TABLE_BUCKET(ActionKind.DELETE_BUCKET),
    PUT_TABLE_BUCKET_POLICY(ActionKind.PUT_BUCKET_POLICY),
    PUT_TABLE_POLICY(ActionKind.PUT_BUCKET_POLICY),
    DELETE_TABLE_BUCKET_POLICY(ActionKind.DELETE_BUCKET_POLICY),
    DELETE_TABLE_POLICY(ActionKind.DELETE_BUCKET_POLICY),
    LIST_TABLE_BUCKETS(ActionKind.LIST),
    LIST_NAMESPACES(ActionKind.LIST),
    LIST_TABLES(ActionKind.LIST),
    GET_TABLE_BUCKET(ActionKind.READ),
    GET_NAMESPACE(ActionKind.READ),
    GET_TABLE(ActionKind.READ),
    GET_TABLE_DATA(ActionKind.READ),
    GET_TABLE_METADATA_LOCATION(ActionKind.READ),
    GET_TABLE_BUCKET_MAINTENANCE_CONFIGURATION(ActionKind.READ),
    GET_TABLE_MAINTENANCE_CONFIGURATION(ActionKind.READ),
    GET_TABLE_MAINTENANCE_JOB_STATUS(ActionKind.READ),
    LIST_TAGS_FOR_RESOURCE(ActionKind.READ),
    CREATE_NAMESPACE(ActionKind.WRITE),
    DELETE_NAMESPACE(ActionKind.WRITE),
    CREATE_TABLE(ActionKind.WRITE),
    DELETE_TABLE(ActionKind.WRITE),
    RENAME_TABLE(ActionKind.WRITE),
    PUT_TABLE_DATA(ActionKind.WRITE),
    UPDATE_TABLE_METADATA_LOCATION(ActionKind.WRITE),
    TAG_RESOURCE(ActionKind.TAGGING),
    UNTAG_RESOURCE(ActionKind.TAGGING);

    private final ActionKind kind;
    private final String text;

    TableAction(ActionKind kind) {
        this.kind = kind;
        this.text = Arrays.stream(name().split("_"))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining("", "s3tables:", ""));
    }

    /** Returns the identity action that grants this one without a policy. */
    ActionKind kind() {
        return kind;
    }

    /** Returns the name in policies, such as {@code s3tables:GetTable}. */
    @Override
    public String toString() {
        return text;
    }
}
