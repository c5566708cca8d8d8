package dev.kelpfs.filesystem.bucket;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.WriteAttributes;
import dev.kelpfs.filesystem.encryption.EncryptionAttributes;
import dev.kelpfs.filesystem.encryption.ObjectKeys;
import dev.kelpfs.filesystem.object.KeyLocation;
import dev.kelpfs.filesystem.object.VersionFolder;
import dev.kelpfs.filesystem.object.Versioning;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.wire.filer.Entry;
import java.util.Optional;

/**
 * The rules that apply below one bucket. Immutable.
 *
 * @param bucket the bucket's path; the root for paths outside all buckets
 * @param settings the bucket's entry; empty if there is none
 */
record BucketRules(EntryPath bucket, Entry settings) {
    static final BucketRules NONE = new BucketRules(EntryPath.ROOT, Entry.getDefaultInstance());

    Versioning versioning() {
        return Versioning.of(settings);
    }

    boolean isVersioned() {
        return versioning() != Versioning.OFF;
    }

    boolean encrypts() {
        return !ObjectKeys.bucketDefault(settings).getSseAlgorithm().isEmpty();
    }

    /** Returns whether a write needs more than storing the entry. A negative quota is a disabled one. */
    boolean governWrites() {
        return isVersioned()
                || encrypts()
                || settings.getQuota() > 0
                || settings.containsExtended(BucketFiles.NOTIFICATIONS);
    }

    /** Returns whether an entry needs the rules even where there are none, because of how it was written. */
    static boolean governs(Entry entry) {
        return WriteAttributes.isDraft(entry)
                || EntryContent.isEncryptedByGateway(entry)
                || !ObjectKeys.isPlain(entry)
                || entry.containsExtended(EncryptionAttributes.KEY_NAME);
    }

    KeyLocation location(EntryPath path) {
        return new KeyLocation(
                bucket, path.toString().substring(bucket.toString().length() + 1));
    }

    /** Returns the path of the object whose directory of versions holds a stored entry, if one does. */
    Optional<EntryPath> objectOfVersion(EntryPath stored) {
        String folder = stored.parent().name();
        int length = folder.length() - VersionFolder.SUFFIX.length();
        boolean isVersion = isVersioned()
                && length > 0
                && folder.endsWith(VersionFolder.SUFFIX)
                && !stored.parent().equals(bucket);
        return isVersion ? Optional.of(stored.parent().parent().child(folder.substring(0, length))) : Optional.empty();
    }

    private boolean isReserved(EntryPath path) {
        return !bucket.isRoot() && KeyLocation.isReserved(location(path).key());
    }

    /** Returns whether a path is internal. Without versioning, a {@code .versions} name can only be a user's own. */
    boolean hides(EntryPath path) {
        return isReserved(path) && (isVersioned() || path.isWithin(bucket.child(KeyLocation.UPLOADS)));
    }

    /** Checks that an entry may be created or modified. */
    void requireWritable(EntryPath path) throws NamespaceException {
        if (isReserved(path)) throw reserved(path);
    }

    /** Checks that an entry may be deleted or renamed. */
    void requireVisible(EntryPath path) throws NamespaceException {
        if (hides(path)) throw reserved(path);
    }

    private static NamespaceException reserved(EntryPath path) {
        return new NamespaceException(
                Reason.NOT_PERMITTED,
                path + ": in a bucket, .uploads and names ending in .versions are reserved; use a different name");
    }
}
