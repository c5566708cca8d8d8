package dev.kelpfs.s3.object;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.entry.SnapshotPaths;
import dev.kelpfs.filesystem.EntryLookup;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.object.FolderEntry;
import dev.kelpfs.filesystem.object.KeyLocation;
import dev.kelpfs.filesystem.object.ObjectVersions;
import dev.kelpfs.filesystem.object.PlainObjects;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.filesystem.object.VersionFolder;
import dev.kelpfs.filesystem.object.VersionId;
import dev.kelpfs.filesystem.object.VersionOrigin;
import dev.kelpfs.filesystem.object.VersionSequence;
import dev.kelpfs.filesystem.object.VersionVisitor;
import dev.kelpfs.filesystem.object.Versioning;
import dev.kelpfs.fs.Changes;
import dev.kelpfs.http.HttpDates;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Maps the objects in all buckets, and their versions, to filer entries. Thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, Objects on the filer.
 */
public final class ObjectTree {

    private static final int MAX_BUCKET_NAME = 63;

    private final FileTree files;
    private final InstantSource clock;
    private final ObjectVersions versions;

    /**
     * Creates the mapping.
     *
     * @param random source of the random part of version IDs, which avoids collisions between concurrent writes
     */
    public ObjectTree(FileTree files, InstantSource clock, RandomGenerator random) {
        this.files = files;
        this.clock = clock;
        this.versions = new ObjectVersions(files, random);
    }

    public FileTree files() {
        return files;
    }

    /** Returns a bucket's path. */
    public EntryPath bucket(String bucket) {
        return files.buckets().child(bucket);
    }

    /** Returns a bucket's entry, or empty if it does not exist or the name is invalid. */
    public Optional<Entry> findBucket(String bucket) throws IOException {
        // Names with a leading dot are reserved for the filer.
        if (bucket.isEmpty() || bucket.startsWith(".") || bucket.length() > MAX_BUCKET_NAME) return Optional.empty();
        return files.find(bucket(bucket)).filter(EntryMode::isDirectory);
    }

    /**
     * Returns a bucket's entry.
     *
     * @throws S3Exception NoSuchBucket
     */
    public Entry requireBucket(String bucket) throws IOException {
        return findBucket(bucket).orElseThrow(S3Error.NO_SUCH_BUCKET::failure);
    }

    /** Returns the path of an unversioned object; {@code a} and {@code a/} have the same path. */
    public EntryPath path(ObjectAddress address) {
        return location(address).object();
    }

    private KeyLocation location(ObjectAddress address) {
        return new KeyLocation(bucket(address.bucket()), address.key());
    }

    /**
     * Checks that objects may be written under a key.
     *
     * @throws S3Exception if the key is reserved
     */
    public static void requireWritable(String key) {
        if (!KeyLocation.isReserved(key)) return;
        throw S3Error.INVALID_REQUEST.failure(
                "keys under .uploads/ and names ending in .versions are reserved; use a different key");
    }

    /** Returns the latest version of an object, or empty if the object has been deleted. */
    public Optional<StoredObject> find(ObjectAddress address) throws IOException {
        return find(address, "").filter(object -> !object.isDeleteMarker());
    }

    /**
     * Like {@link #find(ObjectAddress)}, but reads within a transaction, which keeps the object locked. Must be called
     * before the transaction makes any changes.
     */
    public Optional<StoredObject> find(Changes changes, ObjectAddress address) throws IOException {
        return find(EntryLookup.in(changes, files), address, "").filter(object -> !object.isDeleteMarker());
    }

    /**
     * Like {@link #find(ObjectAddress, String)}, but reads within a transaction. Must be called before the transaction
     * makes any changes.
     */
    public Optional<StoredObject> find(Changes changes, ObjectAddress address, String version) throws IOException {
        return find(EntryLookup.in(changes, files), address, version);
    }

    /**
     * Finds a version, which may be a delete marker.
     *
     * @param version the version ID; empty for the latest
     */
    public Optional<StoredObject> find(ObjectAddress address, String version) throws IOException {
        return find(files, address, version);
    }

    private Optional<StoredObject> find(EntryLookup entries, ObjectAddress address, String version) throws IOException {
        // Read the bucket outside the transaction to avoid locking the whole bucket. This is safe because the lock on
        // an object also prevents changes to its ancestors.
        boolean isValid = !address.bucket().startsWith(".")
                && !KeyLocation.isReserved(address.key())
                && (version.isEmpty() || VersionId.isValid(version));
        Optional<Entry> settings = isValid ? files.find(bucket(address.bucket())) : Optional.empty();
        if (settings.isEmpty()) return Optional.empty();
        return versions.find(entries, settings.get(), location(address), version);
    }

