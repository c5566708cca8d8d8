package dev.kelpfs.sync.remote;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.remote.RemoteMounts;
import dev.kelpfs.remote.RemoteMounts.Location;
import dev.kelpfs.remote.RemoteObject;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the remote objects of removed files. An uncached file's content exists only in its remote object, so if the
 * file was only moved out of the mount, its content is fetched first. If the new path is unknown, the object is kept.
 */
final class ObjectDeletion {
    private static final Logger LOG = LoggerFactory.getLogger(ObjectDeletion.class);

    private final FilerClient filer;
    private final Mounts mounts;
    private final RemoteEntryUpdater entryUpdater;

    ObjectDeletion(FilerClient filer, Mounts mounts, RemoteEntryUpdater entryUpdater) {
        this.filer = filer;
        this.mounts = mounts;
        this.entryUpdater = entryUpdater;
    }

    /**
     * Deletes a removed file's object, if it is safe to do so.
     *
     * @param removed a file that is no longer in the mounted directory
     */
    void onFileRemoved(Change change, Located removed) throws IOException {
        Entry file = removed.entry();
        String etag = file.getRemoteEntry().getRemoteETag();
        if (file.getIsDirectory() || etag.isEmpty()) return;
        RemoteMounts now = mounts.now();
        Optional<String> mount = now.directoryOf(removed.path());
        if (mount.isEmpty() || filer.find(removed.path()).isPresent()) return;
        // Files that were removed by unmounting the directory must not be deleted from remote storage.
        Optional<Entry> directory = filer.find(mount.get());
        if (directory.isEmpty() || !isAfterMount(change, directory.get().getAttributes())) return;
        // Hard links share their remote object metadata, which may describe another link's object, so locate the object
        // by path.
        boolean isLink = !file.getHardLinkId().isEmpty();
        Location object = (isLink ? now.locate(removed.path()) : now.locate(removed.path(), file)).orElseThrow();
        if (isUnreferenced(change, file, object)) deleteIfSame(object, etag);
        else
            LOG.warn(
                    "keeping {} on {}: {} was not deleted but exists under another name, which may still need the"
                            + " object",
                    object.attribute(),
                    object.storage(),
                    removed.path());
    }

    /**
     * Returns whether the change happened after the directory was mounted. SeaweedFS stores the mount time with
     * one-second precision, so changes within that second are ignored.
     */
    private static boolean isAfterMount(Change change, FuseAttributes directory) {
        if (directory.getCrtimeNs() == 0) return change.timeNanos() / EpochNanos.PER_SECOND > directory.getCrtime();
        return change.timeNanos() > EpochNanos.of(directory.getCrtime(), directory.getCrtimeNs());
    }

    private boolean isUnreferenced(Change change, Entry file, Location object) throws IOException {
        if (change.movedTo().isPresent())
            return detachMovedFile(change.movedTo().get(), file, object);
        if (file.getHardLinkId().isEmpty()) return change.deletesData();
        ByteString others = filer.value(file.getHardLinkId());
        return others.isEmpty() || !needs(Entry.parseFrom(others), object);
    }

    private static boolean needs(Entry file, Location object) {
        String known = RemoteMounts.objectOf(file);
        return EntryContent.isRemoteOnly(file) && (known.isEmpty() || known.equals(object.attribute()));
    }

    /**
     * Detaches a file from its remote object after it was moved out of the mounted directory.
     *
     * @return false if the file no longer exists
     */
    private boolean detachMovedFile(String path, Entry file, Location object) throws IOException {
        Optional<Entry> found = filer.find(path);
        boolean isSame = found.isPresent()
                && found.get().getAttributes().getInode()
                        == file.getAttributes().getInode();
        if (!isSame) return false;
        Entry moved = found.get();
        boolean isReplaced = !moved.getRemoteEntry()
                .getRemoteETag()
                .equals(file.getRemoteEntry().getRemoteETag());
        if (isReplaced && !needs(moved, object)) return true;
        return switch (entryUpdater.detach(path, filer.withContent(path, moved))) {
            case STORED -> true;
            case DELETED -> false;
            case CHANGED -> throw new IOException(path + " was modified while its content was being fetched");
        };
    }

    /**
     * Deletes an object, unless another client has replaced it or another file in a mounted directory references it.
     */
    void deleteIfSame(Location object, String etag) throws IOException {
        RemoteStorage storage = mounts.storage(object.storage());
        Optional<RemoteObject> found = storage.find(object.bucket(), object.key());
        boolean isSame = found.isPresent() && found.get().etag().equals(etag);
        if (isSame && !isMounted(object)) storage.delete(object.bucket(), object.key());
    }

    private boolean isMounted(Location object) throws IOException {
        RemoteMounts now = mounts.now();
        for (String path : now.pathsOf(object)) {
            Optional<Entry> file = filer.find(path).filter(entry -> !entry.getIsDirectory());
            if (file.isEmpty()) continue;
            boolean isLink = !file.get().getHardLinkId().isEmpty();
            if (isLink || now.locate(path, file.get()).filter(object::equals).isPresent()) return true;
        }
        return false;
    }
}
