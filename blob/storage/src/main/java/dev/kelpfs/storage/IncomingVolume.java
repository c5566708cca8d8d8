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
 * A volume replica being received from another server. Its files are written to {@link #files} and are not served until
 * {@link Store#accept} is called. Closing it deletes the files unless they were accepted. Not thread-safe.
 */
public final class IncomingVolume implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(IncomingVolume.class);

    private final Store store;
    private final DataDirectory directory;
    private final IncomingFiles incoming;
    /** True if the volume or its collection was deleted during the transfer. */
    private volatile boolean deleted;

    IncomingVolume(Store store, DataDirectory directory, IncomingFiles incoming) {
        this.store = store;
        this.directory = directory;
        this.incoming = incoming;
    }

    /** Returns the staging paths to write the files to. */
    public VolumeFiles files() {
        return incoming.staged();
    }

    public VolumeId id() {
        return files().name().id();
    }

    /**
     * Opens the files for verification before they are accepted. The caller must unmount the volume before accepting
     * it.
     */
    public Volume open() throws IOException {
        return VolumeOpener.open(directory.context(), files())
                .orElseThrow(() -> new IOException(files().dat() + " is missing"));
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
        } catch (IOException e) {
            LOG.warn(
                    "failed to delete {} from an incomplete copy; it will be deleted on the next start: {}",
                    files().dat(),
                    e.getMessage());
        } finally {
            store.ended(this);
        }
    }
}
