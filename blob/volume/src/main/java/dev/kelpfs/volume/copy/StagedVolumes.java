package dev.kelpfs.volume.copy;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.IncomingVolume;
import dev.kelpfs.storage.ReceiveResult;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Stages volumes whose files are uploaded individually, for example by a client that decoded the volume from EC shards.
 * A volume is served once the client reports it complete; incomplete volumes are deleted on restart. Thread-safe.
 *
 * <p>Source: docs/protocol/volume-server.md, Copying volumes.
 */
public final class StagedVolumes implements AutoCloseable {
    private static final int MAX_VOLUMES = 100;
    /** Incomplete volumes are deleted after this time. */
    private static final Duration TIMEOUT = Duration.ofHours(12);

    private final Store store;
    private final Ticker ticker;

    @GuardedBy("this")
    private final Map<VolumeId, Staged> staged = new HashMap<>();

    private record Staged(IncomingVolume volume, long sinceNanos) {}

    public StagedVolumes(Store store, Ticker ticker) {
        this.store = store;
        this.ticker = ticker;
    }

    /**
     * Returns the staging path for a file of a volume that is not served here.
     *
     * @param suffix {@code .dat}, {@code .idx} or {@code .vif}
     * @param bytes the file's length
     * @throws IOException if there is not enough space or the volume already has files here
     */
    synchronized Path stagingPath(VolumeName name, String suffix, DiskType type, long bytes) throws IOException {
        for (Staged old : List.copyOf(staged.values())) {
            if (ticker.since(old.sinceNanos).compareTo(TIMEOUT) > 0) remove(old.volume);
        }
        Staged known = staged.get(name.id());
        if (known == null) {
            if (staged.size() == MAX_VOLUMES) {
                throw new IOException(MAX_VOLUMES + " volumes are already being uploaded to this server; retry later");
            }
            IncomingVolume incoming = switch (store.receive(name, type, bytes)) {
                case ReceiveResult.Receiving(var volume) -> volume;
                case ReceiveResult.Conflict(var reason) -> throw new IOException(reason);
                case ReceiveResult.NoSpace(var detail) -> throw new IOException(detail);
            };
            known = new Staged(incoming, ticker.nanos());
            staged.put(name.id(), known);
        }
        VolumeFiles files = known.volume.files();
        return switch (suffix) {
            case ".dat" -> files.dat();
            case ".idx" -> files.idx();
            case ".vif" -> files.vif();
            default ->
                throw new IOException(
                        "only .dat, .idx and .vif files can be uploaded for an unmounted volume, got " + suffix);
        };
    }

    /**
     * Starts serving a volume after all its files have been uploaded.
     *
     * @throws IOException if a file is missing or the volume cannot be opened
     */
    public synchronized Volume serve(VolumeId id) throws IOException {
        Staged known = staged.get(id);
        if (known == null) throw new IOException("no files of volume " + id + " have been uploaded to this server");
        // Test-open the volume first, so that a missing or corrupt file leaves everything unchanged.
        known.volume.open().unmount(false);
        staged.remove(id);
        try (IncomingVolume volume = known.volume) {
            return store.accept(volume);
        }
    }

    @GuardedBy("this")
    private void remove(IncomingVolume volume) {
        staged.remove(volume.id());
        volume.close();
    }

    @Override
    public synchronized void close() {
        for (Staged leftover : new ArrayList<>(staged.values())) remove(leftover.volume);
    }
}
