package dev.kelpfs.console.bucket;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import gg.jte.Content;
import java.io.IOException;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.DefaultRetention;
import software.amazon.awssdk.services.s3.model.ObjectLockConfiguration;
import software.amazon.awssdk.services.s3.model.ObjectLockEnabled;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionByDefault;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionRule;

/** The tabs that protect a bucket's objects: Versioning, Object Lock and Encryption. */
public final class ProtectionSettings {
    private final UserStorage storage;

    /**
     * An Object Lock configuration.
     *
     * @param mode the default retention mode; empty if there is no default retention
     */
    public record Lock(boolean isEnabled, String mode, int period, boolean isInYears) {
        private static Lock of(ObjectLockConfiguration lock) {
            DefaultRetention retention =
                    lock.rule() == null ? null : lock.rule().defaultRetention();
            if (retention == null) return new Lock(true, "", 0, false);
            return new Lock(
                    true,
                    retention.modeAsString(),
                    retention.days() == null ? retention.years() : retention.days(),
                    retention.days() == null);
        }

        @Override
        public String toString() {
            return mode.isEmpty()
                    ? "No default retention."
                    : "New versions are retained for " + Amounts.count(period, isInYears ? "year" : "day") + " in "
                            + mode.toLowerCase(Locale.ROOT) + " mode.";
        }
    }

    ProtectionSettings(UserStorage storage) {
        this.storage = storage;
    }

    Content versioning(LoginSession session, String bucket, boolean mayChange) {
        String status = storage.call(s3 ->
                        s3.getBucketVersioning(of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(session))))
                .statusAsString();
        return TEMPLATES.settingsVersioning(bucket, Objects.requireNonNullElse(status, ""), mayChange);
    }

    Response changeVersioning(PageContext context) throws IOException {
        String bucket = context.required("bucket");
        BucketVersioningStatus to = BucketVersioningStatus.fromValue(context.required("to"));
        context.audit("versioning " + (to == BucketVersioningStatus.ENABLED ? "enabled" : "suspended") + " for bucket "
                + bucket);
        storage.call(s3 -> s3.putBucketVersioning(of -> of.bucket(bucket)
                .overrideConfiguration(UserStorage.as(context.session()))
                .versioningConfiguration(versions -> versions.status(to))));
        return context.done(
                to == BucketVersioningStatus.ENABLED ? "Versioning enabled." : "Versioning suspended.",
                SettingsTab.VERSIONING.link(bucket));
    }

    Content lock(LoginSession session, String bucket, boolean mayChange) {
        Lock lock = storage.setting(s3 -> s3.getObjectLockConfiguration(
                        of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(session))))
                .map(found -> Lock.of(found.objectLockConfiguration()))
                .orElse(new Lock(false, "", 0, false));
        return TEMPLATES.settingsObjectLock(bucket, lock, mayChange);
    }

    Response changeLock(PageContext context) throws IOException {
        String bucket = context.required("bucket");
        String mode = context.field("mode");
        String period = context.field("period");
        ObjectLockConfiguration.Builder lock =
                ObjectLockConfiguration.builder().objectLockEnabled(ObjectLockEnabled.ENABLED);
        if (!mode.isEmpty()) {
            if (!period.matches("[1-9][0-9]{0,4}"))
                throw new HttpException(400, "the retention period must be a positive number, got \"" + period + "\"");
            DefaultRetention.Builder retention = DefaultRetention.builder().mode(mode);
            if (context.field("unit").equals("year")) retention.years(Integer.valueOf(period));
            else retention.days(Integer.valueOf(period));
            lock.rule(rule -> rule.defaultRetention(retention.build()));
        }
        context.audit("Object Lock enabled for bucket " + bucket + ". " + Lock.of(lock.build()));
        storage.call(s3 -> s3.putObjectLockConfiguration(of -> of.bucket(bucket)
                .objectLockConfiguration(lock.build())
                .overrideConfiguration(UserStorage.as(context.session()))));
        return context.done("Object Lock settings saved.", SettingsTab.OBJECT_LOCK.link(bucket));
    }

    Content encryption(LoginSession session, String bucket, boolean mayChange) {
        Optional<ServerSideEncryptionRule> stored = storage.setting(s3 ->
                        s3.getBucketEncryption(of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(session))))
                .map(found -> found.serverSideEncryptionConfiguration().rules().getFirst());
        Optional<ServerSideEncryptionByDefault> rule =
                stored.map(ServerSideEncryptionRule::applyServerSideEncryptionByDefault);
        return TEMPLATES.settingsEncryption(
                bucket,
                rule.map(ServerSideEncryptionByDefault::sseAlgorithmAsString).orElse(""),
                rule.map(ServerSideEncryptionByDefault::kmsMasterKeyID).orElse(""),
                stored.map(ServerSideEncryptionRule::bucketKeyEnabled).orElse(false),
                mayChange);
    }

    Response changeEncryption(PageContext context) throws IOException {
        String bucket = context.required("bucket");
        String algorithm = context.field("algorithm");
        String key = algorithm.equals("aws:kms") ? context.field("kmsKey").strip() : "";
        context.audit("default encryption of bucket " + bucket
                + (algorithm.isEmpty() ? " removed" : " set to " + (algorithm + " " + key).strip()));
        if (algorithm.isEmpty()) {
            storage.call(s3 -> s3.deleteBucketEncryption(
                    of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(context.session()))));
        } else {
            ServerSideEncryptionRule rule = ServerSideEncryptionRule.builder()
                    .applyServerSideEncryptionByDefault(
                            to -> to.sseAlgorithm(algorithm).kmsMasterKeyID(key.isEmpty() ? null : key))
                    .bucketKeyEnabled(!context.field("bucketKey").isEmpty())
                    .build();
            storage.call(s3 -> s3.putBucketEncryption(of -> of.bucket(bucket)
                    .serverSideEncryptionConfiguration(all -> all.rules(rule))
                    .overrideConfiguration(UserStorage.as(context.session()))));
        }
        return context.done("Encryption settings saved.", SettingsTab.ENCRYPTION.link(bucket));
    }
}
