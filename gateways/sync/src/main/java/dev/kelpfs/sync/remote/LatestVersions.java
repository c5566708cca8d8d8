package dev.kelpfs.sync.remote;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.ByteRate;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.remote.ObjectUpload;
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
 * Keeps the latest version of each object of a bucket with versioning at the storage, under its key. Nothing is noted in the entries: older
 * versions have no object there. Safe for all threads.
 */
final class LatestVersions {
    private static final Logger LOG = LoggerFactory.getLogger(LatestVersions.class);
    private static final Pattern MD5 = Pattern.compile("[0-9a-fA-F]{32}");
    private static final String GATEWAY_TAG = "Seaweed-X-Amz-ETag";

    private final FilerClient filer;
    private final Mounts mounts;
    private final ByteRate rate;
    private final VersionedObjects versions;
    private final RemovedVersions removed = new RemovedVersions();
    /** Locks of objects, by their hashes. */
    private final Object[] objects = new Object[64];

    /** @param buckets the directory that holds the buckets of the filer */
    LatestVersions(FilerClient filer, Mounts mounts, ByteRate rate, String buckets) {
        this.filer = filer;
        this.mounts = mounts;
        this.rate = rate;
        this.versions = new VersionedObjects(filer, buckets);
        Arrays.setAll(objects, i -> new Object());
    }

    /** Applies a change of an object with versions. @return false if it is of something else */
    boolean apply(Change change) throws IOException {
        if (change.before().isPresent() && !change.isOfDirectory()) {
            Located before = change.before().get();
            versions.objectOf(before.path(), false).ifPresent(object -> removed.add(object, before.entry()));
        }
        boolean isOfVersions = false;
        for (String path : change.paths()) isOfVersions |= apply(path, change.isOfDirectory(), change.after().isEmpty(), true);
        return isOfVersions;
    }

    /** The same for an entry that was there before. */
    boolean copy(Located entry) throws IOException {
        return apply(entry.path(), entry.entry().getIsDirectory(), false, false);
    }

    private boolean apply(String path, boolean isDirectory, boolean isDeleted, boolean deletes) throws IOException {
        Optional<String> object = versions.objectOf(path, isDirectory);
        // With each new version, the directory changes, too, which says which one is the latest. A deleted one may still be at the storage,
        // which only its own change tells.
        boolean decides = object.isPresent() && (isDeleted || VersionedObjects.isFolder(path, object.get()) || path.equals(object.get()));
        if (decides) bringUpToDate(object.get(), deletes);
        return object.isPresent();
    }

    private void bringUpToDate(String object, boolean deletes) throws IOException {
        Optional<Location> target = mounts.now().locate(object);
        if (target.isEmpty()) return;
        Location place = target.get();
        synchronized (objects[Math.floorMod(object.hashCode(), objects.length)]) {
            Optional<Entry> latest = versions.latest(object);
            if (latest.isEmpty() && !deletes) return;
            RemoteStorage storage = mounts.storage(place.storage());
            Optional<RemoteObject> there = storage.find(place.bucket(), place.key());
            if (there.isPresent() && latest.filter(version -> hasTag(version, there.get().etag())).isPresent()) return;
            if (there.isPresent() && !isFromHere(object, there.get())) {
                LOG.warn("{} changed locally, but its object {} was replaced on {}; keeping the remote object",
                        object, place.attribute(), place.storage());
            } else if (latest.isPresent()) {
                upload(storage, object, latest.get(), place);
            } else if (there.isPresent()) {
                storage.delete(place.bucket(), place.key());
            }
        }
    }

    /** Uploads the latest version, whatever the storage has at its place. @return false if this is no object with versions */
    boolean upload(String object) throws IOException {
        Optional<String> known = versions.objectOf(object, false);
        if (known.isEmpty()) return false;
        synchronized (objects[Math.floorMod(object.hashCode(), objects.length)]) {
            Optional<Entry> latest = versions.latest(object);
            Optional<Location> target = mounts.now().locate(object);
            if (latest.isPresent() && target.isPresent()) {
                upload(mounts.storage(target.get().storage()), object, latest.get(), target.get());
            }
        }
        return true;
    }

    private void upload(RemoteStorage storage, String object, Entry version, Location place) throws IOException {
        if (EntryContent.isEncryptedByGateway(version)) {
            throw new IOException(object + " is encrypted by the S3 gateway and can only be read through it");
        }
        ObjectUpload.put(storage, place.bucket(), place.key(), (offset, length) -> rate.limit(filer.data().open(version, offset, length)),
                EntryContent.size(version), version.getAttributes().getMime());
    }

    private boolean isFromHere(String object, RemoteObject there) throws IOException {
        return removed.contains(object, there) || versions.hasVersion(object, version ->
                EntryContent.size(version) == there.bytes() && (hasOpaqueTag(there) || hasTag(version, there.etag())));
    }

    /** Whether the tag of an object says nothing of its content: it was uploaded in parts, or its storage gives other tags than hashes. */
    static boolean hasOpaqueTag(RemoteObject there) {
        return !MD5.matcher(there.etag()).matches();
    }

    /** The tag that the S3 gateway has noted; empty for none. */
    static String gatewayTag(Entry version) {
        return version.getExtendedOrDefault(GATEWAY_TAG, ByteString.EMPTY).toStringUtf8().replace("\"", "");
    }

    private static boolean hasTag(Entry version, String tag) {
        return tag.equals(gatewayTag(version)) || EntryContent.etag(version).filter(tag::equals).isPresent();
    }
}
