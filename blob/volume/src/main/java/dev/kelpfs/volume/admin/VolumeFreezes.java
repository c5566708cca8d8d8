package dev.kelpfs.volume.admin;

import static dev.kelpfs.volume.grpc.CallResponses.failed;
import static dev.kelpfs.volume.grpc.CallResponses.volumeNotFound;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.volume.ReadOnlyCause;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.location.LocationResult;
import dev.kelpfs.volume.location.ReplicaLocator;
import dev.kelpfs.wire.kelp.FreezeRequest;
import io.grpc.StatusException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the sources of volume moves read-only under leases, so that a move that is abandoned leaves nothing to clean up.
 * A freeze is independent of an operator's read-only mark, and ends when the volume is unmounted. Thread-safe.
 *
 * <p>An expired freeze lasts as long as the masters list more replicas than the volume requires. The copy may be
 * complete, and would miss the changes to its source; repair removes the replica that is read-only.
 *
 * <p>Source: docs/protocol/volume-server.md, Copying volumes.
 */
public final class VolumeFreezes implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeFreezes.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);
    private static final Duration MAX_LEASE = Duration.ofMinutes(10);

    private record Lease(Volume volume, long owner, long sinceNanos, Duration duration) {}

    private final Store store;
    private final ReplicaLocator locations;
    private final ReadOnlyMarker marker;
    private final MaintenanceState state;
    private final Ticker ticker;
    private final PeriodicTask expiry;

    @GuardedBy("this")
    private final Map<VolumeId, Lease> leases = new HashMap<>();

    /** Starts expiring leases. */
    public VolumeFreezes(
            Store store, ReplicaLocator locations, ReadOnlyMarker marker, MaintenanceState state, Ticker ticker) {
        this.store = store;
        this.locations = locations;
        this.marker = marker;
        this.state = state;
        this.ticker = ticker;
        this.expiry = new PeriodicTask(
                        "expiring volume freezes",
                        Thread.ofVirtual().name("kelp-freezes").factory(),
                        ticker,
                        CHECK_INTERVAL,
                        this::expire)
                .start();
    }

    /** Acquires, renews or releases a freeze; may block. */
    public void apply(FreezeRequest request) throws StatusException {
        VolumeId id = new VolumeId(request.getVolumeId());
        switch (request.getAction()) {
            case ACQUIRE -> acquire(id, request);
            case RENEW -> renew(id, request);
            case RELEASE -> {
                Lease lease = held(id, request.getOwner());
                if (lease != null) thaw(lease);
            }
            case UNRECOGNIZED -> throw failed("unknown freeze action " + request.getActionValue());
        }
    }

    private void acquire(VolumeId id, FreezeRequest request) throws StatusException {
        state.checkNotInMaintenance();
        Volume volume = store.volume(id).orElseThrow(() -> volumeNotFound("volume " + id + " not found"));
        Lease lease = lease(volume, request);
        marker.changeToReadOnly(id, () -> {
            synchronized (this) {
                leases.put(id, lease);
                volume.setFrozen(true);
            }
        });
    }

    private synchronized void renew(VolumeId id, FreezeRequest request) throws StatusException {
        Lease lease = held(id, request.getOwner());
        if (lease == null) throw failed("volume " + id + " is no longer frozen for this move");
        leases.put(id, lease(lease.volume, request));
    }

    private Lease lease(Volume volume, FreezeRequest request) throws StatusException {
        Duration duration = Duration.ofMillis(Integer.toUnsignedLong(request.getLeaseMillis()));
        if (duration.isZero() || duration.compareTo(MAX_LEASE) > 0)
            throw failed("expected a lease of 1 to " + MAX_LEASE.toMillis() + " ms, got " + duration.toMillis());
        return new Lease(volume, request.getOwner(), ticker.nanos(), duration);
    }

    /** Returns the owner's lease if the volume has been frozen without interruption since it was acquired. */
    private synchronized @Nullable Lease held(VolumeId id, long owner) {
        Lease lease = leases.get(id);
        return lease != null && lease.owner == owner && isInEffect(lease) ? lease : null;
    }

    private boolean isInEffect(Lease lease) {
        return store.volume(lease.volume.id()).filter(lease.volume::equals).isPresent()
                && lease.volume.readOnly().has(ReadOnlyCause.FROZEN);
    }

    private void expire() {
        for (Lease lease : expired()) {
            VolumeId id = lease.volume.id();
            locations.invalidate(id);
            if (locations.locate(id) instanceof LocationResult.Found(var replicas)
                    && replicas.size() <= lease.volume.placement().replicaCount()
                    && thaw(lease)) LOG.warn("the move of volume {} was abandoned; it is no longer frozen", id);
        }
    }

    private synchronized List<Lease> expired() {
        leases.values().removeIf(lease -> !isInEffect(lease));
        return leases.values().stream()
                .filter(lease -> ticker.since(lease.sinceNanos).compareTo(lease.duration) >= 0)
                .toList();
    }

    /** Ends a freeze, or returns false if it has been renewed or taken over in the meantime. */
    private boolean thaw(Lease lease) {
        VolumeId id = lease.volume.id();
        // The replicas may have changed while the volume was frozen.
        locations.invalidate(id);
        synchronized (this) {
            if (!leases.remove(id, lease)) return false;
            lease.volume.setFrozen(false);
        }
        marker.heartbeat().volumesChanged();
        if (lease.volume.readOnly().isWritable()) marker.notifier().notifyMaster(id, false);
        return true;
    }

    @Override
    public void close() {
        expiry.stop();
    }
}
