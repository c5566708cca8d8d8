package dev.kelpfs.namespace;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.wire.filer.Entry;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the bucket of a path, and checks names of buckets. The data of a bucket is in the collection with its name.
 * Pure. Source: docs/protocol/filer.md, Directories and buckets.
 *
 * @param directory the parent directory of all buckets
 */
public record BucketPaths(EntryPath directory) {
    /** The versions of an object are in a directory beside it, whose name has this end. */
    private static final String VERSIONS_SUFFIX = ".versions";
    /** The directory of unfinished uploads in each bucket. */
    private static final String UPLOADS = ".uploads";
    private static final String VERSIONING = "Seaweed-X-Amz-Versioning";
    private static final String LOCK = "Seaweed-X-Amz-Object-Lock-Enabled";
    /** Marks a bucket whose collection had other data when the bucket was made. It is not deleted with the bucket. */
    private static final String SHARES_COLLECTION = "kelp.shares-collection";
    private static final Pattern ALLOWED = Pattern.compile("[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]");
    private static final Pattern RESERVED = Pattern.compile(".*\\.\\..*|[0-9]+(\\.[0-9]+){3}|xn--.*|.*-s3alias|filemeta");

    /** The name of the bucket that contains this path. The bucket itself is in none, and neither is a plain file beside the buckets. */
    public Optional<String> of(EntryPath path) {
        if (!path.isBelow(directory) || path.isIn(directory)) return Optional.empty();
        int from = directory.isRoot() ? 1 : directory.toString().length() + 1;
        String name = path.toString().substring(from, path.toString().indexOf('/', from));
        return name.startsWith(".") ? Optional.empty() : Optional.of(name);
    }

    /** Whether a path belongs to an unfinished upload in parts. It has the attributes that the object will get, but is none. */
    boolean isInUpload(EntryPath path) {
        Optional<String> bucket = of(path);
        return bucket.isPresent() && path.isBelow(directory.child(bucket.get()).child(UPLOADS));
    }

    /** The directory that holds the versions of an object, if it has any. Objects whose names leave no room for the suffix have none. */
    static Optional<EntryPath> versionsOf(EntryPath object) {
        String name = object.name() + VERSIONS_SUFFIX;
        boolean fits = name.getBytes(StandardCharsets.UTF_8).length <= EntryPath.MAX_NAME_BYTES;
        return fits ? Optional.of(object.parent().child(name)) : Optional.empty();
    }

    /** Whether a bucket keeps versions of its objects, or did once. */
    static boolean hasVersions(Entry bucket) {
        return bucket.containsExtended(VERSIONING) || bucket.containsExtended(LOCK);
    }

    /** Whether objects of a bucket can be locked. */
    static boolean hasLocks(Entry bucket) {
        return bucket.containsExtended(LOCK);
    }

    static boolean sharesCollection(Entry bucket) {
        return bucket.containsExtended(SHARES_COLLECTION);
    }

    static Entry sharingCollection(Entry bucket) {
        return bucket.toBuilder().putExtended(SHARES_COLLECTION, ByteString.copyFromUtf8("true")).build();
    }

    boolean isBucket(EntryPath path) {
        return path.isIn(directory) && !path.name().startsWith(".");
    }

    static boolean isName(String text) {
        return ALLOWED.matcher(text).matches() && !RESERVED.matcher(text).matches();
    }

    /** @throws NamespaceException if this path is a bucket with a name that is invalid in S3; called only for new entries */
    void requireName(EntryPath made) throws NamespaceException {
        if (!isBucket(made) || isName(made.name())) return;
        throw new NamespaceException(Reason.INVALID, "\"" + made.name() + "\" is not a valid bucket name: use 3 to 63 lowercase letters, digits, dots and hyphens, and avoid" + " reserved patterns");
    }

    /**
     * @param isDirectory whether a directory is moved
     * @throws NamespaceException if the move would leave data in the wrong collection
     */
    void requireMove(EntryPath from, EntryPath to, boolean isDirectory) throws NamespaceException {
        if (isDirectory && isBucket(from)) throw new NamespaceException(Reason.INVALID, from + " is a bucket, and buckets cannot be renamed");
        if (!of(from).equals(of(to)) || (isDirectory && isBucket(to))) {
            throw new NamespaceException(Reason.INVALID, "cannot move across a bucket boundary: " + from + " to " + to);
        }
    }
}
