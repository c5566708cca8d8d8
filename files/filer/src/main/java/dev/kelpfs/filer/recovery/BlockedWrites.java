package dev.kelpfs.filer.recovery;

import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.client.SpaceReclaimer;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.recovery.Recovery;
import dev.kelpfs.wire.kelp.HeldUsage;
import dev.kelpfs.wire.kelp.RecoveryStatus;
import dev.kelpfs.wire.kelp.RecoveryStatusRequest;
import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.master.VolumeListResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evicts held data for writes that found no space because they outran the periodic {@link Eviction}, and makes them wait
 * for it. Runs on any filer. The writes with the same placement share one attempt. Thread-safe.
 *
 * <p>Source: docs/design/undelete.md, Eviction.
 */
public final class BlockedWrites implements SpaceReclaimer {
    private static final Logger LOG = LoggerFactory.getLogger(BlockedWrites.class);

    /** Shorter than the request timeout of filer clients, so that they get the reason for a failure. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(25);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** How often a waiting write tries again, since space may also appear while an attempt waits for a vacuum. */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    private static final int MAX_PLACEMENTS = 256;

    /**
     * How masters tell a lack of slots or disk space from a placement that no eviction makes possible. Source:
     * docs/protocol/master.md, Assigning file ids.
     */
    private static final String NO_SLOTS = "no free volumes left";

    private final Recovery recovery;
    private final KelpClient masters;
    private final Ticker ticker;
    private final Executor threads;

    /** The running attempts by placement. Each ends with whether its writes should try again. */
    private final Map<AssignRequest, CompletableFuture<Boolean>> attempts = new ConcurrentHashMap<>();

    /** Lets one attempt evict for a low disk, which all placements share. */
    private final ReentrantLock diskLock = new ReentrantLock();

    /**
     * Creates the reclaimer.
     *
     * @param masters a client that fails fast, and has no reclaimer itself
     * @param threads runs the attempts, and interrupts them at shutdown
     */
    public BlockedWrites(Recovery recovery, KelpClient masters, Ticker ticker, Executor threads) {
        this.recovery = recovery;
        this.masters = masters;
        this.ticker = ticker;
        this.threads = threads;
    }