    /**
     * Returns whether a bucket's objects can have versions.
     *
     * @throws S3Exception NoSuchBucket
     */
    public boolean hasVersions(String bucket) throws IOException {
        return Versioning.of(requireBucket(bucket)) != Versioning.OFF;
    }

    /**
     * Returns the latest version with only the attributes that listings need, or empty if the object has been deleted.
     *
     * @param object the unversioned object or the null version
     * @param folder the versions directory
     */
    public Optional<StoredObject> latest(ObjectAddress address, Optional<Entry> object, Optional<Entry> folder)
            throws IOException {
        if (folder.isEmpty()) return object.map(entry -> new StoredObject(address.key(), entry));
        VersionFolder pointer = new VersionFolder(folder.get());
        Optional<Entry> listed = pointer.isNullLatest() ? object : pointer.latest();
        Optional<StoredObject> latest = listed.isPresent()
                ? listed.map(entry -> new StoredObject(address.key(), entry))
                : versions.latest(files, location(address));
        return latest.filter(each -> !each.isDeleteMarker());
    }

    /**
     * Visits an object's versions, newest first, until the visitor returns false.
     *
     * @param object the unversioned object or the null version
     * @param folder the versions directory
     * @param after the version ID to start after, which need not exist anymore; empty for all
     * @return false if the visitor stopped the iteration
     */
    public boolean versions(
            ObjectAddress address, Optional<Entry> object, Optional<Entry> folder, String after, VersionVisitor visitor)
            throws IOException {
        return new VersionSequence(files, location(address), object, folder, visitor).visit(after);
    }

    /**
     * Returns the latest version of an object.
     *
     * @throws S3Exception NoSuchBucket or NoSuchKey
     */
    public StoredObject require(ObjectAddress address) throws IOException {
        return require(files, address, "");
    }

    /**
     * Returns an object or one of its versions.
     *
     * @param version the version ID; empty for the latest
     * @throws S3Exception NoSuchBucket, NoSuchKey or NoSuchVersion; InvalidArgument if the ID is malformed;
     *     MethodNotAllowed if it is the ID of a delete marker
     */
    public StoredObject require(ObjectAddress address, String version) throws IOException {
        return require(files, address, version);
    }

    private StoredObject require(EntryLookup entries, ObjectAddress address, String version) throws IOException {
        requireValidVersionId(version);
        Optional<StoredObject> found = find(entries, address, version);
        if (found.isEmpty()) {
            requireBucket(address.bucket());
            if (version.isEmpty()) throw S3Error.NO_SUCH_KEY.failure().with("Key", address.key());
            throw S3Error.NO_SUCH_VERSION.failure().with("Key", address.key()).with("VersionId", version);
        }
        StoredObject object = found.get();
        if (!object.isDeleteMarker()) return object;
        S3Exception deleted = version.isEmpty()
                ? S3Error.NO_SUCH_KEY.failure().with("Key", address.key())
                : S3Error.METHOD_NOT_ALLOWED
                        .failure()
                        .with("ResourceType", "DeleteMarker")
                        .withHeader("Allow", "DELETE")
                        .withHeader("Last-Modified", HttpDates.format(object.modified()));
        throw deleted.withHeader("x-amz-delete-marker", "true")
                .withHeader(ObjectHeaders.VERSION_HEADER, object.versionId());
    }

    /**
     * Validates a version ID.
     *
     * @throws S3Exception InvalidArgument if it is malformed
     */
    static void requireValidVersionId(String version) {
        if (!version.isEmpty() && !VersionId.isValid(version))
            throw S3Error.INVALID_ARGUMENT.failure("Invalid version id specified");
    }

    /** Prepares an object for reading by fetching its content if it is only in mounted remote storage. */
    StoredObject withContent(String bucket, StoredObject object) throws IOException {
        if (!EntryContent.isRemoteOnly(object.entry())) return object;
        EntryPath path = ObjectVersions.path(location(new ObjectAddress(bucket, object.key())), object);
        return new StoredObject(object.key(), files.fetch(path, object.entry()));
    }

    /**
     * Writes an object, as a new version or by overwriting, depending on the bucket's versioning state. The bucket must
     * exist.
     *
     * @param changes a transaction that locks the object's path, so that the bucket cannot change
     * @return the object as stored
     */
    public StoredObject put(Changes changes, ObjectAddress address, Entry object) throws IOException {
        Instant created = Instant.ofEpochSecond(
                object.getAttributes().getMtime(), object.getAttributes().getMtimeNs());
        return versions.put(
                changes, requireBucket(address.bucket()), location(address), PlainObjects.asFile(object), created);
    }

