package dev.kelpfs.migrate;

import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Creates a bucket in Kelp and copies its settings. Not thread-safe. */
final class BucketMigration {
    /** The settings that are copied as they are, by subresource, with the root element of their documents. */
    private static final Map<String, String> DOCUMENTS = new TreeMap<>(Map.of(
            "cors", "CORSConfiguration",
            "lifecycle", "LifecycleConfiguration",
            "logging", "BucketLoggingStatus",
            "notification", "NotificationConfiguration",
            "ownershipControls", "OwnershipControls",
            "publicAccessBlock", "PublicAccessBlockConfiguration",
            "replication", "ReplicationConfiguration",
            "tagging", "Tagging",
            "website", "WebsiteConfiguration"));

    private final Endpoint source;
    private final Endpoint target;
    private final String bucket;
    private final Migration.Options options;
    private final Report report;

    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    BucketMigration(Endpoint source, Endpoint target, String bucket, Migration.Options options, Report report) {
        this.source = source;
        this.target = target;
        this.bucket = bucket;
        this.options = options;
        this.report = report;
    }

    /** Creates the bucket with the settings that determine how objects are stored. */
    void prepare() throws IOException {
        try {
            target.call(Call.of("HEAD", bucket));
        } catch (RejectedException e) {
            if (!e.is(target, 404)) throw e;
            target.call(Call.of("PUT", bucket).document(""));
        }
        Optional<byte[]> versioning = document(source, "versioning", "VersioningConfiguration");
        if (versioning.isPresent()) {
            Xml settings = Xml.parse(versioning.get());
            String status = Xml.escape(settings.text("Status"));
            if (!status.isEmpty())
                target.call(put("versioning")
                        .document(
                                "<VersioningConfiguration><Status>" + status + "</Status></VersioningConfiguration>"));
            if (settings.child("ExcludedPrefixes").isPresent()
                    || settings.text("ExcludeFolders").equals("true"))
                report.failed("versioning exclusions of bucket " + bucket, "Kelp keeps versions of all keys");
        }
        Optional<byte[]> lock = document(source, "object-lock", "ObjectLockConfiguration");
        if (lock.isPresent()) target.call(put("object-lock").document(lock.get()));
        attempt("encryption", this::copyEncryption);
    }

    /** Copies the settings that would reject, expire or announce objects while they are being copied. */
    void finish() throws IOException {
        for (Map.Entry<String, String> setting : DOCUMENTS.entrySet())
            attempt(setting.getKey(), () -> copy(setting.getKey(), setting.getValue()));
        attempt("policy", () -> copy("policy", ""));
        attempt("ACL", this::checkAcl);
        attempt("quota", this::copyQuota);
    }

    private void attempt(String setting, Step step) throws IOException {
        try {
            step.run();
        } catch (RejectedException e) {
            report.failed(setting + " of bucket " + bucket, e);
        }
    }

    private Call put(String subresource) {
        return Call.of("PUT", bucket).subresource(subresource);
    }

    private void copy(String subresource, String root) throws IOException {
        Optional<byte[]> document = document(source, subresource, root);
        if (document.isPresent()) {
            target.call(put(subresource).document(withoutTimestamp(document.get())));
        } else if (document(target, subresource, root).isPresent()) {
            report.note("bucket " + bucket + " has a " + subresource + " setting only in Kelp, which was kept");
        }
    }

    /** Removes the time of the last change, which MinIO adds to lifecycle rules. */
    private static byte[] withoutTimestamp(byte[] document) {
        return new String(document, StandardCharsets.UTF_8)
                .replaceFirst("<ExpiryUpdatedAt>[^<]*</ExpiryUpdatedAt>", "")
                .getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Returns a setting, or empty if it is not set or the server does not have it.
     *
     * @param root the document's root element; empty for JSON
     */
    private Optional<byte[]> document(Endpoint endpoint, String subresource, String root) throws IOException {
        byte[] document;
        try {
            document = endpoint.bytes(Call.of("GET", bucket).subresource(subresource));
        } catch (RejectedException e) {
            if (e.is(endpoint, 404, 405, 501) && !e.code().equals("NoSuchBucket")) return Optional.empty();
            throw e;
        }
        if (document.length == 0) return Optional.empty();
        if (root.isEmpty()) return Optional.of(document).filter(json -> json[0] != '<');
        // A server that does not know the subresource may list the bucket instead.
        Xml parsed = Xml.parse(document);
        return parsed.name().equals(root) && !isBlank(parsed) ? Optional.of(document) : Optional.empty();
    }

    private static boolean isBlank(Xml element) {
        return element.content().toString().isBlank()
                && element.children().stream().allMatch(BucketMigration::isBlank);
    }

    private void copyEncryption() throws IOException {
        Optional<byte[]> document = document(source, "encryption", "ServerSideEncryptionConfiguration");
        if (document.isEmpty()) return;
        boolean usesKms = Xml.parse(document.get())
                .text("Rule", "ApplyServerSideEncryptionByDefault", "SSEAlgorithm")
                .startsWith("aws:kms");
        if (usesKms && options.kmsKey().isEmpty()) report.note(Migration.kmsNote(bucket));
        String rule = usesKms && !options.kmsKey().isEmpty()
                ? "<SSEAlgorithm>aws:kms</SSEAlgorithm><KMSMasterKeyID>" + Xml.escape(options.kmsKey())
                        + "</KMSMasterKeyID>"
                : "<SSEAlgorithm>AES256</SSEAlgorithm>";
        target.call(put("encryption")
                .document("<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault>" + rule
                        + "</ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>"));
    }

    private void checkAcl() throws IOException {
        Optional<byte[]> document = document(source, "acl", "AccessControlPolicy");
        if (document.isPresent()
                && Xml.parse(document.get()).all("AccessControlList", "Grant").size() > 1)
            report.failed("ACL of bucket " + bucket, "it names the accounts of the source; use a bucket policy");
    }

    /** Copies the quota, which only MinIO's admin API reports. */
    private void copyQuota() throws IOException {
        long bytes;
        try {
            byte[] json = source.bytes(
                    Call.of("GET", "minio/admin/v3/get-bucket-quota").parameter("bucket", bucket));
            JsonNode quota = JsonTree.object(new String(json, StandardCharsets.UTF_8));
            bytes = Math.max(
                    quota.path("quota").longValue(0), quota.path("size").longValue(0));
        } catch (IllegalArgumentException e) {
            return;
        } catch (RejectedException e) {
            if (e.isTransient()) throw e;
            if (e.is(source, 403))
                report.note("quotas were not copied, because the source does not show them to this key");
            return;
        }
        if (bytes == 0) return;
        target.call(put("seaweedfs-quota")
                .document(JsonObject.of(json ->
                        json.put("quota_size", bytes).put("quota_unit", "B").put("quota_enabled", true))));
    }
}
