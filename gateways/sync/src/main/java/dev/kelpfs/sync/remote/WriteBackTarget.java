package dev.kelpfs.sync.remote;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.ByteRate;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.remote.ListingStamp;
import dev.kelpfs.remote.RemoteMounts.Location;
import dev.kelpfs.remote.RemoteObject;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.remote.RemoteStorages;
import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.sync.follow.ChangeTarget;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uploads, moves and deletes objects as their files change. After an upload, the object's ETag and timestamp are stored
 * in the file's entry so that it is not uploaded again after a restart. If another client replaced an object while its
 * file was changed locally, the last write wins.
 */
final class WriteBackTarget implements ChangeTarget {
    private static final Logger LOG = LoggerFactory.getLogger(WriteBackTarget.class);

    private final FilerClient filer;
    private final Mounts mounts;
    private final ByteRate rate;
    private final RemoteEntryUpdater entryUpdater;
    private final ObjectDeletion deletion;
    private final LatestVersions versions;
    private final ReplacedObjects replaced = new ReplacedObjects();

    /**
     * Creates a target.
     *
     * @param buckets the filer's buckets directory
     */
    WriteBackTarget(FilerClient filer, Mounts mounts, ByteRate rate, String buckets) {
        this.versions = new LatestVersions(filer, mounts, rate, buckets);
        this.filer = filer;
        this.mounts = mounts;
        this.rate = rate;
        this.entryUpdater = new RemoteEntryUpdater(filer);
        this.deletion = new ObjectDeletion(filer, mounts, entryUpdater);
    }

    @Override
    public boolean isOutage(IOException failure) {
        return RemoteStorages.isOutage(failure)
                || (failure instanceof FilerException filerFailure && filerFailure.isUnanswered());
    }

    /** A directory of a lazy mount has no local changes until it is loaded, and listing it would load it. */
    @Override
    public boolean wantsChildren(Entry directory) {
        return !ListingStamp.isPending(directory);
    }

    @Override
    public void copy(Located file) throws IOException {
        if (!versions.copy(file)) put(file, file.entry().getAttributes().getMtime());
    }

    @Override
    public void apply(Change change) throws IOException {
        if (versions.apply(change)) return;
        change.before().ifPresent(replaced::add);
        if (change.after().isPresent()) put(change.after().get(), change.timeNanos() / EpochNanos.PER_SECOND);
        else deletion.onFileRemoved(change, change.before().orElseThrow());
    }

    /** Uploads a file or an object's latest version, overwriting whatever the storage has under its key. */
    void upload(String path) throws IOException {
        if (versions.upload(path)) return;
        Optional<Entry> file = filer.find(path).filter(entry -> !entry.getIsDirectory());
        if (file.isEmpty()) return;
        if (EntryContent.isRemoteOnly(file.get()))
            throw new IOException(path + " has no local content, and its remote object is missing");
        Location location =
                mounts.now().locate(path).orElseThrow(() -> new IOException(path + " is no longer mounted"));
        Location known = mounts.now().locate(path, file.get()).orElse(location);
        upload(path, file.get(), location);
        if (!known.equals(location))
            deletion.deleteIfSame(known, file.get().getRemoteEntry().getRemoteETag());
    }

    /** Deletes an object, unless it was replaced or a file references it. */
    void deleteIfSame(Location object, String etag) throws IOException {
        deletion.deleteIfSame(object, etag);
    }

    /**
     * Writes a file back to remote storage.
     *
     * @param changedSeconds time of the change
     */
    private void put(Located file, long changedSeconds) throws IOException {
        // Read the current entry. It already reflects later changes, so their events will be no-ops.
        Optional<Entry> now = filer.find(file.path());
        if (now.isEmpty() || now.get().getIsDirectory()) return;
        Optional<Location> target = mounts.now().locate(file.path());
        if (target.isEmpty()) return;
        Entry entry = now.get();
        Location known = mounts.now().locate(file.path(), entry).orElseThrow();
        RemoteStorage storage = mounts.storage(target.get().storage());
        switch (WriteBackRule.decide(entry, target.get())) {
            case NOTHING -> {
                return;
            }
            case UPLOAD -> {
                if (!isSuperseded(storage, file, entry, target.get(), changedSeconds))
                    upload(file.path(), entry, target.get());
            }
            case MOVE -> move(storage, file.path(), entry, known, target.get());
        }
        // Delete the old object last, so that the content is never missing.
        if (!known.equals(target.get()))
            deletion.deleteIfSame(known, entry.getRemoteEntry().getRemoteETag());
    }

    private void move(RemoteStorage storage, String path, Entry entry, Location known, Location target)
            throws IOException {
        boolean isSameBucket =
                known.storage().equals(target.storage()) && known.bucket().equals(target.bucket());
        Optional<RemoteObject> copy =
                isSameBucket ? storage.copy(known.bucket(), known.key(), target.key()) : Optional.empty();
        if (copy.isPresent()) recordObject(path, entry, target, copy.get());
        else upload(path, filer.withContent(path, entry), target);
    }

    /**
     * Returns whether another client replaced the object after the local change. If so, the file's content is replaced
     * with the object's.
     *
     * @param file the file as of the change; this version may already have been uploaded before a crash
     */
    private boolean isSuperseded(RemoteStorage storage, Located file, Entry entry, Location target, long changedSeconds)
            throws IOException {
        Optional<RemoteObject> remote = storage.find(target.bucket(), target.key());
        if (remote.isEmpty()) return false;
        String etag = remote.get().etag();
        boolean isKnown = etag.equals(entry.getRemoteEntry().getRemoteETag())
                || replaced.contains(file.path(), etag)
                || EntryContent.etag(file.entry()).filter(etag::equals).isPresent()
                || EntryContent.etag(entry).filter(etag::equals).isPresent();
        if (isKnown) return false;
        boolean isLater = remote.get().modifiedEpochSeconds() > changedSeconds;
        LOG.warn(
                "conflict: {} changed locally and its object {} was replaced on {}; keeping the newer {}",
                file.path(),
                target.attribute(),
                target.storage(),
                isLater ? "remote object" : "local file");
        if (isLater) entryUpdater.adoptRemoteContent(file.path(), entry, target, remote.get());
        return isLater;
    }

    private void upload(String path, Entry entry, Location target) throws IOException {
        recordObject(path, entry, target, mounts.upload(path, entry, target, rate));
    }

    /** Records the object in the file's entry. If the file was deleted in the meantime, deletes the object too. */
    private void recordObject(String path, Entry entry, Location target, RemoteObject object) throws IOException {
        switch (entryUpdater.markInSync(path, entry, target, object)) {
            case STORED -> {}
            case DELETED -> deletion.deleteIfSame(target, object.etag());
            case CHANGED -> {
                // The file changed during the upload; its change event will trigger another upload.
                Optional<Entry> now =
                        filer.find(path).filter(file -> !file.getIsDirectory() && !EntryContent.isRemoteOnly(file));
                if (now.isPresent()) entryUpdater.markStale(path, now.get(), target, object);
            }
        }
    }

    @Override
    public void close() {
        mounts.close();
    }
}
