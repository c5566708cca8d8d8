package dev.kelpfs.console.bucket;

import com.google.protobuf.ByteString;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.identity.ActionKind;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.identity.policy.Policy.Decision;
import dev.kelpfs.identity.policy.PolicyRequest;
import dev.kelpfs.s3.object.ObjectAttributes;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.s3.setting.BucketHandlers;
import dev.kelpfs.s3.setting.PolicyHandlers;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Predicts whether a user may perform an action on a bucket, so that pages can hide actions that would be denied. The
 * S3 gateway remains authoritative, and also evaluates ACLs.
 */
public record BucketPermissions(FileTree files, Supplier<Identities> identities) {
    /** Looks up a bucket's filer entry. */
    @FunctionalInterface
    interface Finder {
        Optional<Entry> entry() throws IOException;
    }

    /**
     * Returns whether the user is expected to be allowed the action.
     *
     * @param action an action such as {@code s3:PutObject}
     * @param key the object key; empty for the bucket itself
     */
    public boolean may(PageContext context, String action, String bucket, String key) {
        return may(
                context, action, bucket, key, () -> files.find(files.buckets().child(bucket)));
    }

    /**
     * Like the public overload, but with a custom entry lookup.
     *
     * @param finder called only if the user's own permissions are inconclusive
     */
    boolean may(PageContext context, String action, String bucket, String key, Finder finder) {
        Identity identity = context.session().identity();
        PolicyRequest request = request(identity, context, action, bucket, key);
        Decision own = identity.decide(request);
        if (own != Decision.NONE) return own == Decision.ALLOW;
        if (identity.isAllowed(kind(action), bucket, key)) return true;
        try {
            Optional<Entry> entry = finder.entry();
            return entry.isPresent() && (isOwner(identity, entry.get()) || isAllowedBy(entry.get(), request));
        } catch (IOException e) {
            return true;
        }
    }

    /** Returns whether the identity for unsigned requests, if there is one, may list, read or write in a bucket. */
    boolean admitsAnonymous(PageContext context, String bucket) {
        return identities
                .get()
                .anonymous()
                .filter(anonymous -> Stream.of("s3:ListBucket", "s3:GetObject", "s3:PutObject")
                        .anyMatch(action -> {
                            String key = action.equals("s3:ListBucket") ? "" : "x";
                            Decision decision = anonymous.decide(request(anonymous, context, action, bucket, key));
                            return decision == Decision.ALLOW
                                    || (decision == Decision.NONE && anonymous.isAllowed(kind(action), bucket, key));
                        }))
                .isPresent();
    }

    private static PolicyRequest request(
            Identity identity, PageContext context, String action, String bucket, String key) {
        return new PolicyRequest(
                List.of(identity.principal().arn(), identity.account().id()),
                action,
                "arn:aws:s3:::" + bucket + (key.isEmpty() ? "" : "/" + key),
                context::conditionKey);
    }

    private static ActionKind kind(String action) {
        return S3Operation.kindOf(action).orElse(ActionKind.ADMIN);
    }

    /** Returns the bucket's owner, or an empty string if it has none. */
    String owner(String bucket) throws IOException {
        return files.find(files.buckets().child(bucket))
                .map(entry -> entry.getExtendedOrDefault(BucketHandlers.CREATOR, ByteString.EMPTY)
                        .toStringUtf8())
                .orElse("");
    }

    /** Users with no explicit permissions have full access to the buckets assigned to them. */
    private static boolean isOwner(Identity identity, Entry bucket) {
        return identity.grants().isEmpty()
                && identity.policies().isEmpty()
                && identity.account().id().equals(ObjectAttributes.owner(bucket));
    }

    private static boolean isAllowedBy(Entry bucket, PolicyRequest request) {
        ByteString document = bucket.getExtendedOrDefault(PolicyHandlers.ATTRIBUTE, ByteString.EMPTY);
        return !document.isEmpty()
                && Policy.stored(document.toStringUtf8(), problem -> {}).decide(request) == Decision.ALLOW;
    }
}