    /**
     * Like {@link #put(Changes, ObjectAddress, Entry)}, but if there is an origin, inserts the version into the object's history.
     *
     * @throws S3Exception PreconditionFailed if the imported version exists, or a newer object would be overwritten
     */
    public StoredObject put(Changes changes, ObjectAddress address, Entry object, Optional<VersionOrigin> origin)
            throws IOException {
        if (origin.isEmpty()) return put(changes, address, object);
        return versions.insert(
                        changes,
                        requireBucket(address.bucket()),
                        location(address),
                        PlainObjects.asFile(object),
                        origin.get(),
                        clock.instant())
                .orElseThrow(() ->
                        S3Error.PRECONDITION_FAILED.failure("the version exists or is newer than the imported one"));
    }

    /**
     * Modifies a version's attributes in place. Must not be used for attributes that appear in listings.
     *
     * @param version the version ID; empty for the latest
     * @throws S3Exception as for {@link #require(ObjectAddress, String)}, or if the edit throws it
     */
    public StoredObject edit(ObjectAddress address, String version, UnaryOperator<Entry> edit) throws IOException {
        requireBucket(address.bucket());
        return files.change(List.of(path(address)), changes -> {
            StoredObject current = require(EntryLookup.in(changes, files), address, version);
            Entry changed = edit.apply(current.entry());
            ObjectVersions.replace(changes, location(address), current, changed);
            return new StoredObject(address.key(), changed);
        });
    }

    /**
     * Deletes the latest version, if any. In a versioned bucket, this creates a delete marker.
     *
     * @param owner the account that will own the marker
     * @return the marker, or empty if the bucket is unversioned
     */
    public Optional<StoredObject> delete(Changes changes, ObjectAddress address, String owner) throws IOException {
        return versions.delete(changes, requireBucket(address.bucket()), location(address), owner, clock.instant());
    }

    /** Changes a version's storage class without moving its data. */
    public void putStorageClass(Changes changes, String bucket, StoredObject version, String storageClass)
            throws IOException {
        Entry changed = version.entry().toBuilder()
                .putExtended(StoredObject.STORAGE_CLASS, ObjectAttributes.bytes(storageClass))
                .build();
        KeyLocation location = location(new ObjectAddress(bucket, version.key()));
        if (location.canHaveVersions()) versions.updateSummary(changes, location, version, changed);
        ObjectVersions.replace(changes, location, version, changed);
    }

    /** Returns whether a delete marker is its object's only version. */
    public boolean isOnlyVersion(Changes changes, String bucket, StoredObject marker) throws IOException {
        return ObjectVersions.isOnlyVersion(
                EntryLookup.in(changes, files), location(new ObjectAddress(bucket, marker.key())), marker);
    }

    /** Permanently deletes one version. The caller must have checked Object Lock. */
    public void deleteVersion(Changes changes, String bucket, StoredObject version) throws IOException {
        KeyLocation location = location(new ObjectAddress(bucket, version.key()));
        if (location.canHaveVersions()) versions.remove(changes, location, version);
        else PlainObjects.delete(changes, location);
    }

    /** Removes empty parent directories of a deleted object, unless they are objects or carry attributes. */
    public void removeEmptyFolders(ObjectAddress deleted) throws IOException {
        EntryPath bucketPath = bucket(deleted.bucket());
        for (EntryPath folder = location(deleted).directory(); folder.isBelow(bucketPath); folder = folder.parent()) {
            if (!looksEmpty(folder)) return;
            EntryPath each = folder;
            boolean removed = files.change(List.of(each), changes -> {
                Optional<Entry> entry = changes.find(each);
                if (entry.isEmpty()) return true;
                boolean isUnused = EntryMode.isDirectory(entry.get())
                        && FolderEntry.of(entry.get()).isDisposable()
                        && changes.isEmpty(each)
                        && changes.find(each.child(SnapshotPaths.DIRECTORY)).isEmpty();
                if (isUnused) changes.delete(each);
                return isUnused;
            });
            if (!removed) return;
        }
    }

    private boolean looksEmpty(EntryPath folder) throws IOException {
        List<Entry> first = new ArrayList<>(1);
        files.list(folder, NameRange.ALL, entry -> {
            first.add(entry);
            return false;
        });
        return first.isEmpty();
    }
}
