package dev.kelpfs.identity;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.identity.FileAccess.Use;

/**
 * The S3 equivalent of a file operation. Immutable.
 *
 * @param kind the identity action
 * @param policyAction the policy action
 * @param bucket the bucket name; empty outside buckets
 * @param key the key of the object that the path belongs to, even if the path is an old version; a listing prefix ends
 *     with a slash
 * @param resource the ARN without {@code arn:aws:s3:::}. No bucket name starts with a slash, so outside buckets only
 *     policies that cover all resources apply
 */
record FileAction(ActionKind kind, String policyAction, String bucket, String key, String resource) {
    /** Per-bucket directory for incomplete uploads, whose content S3 never exposes. */
    private static final String UPLOADS = ".uploads";
    /** Suffix of the sibling directory that holds an object's versions. */
    private static final String VERSIONS = ".versions";

    static FileAction of(Use use, EntryPath path, EntryPath buckets) {
        if (!path.isBelow(buckets)) return new FileAction(kind(use), action(use, false), "", "", path.toString());
        String inside = path.toString()
                .substring(buckets.isRoot() ? 1 : buckets.toString().length() + 1);
        int slash = inside.indexOf('/');
        if (slash < 0) return ofBucket(use, inside);
        String bucket = inside.substring(0, slash);
        String name = inside.substring(slash + 1);
        int versions = (name + "/").indexOf(VERSIONS + "/");
        String object = versions > 0 ? name.substring(0, versions) : name;
        boolean isListing = use == Use.LIST;
        return new FileAction(
                kind(use),
                action(use, versions > 0),
                bucket,
                isListing ? object + "/" : object,
                isListing ? bucket : bucket + "/" + object);
    }

    private static FileAction ofBucket(Use use, String bucket) {
        return switch (use) {
            case MAKE_DIRECTORY -> new FileAction(ActionKind.ADMIN, "s3:CreateBucket", bucket, "", bucket);
            case DELETE -> new FileAction(ActionKind.DELETE_BUCKET, "s3:DeleteBucket", bucket, "", bucket);
            case READ, LIST, WRITE -> new FileAction(kind(use), action(use, false), bucket, "", bucket);
        };
    }

    private static ActionKind kind(Use use) {
        return switch (use) {
            case READ -> ActionKind.READ;
            case LIST -> ActionKind.LIST;
            case WRITE, MAKE_DIRECTORY, DELETE -> ActionKind.WRITE;
        };
    }

    private static String action(Use use, boolean isVersion) {
        return switch (use) {
            case READ -> isVersion ? "s3:GetObjectVersion" : "s3:GetObject";
            case LIST -> "s3:ListBucket";
            case WRITE, MAKE_DIRECTORY -> "s3:PutObject";
            case DELETE -> isVersion ? "s3:DeleteObjectVersion" : "s3:DeleteObject";
        };
    }

    /** Returns the permission that is needed as well if the path is in a snapshot. */
    FileAction inSnapshot() {
        return new FileAction(
                ActionKind.ADMIN, "s3:ReadSnapshot", bucket, key, bucket.isEmpty() ? resource : bucket + "/" + key);
    }

    boolean isListing() {
        return policyAction.equals("s3:ListBucket");
    }

    boolean isInUploads() {
        return !bucket.isEmpty() && (key.equals(UPLOADS) || key.startsWith(UPLOADS + "/"));
    }
}
