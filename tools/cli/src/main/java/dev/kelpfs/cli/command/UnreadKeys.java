package dev.kelpfs.cli.command;

import dev.kelpfs.core.config.KnownKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Keys that no module reads yet, declared so that SeaweedFS configuration files do not trigger unknown-key warnings.
 * When adding a feature, move its keys to the module that reads them. Source: docs/protocol/configuration.md, Keys.
 */
final class UnreadKeys {
    private static final Set<String> FILER = Set.of("filer");
    private static final Set<String> FILER_AND_S3 = Set.of("filer", "s3");
    private static final Set<String> ADMIN = Set.of("admin");

    static final List<KnownKey> ALL = all();

    private UnreadKeys() {}

    private static List<KnownKey> all() {
        List<KnownKey> keys = new ArrayList<>();
        security(keys);
        maintenance(keys);
        filer(keys);
        notification(keys);

        return List.copyOf(keys);
    }

    private static void security(List<KnownKey> keys) {
        for (String server : List.of("admin", "worker", "mq", "msg_broker", "msg_agent")) {
            keys.addAll(KnownKey.rejected(
                    Set.of(server),
                    "grpc." + server,
                    "cert",
                    "key",
                    "client_cert",
                    "client_key",
                    "allowed_commonNames"));
        }
        keys.addAll(KnownKey.rejected(ADMIN, "admin", "user", "password", "readonly.user", "readonly.password"));
    }

    private static void maintenance(List<KnownKey> keys) {
        keys.addAll(KnownKey.ignored(
                ADMIN,
                "maintenance.vacuum",
                "enabled",
                "garbage_threshold",
                "scan_interval_seconds",
                "max_concurrent",
                "min_volume_age_seconds",
                "retry_limit",
                "retry_backoff_seconds"));
        keys.addAll(KnownKey.ignored(
                ADMIN,
                "maintenance.balance",
                "enabled",
                "imbalance_threshold",
                "scan_interval_seconds",
                "max_concurrent",
                "min_server_count",
                "retry_limit",
                "retry_backoff_seconds"));
        keys.addAll(KnownKey.ignored(
                ADMIN,
                "maintenance.erasure_coding",
                "enabled",
                "fullness_ratio",
                "quiet_for_seconds",
                "scan_interval_seconds",
                "max_concurrent",
                "min_size_mb",
                "collection_filter",
                "preferred_tags",
                "replica_placement",
                "retry_limit",
                "retry_backoff_seconds"));
    }

    private static void filer(List<KnownKey> keys) {
        keys.addAll(KnownKey.ignored(FILER_AND_S3, "credential", "filer_etc.enabled", "memory.enabled"));
        keys.addAll(KnownKey.ignored(
                FILER_AND_S3,
                "credential.postgres",
                "enabled",
                "hostname",
                "port",
                "username",
                "password",
                "database",
                "schema",
                "sslmode",
                "table_prefix",
                "connection_max_idle",
                "connection_max_open",
                "connection_max_lifetime_seconds"));
    }

    private static void notification(List<KnownKey> keys) {
        for (String queue : List.of("aws_sqs", "google_pub_sub", "gocdk_pub_sub")) {
            keys.addAll(KnownKey.ignored(FILER, "notification." + queue, "enabled"));
        }
        keys.addAll(KnownKey.ignored(FILER, "notification.kafka", "offsetFile", "offsetSaveIntervalSeconds"));
        keys.addAll(KnownKey.ignored(
                FILER,
                "notification.aws_sqs",
                "aws_access_key_id",
                "aws_secret_access_key",
                "region",
                "sqs_queue_name"));
        keys.addAll(KnownKey.ignored(
                FILER, "notification.google_pub_sub", "google_application_credentials", "project_id", "topic"));
        keys.addAll(KnownKey.ignored(FILER, "notification.gocdk_pub_sub", "topic_url", "sub_url"));
        keys.addAll(KnownKey.ignored(
                FILER, "notification.webhook", "max_retries", "backoff_seconds", "max_backoff_seconds", "buffer_size"));
    }
}
