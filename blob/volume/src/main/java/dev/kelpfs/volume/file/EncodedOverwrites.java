package dev.kelpfs.volume.file;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.FoundNeedle;
import dev.kelpfs.storage.volume.ReadOnlyCause;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.ec.ErasureCodedVolume;
import dev.kelpfs.volume.ec.ErasureCodedVolumes;
import dev.kelpfs.volume.location.MasterLookups;
import dev.kelpfs.volume.location.ReplicaLocator;
import dev.kelpfs.wire.kelp.MastersGrpc;
import dev.kelpfs.wire.kelp.ReopenVolumeRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Lets clients overwrite files in volumes that were erasure-coded automatically. Shards are immutable, so the upload
 * waits while the leader converts the volume back to replicas. Thread-safe.
 *
 * <p>Source: docs/erasure-coding.md, Effect on clients.
 */
final class EncodedOverwrites {
    private static final Duration MAX_WAIT = Duration.ofSeconds(25);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final long CALL_SECONDS = 2;

    private final Store store;
    private final ErasureCodedVolumes ecVolumes;
    private final MasterLookups masters;
    private final ReplicaLocator locations;
    private final Ticker ticker;

    EncodedOverwrites(FileServices services) {
        this.store = services.volumes().store();
        this.ecVolumes = services.volumes().ecVolumes();
        this.masters = services.cluster().masters();
        this.locations = services.cluster().locations();
        this.ticker = services.environment().ticker();
    }

    /** Returns whether the volume is erasure-coded or may be in conversion. Never blocks. */
    boolean isClosed(VolumeId id, Optional<Volume> replica) {
        return replica.isPresent()
                ? replica.get().readOnly().has(ReadOnlyCause.MARKED_CAN_DELETE)
                : ecVolumes.volume(id).isPresent();
    }

    /**
     * Waits until the volume of an existing file accepts writes. Does nothing for a new file, which belongs in another
     * volume, or if automatic erasure coding is off.
     *
     * @return false if the volume is still being converted after the maximum wait
     */
    boolean reopen(FileId id) throws IOException, InterruptedException {
        if (!exists(id)) return true;
        ReopenVolumeRequest request =
                ReopenVolumeRequest.newBuilder().setVolumeId(id.volume().bits()).build();
        for (long start = ticker.nanos(); ticker.since(start).compareTo(MAX_WAIT) < 0; ticker.sleep(POLL_INTERVAL)) {
            Optional<ServerAddress> leader = masters.current().get();
            if (leader.isEmpty()) return true;
            try {
                if (!MastersGrpc.newBlockingStub(masters.channels().to(leader.get()))
                        .withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS)
                        .reopenVolume(request)
                        .getOpen()) continue;
                locations.invalidate(id.volume());
                return true;
            } catch (StatusRuntimeException e) {
                Status.Code code = e.getStatus().getCode();
                if (code != Status.Code.UNAVAILABLE && code != Status.Code.DEADLINE_EXCEEDED) return true;
            }
        }
        return false;
    }

    /** Checks the cookie too, so that a client cannot cause a conversion without knowing a file id. */
    private boolean exists(FileId id) throws IOException {
        Optional<Volume> replica = store.volume(id.volume());
        Optional<ErasureCodedVolume> shards = ecVolumes.volume(id.volume());
        Optional<FoundNeedle> found = Optional.empty();
        if (replica.isPresent() && replica.get().find(id.key()) instanceof FindResult.Hit(var needle))
            found = Optional.of(needle);
        else if (shards.isPresent()) found = shards.get().find(id.key());
        if (found.isEmpty()) return false;
        try (FoundNeedle needle = found.get()) {
            return needle.readMetadataToDelete().hasCookie(id.cookie());
        }
    }
}
