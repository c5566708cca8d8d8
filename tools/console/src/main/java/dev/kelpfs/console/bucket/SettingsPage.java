package dev.kelpfs.console.bucket;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.files.Buckets;
import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import gg.jte.Content;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import software.amazon.awssdk.services.s3.model.GetBucketTaggingResponse;
import software.amazon.awssdk.services.s3.model.Tag;

/** The bucket settings page, with one {@link SettingsTab} at a time. */
public final class SettingsPage {
    private static final long MIB = 1 << 20;
    /** Parent of the paths that serve as locks. Nothing is stored there. */
    private static final EntryPath RULE_LOCKS = EntryPath.parse("/.bucket-rule-locks");

    private final UserStorage storage;
    private final BucketPages.BucketStats stats;
    private final Admin admin;

    private final AccessSettings access;
    private final ProtectionSettings protection;
    private final LifecycleRules lifecycle;
    private final CorsRules cors;
    private final NotificationRules notifications;
    private final BucketPermissions permissions;

    public SettingsPage(
            UserStorage storage,
            BucketPages.BucketStats stats,
            Admin admin,
            BucketPermissions permissions,
            Supplier<List<String>> openInterfaces) {
        this.storage = storage;
        this.stats = stats;
        this.admin = admin;
        this.access = new AccessSettings(storage, permissions, admin, openInterfaces);
        this.protection = new ProtectionSettings(storage);
        this.lifecycle = new LifecycleRules(storage);
        this.cors = new CorsRules(storage);
        this.notifications = new NotificationRules(storage, permissions.files());
        this.permissions = permissions;
    }

    public List<Page> all() {
        return List.of(
                Page.of("bucket", this::show),
                Page.of("bucket-versioning", protection::changeVersioning),
                Page.of("bucket-lock", protection::changeLock),
                Page.of("bucket-encryption", protection::changeEncryption),
                Page.of("bucket-tags", exclusive(this::changeTags)),
                Page.of("bucket-quota", Permission.CONFIGURE, this::quota),
                Page.of("bucket-owner", Permission.CONFIGURE, access::owner),
                Page.of("bucket-policy", access::policy),
                Page.of("bucket-lifecycle", exclusive(lifecycle::change)),
                Page.of("bucket-cors", exclusive(cors::change)),
                Page.of("bucket-events", exclusive(notifications::change)));
    }

    /**
     * Serializes a handler with all other rule changes for the same bucket, on all consoles. The S3 API can only replace a whole list of rules, so concurrent changes would overwrite each other.
     */
    private Page.Handler exclusive(Page.Handler handler) {
        return context -> {
            EntryPath lock = RULE_LOCKS.child(
                    Integer.toHexString(context.required("bucket").hashCode()));
            return permissions.files().change(List.of(lock), _ -> handler.handle(context));
        };
    }

    private Response show(PageContext context) throws IOException {
        String bucket = context.requiredParameter("name");
        SettingsTab tab = SettingsTab.of(context.parameter("tab"));
        Content section;
        try {
            section = section(context, bucket, tab);
        } catch (HttpException e) {
            if (e.status() != 403) throw e;
            section = TEMPLATES.settingsDenied();
        }
        return context.show(
                bucket,
                tab == SettingsTab.QUOTA ? PageContext.command("s3.bucket.quota -name=", bucket) : "",
                TEMPLATES.settingsPage(bucket, tab, section));
    }

    private Content section(PageContext context, String bucket, SettingsTab tab) throws IOException {
        LoginSession session = context.session();
        Predicate<String> may = action -> permissions.may(context, action, bucket, "");
        // The owner and the quota are read from the filer, so first check that the user can see the bucket.
        storage.call(s3 -> s3.headBucket(of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(session))));
        return switch (tab) {
            case ACCESS -> access.of(context, bucket);
            case VERSIONING -> protection.versioning(session, bucket, may.test("s3:PutBucketVersioning"));
            case OBJECT_LOCK -> protection.lock(session, bucket, may.test("s3:PutBucketObjectLockConfiguration"));
            case ENCRYPTION -> protection.encryption(session, bucket, may.test("s3:PutEncryptionConfiguration"));
            case LIFECYCLE -> lifecycle.of(context, bucket, may.test("s3:PutLifecycleConfiguration"));
            case CORS -> cors.of(context, bucket, may.test("s3:PutBucketCORS"));
            case NOTIFICATIONS -> notifications.of(context, bucket, may.test("s3:PutBucketNotification"));
            case QUOTA ->
                TEMPLATES.settingsQuota(
                        bucket, stats.quota(bucket), stats.bytes(bucket), session.may(Permission.CONFIGURE));
            case TAGS -> TEMPLATES.settingsTags(bucket, tags(session, bucket), may.test("s3:PutBucketTagging"));
        };
    }

    private List<Tag> tags(LoginSession session, String bucket) {
        return storage.setting(s3 ->
                        s3.getBucketTagging(of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(session))))
                .map(GetBucketTaggingResponse::tagSet)
                .orElse(List.of());
    }

    private Response changeTags(PageContext context) throws IOException {
        String bucket = context.required("bucket");
        List<Tag> tags = TagForm.apply(context, tags(context.session(), bucket), "bucket " + bucket);
        if (tags.isEmpty())
            storage.call(s3 -> s3.deleteBucketTagging(
                    of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(context.session()))));
        else
            storage.call(s3 -> s3.putBucketTagging(of -> of.bucket(bucket)
                    .tagging(all -> all.tagSet(tags))
                    .overrideConfiguration(UserStorage.as(context.session()))));
        return context.done("Tags saved.", SettingsTab.TAGS.link(bucket));
    }

    private Response quota(PageContext context) throws IOException {
        String bucket = context.required("bucket");
        String size = context.required("size");
        if (!size.matches("[0-9]{1,12}") || !bucket.matches("[a-zA-Z0-9._-]+")) {
            throw new HttpException(400, "the quota must be a whole number of MiB, got " + size);
        }
        OptionalLong before = stats.quota(bucket);
        context.audit(
                "quota for bucket " + bucket + (Long.parseLong(size) == 0 ? " removed" : " set to " + size + " MiB")
                        + "; previous quota: " + (before.isPresent() ? before.getAsLong() / MIB + " MiB" : "none"));
        change(admin, buckets -> buckets.changeQuota(bucket, _ -> Long.parseLong(size) * MIB));
        return context.done(
                size.equals("0") ? "Quota removed." : "Quota set to " + size + " MiB.", SettingsTab.QUOTA.link(bucket));
    }

    @FunctionalInterface
    interface BucketChange {
        void apply(Buckets buckets) throws CommandException, IOException;
    }

    /** Changes a setting that the S3 API does not cover. */
    static void change(Admin admin, BucketChange change) throws IOException {
        try {
            change.apply(Buckets.of(admin));
        } catch (CommandException e) {
            throw new HttpException(409, String.valueOf(e.getMessage()));
        }
    }
}
