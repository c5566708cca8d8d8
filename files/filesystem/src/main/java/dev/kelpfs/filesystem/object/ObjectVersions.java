package dev.kelpfs.filesystem.object;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.entry.WriteAttributes;
import dev.kelpfs.filesystem.EntryLookup;
import dev.kelpfs.fs.Changes;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Reads and modifies the versions of individual objects. Every change updates the latest-version pointer in the same
 * transaction, so readers never see an intermediate state. Thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, Versions on the filer.
 */
public final class ObjectVersions {
    private final EntryLookup files;
    private final RandomGenerator random;

    public ObjectVersions(EntryLookup files, RandomGenerator random) {
        this.files = files;
        this.random = random;
    }

    /**
     * Finds an object or one of its versions, which may be a delete marker.
     *
     * @param bucket the bucket's entry
     * @param id the version ID; empty for the latest
     */
    public Optional<StoredObject> find(EntryLookup entries, Entry bucket, KeyLocation location, String id)
            throws IOException {
        if (Versioning.of(bucket) == Versioning.OFF || !location.canHaveVersions())
            return id.isEmpty() || id.equals(VersionId.NULL) ? PlainObjects.find(entries, location) : Optional.empty();
        return id.isEmpty() ? latest(entries, location) : find(entries, location, id);
    }

    /**
     * Writes an object, as a new version or by overwriting, depending on the bucket's versioning state. A new version gets the bucket's default retention.
     *
     * @param changes a transaction that locks the object's path, so that the bucket cannot change
     * @param now the time of the write, which orders the versions
     * @return the object as stored
     */
    public StoredObject put(Changes changes, Entry bucket, KeyLocation location, Entry object, Instant now)
            throws IOException {
        return switch (Versioning.of(bucket)) {
            case OFF -> {
                PlainObjects.put(changes, location, object);
                yield new StoredObject(location.key(), object);
            }
            case ENABLED ->
                add(
                        changes,
                        bucket,
                        location,
                        WriteAttributes.isDraft(object) ? object : retained(bucket, object, now),
                        now);
            case SUSPENDED -> putNull(changes, bucket, location, object, now);
        };
    }

    /**
     * Deletes the latest version, if any. In a versioned bucket, this creates a delete marker.
     *
     * @param owner the account that will own the marker
     * @return the marker, or empty if the bucket is unversioned
     */
    public Optional<StoredObject> delete(Changes changes, Entry bucket, KeyLocation location, String owner, Instant now)
            throws IOException {
        Versioning versioning = Versioning.of(bucket);
        if (versioning == Versioning.OFF) {
            PlainObjects.delete(changes, location);
            return Optional.empty();
        }
        Entry marker = marker(owner, now);
        return Optional.of(
                versioning == Versioning.ENABLED
                        ? add(changes, bucket, location, marker, now)
                        : putNullMarker(changes, bucket, location, marker, now));
    }

    /** Returns the entry of a delete marker, without a version ID. */
    public static Entry marker(String owner, Instant now) {
        return PlainObjects.asFile(Entry.newBuilder()
                .setAttributes(StoredObject.times(now))
                .putExtended(VersionFolder.DELETE_MARKER, ByteString.copyFromUtf8("true"))
                .putExtended(StoredObject.OWNER, ByteString.copyFromUtf8(owner))
                .build());
    }

    /**
     * Stores a version from another store at its place in the object's history, so it becomes the latest only if no newer
     * one exists. It gets no default retention. Only an older, unlocked null version is ever replaced.
     *
     * @param object an object or a {@link #marker}
     * @return the version as stored, or empty if a version with that ID exists and cannot be replaced
     * @throws ObjectException INVALID_ARGUMENT if the bucket has no versioning, but the version requires it
     */
    public Optional<StoredObject> insert(
            Changes changes, Entry bucket, KeyLocation location, Entry object, VersionOrigin origin, Instant now)
            throws IOException {
        EntryLookup before = EntryLookup.in(changes, files);
        Entry.Builder entry = origin.applyTo(location.key(), object).toBuilder();
        boolean isVersioned = Versioning.of(bucket) != Versioning.OFF;
        if (isVersioned) entry.putExtended(VersionFolder.VERSION_ID, ByteString.copyFromUtf8(origin.id()));
        StoredObject version = new StoredObject(location.key(), entry.build());
        boolean isNull = origin.id().equals(VersionId.NULL);
        if (!isVersioned && (!isNull || version.isDeleteMarker()))
            throw ObjectError.INVALID_ARGUMENT.failure(
                    "version IDs and delete markers require a bucket with versioning");
        Optional<StoredObject> replaced = find(before, bucket, location, origin.id());
        if (replaced.isPresent()) {
            if (!isNull || replaced.get().modified().isAfter(origin.modified())) return Optional.empty();
            ObjectLock.of(replaced.get().entry()).requireDeletable(now, false);
        }
        if (isVersioned) insert(changes, bucket, location, version);
        else PlainObjects.put(changes, location, version.entry());
        return Optional.of(version);
    }

