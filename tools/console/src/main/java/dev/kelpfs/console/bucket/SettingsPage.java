package dev.kelpfs.console.bucket;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.files.Buckets;
import dev.kelpfs.admin.iam.IdentityFiles;
import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.page.Table;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.DefaultRetention;
import software.amazon.awssdk.services.s3.model.Grant;
import software.amazon.awssdk.services.s3.model.ObjectLockConfiguration;

/** The bucket settings page: quota, versioning, public access, policy and lifecycle rules. */
public final class SettingsPage {
    private static final String ALL_USERS = "http://acs.amazonaws.com/groups/global/AllUsers";
    private static final long MIB = 1 << 20;
    /** Parent of the paths that serve as locks. Nothing is stored there. */
    private static final EntryPath RULE_LOCKS = EntryPath.parse("/.bucket-rule-locks");

    private final UserStorage storage;
    private final BucketPages.BucketStats stats;
    private final Admin admin;
    private final ExpiryRules expiry;
    private final CorsRules cors;
    private final NotificationRules notifications;
    private final BucketPermissions permissions;

    public SettingsPage(
            UserStorage storage, BucketPages.BucketStats stats, Admin admin, BucketPermissions permissions) {
        this.storage = storage;
        this.stats = stats;
        this.admin = admin;
        this.expiry = new ExpiryRules(storage);
        this.cors = new CorsRules(storage);
        this.notifications = new NotificationRules(storage, permissions.files());
        this.permissions = permissions;
    }

    public List<Page> all() {
        return List.of(
                Page.of("bucket", "", this::show),
                Page.of("bucket-versioning", "", this::versions),
                Page.of("bucket-quota", "", Permission.CONFIGURE, this::quota),
                Page.of("bucket-owner", "", Permission.CONFIGURE, this::owner),
                Page.of("bucket-policy", "", this::policy),
                Page.of("bucket-lifecycle", "", exclusive(expiry::change)),
                Page.of("bucket-cors", "", exclusive(cors::change)),
                Page.of("bucket-events", "", exclusive(notifications::change)));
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
        LoginSession session = context.session();
        boolean mayVersion = permissions.may(context, "s3:PutBucketVersioning", bucket, "");
        String policy = BucketPolicy.of(storage, session, bucket);
        return context.show(
                "Bucket settings: " + bucket,
                PageContext.command("s3.bucket.quota -name=", bucket),
                Html.of(
                        """
                {}
                <section><h2>Public access</h2><p>{}</p></section>
                <section><h2>Owner</h2>{}</section>
                <section><h2>Quota</h2>{}</section>
                <section><h2>Versioning</h2>{}</section>
                <section><h2>Data protection</h2>{}</section>
                {}{}{}
                <section><h2>Bucket policy</h2>{}</section>
                """,
                        ObjectList.path(bucket, ""),
                        publicAccess(session, bucket),
                        ownerForm(session, bucket),
                        quotaForm(session, bucket),
                        versionsForm(session, bucket, mayVersion),
                        protection(session, bucket),
                        part(() -> expiry.of(
                                context, bucket, permissions.may(context, "s3:PutLifecycleConfiguration", bucket, ""))),
                        part(() -> cors.of(context, bucket, permissions.may(context, "s3:PutBucketCORS", bucket, ""))),
                        part(() -> notifications.of(
                                context, bucket, permissions.may(context, "s3:PutBucketNotification", bucket, ""))),
                        permissions.may(context, "s3:PutBucketPolicy", bucket, "")
                                ? policyForm(bucket, policy)
                                : policy.isEmpty()
                                        ? Html.of(
                                                "<p class=\"muted\">No bucket policy, or you do not have permission to view it.</p>")
                                        : Html.of(
                                                "<pre tabindex=\"0\" aria-label=\"Bucket policy\">{}</pre>", policy)));
    }

    /** A section that some users lack permission to view. */
    @FunctionalInterface
    private interface Part {
        Html html() throws IOException;
    }

    private static Html part(Part part) throws IOException {
        try {
            return part.html();
        } catch (HttpException e) {
            if (e.status() == 403) return Html.NONE;
            throw e;
        }
    }

