package dev.kelpfs.filer.recovery;

import dev.kelpfs.client.KelpClient;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.recovery.Recovery;
import dev.kelpfs.wire.kelp.HeldUsage;
import dev.kelpfs.wire.kelp.RecoveryStatus;
import dev.kelpfs.wire.kelp.RecoveryStatusRequest;
import dev.kelpfs.wire.kelp.RetentionState;
import dev.kelpfs.wire.master.VacuumVolumeRequest;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.master.VolumeListRequest;
import dev.kelpfs.wire.master.VolumeListResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Gives up held data when the cluster is short of space, and has the masters vacuum it. Confined to one thread. */
final class Eviction {
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(2);

    /** Listing the volumes is not free, so large clusters are checked less often. */
    private static final long MILLIS_PER_VOLUME = 2;

    /** How long evicted data takes to be deleted and to show as garbage in the heartbeats. */
    static final Duration SETTLE_TIME = Duration.ofSeconds(15);

    /** How long after an eviction the volumes that lack space are vacuumed ahead of the masters' schedule. */
    static final Duration VACUUM_PERIOD = Duration.ofMinutes(10);

    private final Recovery recovery;
    private final KelpClient masters;

    /** When each bucket was evicted whose volumes are still being deleted. */
    private final Map<String, Long> evictedBuckets = new HashMap<>();

    private final VolumeGrowth growth = new VolumeGrowth();
    private Duration interval = MIN_INTERVAL;

    Eviction(Recovery recovery, KelpClient masters) {
        this.recovery = recovery;
        this.masters = masters;
    }

    /** Returns the time until the next {@link #check}. */
    Duration interval() {
        return interval;
    }

    void check() throws NamespaceException, IOException {
        RecoveryStatus status = recovery.status(RecoveryStatusRequest.getDefaultInstance());
        RetentionState state = status.getState();
        Duration sinceEviction = sinceEviction(status);
        boolean vacuums = sinceEviction.compareTo(VACUUM_PERIOD) < 0;
        if (state.getStrict() || (status.getHeldCount() == 0 && !vacuums)) return;
        VolumeListResponse list = listVolumes(masters);
        SpaceShortage shortage =
                SpaceShortage.of(list, state.getReservePercent(), growth.update(list, status.getNowNanos()));
        interval = MIN_INTERVAL.plusMillis(MILLIS_PER_VOLUME
                * shortage.slotsByCollection().values().stream()
                        .mapToLong(Long::longValue)
                        .sum());
        boolean freesSlots = evictBuckets(shortage, status);
        if (!freesSlots && sinceEviction.compareTo(SETTLE_TIME) > 0) evictBytes(recovery, shortage);
        if (vacuums) vacuum(masters, shortage.pools());
    }

    static Duration sinceEviction(RecoveryStatus status) {
        return Duration.ofNanos(status.getNowNanos() - status.getState().getEvictedAtNanos());
    }

    static VolumeListResponse listVolumes(KelpClient masters) throws IOException {
        return masters.callLeader(
                "volume listing", master -> master.volumeList(VolumeListRequest.getDefaultInstance()));
    }

    /** Evicts the data of a bucket, if it has been deleted and occupies slots. Returns whether there was any. */
    static boolean evictIfDeleted(Recovery recovery, SpaceShortage shortage, String bucket)
            throws NamespaceException, IOException {
        return !bucket.isEmpty()
                && shortage.slotsByCollection().containsKey(bucket)
                && !recovery.hasBucket(bucket)
                && recovery.evictBucket(bucket) > 0;
    }

    /** Evicts deleted buckets, which alone give slots back, and returns whether any are about to. */
    private boolean evictBuckets(SpaceShortage shortage, RecoveryStatus status) throws NamespaceException, IOException {
        Map<String, Long> occupied = shortage.slotsByCollection();
        evictedBuckets.keySet().retainAll(occupied.keySet());
        evictedBuckets.values().removeIf(nanos -> status.getNowNanos() - nanos > SETTLE_TIME.toNanos());
        long missing = shortage.slots()
                - evictedBuckets.keySet().stream()
                        .mapToLong(name -> occupied.getOrDefault(name, 0L))
                        .sum();
        for (HeldUsage usage : status.getHeldList()) {
            String name = usage.getBucket();
            if (missing <= 0) break;
            if (!evictIfDeleted(recovery, shortage, name)) continue;
            evictedBuckets.put(name, status.getNowNanos());
            missing -= occupied.getOrDefault(name, 0L);
        }
        return !evictedBuckets.isEmpty();
    }

    /** Returns whether anything was evicted. */
    static boolean evictBytes(Recovery recovery, SpaceShortage shortage) throws NamespaceException, IOException {
        // Pools share replicated volumes, so what one evicts may already be enough for the next.
        Set<VolumeId> relieved = new HashSet<>();
        for (SpaceShortage.Pool pool : shortage.pools()) {
            if (pool.bytes() > 0
                    && Collections.disjoint(relieved, pool.ids())
                    && recovery.evict(pool.ids(), pool.bytes()) > 0) relieved.addAll(pool.ids());
        }
        return !relieved.isEmpty();
    }

    /**
     * Vacuums the volume with the highest share of garbage, which needs the least space and time for what it frees, so that a check never waits for more than one.
     *
     * @return the volume as it was listed, or empty if none has enough
     */
    static Optional<VolumeInformationMessage> vacuum(KelpClient masters, List<SpaceShortage.Pool> pools)
            throws IOException {
        Optional<VolumeInformationMessage> volume = pools.stream()
                .flatMap(pool -> pool.volumes().stream())
                .filter(SpaceShortage::isWorthVacuum)
                .max(Comparator.comparingDouble(each -> each.getDeletedByteCount() / (double) each.getSize()));
        if (volume.isEmpty()) return volume;
        VacuumVolumeRequest request = VacuumVolumeRequest.newBuilder()
                .setVolumeId(volume.get().getId())
                .setGarbageThreshold(SpaceShortage.MIN_GARBAGE)
                .build();
        masters.callLeader(
                "vacuum of volume " + volume.get().getId(),
                master -> master.withDeadlineAfter(VACUUM_PERIOD.toSeconds(), TimeUnit.SECONDS)
                        .vacuumVolume(request));
        return volume;
    }
}
