package dev.kelpfs.filesystem.remote;

import dev.kelpfs.core.Interrupts;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.object.VersionFolder;
import dev.kelpfs.namespace.DirectoryLoader;
import dev.kelpfs.namespace.EntryEdit;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.Parents;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.remote.ListingStamp;
import dev.kelpfs.remote.MetadataRule;
import dev.kelpfs.remote.MetadataRule.Action;
import dev.kelpfs.remote.RemoteMounts;
import dev.kelpfs.remote.RemoteMounts.Location;
import dev.kelpfs.remote.RemoteObject;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the directories of lazy mounts on first use, and refreshes listings that are older than their mount's TTL. A
 * directory is loaded as a whole and is authoritative afterwards, so a lookup never brings back a deleted file.
 * Thread-safe.
 *
 * <p>Source: docs/cloud-drive.md, Loading metadata on demand.
 */
final class RemoteListings implements DirectoryLoader {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteListings.class);
    /** How long a request waits for a listing, which continues in the background. */
    private static final Duration WAIT_TIMEOUT = Duration.ofSeconds(20);

    private static final int DIRECTORY_MODE = EntryMode.DIRECTORY | 0771;
    /** The signature keeps the changes from being written back. Without its parent, an entry is not created. */
    private static final WriteOptions LOADED =
            WriteOptions.DEFAULT.with(Parents.REQUIRED).from(new Origin(List.of(RemoteMounts.SIGNATURE), false));

    /** Bound while this class uses the namespace, which must not call back. */
    private final ScopedValue<Boolean> loading = ScopedValue.newInstance();

    private final Map<EntryPath, CompletableFuture<Boolean>> running = new ConcurrentHashMap<>();
    private final Namespace namespace;
    private final MountedStorages storages;
    private final InstantSource clock;
    private final Executor threads;

    RemoteListings(Namespace namespace, MountedStorages storages, InstantSource clock, Executor threads) {
        this.namespace = namespace;
        this.storages = storages;
        this.clock = clock;
        this.threads = threads;
    }

    @Override
    public boolean covers(EntryPath path) {
        return storages.mounts().directoryOf(path.toString()).isPresent() && !loading.isBound();
    }

    @Override
    public void load(EntryPath directory, boolean isRead) throws IOException {
        RemoteMounts mounts = storages.mounts();
        Optional<String> mount = mounts.directoryOf(directory.toString());
        if (mount.isEmpty()) return;
        EntryPath top = EntryPath.parseStored(mount.get());
        int ttlSeconds = isRead ? mounts.listingTtlSeconds(mount.get()) : 0;
        ScopedValue.where(loading, true).call(() -> {
            boolean isEager = ttlSeconds == 0
                    && namespace.find(top).filter(ListingStamp::isPresent).isEmpty();
            return !isEager && loadDown(top, directory, ttlSeconds);
        });
    }

    /** Loads each directory from the mount point down to a path, and returns whether that path is a directory. */
    private boolean loadDown(EntryPath top, EntryPath path, int ttlSeconds) throws IOException {
        if (!path.equals(top) && !loadDown(top, path.parent(), ttlSeconds)) return false;
        Optional<Entry> directory = namespace.find(path).filter(EntryMode::isDirectory);
        if (directory.isEmpty()) return false;
        if (isDue(directory.get(), ttlSeconds))
            await(path, start(path, ttlSeconds), ListingStamp.isPending(directory.get()));
        return true;
    }

    private boolean isDue(Entry directory, int ttlSeconds) {
        return ListingStamp.isPending(directory) || ListingStamp.isExpired(directory, ttlSeconds, now());
    }

    private long now() {
        return clock.instant().getEpochSecond();
    }

    /** Starts a listing, or returns the one in progress. */
    private CompletableFuture<Boolean> start(EntryPath directory, int ttlSeconds) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        CompletableFuture<Boolean> earlier = running.putIfAbsent(directory, done);
        if (earlier != null) return earlier;
        threads.execute(() -> ScopedValue.where(loading, true).run(() -> {
            try {
                list(directory, ttlSeconds);
                running.remove(directory);
                done.complete(true);
            } catch (IOException | RuntimeException e) {
                LOG.warn("cannot list {} in remote storage: {}", directory, e.toString());
                running.remove(directory);
                done.completeExceptionally(e);
            }
        }));
        return done;
    }

    /** Waits for a listing. If a refresh fails, the previous listing stays in use. */
    private static void await(EntryPath directory, CompletableFuture<Boolean> listing, boolean isRequired)
            throws IOException {
        try {
            listing.get(WAIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            if (isRequired) throw new IOException(directory + " is still being listed in remote storage", e);
        } catch (ExecutionException e) {
            // The client may be untrusted, so the endpoint is named only in the log.
            if (isRequired) throw new IOException("cannot list " + directory + " in remote storage");
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while listing " + directory);
        }
    }

    private void list(EntryPath directory, int ttlSeconds) throws IOException {
        // Another listing may have ended since the caller looked.
        Optional<Entry> before = namespace.find(directory).filter(entry -> isDue(entry, ttlSeconds));
        Optional<Location> found = storages.mounts().locate(directory.toString());
        if (before.isEmpty() || found.isEmpty()) return;
        Location location = found.get();
        String prefix =
                location.key().isEmpty() || location.key().endsWith("/") ? location.key() : location.key() + "/";
        boolean isFirst = ListingStamp.isPending(before.get());
        try {
            storages.storage(location.storage())
                    .listLevel(
                            location.bucket(),
                            prefix,
                            object -> {
                                String name = object.key().substring(prefix.length());
                                if (isFirst) putFile(directory, name, location, object);
                                else refreshFile(directory, name, location, object);
                            },
                            common -> putDirectory(
                                    directory, common.substring(prefix.length(), common.length() - 1), isFirst));
        } catch (IOException e) {
            // Otherwise every request would wait for the unreachable storage.
            if (!isFirst) stamp(directory);
            throw e;
        }
        stamp(directory);
    }

    private void putFile(EntryPath directory, String name, Location location, RemoteObject object) throws IOException {
        put(directory, name, true, current -> {
            Action action = MetadataRule.decide(object, current);
            return action == Action.CREATE || action == Action.UPDATE
                    ? MetadataRule.file(location, object)
                    : current.orElseThrow();
        });
    }

    /** Like {@link #putFile}, in a directory that clients and write-back may have changed since it was listed. */
    private void refreshFile(EntryPath directory, String name, Location location, RemoteObject object)
            throws IOException {
        if (!isUsable(directory, name)) return;
        EntryPath path = directory.child(name);
        Optional<Entry> seen = namespace.find(path);
        Action action = MetadataRule.decide(object, seen);
        if (action != Action.CREATE && action != Action.UPDATE) return;
        // Write-back stores the latest version under the key, whereas the entry at the path is the null version.
        String versions = path + VersionFolder.SUFFIX;
        if (EntryPath.isCanonical(versions)
                && namespace.find(EntryPath.parse(versions)).isPresent()) return;
        boolean isCurrent = storages.storage(location.storage())
                .find(location.bucket(), object.key())
                .filter(now -> now.etag().equals(object.etag()))
                .isPresent();
        if (!isCurrent) return;
        edit(
                path,
                current -> current.isEmpty() || current.equals(seen)
                        ? MetadataRule.file(location, object)
                        : current.get());
    }

    private void putDirectory(EntryPath directory, String name, boolean isFirst) throws IOException {
        Entry created = Entry.newBuilder()
                .setIsDirectory(true)
                .setAttributes(FuseAttributes.newBuilder()
                        .setFileMode(DIRECTORY_MODE)
                        .setMtime(now())
                        .setCrtime(now()))
                .build();
        put(directory, name, isFirst, current -> current.orElse(ListingStamp.pending(created)));
    }

    private void put(EntryPath directory, String name, boolean isFirst, EntryEdit edit) throws IOException {
        if (!isUsable(directory, name)) return;
        try {
            edit(directory.child(name), current -> {
                if (isFirst && !isStillPending(directory)) throw new CancellationException();
                return edit.apply(current);
            });
        } catch (CancellationException e) {
            // Another filer has completed the first listing, so a missing entry may have been deleted since.
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Called in the transaction that writes an entry, so that the answer still holds when it commits. */
    private boolean isStillPending(EntryPath directory) {
        try {
            return namespace.find(directory).filter(ListingStamp::isPending).isPresent();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isUsable(EntryPath directory, String name) {
        // Some clients store an empty directory as a key with a trailing slash.
        if (name.isEmpty()) return false;
        if (EntryPath.isCanonical(directory + "/" + name)) return true;
        LOG.warn("skipping an object in {} whose key is not a valid path", directory);
        return false;
    }

    private void stamp(EntryPath directory) throws IOException {
        edit(
                directory,
                current -> ListingStamp.listed(
                        current.orElseThrow(
                                () -> new NamespaceException(NamespaceException.Reason.NOT_FOUND, directory)),
                        now()));
    }

    private void edit(EntryPath path, EntryEdit edit) throws IOException {
        try {
            namespace.edit(path, edit, LOADED);
        } catch (NamespaceException e) {
            if (e.reason() != NamespaceException.Reason.NAME_TOO_LONG) throw new IOException(e.getMessage(), e);
            LOG.warn("skipping an object: {}", e.getMessage());
        }
    }
}