    private static Html policyForm(String bucket, String policy) {
        return Html.of("""
                <form method="post" action="bucket-policy" class="stack"><input type="hidden" name="bucket" value="{}">
                <textarea name="policy" rows="10" spellcheck="false" aria-label="Policy JSON" placeholder="No policy">{}</textarea>
                <p><button class="primary">Save policy</button></p></form>""", bucket, policy);
    }

    private Html protection(LoginSession session, String bucket) {
        Optional<String> encryption = ifAvailable(() -> storage.call(s3 ->
                        s3.getBucketEncryption(of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(session))))
                .serverSideEncryptionConfiguration()
                .rules()
                .getFirst()
                .applyServerSideEncryptionByDefault()
                .sseAlgorithmAsString());
        Optional<ObjectLockConfiguration> lock = ifAvailable(() -> storage.call(s3 -> s3.getObjectLockConfiguration(
                        of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(session))))
                .objectLockConfiguration());
        return Html.of(
                "<dl class=\"properties\"><dt>Default encryption<dd>{}<dt>Object Lock<dd>{}</dl>",
                encryption.orElse("Disabled (clients can request encryption per object)"),
                lock.map(SettingsPage::lock).orElse("Disabled"));
    }

    private static String lock(ObjectLockConfiguration lock) {
        DefaultRetention retention = lock.rule() == null ? null : lock.rule().defaultRetention();
        if (retention == null) return "Enabled, no default retention";
        return "Enabled, default retention "
                + (retention.days() == null
                        ? Amounts.count(retention.years(), "year")
                        : Amounts.count(retention.days(), "day"))
                + ", " + retention.modeAsString() + " mode";
    }

    /** Returns the setting, or empty if it is not configured or access is denied. */
    private static <T> Optional<T> ifAvailable(Supplier<T> request) {
        try {
            return Optional.ofNullable(request.get());
        } catch (HttpException e) {
            return Optional.empty();
        }
    }

    private Html publicAccess(LoginSession session, String bucket) {
        boolean byPolicy = ifAvailable(() -> storage.call(s3 -> s3.getBucketPolicyStatus(
                        of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(session)))))
                .map(found -> found.policyStatus().isPublic())
                .orElse(false);
        boolean byAcl = ifAvailable(() -> storage.call(
                        s3 -> s3.getBucketAcl(of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(session)))))
                .map(found -> found.grants().stream()
                        .map(Grant::grantee)
                        .anyMatch(grantee -> ALL_USERS.equals(grantee.uri())))
                .orElse(false);
        if (!byPolicy && !byAcl)
            return Html.of("{} Only authorized users can access this bucket.", Table.state("good", "Not public."));
        return Html.of(
                "{} The bucket {} allows anyone to read this bucket without credentials.",
                Table.state("warning", "Public."),
                byPolicy ? "policy" : "ACL");
    }

    private Html ownerForm(LoginSession session, String bucket) throws IOException {
        String owner = permissions.owner(bucket);
        if (!session.may(Permission.CONFIGURE)) return Html.of("<p>{}</p>", owner.isEmpty() ? "No owner" : owner);
        return Html.of("""
                <form method="post" action="bucket-owner" class="line"><input type="hidden" name="bucket" value="{}">
                <input name="owner" value="{}" required pattern="[A-Za-z0-9_+=,.@\\-]+" placeholder="No owner" aria-label="Owner"
                spellcheck="false"><button>Save</button></form>""", bucket, owner);
    }

    private Html quotaForm(LoginSession session, String bucket) throws IOException {
        OptionalLong quota = stats.quota(bucket);
        OptionalLong used = stats.bytes(bucket);
        Html now = Html.of(
                "<p>{}{}</p>",
                quota.isPresent() ? Html.of("Limit: {}", Amounts.size(quota.getAsLong())) : "No limit",
                used.isPresent() ? Html.of(" ({} used).", Amounts.size(used.getAsLong())) : ".");
        if (!session.may(Permission.CONFIGURE)) return now;
        return now.plus(Html.of("""
                <form method="post" action="bucket-quota" class="line"><input type="hidden" name="bucket" value="{}">
                <label>Limit <input name="size" type="number" min="0" value="{}" required> MiB</label><button>Save</button>
                <span class="muted">0 means unlimited</span></form>""", bucket, quota.orElse(0) / MIB));
    }

    private Html versionsForm(LoginSession session, String bucket, boolean mayChange) {
        boolean isOn = ifAvailable(() -> storage.call(s3 -> s3.getBucketVersioning(
                                of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(session))))
                        .status())
                .filter(BucketVersioningStatus.ENABLED::equals)
                .isPresent();
        String description = isOn
                ? "Enabled. Overwritten and deleted objects can be restored."
                : "Not enabled. Overwritten and deleted objects cannot be restored.";
        if (!mayChange) return Html.of("<p>{}</p>", description);
        return Html.of(
                """
                <form method="post" action="bucket-versioning" class="line"><input type="hidden" name="bucket" value="{}"><span>{}</span>
                <button name="to" value="{}">{}</button></form>
                """,
                bucket,
                description,
                isOn ? "Suspended" : "Enabled",
                isOn ? "Suspend versioning" : "Enable versioning");
    }

    private static String link(String bucket) {
        return PageLinks.to("bucket", "name", bucket);
    }

    private Response versions(PageContext context) throws IOException {
        String bucket = context.required("bucket");
        BucketVersioningStatus to = BucketVersioningStatus.fromValue(context.required("to"));
        context.audit("versioning " + (to == BucketVersioningStatus.ENABLED ? "enabled" : "suspended") + " for bucket "
                + bucket);
        storage.call(s3 -> s3.putBucketVersioning(of -> of.bucket(bucket)
                .overrideConfiguration(UserStorage.as(context.session()))
                .versioningConfiguration(versions -> versions.status(to))));
        return context.done(
                to == BucketVersioningStatus.ENABLED ? "Versioning enabled." : "Versioning suspended.", link(bucket));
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
        change(buckets -> buckets.changeQuota(bucket, _ -> Long.parseLong(size) * MIB));
        return context.done(size.equals("0") ? "Quota removed." : "Quota set to " + size + " MiB.", link(bucket));
    }

    private Response owner(PageContext context) throws IOException {
        String bucket = context.required("bucket");
        String owner = context.required("owner");
        if (!owner.matches("[A-Za-z0-9_+=,.@-]+") || !bucket.matches("[a-zA-Z0-9._-]+")) {
            throw new HttpException(400, "the owner must be a valid user name, got " + owner);
        }
        String before = permissions.owner(bucket);
        context.audit("owner of bucket " + bucket + " set to " + owner + "; previous owner: "
                + (before.isEmpty() ? "none" : before));
        StringBuilder notice = new StringBuilder("Bucket owner set to " + owner);
        change(buckets -> buckets.change(
                bucket,
                Buckets.ownedBy(
                        owner,
                        IdentityFiles.of(admin)
                                .account(owner, warning -> notice.append("; ").append(warning)))));
        return context.done(notice + ".", link(bucket));
    }

    @FunctionalInterface
    private interface BucketChange {
        void apply(Buckets buckets) throws CommandException, IOException;
    }

    /** Changes a setting that the S3 API does not cover. */
    private void change(BucketChange change) throws IOException {
        try {
            change.apply(Buckets.of(admin));
        } catch (CommandException e) {
            throw new HttpException(409, String.valueOf(e.getMessage()));
        }
    }

    private Response policy(PageContext context) throws IOException {
        String bucket = context.required("bucket");
        String policy = context.field("policy").strip();
        String before = BucketPolicy.of(storage, context.session(), bucket);
        context.audit("policy for bucket " + bucket + (policy.isEmpty() ? " deleted" : " set to " + policy)
                + "; previous policy: " + (before.isEmpty() ? "none" : before));
        if (policy.isEmpty()) {
            storage.call(s3 -> s3.deleteBucketPolicy(
                    of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(context.session()))));
        } else {
            storage.call(s3 -> s3.putBucketPolicy(
                    of -> of.bucket(bucket).policy(policy).overrideConfiguration(UserStorage.as(context.session()))));
        }
        return context.done(policy.isEmpty() ? "Bucket policy deleted." : "Bucket policy saved.", link(bucket));
    }
}