    @Override
    public boolean reclaim(AssignRequest request, KelpException failure, Duration elapsed) throws InterruptedException {
        if (!failure.explanation().contains(NO_SLOTS)) return false;
        AssignRequest placement =
                request.toBuilder().setCount(1).clearExpectedDataSize().build();
        if (elapsed.compareTo(MAX_WAIT) >= 0 || (attempts.size() >= MAX_PLACEMENTS && !attempts.containsKey(placement)))
            return false;
        CompletableFuture<Boolean> created = new CompletableFuture<>();
        CompletableFuture<Boolean> running = attempts.putIfAbsent(placement, created);
        if (running == null) start(placement, created);
        try {
            return (running == null ? created : running).get(RETRY_INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            return true;
        } catch (ExecutionException e) {
            throw new IllegalStateException("attempts never complete exceptionally", e);
        }
    }

    private void start(AssignRequest placement, CompletableFuture<Boolean> result) {
        try {
            threads.execute(() -> {
                boolean retries = false;
                try {
                    retries = new Attempt(placement).run();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                } finally {
                    attempts.remove(placement);
                    result.complete(retries);
                }
            });
        } catch (RejectedExecutionException e) {
            attempts.remove(placement);
            result.complete(false);
        }
    }

    private enum Progress {
        HAS_SPACE,
        WAITING,
        HOPELESS
    }

    /** Frees space for one placement. Confined to one thread. */
    private final class Attempt {
        private final AssignRequest placement;

        /** The deleted bucket whose slots are awaited, or empty. */
        private String evictedBucket = "";

        /** The size of the collection's full volumes when data in them was last evicted, or 0. */
        private long evictedAtSize;

        private boolean hasEvictedDisks;

        /** Whether the last step found that space is on its way. */
        private boolean isWaiting;

        Attempt(AssignRequest placement) {
            this.placement = placement;
        }

        /** Returns whether the writes should try again. Those that arrived late have time left for another attempt. */
        boolean run() throws InterruptedException {
            long startNanos = ticker.nanos();
            while (ticker.since(startNanos).compareTo(MAX_WAIT) < 0) {
                try {
                    Progress progress = step();
                    if (progress != Progress.WAITING) return progress == Progress.HAS_SPACE;
                    isWaiting = true;
                } catch (NamespaceException | IOException e) {
                    LOG.debug("failed to free space in collection \"{}\"", placement.getCollection(), e);
                    if (!isWaiting) return false;
                }
                ticker.sleep(POLL_INTERVAL);
            }
            return true;
        }

        private Progress step() throws NamespaceException, IOException {
            RecoveryStatus status = status();
            boolean isIdle = Eviction.sinceEviction(status).compareTo(Eviction.VACUUM_PERIOD) > 0;
            if (status.getState().getStrict() || (status.getHeldCount() == 0 && isIdle)) return Progress.HOPELESS;
            // Listed before the probe, so that slots which have just been freed do not cause another eviction.
            VolumeListResponse list = Eviction.listVolumes(masters);
            try {
                String error = masters.assign(placement).getError();
                if (error.isEmpty()) return Progress.HAS_SPACE;
                if (!error.contains(NO_SLOTS)) return Progress.HOPELESS;
            } catch (KelpException e) {
                if (e.reason() == KelpException.Reason.UNAVAILABLE) return Progress.WAITING;
                if (!e.explanation().contains(NO_SLOTS)) return Progress.HOPELESS;
            }
            int reserve = status.getState().getReservePercent();
            SpaceShortage shortage = SpaceShortage.blocking(placement, list, reserve);
            if (freesSlots(shortage, status)) return Progress.WAITING;
            SpaceShortage.Pool own = SpaceShortage.fullVolumes(placement, list, reserve);
            evictFromDisks(shortage);
            evictFromOwn(own);
            Duration sinceEviction = Eviction.sinceEviction(status());
            if (sinceEviction.compareTo(Eviction.VACUUM_PERIOD) > 0) return Progress.HOPELESS;
            // Another filer may have evicted, so any recent eviction is worth the wait.
            isWaiting = sinceEviction.compareTo(MAX_WAIT) < 0;
            boolean hasVacuumed = Eviction.vacuum(masters, List.of(own)) || Eviction.vacuum(masters, shortage.pools());
            return isWaiting || hasVacuumed ? Progress.WAITING : Progress.HOPELESS;
        }

        /** Evicts one deleted bucket at a time, and returns whether its volumes are still being deleted. */
        private boolean freesSlots(SpaceShortage shortage, RecoveryStatus status)
                throws NamespaceException, IOException {
            if (!evictedBucket.isEmpty() && shortage.slotsByCollection().containsKey(evictedBucket)) return true;
            for (HeldUsage usage : status.getHeldList()) {
                if (!Eviction.evictIfDeleted(recovery, shortage, usage.getBucket())) continue;
                evictedBucket = usage.getBucket();
                return true;
            }
            return false;
        }

        private void evictFromDisks(SpaceShortage shortage) throws NamespaceException, IOException {
            if (hasEvictedDisks || shortage.pools().isEmpty()) return;
            diskLock.lock();
            try {
                hasEvictedDisks = Eviction.sinceEviction(status()).compareTo(Eviction.SETTLE_TIME) > 0;
                if (hasEvictedDisks) Eviction.evictBytes(recovery, shortage);
            } finally {
                diskLock.unlock();
            }
        }

        /** The volume list shows evicted data as garbage late, so until a vacuum only growth is evicted again. */
        private void evictFromOwn(SpaceShortage.Pool own) throws NamespaceException, IOException {
            long size = own.volumes().stream()
                    .mapToLong(VolumeInformationMessage::getSize)
                    .sum();
            if (size < evictedAtSize) evictedAtSize = 0;
            long bytes = Math.min(own.bytes(), size - evictedAtSize);
            if (bytes <= 0) return;
            recovery.evict(own.ids(), bytes);
            evictedAtSize = size;
        }

        private RecoveryStatus status() throws IOException {
            return recovery.status(RecoveryStatusRequest.getDefaultInstance());
        }
    }
}