    private void insert(Changes changes, Entry bucket, KeyLocation location, StoredObject version) throws IOException {
        EntryLookup before = EntryLookup.in(changes, files);
        Optional<VersionFolder> existing = folder(before, location);
        Optional<StoredObject> previous =
                latest(before, location).filter(each -> !each.versionId().equals(version.versionId()));
        // Equal times are ordered by ID, as in listings.
        boolean isLatest = previous.isEmpty() || VersionSequence.ORDER.compare(version, previous.get()) < 0;
        if (isLatest) demote(changes, bucket, location, previous, version.versionNanos());
        VersionFolder folder = existing.orElseGet(() ->
                        VersionFolder.create(version.entry().getAttributes()).withNullLatest())
                .withImports();
        if (version.isPlain()) {
            PlainObjects.put(changes, location, version.entry());
            if (existing.isEmpty()) return;
            changes.delete(location.versions().child(VersionFolder.NULL_MARKER));
            if (changes.isEmpty(location.versions())) changes.delete(location.versions());
            else changes.put(location.versions(), (isLatest ? folder.withNullLatest() : folder).entry());
            return;
        }
        String name = VersionFolder.fileName(version.versionId());
        if (isLatest) {
            putLatest(changes, location, folder, name, version.entry());
        } else {
            changes.put(location.versions(), folder.entry());
            changes.put(location.versions().child(name), version.entry());
        }
        if (version.versionId().equals(VersionId.NULL)) PlainObjects.delete(changes, location);
    }

    /** Finds the latest version, which may be a delete marker. */
    public Optional<StoredObject> latest(EntryLookup entries, KeyLocation location) throws IOException {
        Optional<VersionFolder> folder = folder(entries, location);
        if (folder.isEmpty()) {
            Optional<StoredObject> only = plain(entries, location);
            // Recheck for a race: outside a transaction, a version may have been added and the null version deleted
            // between the two reads.
            return only.isPresent() || folder(entries, location).isEmpty() ? only : latest(entries, location);
        }
        Optional<StoredObject> named = folder.get().isNullLatest()
                ? plain(entries, location)
                : folder.get().latestName().isEmpty()
                        ? Optional.empty()
                        : file(entries, location, folder.get().latestName());
        return named.isPresent() ? named : newest(entries, location, "");
    }

    /** Finds a version, which may be a delete marker, by its ID. */
    private static Optional<StoredObject> find(EntryLookup entries, KeyLocation location, String id)
            throws IOException {
        return id.equals(VersionId.NULL)
                ? nullVersion(entries, location)
                : file(entries, location, VersionFolder.fileName(id));
    }

    private static Optional<VersionFolder> folder(EntryLookup entries, KeyLocation location) throws IOException {
        return entries.find(location.versions()).filter(EntryMode::isDirectory).map(VersionFolder::new);
    }

    private static Optional<StoredObject> plain(EntryLookup entries, KeyLocation location) throws IOException {
        return PlainObjects.find(entries, location).map(StoredObject::asNullVersion);
    }

    static Optional<StoredObject> nullVersion(EntryLookup entries, KeyLocation location) throws IOException {
        Optional<StoredObject> object = plain(entries, location);
        return object.isPresent() ? object : file(entries, location, VersionFolder.NULL_MARKER);
    }

    private static Optional<StoredObject> file(EntryLookup entries, KeyLocation location, String name)
            throws IOException {
        return entries.find(location.versions().child(name))
                .map(entry -> StoredObject.ofVersion(location.key(), entry));
    }

