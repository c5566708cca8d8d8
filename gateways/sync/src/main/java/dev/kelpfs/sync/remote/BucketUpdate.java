package dev.kelpfs.sync.remote;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.ByteRate;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.remote.RemoteMounts;
import dev.kelpfs.remote.RemoteMounts.Location;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.sync.follow.Scope;
import dev.kelpfs.sync.follow.ScopeWalk;
import dev.kelpfs.sync.follow.VersionedObjects;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * One-time sync of a mounted directory to its bucket, for deployments that do not run a {@link WriteBack}. Objects and
 * files are compared by name when the update is opened. Not thread-safe.
 */
public final class BucketUpdate implements AutoCloseable {
    private final FilerClient filer;
    private final Mounts mounts;
    private final String directory;
    /** Remote location of the directory. Its key is the common prefix of all object keys. */
    private final Location location;

    private final String buckets;
    private final VersionedObjects versions;
    private final WriteBackTarget target;
    /** Object ETags by file path. */
    private final Map<String, String> objects = new TreeMap<>();

    private final Set<String> present = new HashSet<>();
    private final List<String> uploads = new ArrayList<>();

    private BucketUpdate(
            FilerClient filer, Mounts mounts, String directory, Location location, String buckets, Ticker ticker) {
        this.filer = filer;
        this.mounts = mounts;
        this.directory = directory;
        this.location = location;
        this.buckets = buckets;
        this.versions = new VersionedObjects(filer, buckets);
        this.target = new WriteBackTarget(filer, mounts, new ByteRate(0, ticker), buckets);
    }

    /**
     * Compares a directory with its bucket.
     *
     * @param directory a mounted directory or one of its subdirectories
     * @param replaces whether to also upload files that already exist in the bucket
     * @param filter selects the files to upload
     * @throws IOException on failure, including if the directory is not mounted
     */
    public static BucketUpdate of(
            FilerClient filer, String directory, boolean replaces, Predicate<Entry> filter, Ticker ticker)
            throws IOException, InterruptedException {
        String buckets = Scope.buckets(filer);
        Mounts mounts = new Mounts(filer);
        try {
            Location found = mounts.now()
                    .locate(directory)
                    .orElseThrow(() ->
                            new IOException(directory + " is not under a mount; run remote.mount to list mounts"));
            String prefix = found.key().isEmpty() || found.key().endsWith("/") ? found.key() : found.key() + "/";
            BucketUpdate update = new BucketUpdate(
                    filer, mounts, directory, new Location(found.storage(), found.bucket(), prefix), buckets, ticker);
            update.readObjects();
            ScopeWalk.visit(
                    filer,
                    new Scope(directory, List.of(), buckets),
                    (entry, bytes) -> update.compare(entry, replaces, filter));
            return update;
        } catch (IOException | InterruptedException | RuntimeException e) {
            mounts.close();
            throw e;
        }
    }

    private void readObjects() throws IOException {
        mounts.storage(location.storage()).list(location.bucket(), location.key(), object -> {
            String path =
                    directory + "/" + object.key().substring(location.key().length());
            if (EntryPath.isCanonical(path)) objects.put(path, object.etag());
        });
    }

    private void compare(Located found, boolean replaces, Predicate<Entry> filter) throws IOException {
        boolean isDirectory = found.entry().getIsDirectory();
        Optional<String> object = versions.objectOf(found.path(), isDirectory);
        if (object.isEmpty()) {
            present.add(found.path());
            if (!isDirectory) compare(found.path(), found.entry(), replaces, filter);
        } else if (VersionedObjects.isFolder(found.path(), object.get())) {
            Optional<Entry> latest = versions.latest(object.get());
            if (latest.isEmpty()) return;
            present.add(object.get());
            String name = EntryName.of(object.get()).name();
            compare(object.get(), latest.get().toBuilder().setName(name).build(), replaces, filter);
        }
    }

    private void compare(String path, Entry file, boolean replaces, Predicate<Entry> filter) {
        boolean existsRemotely = objects.containsKey(path);
        if ((!existsRemotely || (replaces && !EntryContent.isRemoteOnly(file))) && filter.test(file)) uploads.add(path);
    }

    /** Returns the paths of the files to upload. */
    public List<String> uploads() {
        return List.copyOf(uploads);
    }

    /**
     * Returns the paths of remote objects that have no corresponding file. Scans the filer's entire namespace, because
     * an object may hold the only copy of the content of a file that was moved or linked elsewhere.
     */
    public List<String> orphanedObjects() throws IOException, InterruptedException {
        Set<String> orphans = new TreeSet<>(objects.keySet());
        orphans.removeAll(present);
        if (orphans.isEmpty()) return List.of();
        String known = location.attribute();
        ScopeWalk.visit(filer, new Scope("/", List.of(), buckets), (found, bytes) -> {
            String object = RemoteMounts.objectOf(found.entry());
            if (EntryContent.isRemoteOnly(found.entry()) && object.startsWith(known)) {
                orphans.remove(directory + "/" + object.substring(known.length()));
            }
        });
        return List.copyOf(orphans);
    }

    /** Uploads a file's current content, overwriting whatever the bucket has under its key. */
    public void upload(String path) throws IOException {
        target.upload(path);
    }

    /** Deletes an orphaned remote object, unless it has since been replaced or a corresponding file now exists. */
    public void delete(String path) throws IOException {
        Location object = mounts.now().locate(path).orElseThrow(() -> new IOException(path + " is no longer mounted"));
        if (filer.find(path).isEmpty()) target.deleteIfSame(object, objects.getOrDefault(path, ""));
    }

    @Override
    public void close() {
        mounts.close();
    }
}
