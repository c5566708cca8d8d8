package dev.kelpfs.filesystem.remote;

import dev.kelpfs.chunks.ChunkReader;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.data.FileWriter;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.remote.RemoteMounts.Location;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Reads files whose content is in remote storage. The first read starts caching the file in the cluster and is served
 * while the fetch runs; later reads use the cached chunks. Thread-safe.
 */
public final class RemoteFiles implements AutoCloseable {
    /**
     * The components used to store fetched files.
     *
     * @param chunkBytes the default chunk size
     */
    public record StoreContext(
            FileWriter writer, ChunkReader reader, int chunkBytes, InstantSource clock, Executor threads) {}

    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(2);
    /** Maximum size of a fetched file: 64 TiB, which exceeds every provider's maximum object size. */
    private static final long MAX_BYTES = 1L << 46;

    private final Namespace namespace;
    private final StoreContext storeContext;
    private final MountedStorages storages;
    /** In-progress fetches, keyed by file path and object ETag. */
    private final Map<String, RemoteFetch> fetches = new ConcurrentHashMap<>();

    private RemoteFiles(Namespace namespace, StoreContext storeContext, EndpointPolicy endpoints) {
        this.namespace = namespace;
        this.storeContext = storeContext;
        this.storages = new MountedStorages(namespace, endpoints);
    }

    /**
     * Creates an instance that tracks the remote storage configuration.
     *
     * @param endpoints determines which addresses may be accessed
     */
    public static RemoteFiles follow(
            Namespace namespace, ChangeLog log, StoreContext storeContext, EndpointPolicy endpoints) {
        RemoteFiles files = new RemoteFiles(namespace, storeContext, endpoints);
        files.storages.follow(log);
        namespace.loadWith(new RemoteListings(namespace, files.storages, storeContext.clock, storeContext.threads));
        return files;
    }

    /** Returns whether a file's content exists only in remote storage. */
    public static boolean isRemoteOnly(Entry file) {
        return EntryContent.isRemoteOnly(file);
    }

    /**
     * Opens a byte range of a file whose content is in remote storage.
     *
     * @return a stream that is not thread-safe, and yields exactly {@code length} bytes or fails
     */
    public InputStream open(EntryPath path, Entry file, long offset, long length) throws IOException {
        return fetch(path, file).open(offset, length);
    }

    /**
     * Fetches a file's content into the cluster and waits for completion.
     *
     * @return the entry with its chunks, or the same entry if it already had them
     * @throws IOException if the fetch fails
     */
    public Entry ensureLocal(EntryPath path, Entry file) throws IOException {
        return isRemoteOnly(file) ? fetch(path, file).await() : file;
    }

    private RemoteFetch fetch(EntryPath path, Entry file) throws IOException {
        Location location = storages.mounts()
                .locate(path.toString(), file)
                .orElseThrow(() ->
                        new IOException(path + " is in remote storage, but no mount covers it; see remote.mount"));
        if (file.getRemoteEntry().getRemoteSize() > MAX_BYTES) {
            throw new IOException(path + " is " + file.getRemoteEntry().getRemoteSize()
                    + " bytes in remote storage; the fetch limit is " + MAX_BYTES);
        }
        RemoteStorage storage = storages.storage(location.storage());
        String key = path + "\n" + file.getRemoteEntry().getRemoteETag();
        RemoteFetch[] started = new RemoteFetch[1];
        RemoteFetch fetch = fetches.computeIfAbsent(
                key,
                _ -> started[0] =
                        new RemoteFetch(namespace, storeContext, storage, location, path, file, STALL_TIMEOUT));
        if (started[0] != null)
            storeContext.threads.execute(() -> {
                try {
                    fetch.run();
                } finally {
                    fetches.remove(key, fetch);
                }
            });
        return fetch;
    }

    /** Returns the current entry if its content has been fetched in the meantime. */
    static Optional<Entry> arrived(Namespace namespace, EntryPath path) throws IOException {
        return namespace.find(path).filter(now -> !isRemoteOnly(now));
    }

    @Override
    public void close() {
        storages.close();
    }
}
