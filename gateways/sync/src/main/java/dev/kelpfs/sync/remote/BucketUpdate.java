package dev.kelpfs.sync.remote;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.ByteRate;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.EntryPathException;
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
 * Brings the bucket of a mounted directory once to what the directory has, for where nobody runs a {@link WriteBack}. Objects and files
 * are compared by their names when it is opened. For one thread.
 */
public final class BucketUpdate implements AutoCloseable {
    private final FilerClient filer;
    private final Mounts mounts;
    private final String directory;
    /** Of the objects; the key is the prefix of theirs. */
    private final Location place;
    private final String buckets;
    private final VersionedObjects versions;
    private final WriteBackTarget target;
    /** The tags of the objects, by the paths of their files. */
    private final Map<String, String> objects = new TreeMap<>();
    private final Set<String> present = new HashSet<>();
    private final List<String> uploads = new ArrayList<>();

    private BucketUpdate(FilerClient filer, Mounts mounts, String directory, Location place, String buckets, Ticker ticker) {
        this.filer = filer;
        this.mounts = mounts;
        this.directory = directory;
        this.place = place;
        this.buckets = buckets;
        this.versions = new VersionedObjects(filer, buckets);
        this.target = new WriteBackTarget(filer, mounts, new ByteRate(0, ticker), buckets);
    }

    /**
     * Compares a directory with its bucket.
     *
     * @param directory mounted, or below one that is
     * @param replaces whether files are uploaded that the bucket has already, too
     * @param isWanted chooses the files to upload
     * @throws IOException also if it is not mounted
     */
    public static BucketUpdate of(FilerClient filer, String directory, boolean replaces, Predicate<Entry> isWanted, Ticker ticker)
            throws IOException, InterruptedException {
        String configured = filer.configuration().getDirBuckets();
        String buckets = configured.isEmpty() ? "/buckets" : configured;
        Mounts mounts = new Mounts(filer);
        try {
            Location found = mounts.now().locate(directory)
                    .orElseThrow(() -> new IOException(directory + " is not under a mount; run remote.mount to list mounts"));
            String prefix = found.key().isEmpty() || found.key().endsWith("/") ? found.key() : found.key() + "/";
            BucketUpdate update = new BucketUpdate(
                    filer, mounts, directory, new Location(found.storage(), found.bucket(), prefix), buckets, ticker);
            update.readObjects();
            ScopeWalk.visit(filer, new Scope(directory, List.of(), buckets), (entry, bytes) -> update.compare(entry, replaces, isWanted));
            return update;
        } catch (IOException | InterruptedException | RuntimeException failed) {
            mounts.close();
            throw failed;
        }
    }

    private void readObjects() throws IOException {
        mounts.storage(place.storage()).list(place.bucket(), place.key(), object -> {
            String path = directory + "/" + object.key().substring(place.key().length());
            if (isPath(path)) objects.put(path, object.etag());
        });
    }

    /** Objects with other names have no files, and are not known here. */
    private static boolean isPath(String path) {
        try {
            return EntryPath.parse(path).toString().equals(path);
        } catch (EntryPathException other) {
            return false;
        }
    }

    private void compare(Located found, boolean replaces, Predicate<Entry> isWanted) throws IOException {
        boolean isDirectory = found.entry().getIsDirectory();
        Optional<String> object = versions.objectOf(found.path(), isDirectory);
        if (object.isEmpty()) {
            present.add(found.path());
            if (!isDirectory) compare(found.path(), found.entry(), replaces, isWanted);
        } else if (VersionedObjects.isFolder(found.path(), object.get())) {
            Optional<Entry> latest = versions.latest(object.get());
            if (latest.isEmpty()) return;
            present.add(object.get());
            String name = object.get().substring(object.get().lastIndexOf('/') + 1);
            compare(object.get(), latest.get().toBuilder().setName(name).build(), replaces, isWanted);
        }
    }

    private void compare(String path, Entry file, boolean replaces, Predicate<Entry> isWanted) {
        boolean isThere = objects.containsKey(path);
        if ((!isThere || (replaces && !EntryContent.isRemoteOnly(file))) && isWanted.test(file)) uploads.add(path);
    }

    /** The paths of the files to upload. */
    public List<String> uploads() {
        return List.copyOf(uploads);
    }

    /**
     * The paths of objects that have no file. All names of the filer are read: a file that was moved elsewhere, or has another name there,
     * may have its content only in its object.
     */
    public List<String> surplus() throws IOException, InterruptedException {
        Set<String> unneeded = new TreeSet<>(objects.keySet());
        unneeded.removeAll(present);
        if (unneeded.isEmpty()) return List.of();
        String known = place.attribute();
        ScopeWalk.visit(filer, new Scope("/", List.of(), buckets), (found, bytes) -> {
            String object = found.entry().getExtendedOrDefault(RemoteMounts.OBJECT_ATTRIBUTE, ByteString.EMPTY).toStringUtf8();
            if (EntryContent.isRemoteOnly(found.entry()) && object.startsWith(known)) {
                unneeded.remove(directory + "/" + object.substring(known.length()));
            }
        });
        return List.copyOf(unneeded);
    }

    /** Uploads a file as it is now, whatever the bucket has at its place. */
    public void upload(String path) throws IOException {
        target.upload(path);
    }

    /** Deletes an object that has no file, unless it was replaced since, or has got one. */
    public void delete(String path) throws IOException {
        Location object = mounts.now().locate(path).orElseThrow(() -> new IOException(path + " is no longer mounted"));
        if (filer.find(path).isEmpty()) target.deleteIfSame(object, objects.getOrDefault(path, ""));
    }

    @Override
    public void close() {
        mounts.close();
    }
}
