package dev.kelpfs.sync.remote;

import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.Listing;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.sync.follow.ChangeTarget;
import dev.kelpfs.sync.remote.Mounts.Origin;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.remote.RemoteStorageLocation;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates remote buckets for new filer buckets. Changes inside a bucket are delegated to the file target. */
final class BucketTarget implements ChangeTarget {
    private static final Logger LOG = LoggerFactory.getLogger(BucketTarget.class);
    /** Maximum bucket name length before the random suffix, so that the full name fits in 63 characters. */
    private static final int MAX_NAME = 58;

    /** Directory in which S3 gateways keep incomplete uploads. */
    private static final String UPLOADS = ".uploads";

    private final FilerClient filer;
    private final String buckets;
    private final Mounts mounts;
    private final ChangeTarget files;
    private final BucketGateway.Options options;
    private final InstantSource clock;
    private final RandomGenerator random;

    BucketTarget(
            FilerClient filer,
            String buckets,
            Mounts mounts,
            ChangeTarget files,
            BucketGateway.Options options,
            InstantSource clock,
            RandomGenerator random) {
        this.filer = filer;
        this.buckets = buckets;
        this.mounts = mounts;
        this.files = files;
        this.options = options;
        this.clock = clock;
        this.random = random;
    }

    @Override
    public boolean wantsChildren(Entry directory) {
        return files.wantsChildren(directory);
    }

    @Override
    public void apply(Change change) throws IOException {
        boolean isBucketChange = change.isDirectory() && change.paths().stream().anyMatch(this::isBucket);
        if (isBucketChange) applyToBucket(change);
        else if (!belongsToEarlierBucket(change)) files.apply(change);
    }

    /**
     * Returns whether the file's bucket was deleted and recreated after this change. The remote bucket keeps the old
     * bucket's contents and must not receive files from the new one.
     */
    private boolean belongsToEarlierBucket(Change change) throws IOException {
        String path = change.after().or(change::before).orElseThrow().path();
        int end = path.indexOf('/', buckets.length() + 1);
        if (end < 0) return false;
        String bucket = path.substring(0, end);
        Optional<Origin> mounted = mounts.origin(bucket);
        return mounted.isPresent()
                && filer.find(bucket)
                        .filter(now -> created(now) != mounted.get().createdSeconds())
                        .isPresent();
    }

    private static long created(Entry bucket) {
        return bucket.getAttributes().getCrtime();
    }

    private boolean isBucket(String path) {
        return path.lastIndexOf('/') == buckets.length();
    }

    private synchronized void applyToBucket(Change change) throws IOException {
        if (change.before().isPresent()
                && isStaleMount(change, change.before().get().path())) {
            String path = change.before().get().path();
            RemoteStorageLocation location = mounts.now().all().get(path);
            if (location != null
                    && change.isRename()
                    && isBucket(change.after().orElseThrow().path())) {
                // The remote bucket keeps its name, so no objects need to be moved.
                mounts.mount(change.after().get().path(), location, origin(change), clock.instant());
            } else if (location != null) {
                LOG.info(
                        "{} was deleted; keeping its remote bucket {} on {}",
                        path,
                        location.getBucket(),
                        location.getName());
            }
            mounts.unmount(path, clock.instant());
        }
        if (change.after().isPresent()) createBucket(change, change.after().get());
    }

    /**
     * Returns whether the path is mounted for a bucket that this change deleted or renamed. A new bucket with the same
     * name may exist by now, and if the change is replayed after a restart, the mount may belong to that new bucket.
     */
    private boolean isStaleMount(Change change, String path) throws IOException {
        boolean isRemoved = change.after().isEmpty() || change.isRename();
        if (!isRemoved || !mounts.isMounted(path)) return false;
        Optional<Origin> mounted = mounts.origin(path);
        return mounted.isPresent()
                ? mounted.get().changeNanos() < change.timeNanos()
                : filer.find(path).isEmpty();
    }

    private static Origin origin(Change change) {
        return new Origin(
                change.timeNanos(), created(change.after().orElseThrow().entry()));
    }

    private void createBucket(Change change, Located directory) throws IOException {
        String name = directory.path().substring(buckets.length() + 1);
        boolean isOurs = isBucket(directory.path())
                && !directory.entry().hasRemoteEntry()
                && filer.find(directory.path())
                        .filter(now -> created(now) == created(directory.entry()))
                        .isPresent();
        if (!isOurs || !options.nameFilter().test(name)) return;
        boolean isMounted = mounts.isMounted(directory.path());
        if (!isMounted) mountNew(directory, name, origin(change));
        // If the storage was initially unavailable, files may have been written in the meantime and their change events
        // already consumed, so copy them now. The bucket's create event is retried until all files have been copied.
        if (!isMounted || change.before().isEmpty()) copyFiles(directory.path());
    }

    private void mountNew(Located directory, String name, Origin origin) throws IOException {
        String storage = options.storage().isEmpty() ? mounts.primaryStorage() : options.storage();
        String remote = name.toLowerCase(Locale.ROOT);
        if (options.hasRandomSuffix()) {
            remote = remote.substring(0, Math.min(MAX_NAME, remote.length()))
                    + "-%04d".formatted(random.nextInt(10_000));
        }
        if (mounts.hasBucket(storage, remote)) {
            throw new IOException("bucket " + remote + " on " + storage + " is mounted on another directory; rename "
                    + directory.path());
        }
        RemoteStorage remoteStorage = mounts.storage(storage);
        remoteStorage.createBucket(remote);
        if (!remoteStorage.isEmpty(remote)) {
            throw new IOException("bucket " + remote + " on " + storage
                    + " already contains objects, possibly from an earlier " + name
                    + ", which would be overwritten; empty or rename it, use -createBucketWithRandomSuffix, or mount"
                    + " it with remote.mount");
        }
        mounts.mount(
                directory.path(),
                RemoteStorageLocation.newBuilder()
                        .setName(storage)
                        .setBucket(remote)
                        .setPath("/")
                        .build(),
                origin,
                clock.instant());
        LOG.info("writing back {} to new bucket {} on {}", directory.path(), remote, storage);
    }

    private void copyFiles(String directory) throws IOException {
        for (Listing entries = filer.list(directory); entries.hasNext(); ) {
            Entry entry = entries.next();

            String path = directory + "/" + entry.getName();
            if (!entry.getIsDirectory()) files.copy(new Located(path, entry));
            else if (!entry.getName().equals(UPLOADS)) copyFiles(path);
        }
    }

    @Override
    public void copy(Located entry) throws IOException {
        files.copy(entry);
    }

    @Override
    public boolean isOutage(IOException failure) {
        return files.isOutage(failure);
    }

    @Override
    public void close() {
        files.close();
    }
}
