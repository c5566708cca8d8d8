package dev.kelpfs.namespace;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.wire.filer.Entry;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Maps paths to buckets and validates bucket names. A bucket's data is stored in the collection of the same name.
 * Immutable. Source: docs/protocol/filer.md, Directories and buckets.
 *
 * @param directory the parent directory of all buckets
 */
public record BucketPaths(EntryPath directory) {
    /** The directory in each bucket that holds incomplete uploads. */
    private static final String UPLOADS = ".uploads";

    private static final String VERSIONING = "Seaweed-X-Amz-Versioning";
    private static final String LOCK = "Seaweed-X-Amz-Object-Lock-Enabled";
    /**
     * Extended attribute that marks a bucket whose collection already contained data when the bucket was created. Such
     * a collection is not deleted with the bucket.
     */
    private static final String SHARES_COLLECTION = "kelp.shares-collection";

    private static final Pattern ALLOWED = Pattern.compile("[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]");
    private static final Pattern RESERVED =
            Pattern.compile(".*\\.\\..*|[0-9]+(\\.[0-9]+){3}|xn--.*|.*-s3alias|filemeta");

    /**
     * Returns the name of the bucket that contains this path. Returns empty for direct children of the buckets
     * directory, including the buckets themselves.
     */
    public Optional<String> of(EntryPath path) {
        if (!path.isBelow(directory) || path.isIn(directory)) return Optional.empty();
        int from = directory.isRoot() ? 1 : directory.toString().length() + 1;
        String name = path.toString().substring(from, path.toString().indexOf('/', from));
        return name.startsWith(".") ? Optional.empty() : Optional.of(name);
    }

    /**
     * Returns whether a path belongs to an incomplete multipart upload. Such entries carry the final object's
     * attributes but are not objects themselves.
     */
    boolean isInUpload(EntryPath path) {
        Optional<String> bucket = of(path);
        return bucket.isPresent() && path.isBelow(directory.child(bucket.get()).child(UPLOADS));
    }

    /** Returns whether a bucket has, or ever had, versioning enabled. */
    static boolean hasVersions(Entry bucket) {
        return bucket.containsExtended(VERSIONING) || bucket.containsExtended(LOCK);
    }

    /** Returns whether a bucket has Object Lock enabled. */
    static boolean hasLocks(Entry bucket) {
        return bucket.containsExtended(LOCK);
    }

    static boolean sharesCollection(Entry bucket) {
        return bucket.containsExtended(SHARES_COLLECTION);
    }

    static Entry sharingCollection(Entry bucket) {
        return bucket.toBuilder()
                .putExtended(SHARES_COLLECTION, ByteString.copyFromUtf8("true"))
                .build();
    }

    /** Returns whether a path is a bucket's directory of incomplete uploads, or is inside it. */
    public boolean isUploads(EntryPath path) {
        return isInUpload(path) || (path.name().equals(UPLOADS) && isBucket(path.parent()));
    }

    /** Returns whether a directory at this path is a bucket. */
    public boolean isBucket(EntryPath path) {
        return path.isIn(directory) && !path.name().startsWith(".");
    }

    static boolean isValidName(String text) {
        return ALLOWED.matcher(text).matches() && !RESERVED.matcher(text).matches();
    }

    /**
     * Validates the name of a new entry.
     *
     * @throws NamespaceException if the path is a bucket whose name is invalid in S3
     */
    void requireValidName(EntryPath created) throws NamespaceException {
        if (!isBucket(created) || isValidName(created.name())) return;
        throw new NamespaceException(
                Reason.INVALID,
                "\"" + created.name()
                        + "\" is not a valid bucket name: use 3 to 63 lowercase letters, digits, dots and hyphens, and avoid"
                        + " reserved patterns");
    }

    /**
     * Validates a move.
     *
     * @param isDirectory whether a directory is being moved
     * @throws NamespaceException if the move would leave data in the wrong collection
     */
    void requireMove(EntryPath from, EntryPath to, boolean isDirectory) throws NamespaceException {
        boolean hasBuckets = isDirectory && (holdsBuckets(from) || holdsBuckets(to));
        if (hasBuckets || !of(from).equals(of(to))) throw crossing(from, to);
    }

    /**
     * Validates two names of a hard-linked file.
     *
     * @throws NamespaceException if deleting the bucket of one would delete the data of the other
     */
    void requireLink(EntryPath one, EntryPath other) throws NamespaceException {
        if (!of(one).equals(of(other))) throw crossing(one, other);
    }

    /** Returns whether a directory at this path is a bucket or an ancestor of all buckets. */
    private boolean holdsBuckets(EntryPath path) {
        return isBucket(path) || path.equals(directory) || directory.isBelow(path);
    }

    /** Returns the rejection of a move or link between two buckets. */
    public static NamespaceException crossing(EntryPath from, EntryPath to) {
        return new NamespaceException(Reason.CROSS_BUCKET, from + " to " + to + "; copy the data instead");
    }
}