    /**
     * Scans for the newest version. Used when the latest-version pointer is missing or dangling.
     *
     * @param except the ID of a version to ignore; empty for none
     */
    private static Optional<StoredObject> newest(EntryLookup entries, KeyLocation location, String except)
            throws IOException {
        StoredObject[] best = new StoredObject[1];
        boolean hasImports =
                folder(entries, location).filter(VersionFolder::hasImports).isPresent();
        entries.list(location.versions(), NameRange.startingWith(VersionFolder.fileName("")), entry -> {
            if (entry.getName().equals(VersionFolder.NULL_MARKER)) return true;
            StoredObject version = StoredObject.ofVersion(location.key(), entry);
            if (version.versionId().equals(except)) return true;
            if (best[0] == null || VersionSequence.ORDER.compare(version, best[0]) < 0) best[0] = version;
            // Stop at the first ID with a reversed timestamp: these are listed newest first, after all other IDs.
            return hasImports || !VersionId.isReversed(version.versionId());
        });
        Optional<StoredObject> nullCandidate =
                except.equals(VersionId.NULL) ? Optional.empty() : nullVersion(entries, location);
        if (best[0] == null
                || (nullCandidate.isPresent() && nullCandidate.get().versionNanos() > best[0].versionNanos()))
            return nullCandidate;
        return Optional.of(best[0]);
    }

    /** Adds a version and makes it the latest. */
    private StoredObject add(Changes changes, Entry bucket, KeyLocation location, Entry object, Instant now)
            throws IOException {
        Optional<StoredObject> previous = latest(EntryLookup.in(changes, files), location);
        long nanos = nanosAfter(previous, now);
        VersionFolder folder = folder(EntryLookup.in(changes, files), location)
                .orElseGet(() -> VersionFolder.create(object.getAttributes()));
        boolean isReversed = VersionId.nanos(folder.latestId()).isEmpty() || VersionId.isReversed(folder.latestId());
        String id = VersionId.of(nanos, random.nextLong(), isReversed);
        Entry version = version(object, id, now, nanos);
        demote(changes, bucket, location, previous, nanos);
        putLatest(changes, location, folder, VersionFolder.fileName(id), version);
        return new StoredObject(location.key(), version);
    }

    /** Replaces the null version and makes it the latest. */
    private StoredObject putNull(Changes changes, Entry bucket, KeyLocation location, Entry object, Instant now)
            throws IOException {
        Optional<StoredObject> previous = latest(EntryLookup.in(changes, files), location);
        long nanos = nanosAfter(previous, now);
        Entry version = version(object, VersionId.NULL, now, nanos);
        demote(
                changes,
                bucket,
                location,
                previous.filter(each -> !each.versionId().equals(VersionId.NULL)),
                nanos);
        PlainObjects.put(changes, location, version);
        Optional<VersionFolder> folder = folder(EntryLookup.in(changes, files), location);
        if (folder.isPresent()) {
            changes.delete(location.versions().child(VersionFolder.NULL_MARKER));
            if (changes.isEmpty(location.versions())) changes.delete(location.versions());
            else changes.put(location.versions(), folder.get().withNullLatest().entry());
        }
        return new StoredObject(location.key(), version);
    }

    /** Replaces the null version with a delete marker and makes that the latest version. */
    private StoredObject putNullMarker(Changes changes, Entry bucket, KeyLocation location, Entry marker, Instant now)
            throws IOException {
        Optional<StoredObject> previous = latest(EntryLookup.in(changes, files), location);
        long nanos = nanosAfter(previous, now);
        Entry version = version(marker, VersionId.NULL, now, nanos);
        demote(
                changes,
                bucket,
                location,
                previous.filter(each -> !each.versionId().equals(VersionId.NULL)),
                nanos);
        VersionFolder folder = folder(EntryLookup.in(changes, files), location)
                .orElseGet(() -> VersionFolder.create(marker.getAttributes()));
        // Write the marker first, so that change log consumers can tell that the null version was replaced rather than
        // deleted.
        putLatest(changes, location, folder, VersionFolder.NULL_MARKER, version);
        PlainObjects.delete(changes, location);
        return new StoredObject(location.key(), version);
    }

    private static void putLatest(
            Changes changes, KeyLocation location, VersionFolder folder, String name, Entry version)
            throws IOException {
        changes.put(
                location.versions(),
                folder.withLatest(name, version, EntryContent.size(version)).entry());
        changes.put(location.versions().child(name), version);
    }

    /**
     * Returns the timestamp for a new version, which is later than the previous one even if the clock went backward.
     */
    private static long nanosAfter(Optional<StoredObject> previous, Instant now) {
        long nanos = EpochNanos.of(now.getEpochSecond(), now.getNano());
        return Math.max(nanos, previous.map(each -> each.versionNanos() + 1).orElse(0L));
    }

