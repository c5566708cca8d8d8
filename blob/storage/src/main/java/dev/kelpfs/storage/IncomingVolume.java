package dev.kelpfs.storage;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.files.IncomingFiles;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.storage.volume.VolumeOpener;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A copy of a volume that is being received from another server. Its files are written to {@link #files} and are not
 * served before {@link Store#accept}. Closing it removes them unless they were accepted. Used by one thread.
 */
public final class IncomingVolume implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(IncomingVolume.class);

    private final Store store;
    private final DataDirectory directory;
    private final IncomingFiles incoming;
    /** The volume, or its collection, was deleted meanwhile. */
    private volatile boolean deleted;

    IncomingVolume(Store store, DataDirectory directory, IncomingFiles incoming) {
        this.store = store;
        this.directory = directory;
        this.incoming = incoming;
    }

    /** Where to write its files. */
    public VolumeFiles files() {
        return incoming.staged();
    }

    public VolumeId id() {
        return files().name().id();
    }

    /** Opens the files before they are accepted, to check them. The caller unmounts the volume before accepting it. */
    public Volume open() throws IOException {
        return VolumeOpener.open(directory.context(), files()).orElseThrow(() -> new IOException(files().dat() + " is missing"));
    }

    DataDirectory directory() {
        return directory;
    }

    void install() throws IOException {
        incoming.install();
    }

    void deleted() {
        deleted = true;
    }

    boolean isDeleted() {
        return deleted;
    }

    @Override
    public void close() {
        try {
            incoming.remove();
        } catch (IOException failed) {
            LOG.warn("failed to delete {} from an incomplete copy; it will be deleted on the next start: {}", files().dat(), failed.getMessage());
        } finally {
            store.ended(this);
        }
    }
}
