package dev.kelpfs.identity.files;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.SecretDirectories;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.identity.ActionKind;
import dev.kelpfs.identity.CallerKeys;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.Identity;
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
 * Decides which files an identity may use through a gateway that shows the whole file tree. Inside a bucket its actions and policies hold
 * as for S3, and what the policy of the bucket denies is denied; elsewhere only actions without a bucket hold. Directories with keys are
 * for administrators. Safe for all threads.
 *
 * <p>Source: docs/protocol/s3.md, Who may do what.
 */
public final class FileAccess {
    private static final String EXISTING_TAG = "s3:existingobjecttag/";
    /** Attributes of an object with its tags. Source: docs/protocol/s3.md, Attributes of objects. */
    private static final String TAG = "X-Amz-Tagging-";

    private final FileTree files;
    private final Supplier<Identities> identities;
    private final InstantSource clock;
    private final BucketDenials denials;

    /** @param identities asked for each file */
    public FileAccess(FileTree files, Supplier<Identities> identities, InstantSource clock) {
        this.files = files;
        this.identities = identities;
        this.clock = clock;
        this.denials = new BucketDenials(files, clock);
    }

    /** What is done with a file or directory. */
    public enum Use { READ, LIST, WRITE, MAKE_DIRECTORY, DELETE }

    /**
     * Who asks, and how.
     *
     * @param isAnonymous whether nobody has logged in; the identity then only says what strangers may do
     * @param address of the client
     * @param isSecure whether nobody can listen
     * @param header of the request; empty for one that it does not have
     */
    public record Caller(
            Identity identity, boolean isAnonymous, String address, boolean isSecure, Function<String, Optional<String>> header) {}

    /** Whether the caller may use this one file or directory. */
    public boolean allows(Caller caller, Use use, EntryPath path) {
        if (SecretDirectories.hold(path)) return caller.identity.isAdministrator();
        FileAction action = FileAction.of(use, path, files.buckets());
        if (isForeign(caller, action)) return false;
        if (action.isInUploads()) return caller.identity.isAllowed(ActionKind.ADMIN, action.bucket(), "");
        PolicyRequest request = new PolicyRequest(
                List.of(), action.policyAction(), "arn:aws:s3:::" + action.resource(), key -> values(caller, action, path, key));
        if (!action.bucket().isEmpty() && isDenied(caller, files.buckets().child(action.bucket()), request)) return false;
        Decision decision = caller.identity.decide(request);
        return decision == Decision.ALLOW
                || (decision == Decision.NONE && caller.identity.isWithinLimits(request)
                        && caller.identity.isAllowed(action.kind(), action.bucket(), action.key()));
    }

    /**
     * Whether this is of another account, and one of both has a root user of its own. Outside of buckets nothing belongs to such accounts.
     * What the policy of a bucket allows to others holds in S3 only.
     */
    private boolean isForeign(Caller caller, FileAction action) {
        if (action.bucket().isEmpty()) return caller.identity.account().isSeparate();
        return identities.get().isForeign(caller.identity, denials.owner(files.buckets().child(action.bucket())));
    }

    private boolean isDenied(Caller caller, EntryPath bucket, PolicyRequest request) {
        return !denials.of(bucket).isEmpty() && denials.of(bucket).decide(
                request.by(identities.get().principals(caller.identity, caller.isAnonymous))) == Decision.DENY;
    }

    private List<String> values(Caller caller, FileAction action, EntryPath path, String key) {
        if (key.startsWith(EXISTING_TAG)) return tag(path, key.substring(EXISTING_TAG.length()));
        return CallerKeys.of(caller.identity, caller.isAnonymous, key).orElseGet(() -> switch (key) {
            case "aws:sourceip" -> List.of(caller.address);
            case "aws:securetransport" -> List.of(Boolean.toString(caller.isSecure));
            case "aws:currenttime" -> List.of(clock.instant().toString());
            case "aws:epochtime" -> List.of(Long.toString(clock.instant().getEpochSecond()));
            case "aws:useragent" -> caller.header.apply("user-agent").map(List::of).orElse(List.of());
            case "aws:referer" -> caller.header.apply("referer").map(List::of).orElse(List.of());
            case "s3:prefix" -> action.isListing() ? List.of(action.key()) : List.of();
            default -> List.of();
        });
    }

    /** Condition keys are passed in lower case, so tags are compared case-insensitively. */
    private List<String> tag(EntryPath path, String name) {
        try {
            return files.find(path).map(Entry::getExtendedMap).orElse(Map.of()).entrySet().stream()
                    .filter(attribute -> attribute.getKey().toLowerCase(Locale.ROOT).equals(TAG.toLowerCase(Locale.ROOT) + name))
                    .map(Map.Entry::getValue).map(ByteString::toStringUtf8).toList();
        } catch (IOException unreachable) {
            throw new UncheckedIOException(unreachable);
        }
    }

    /** The same for a directory with everything in it, as far as {@link #isByFile} does not say that each file must be asked for. */
    public boolean allowsTree(Caller caller, Use use, EntryPath path) {
        // Each bucket has an owner and a policy of its own.
        boolean hasBuckets = path.equals(files.buckets()) || files.buckets().isBelow(path);
        return allows(caller, use, path)
                && ((!hasBuckets && SecretDirectories.below(path).isEmpty()) || caller.identity.isAdministrator());
    }

    /** Whether two files of a directory can have different rights. */
    public boolean isByFile(Caller caller, EntryPath directory) {
        if (!caller.identity.policies().isEmpty() || caller.identity.hasActionsForKeys()) return true;
        String bucket = FileAction.of(Use.READ, directory, files.buckets()).bucket();
        return !bucket.isEmpty() && !denials.of(files.buckets().child(bucket)).isEmpty();
    }

    /** Whether the caller may know that a path exists: what it can list or read, and the directories that lead to buckets. */
    public boolean shows(Caller caller, EntryPath path) {
        return path.equals(files.buckets()) || files.buckets().isBelow(path) || allows(caller, Use.LIST, path)
                || allows(caller, Use.READ, path);
    }
}
