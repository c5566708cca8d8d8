package dev.kelpfs.console.bucket;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.files.Buckets;
import dev.kelpfs.admin.iam.IdentityFiles;
import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.Status;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import gg.jte.Content;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The Access tab of a bucket: whether it is public, its policy and its owner. */
public final class AccessSettings {

    private static final String ALL_USERS = "http://acs.amazonaws.com/groups/global/AllUsers";

    private static final String PUBLIC_READ = """
        {
          "Version": "2012-10-17",
          "Statement": [
            {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::BUCKET/*"}
          ]
        }
        """;

    private final UserStorage storage;
    private final BucketPermissions permissions;
    private final Admin admin;
    private final Supplier<List<String>> openInterfaces;

    /**
     * What the tab shows.
     *
     * @param openInterfaces the interfaces that give access to all buckets without credentials
     */
    public record State(
            Status status,
            String explanation,
            List<String> openInterfaces,
            String policy,
            boolean mayChangePolicy,
            String owner,
            boolean mayChangeOwner) {}

    AccessSettings(
            UserStorage storage, BucketPermissions permissions, Admin admin, Supplier<List<String>> openInterfaces) {
        this.storage = storage;
        this.permissions = permissions;
        this.admin = admin;
        this.openInterfaces = openInterfaces;
    }

    Content of(PageContext context, String bucket) throws IOException {
        LoginSession session = context.session();
        List<String> open = openInterfaces.get();
        Status status;
        String explanation;
        try {
            Optional<String> source = permissions.admitsAnonymous(context, bucket)
                    ? Optional.of("user named anonymous")
                    : publicBy(session, bucket);
            status = source.isPresent()
                    ? Status.warning("Public")
                    : open.isEmpty() ? Status.good("Not public") : Status.warning("Open on other ports");
            explanation = source.map(by -> "The " + by + " allows access without credentials.")
                    .orElse(
                            open.isEmpty()
                                    ? "Only authorized users can access this bucket, except for objects with a public ACL."
                                    : "Neither the policy nor the ACL makes this bucket public.");
        } catch (HttpException e) {
            if (e.status() != 403) throw e;
            status = Status.neutral("Unknown");
            explanation = "You do not have permission to see whether this bucket is public.";
        }
        String policy = context.parameter("example").isEmpty()
                ? BucketPolicy.of(storage, session, bucket)
                : PUBLIC_READ.replace("BUCKET", bucket);
        return TEMPLATES.settingsAccess(
                bucket,
                new State(
                        status,
                        explanation,
                        open,
                        policy,
                        permissions.may(context, "s3:PutBucketPolicy", bucket, ""),
                        permissions.owner(bucket),
                        session.may(Permission.CONFIGURE)));
    }

    /** Returns what makes the bucket public: its policy or its ACL. */
    private Optional<String> publicBy(LoginSession session, String bucket) {
        if (storage.setting(s3 -> s3.getBucketPolicyStatus(
                        of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(session))))
                .filter(found -> found.policyStatus().isPublic())
                .isPresent()) return Optional.of("bucket policy");
        boolean byAcl = storage
                .call(s3 -> s3.getBucketAcl(of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(session))))
                .grants()
                .stream()
                .anyMatch(grant -> ALL_USERS.equals(grant.grantee().uri()));
        return byAcl ? Optional.of("bucket ACL") : Optional.empty();
    }

    Response owner(PageContext context) throws IOException {
        String bucket = context.required("bucket");
        String owner = context.required("owner");
        if (!owner.matches("[A-Za-z0-9_+=,.@-]+") || !bucket.matches("[a-zA-Z0-9._-]+")) {
            throw new HttpException(400, "the owner must be a valid user name, got " + owner);
        }
        String before = permissions.owner(bucket);
        context.audit("owner of bucket " + bucket + " set to " + owner + "; previous owner: "
                + (before.isEmpty() ? "none" : before));
        StringBuilder notice = new StringBuilder("Bucket owner set to " + owner);
        SettingsPage.change(
                admin,
                buckets -> buckets.change(
                        bucket,
                        Buckets.ownedBy(
                                owner,
                                IdentityFiles.of(admin)
                                        .account(
                                                owner,
                                                warning -> notice.append("; ").append(warning)))));
        return context.done(notice + ".", SettingsTab.ACCESS.link(bucket));
    }

    Response policy(PageContext context) throws IOException {
        String bucket = context.required("bucket");
        String policy = BucketPolicy.withoutPlaceholder(context.field("policy").strip());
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
        return context.done(
                policy.isEmpty() ? "Bucket policy deleted." : "Bucket policy saved.", SettingsTab.ACCESS.link(bucket));
    }
}
