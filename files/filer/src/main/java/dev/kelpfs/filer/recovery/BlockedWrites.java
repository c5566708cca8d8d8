package dev.kelpfs.filer.recovery;

import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.client.SpaceReclaimer;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.recovery.Recovery;
import dev.kelpfs.wire.kelp.HeldUsage;
import dev.kelpfs.wire.kelp.MastersGrpc;
import dev.kelpfs.wire.kelp.PruneCollectionRequest;
import dev.kelpfs.wire.kelp.RecoveryStatus;
import dev.kelpfs.wire.kelp.RecoveryStatusRequest;
import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.master.VolumeListResponse;
import io.grpc.Context;
import io.grpc.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evicts held data for writes that found no space because they outran the periodic {@link Eviction}, and makes them wait
 * for it. Runs on any filer. The writes with the same placement share one attempt. Thread-safe.
 *
 * <p>Source: docs/design/undelete.md, Eviction.
 */
public final class BlockedWrites implements SpaceReclaimer, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BlockedWrites.class);

    /** How long a write waits while space is being freed. A vacuum of a large volume takes minutes. */
    private static final Duration MAX_WAIT = Eviction.VACUUM_PERIOD;

    /** How long evicted data may take to show as garbage, or an empty volume to disappear. */
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(25);

    /** A gRPC caller gets its response this long before its deadline, and may then ask again. */
    private static final Duration DEADLINE_MARGIN = Duration.ofSeconds(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** How often a waiting write tries again, since space may also appear while an attempt waits for a vacuum. */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    /** How long a new volume is left to the write that it was created for. */
    private static final Duration UNUSED_GRACE = Duration.ofSeconds(5);

    /** How long an empty volume may stay listed after its deletion was requested, before it counts as refused. */
    private static final Duration PRUNE_TIMEOUT = Duration.ofSeconds(10);

    /** How long freed space may take to reach the master: a volume server's disk check and its heartbeat. */
    private static final Duration REPORT_DELAY = Duration.ofSeconds(10);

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

    /** The running attempts by placement. */
    private final Map<AssignRequest, Attempt> attempts = new ConcurrentHashMap<>();

    /** Lets one attempt evict for a low disk, which all placements share. */
    private final ReentrantLock diskLock = new ReentrantLock();

    /** When a caller last stopped waiting because of its deadline. */
    private volatile long deferredNanos;

    private volatile boolean isClosed;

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
        this.deferredNanos = ticker.nanos() - RETRY_INTERVAL.toNanos();
    }

    @Override
    public boolean reclaim(AssignRequest request, KelpException failure, Duration elapsed) throws InterruptedException {
        if (!failure.explanation().contains(NO_SLOTS)) return false;
        AssignRequest placement =
                request.toBuilder().setCount(1).clearExpectedDataSize().build();
        if (isClosed
                || elapsed.compareTo(MAX_WAIT) >= 0
                || Context.current().isCancelled()
                || (attempts.size() >= MAX_PLACEMENTS && !attempts.containsKey(placement))) return false;
        Attempt created = new Attempt(placement);
        Attempt attempt = attempts.computeIfAbsent(placement, _ -> created);
        attempt.waiters.incrementAndGet();
        try {
            if (attempt == created) start(attempt);
            return attempt.result.get(RETRY_INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            if (!isNearDeadline()) return true;
            deferredNanos = ticker.nanos();
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("attempts never complete exceptionally", e);
        } finally {
            attempt.waiters.decrementAndGet();
        }
    }

    private static boolean isNearDeadline() {
        Deadline deadline = Context.current().getDeadline();
        return deadline != null && deadline.timeRemaining(TimeUnit.NANOSECONDS) <= DEADLINE_MARGIN.toNanos();
    }

    /** Fails the waiting writes at their next try, since they may hold locks that the rest of a shutdown needs. */
    @Override
    public void close() {
        isClosed = true;
    }

    /** Returns whether the error of an assignment is one that an eviction may remove. */
    public static boolean isShortage(String error) {
        return error.contains(NO_SLOTS);
    }

    /** Returns whether the current gRPC call has just had to stop waiting for space that is being freed, and should ask again. */
    public boolean isReclaiming() {
        return isNearDeadline() && ticker.since(deferredNanos).compareTo(RETRY_INTERVAL) < 0;
    }

    private void start(Attempt attempt) {
        try {
            threads.execute(() -> {
                boolean retries = false;
                try {
                    retries = attempt.run();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                } finally {
                    attempts.remove(attempt.placement);
                    attempt.result.complete(retries);
                }
            });
        } catch (RejectedExecutionException e) {
            attempts.remove(attempt.placement);
            attempt.result.complete(false);
        }
    }

    private enum Progress {
        HAS_SPACE,
        WAITING,
        HOPELESS
    }

    /** Frees space for one placement. Confined to one thread, except for its result and the count of waiters. */
    private final class Attempt {
        private final AssignRequest placement;

        /** Whether the writes should try again. */
        private final CompletableFuture<Boolean> result = new CompletableFuture<>();

        private final AtomicInteger waiters = new AtomicInteger();

        /** The deleted bucket whose slots are awaited, or empty. */
        private String evictedBucket = "";

        /** The size of the collection's full volumes when data in them was last evicted, or 0. */
        private long evictedAtSize;

        /** Whether the last step found that space is on its way. */
        private boolean isWaiting;

        /** The volume whose slot is awaited. */
        private Optional<VolumeId> evictedVolume = Optional.empty();

        /** The volume that has been listed as unused since {@link #unusedNanos}. */
        private Optional<VolumeId> unusedVolume = Optional.empty();

        private long unusedNanos;

        /** When the deletion of each volume that is listed as empty was first requested. */
        private final Map<VolumeId, Long> prunedNanos = new HashMap<>();

        /** Each vacuumed volume as it was listed before, because a stale list shows its garbage again. */
        private final Set<List<Long>> vacuumed = new HashSet<>();

        /** The volumes whose vacuum failed, which are tried again after the others. */
        private final Set<Integer> failed = new HashSet<>();

        private long progressNanos = ticker.nanos();

        Attempt(AssignRequest placement) {
            this.placement = placement;
        }

        /** Returns whether the writes should try again. An attempt lasts as long as it makes progress. */
        boolean run() throws InterruptedException {
            long startNanos = ticker.nanos();
            long neededNanos = startNanos;
            while (ticker.since(progressNanos).compareTo(STALL_TIMEOUT) < 0
                    && ticker.since(startNanos).compareTo(MAX_WAIT) < 0) {
                // Once the writes have left, a step would evict needlessly, and its probe could take a freed slot.
                if (waiters.get() == 0) {
                    if (ticker.since(neededNanos).compareTo(RETRY_INTERVAL) >= 0) return true;
                    ticker.sleep(POLL_INTERVAL);
                    continue;
                }
                try {
                    Progress progress = step();
                    if (progress != Progress.WAITING) return progress == Progress.HAS_SPACE;
                    isWaiting = true;
                } catch (NamespaceException | IOException e) {
                    LOG.debug("failed to free space in collection \"{}\"", placement.getCollection(), e);
                    if (!isWaiting) return false;
                }
                neededNanos = ticker.nanos();
                ticker.sleep(POLL_INTERVAL);
            }
            return false;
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
            if (own.volumes().isEmpty() && freesVolume(list)) return Progress.WAITING;
            boolean lacksOnlySlot = own.volumes().isEmpty() && shortage.pools().isEmpty();
            if (lacksOnlySlot && !isIdle && freesUnusedVolume(list)) return Progress.WAITING;
            evictFromDisks(shortage);
            evictFromOwn(own);
            Duration sinceEviction = Eviction.sinceEviction(status());
            boolean hasEvicted = sinceEviction.compareTo(Eviction.VACUUM_PERIOD) <= 0;
            // Another filer may have evicted or vacuumed, so any recent eviction is worth the wait.
            isWaiting = sinceEviction.compareTo(STALL_TIMEOUT) < 0
                    || (hasEvicted && ticker.since(progressNanos).compareTo(REPORT_DELAY) < 0);
            return vacuum(shortage, own, hasEvicted)
                            || isWaiting
                            || (!own.volumes().isEmpty() && freesVolume(list))
                    ? Progress.WAITING
                    : Progress.HOPELESS;
        }

        /** Vacuums one volume, and returns whether that is worth waiting for. */
        private boolean vacuum(SpaceShortage shortage, SpaceShortage.Pool own, boolean hasEvicted) {
            Predicate<VolumeInformationMessage> isNew =
                    each -> !vacuumed.contains(state(each)) && !failed.contains(each.getId());
            Optional<VolumeInformationMessage> volume =
                    shortage.vacuumable(own).nextVacuum(isNew).or(() -> shortage.nextVacuum(isNew));
            if (volume.isPresent()) {
                try {
                    Eviction.vacuum(masters, volume.get());
                    vacuumed.add(state(volume.get()));
                    progressNanos = ticker.nanos();
                } catch (IOException e) {
                    LOG.debug("failed to vacuum volume {}", volume.get().getId(), e);
                    failed.add(volume.get().getId());
                }
                return true;
            }
            if (failed.isEmpty())
                return !vacuumed.isEmpty() && ticker.since(progressNanos).compareTo(REPORT_DELAY) < 0;
            // The server of a full disk may be running a vacuum itself, which leaves no space for a second one.
            failed.clear();
            if (hasEvicted) progressNanos = ticker.nanos();
            return hasEvicted;
        }

        private static List<Long> state(VolumeInformationMessage volume) {
            return List.of((long) volume.getId(), (long) volume.getCompactRevision(), volume.getDeletedByteCount());
        }

        /** Gives up one volume of another collection that has only held data, and returns whether it is being deleted. */
        private boolean freesVolume(VolumeListResponse list) throws NamespaceException, IOException {
            Map<VolumeId, Long> liveChunks = new HashMap<>();
            for (VolumeInformationMessage volume : SpaceShortage.slotHolders(placement, list)) {
                if (SpaceShortage.isUnused(volume)) continue;
                liveChunks.merge(
                        new VolumeId(volume.getId()), volume.getFileCount() - volume.getDeleteCount(), Math::max);
            }
            liveChunks.keySet().removeIf(this::isRefused);
            if (liveChunks.isEmpty()) return false;
            if (evictedVolume.filter(liveChunks::containsKey).isEmpty()) {
                evictedVolume = liveChunks.entrySet().stream()
                        .filter(each -> each.getValue() <= 0)
                        .map(Map.Entry::getKey)
                        .findAny();
                if (evictedVolume.isEmpty()) evictedVolume = recovery.evictVolume(liveChunks);
                if (evictedVolume.isEmpty()) return false;
                progressNanos = ticker.nanos();
            }
            VolumeId volume = evictedVolume.get();
            deleteIfEmpty(volume);
            if (liveChunks.getOrDefault(volume, 0L) <= 0) prunedNanos.putIfAbsent(volume, ticker.nanos());
            return true;
        }

        /**
         * Takes back a freed slot that went to a volume whose write never came, and returns whether there is such a
         * volume. Any assignment creates one, even a probe, a hedge or that of a client which then gives up.
         */
        private boolean freesUnusedVolume(VolumeListResponse list) throws IOException {
            List<VolumeId> unused = SpaceShortage.slotHolders(placement, list).stream()
                    .filter(SpaceShortage::isUnused)
                    .map(volume -> new VolumeId(volume.getId()))
                    .filter(volume -> !isRefused(volume))
                    .toList();
            if (unused.isEmpty()) return false;
            if (unusedVolume.filter(unused::contains).isEmpty()) {
                unusedVolume = Optional.of(Collections.max(unused));
                unusedNanos = ticker.nanos();
                progressNanos = unusedNanos;
            }
            if (ticker.since(unusedNanos).compareTo(UNUSED_GRACE) >= 0) {
                deleteIfEmpty(unusedVolume.orElseThrow());
                prunedNanos.putIfAbsent(unusedVolume.orElseThrow(), ticker.nanos());
            }
            return true;
        }

        /** Returns whether the master keeps a listed volume although it looks empty, as it does one with a defect. */
        private boolean isRefused(VolumeId volume) {
            Long nanos = prunedNanos.get(volume);
            return nanos != null && ticker.since(nanos).compareTo(PRUNE_TIMEOUT) >= 0;
        }

        /** The list may be stale, so the volume servers decide whether the volume is empty. */
        private void deleteIfEmpty(VolumeId volume) throws IOException {
            PruneCollectionRequest request = PruneCollectionRequest.newBuilder()
                    .setVolumeId(volume.bits())
                    .build();
            masters.callLeader(
                    "deletion of empty volume " + volume,
                    master -> MastersGrpc.newBlockingStub(master.getChannel())
                            .withDeadline(master.getCallOptions().getDeadline())
                            .pruneCollection(request));
        }

        /** Evicts one deleted bucket at a time, and returns whether its volumes are still being deleted. */
        private boolean freesSlots(SpaceShortage shortage, RecoveryStatus status)
                throws NamespaceException, IOException {
            if (!evictedBucket.isEmpty() && shortage.slotsByCollection().containsKey(evictedBucket)) return true;
            for (HeldUsage usage : status.getHeldList()) {
                if (!Eviction.evictIfDeleted(recovery, shortage, usage.getBucket())) continue;
                evictedBucket = usage.getBucket();
                progressNanos = ticker.nanos();
                return true;
            }
            return false;
        }

        private void evictFromDisks(SpaceShortage shortage) throws NamespaceException, IOException {
            if (shortage.pools().isEmpty()) return;
            diskLock.lock();
            try {
                boolean isSettled = Eviction.sinceEviction(status()).compareTo(Eviction.SETTLE_TIME) > 0;
                if (isSettled && Eviction.evictBytes(recovery, shortage)) progressNanos = ticker.nanos();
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
