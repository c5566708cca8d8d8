package dev.kelpfs.sync.remote;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.ByteRate;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.remote.RemoteMounts.Location;
import dev.kelpfs.remote.RemoteObject;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.sync.follow.VersionedObjects;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Mirrors the latest version of each object in a versioned bucket to remote storage, under the object's key. No remote
 * metadata is recorded in the entries, since older versions have no remote object. Thread-safe.
 */
final class LatestVersions {
    private static final Logger LOG = LoggerFactory.getLogger(LatestVersions.class);
    private static final Pattern MD5 = Pattern.compile("[0-9a-fA-F]{32}");
    private static final String GATEWAY_TAG = "Seaweed-X-Amz-ETag";

    private final Mounts mounts;
    private final ByteRate rate;
    private final VersionedObjects versions;
    private final RemovedVersions removed = new RemovedVersions();
    /** Per-object locks, striped by hash. */
    private final Object[] objectLocks = new Object[64];

    /**
     * Creates an instance.
     *
     * @param buckets the filer's buckets directory
     */
    LatestVersions(FilerClient filer, Mounts mounts, ByteRate rate, String buckets) {
        this.mounts = mounts;
        this.rate = rate;
        this.versions = new VersionedObjects(filer, buckets);
        Arrays.setAll(objectLocks, i -> new Object());
    }

    /**
     * Applies a change to a versioned object.
     *
     * @return false if the change does not affect a versioned object
     */
    boolean apply(Change change) throws IOException {
        if (change.before().isPresent() && !change.isDirectory()) {
            Located before = change.before().get();
            versions.objectOf(before.path(), false).ifPresent(object -> removed.add(object, before.entry()));
        }
        boolean isVersioned = false;
        for (String path : change.paths())
            isVersioned |= apply(path, change.isDirectory(), change.after().isEmpty(), true);
        return isVersioned;
    }

    /** Like {@link #apply(Change)}, but for an existing entry. */
    boolean copy(Located entry) throws IOException {
        return apply(entry.path(), entry.entry().getIsDirectory(), false, false);
    }

    private boolean apply(String path, boolean isDirectory, boolean isDeleted, boolean deletes) throws IOException {
        Optional<String> object = versions.objectOf(path, isDirectory);
        // Every new version also updates the versions directory, so that event is enough. Version deletions must be
        // handled too: the deleted version may still be in remote storage.
        boolean affectsLatest = object.isPresent()
                && (isDeleted || VersionedObjects.isFolder(path, object.get()) || path.equals(object.get()));
        if (affectsLatest) syncLatest(object.get(), deletes);
        return object.isPresent();
    }

    private void syncLatest(String object, boolean deletes) throws IOException {
        Optional<Location> target = mounts.now().locate(object);
        if (target.isEmpty()) return;
        Location location = target.get();
        synchronized (objectLocks[Math.floorMod(object.hashCode(), objectLocks.length)]) {
            Optional<Entry> latest = versions.latest(object);
            if (latest.isEmpty() && !deletes) return;
            RemoteStorage storage = mounts.storage(location.storage());
            Optional<RemoteObject> remote = storage.find(location.bucket(), location.key());
            if (remote.isPresent()
                    && latest.filter(version -> hasTag(version, remote.get().etag()))
                            .isPresent()) return;
            if (remote.isPresent() && !wasUploadedLocally(object, remote.get())) {
                LOG.warn(
                        "{} changed locally, but its object {} was replaced on {}; keeping the remote object",
                        object,
                        location.attribute(),
                        location.storage());
            } else if (latest.isPresent()) {
                mounts.upload(object, latest.get(), location, rate);
            } else if (remote.isPresent()) {
                storage.delete(location.bucket(), location.key());
            }
        }
    }

    /**
     * Uploads the latest version, overwriting whatever the storage has under its key.
     *
     * @return false if the object is not versioned
     */
    boolean upload(String object) throws IOException {
        Optional<String> known = versions.objectOf(object, false);
        if (known.isEmpty()) return false;
        synchronized (objectLocks[Math.floorMod(object.hashCode(), objectLocks.length)]) {
            Optional<Entry> latest = versions.latest(object);
            Optional<Location> target = mounts.now().locate(object);
            if (latest.isPresent() && target.isPresent()) {
                mounts.upload(object, latest.get(), target.get(), rate);
            }
        }
        return true;
    }

    private boolean wasUploadedLocally(String object, RemoteObject remote) throws IOException {
        return removed.contains(object, remote)
                || versions.hasVersion(
                        object,
                        version -> EntryContent.size(version) == remote.bytes()
                                && (hasOpaqueTag(remote) || hasTag(version, remote.etag())));
    }

    /**
     * Returns whether an object's ETag is not a content hash, either because of a multipart upload or because the
     * storage uses another kind of ETag.
     */
    static boolean hasOpaqueTag(RemoteObject remote) {
        return !MD5.matcher(remote.etag()).matches();
    }

    /** Returns the ETag recorded by the S3 gateway, or an empty string if there is none. */
    static String gatewayTag(Entry version) {
        return version.getExtendedOrDefault(GATEWAY_TAG, ByteString.EMPTY)
                .toStringUtf8()
                .replace("\"", "");
    }

    private static boolean hasTag(Entry version, String tag) {
        return tag.equals(gatewayTag(version))
                || EntryContent.etag(version).filter(tag::equals).isPresent();
    }
}
