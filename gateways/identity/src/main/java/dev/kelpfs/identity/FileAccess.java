package dev.kelpfs.identity;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.SecretDirectories;
import dev.kelpfs.entry.SnapshotPaths;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.identity.policy.Policy.Decision;
import dev.kelpfs.identity.policy.PolicyRequest;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Authorizes file access through gateways that expose the whole file tree. Inside a bucket, an identity's actions and
 * policies apply as they do in S3, as do the Deny statements of the bucket policy; elsewhere only actions not scoped to
 * a bucket apply. Directories that contain secrets are restricted to administrators. Thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, Authorization.
 */
public final class FileAccess {
    private static final String EXISTING_TAG = "s3:existingobjecttag/";
    /** Prefix of the attributes that store an object's tags. Source: docs/protocol/s3.md, Object attributes. */
    private static final String TAG = "X-Amz-Tagging-";

    private final FileTree files;
    private final Supplier<Identities> identities;
    private final InstantSource clock;
    private final BucketDenials denials;

    /**
     * Creates an authorizer.
     *
     * @param identities supplies the current identities; called for every file
     */
    public FileAccess(FileTree files, Supplier<Identities> identities, InstantSource clock) {
        this.files = files;
        this.identities = identities;
        this.clock = clock;
        this.denials = new BucketDenials(files, clock);
    }

    /** An operation on a file or directory. */
    public enum Use {
        READ,
        LIST,
        WRITE,
        MAKE_DIRECTORY,
        DELETE
    }

    /**
     * The caller and its request context.
     *
     * @param isAnonymous whether the caller is unauthenticated, in which case the identity only defines the anonymous
     *     permissions
     * @param address the client's address
     * @param isSecure whether the transport is secure against eavesdropping
     * @param header looks up a request header; empty if absent
     */
    public record Caller(
            Identity identity,
            boolean isAnonymous,
            String address,
            boolean isSecure,
            Function<String, Optional<String>> header) {}

    /** Returns whether the caller may perform the operation on a single file or directory. */
    public boolean allows(Caller caller, Use use, EntryPath path) {
        if (SecretDirectories.contains(path)) return caller.identity.isAdministrator();
        Optional<EntryPath> live = live(path);
        FileAction action = FileAction.of(use, live.orElse(path), files.buckets());
        return allows(caller, action, path) && (live.isEmpty() || allows(caller, action.inSnapshot(), path));
    }

    /** Returns the live path that a path in a snapshot shows, or empty if it is not in a snapshot. */
    public Optional<EntryPath> live(EntryPath path) {
        try {
            return SnapshotPaths.live(path, files::find);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean allows(Caller caller, FileAction action, EntryPath path) {
        if (isForeign(caller, action)) return false;
        if (action.isInUploads()) return caller.identity.isAllowed(ActionKind.ADMIN, action.bucket(), "");
        PolicyRequest request = new PolicyRequest(
                List.of(),
                action.policyAction(),
                "arn:aws:s3:::" + action.resource(),
                key -> values(caller, action, path, key));
        if (!action.bucket().isEmpty() && isDenied(caller, files.buckets().child(action.bucket()), request))
            return false;
        Decision decision = caller.identity.decide(request);
        return decision == Decision.ALLOW
                || (decision == Decision.NONE
                        && caller.identity.isWithinLimits(request)
                        && caller.identity.isAllowed(action.kind(), action.bucket(), action.key()));
    }

    /**
     * Returns whether the access is cross-account, which is always denied here because cross-account grants in bucket
     * policies apply only to S3. An account with its own root user owns nothing outside buckets.
     */
    private boolean isForeign(Caller caller, FileAction action) {
        if (action.bucket().isEmpty()) return caller.identity.account().isSeparate();
        return identities
                .get()
                .isCrossAccount(caller.identity, denials.owner(files.buckets().child(action.bucket())));
    }

    private boolean isDenied(Caller caller, EntryPath bucket, PolicyRequest request) {
        return !denials.of(bucket).isEmpty()
                && denials.of(bucket)
                                .decide(request.withPrincipals(
                                        identities.get().principals(caller.identity, caller.isAnonymous)))
                        == Decision.DENY;
    }

    private List<String> values(Caller caller, FileAction action, EntryPath path, String key) {
        if (key.startsWith(EXISTING_TAG)) return tag(path, key.substring(EXISTING_TAG.length()));
        return CallerKeys.of(caller.identity, caller.isAnonymous, key).orElseGet(() -> switch (key) {
            case "aws:sourceip" -> List.of(caller.address);
            case "aws:securetransport" -> List.of(Boolean.toString(caller.isSecure));
            case "aws:currenttime" -> List.of(clock.instant().toString());
            case "aws:epochtime" -> List.of(Long.toString(clock.instant().getEpochSecond()));
            case "aws:useragent" ->
                caller.header.apply("user-agent").map(List::of).orElse(List.of());
            case "aws:referer" -> caller.header.apply("referer").map(List::of).orElse(List.of());
            case "s3:delimiter" -> action.isListing() ? List.of("/") : List.of();
            case "s3:prefix" -> action.isListing() ? List.of(action.key()) : List.of();
            default -> List.of();
        });
    }

    /**
     * Returns the values of an object's tag. Tag names are compared case-insensitively, because condition keys are
     * passed in lowercase.
     */
    private List<String> tag(EntryPath path, String name) {
        try {
            return files.find(path).map(Entry::getExtendedMap).orElse(Map.of()).entrySet().stream()
                    .filter(attribute ->
                            attribute.getKey().toLowerCase(Locale.ROOT).equals(TAG.toLowerCase(Locale.ROOT) + name))
                    .map(Map.Entry::getValue)
                    .map(ByteString::toStringUtf8)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Like {@link #allows}, but for a whole directory tree. If {@link #needsPerFileCheck} returns true, each file must
     * still be checked individually.
     */
    public boolean allowsTree(Caller caller, Use use, EntryPath path) {
        // Only administrators may operate on a tree that contains buckets, since each bucket has its own owner and
        // policy.
        boolean hasBuckets = path.equals(files.buckets()) || files.buckets().isBelow(path);
        return allows(caller, use, path)
                && ((!hasBuckets && SecretDirectories.below(path).isEmpty()) || caller.identity.isAdministrator());
    }

    /** Returns whether files in the same directory can have different permissions. */
    public boolean needsPerFileCheck(Caller caller, EntryPath directory) {
        if (!caller.identity.policies().isEmpty() || caller.identity.hasActionsForKeys()) return true;
        String bucket = FileAction.of(Use.READ, directory, files.buckets()).bucket();
        return !bucket.isEmpty() && !denials.of(files.buckets().child(bucket)).isEmpty();
    }

    /**
     * Returns whether a path is visible to the caller: it can list or read the path, or the path is an ancestor of the
     * buckets.
     */
    public boolean isVisible(Caller caller, EntryPath path) {
        return path.equals(files.buckets())
                || files.buckets().isBelow(path)
                || allows(caller, Use.LIST, path)
                || allows(caller, Use.READ, path);
    }
}
