package dev.kelpfs.filer.recovery;

import dev.kelpfs.client.KelpClient;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.recovery.Recovery;
import dev.kelpfs.wire.kelp.ExpediteVacuumRequest;
import dev.kelpfs.wire.kelp.HeldUsage;
import dev.kelpfs.wire.kelp.MastersGrpc;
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
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives up held data when the cluster is short of space, and has the masters vacuum it. Confined to one thread. */
final class Eviction {
    private static final Logger LOG = LoggerFactory.getLogger(Eviction.class);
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

    /** The volumes that are passed over until the others have been tried. */
    private final Set<VolumeId> failedVacuums = new HashSet<>();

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
        if (!vacuums) return;
        if (shortage.pools().stream().anyMatch(SpaceShortage.Pool::hasShards)) expediteShardVacuum();
        vacuumNext(shortage);
    }

    /** Shards cannot be rewritten once their disks are full, so the masters must not wait for more garbage. */
    private void expediteShardVacuum() {
        try {
            masters.callLeader(
                    "request to vacuum shards",
                    master -> MastersGrpc.newBlockingStub(master.getChannel())
                            .withDeadline(master.getCallOptions().getDeadline())
                            .expediteVacuum(ExpediteVacuumRequest.getDefaultInstance()));
        } catch (IOException e) {
            // SeaweedFS masters cannot do this.
            LOG.debug("failed to expedite the vacuum of shards", e);
        }
    }

    private void vacuumNext(SpaceShortage shortage) throws IOException {
        failedVacuums.retainAll(
                shortage.pools().stream().flatMap(pool -> pool.ids().stream()).toList());
        Optional<VolumeInformationMessage> volume =
                shortage.nextVacuum(each -> !failedVacuums.contains(new VolumeId(each.getId())));
        if (volume.isEmpty()) {
            failedVacuums.clear();
            return;
        }
        failedVacuums.add(new VolumeId(volume.get().getId()));
        vacuum(masters, volume.get());
        failedVacuums.remove(new VolumeId(volume.get().getId()));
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

    static void vacuum(KelpClient masters, VolumeInformationMessage volume) throws IOException {
        VacuumVolumeRequest request = VacuumVolumeRequest.newBuilder()
                .setVolumeId(volume.getId())
                .setGarbageThreshold(SpaceShortage.MIN_GARBAGE)
                .build();
        masters.callLeader(
                "vacuum of volume " + volume.getId(),
                master -> master.withDeadlineAfter(VACUUM_PERIOD.toSeconds(), TimeUnit.SECONDS)
                        .vacuumVolume(request));
    }
}