    /** Builds a version. It keeps a modification time that its writer chose, such as that of a copied file. */
    private static Entry version(Entry object, String id, Instant now, long nanos) {
        Entry.Builder version = object.toBuilder()
                .clearName()
                .removeExtended(VersionFolder.NONCURRENT_SINCE)
                .removeExtended(WriteAttributes.TIME)
                .putExtended(VersionFolder.VERSION_ID, ByteString.copyFromUtf8(id));
        if (new StoredObject("", object).modified().equals(now))
            version.getAttributesBuilder()
                    .setMtime(nanos / EpochNanos.PER_SECOND)
                    .setMtimeNs((int) (nanos % EpochNanos.PER_SECOND));
        if (id.equals(VersionId.NULL)) StoredObject.keepOrder(version, nanos);
        return version.build();
    }

    /** Records when a version became noncurrent, for lifecycle rules. A draft is finished, since no writer can resume it. */
    private static void demote(
            Changes changes, Entry bucket, KeyLocation location, Optional<StoredObject> previous, long nanos)
            throws IOException {
        if (previous.isEmpty()) return;
        ByteString since = ByteString.copyFromUtf8(Long.toString(nanos));
        Entry demoted = previous.get().entry().toBuilder()
                .putExtended(VersionFolder.NONCURRENT_SINCE, since)
                .removeExtended(WriteAttributes.DRAFT)
                .build();
        boolean wasDraft = WriteAttributes.isDraft(previous.get().entry());
        replace(
                changes,
                location,
                previous.get(),
                wasDraft ? retained(bucket, demoted, Instant.EPOCH.plusNanos(nanos)) : demoted);
    }

    private static Entry retained(Entry bucket, Entry version, Instant now) {
        return DefaultRetention.of(bucket)
                .map(retention -> retention.protect(version, now))
                .orElse(version);
    }

    /**
     * Updates the summary of the latest version that the versions directory caches for listings. Must be called before
     * the version itself is changed.
     */
    public void updateSummary(Changes changes, KeyLocation location, StoredObject version, Entry changed)
            throws IOException {
        if (version.isPlain()) return;
        String name = path(location, version).name();
        Optional<VersionFolder> folder = folder(EntryLookup.in(changes, files), location)
                .filter(each -> each.latestName().equals(name));
        if (folder.isPresent())
            changes.put(
                    location.versions(),
                    folder.get().withLatest(name, changed, version.bytes()).entry());
    }

    /** Changes attributes of a version that do not appear in listings. */
    public static void replace(Changes changes, KeyLocation location, StoredObject version, Entry changed)
            throws IOException {
        if (version.isPlain()) PlainObjects.put(changes, location, changed);
        else changes.put(path(location, version), changed);
    }

    /** Returns the path of a version's entry. */
    public static EntryPath path(KeyLocation location, StoredObject version) {
        return version.isPlain()
                ? location.object()
                : location.versions().child(VersionFolder.fileName(version.versionId()));
    }

    /** Returns whether a delete marker is the only version. */
    public static boolean isOnlyVersion(EntryLookup entries, KeyLocation location, StoredObject marker)
            throws IOException {
        List<String> names = new ArrayList<>();
        entries.list(location.versions(), NameRange.ALL, entry -> names.add(entry.getName()) && names.size() < 2);
        return names.equals(List.of(VersionFolder.fileName(marker.versionId())))
                && plain(entries, location).isEmpty();
    }

    /** Deletes a version. If it was the latest, the next newest takes its place. */
    public void remove(Changes changes, KeyLocation location, StoredObject version) throws IOException {
        EntryLookup before = EntryLookup.in(changes, files);
        boolean wasLatest = latest(before, location)
                .filter(each -> each.versionId().equals(version.versionId()))
                .isPresent();
        Optional<StoredObject> next = wasLatest ? newest(before, location, version.versionId()) : Optional.empty();
        if (version.isPlain()) PlainObjects.delete(changes, location);
        else changes.delete(path(location, version));
        // Writing the null version shows its directory again if a file protocol has removed that.
        if (next.isPresent() && next.get().isPlain())
            PlainObjects.put(changes, location, next.get().entry());
        Optional<VersionFolder> folder = folder(before, location);
        if (folder.isEmpty()) return;
        if (changes.isEmpty(location.versions())) {
            changes.delete(location.versions());
        } else if (wasLatest) {
            VersionFolder changed = next.filter(each -> !each.isPlain())
                    .map(each -> folder.get().withLatest(path(location, each).name(), each.entry(), each.bytes()))
                    .orElseGet(folder.get()::withNullLatest);
            changes.put(location.versions(), changed.entry());
        }
    }
}
