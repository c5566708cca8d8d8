package dev.kelpfs.master.growth;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.consensus.state.NotCommittedException;
import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.ids.VolumeIds;
import dev.kelpfs.master.placement.CandidateNode;
import dev.kelpfs.master.placement.PlacementResult;
import dev.kelpfs.master.topology.LayoutKey;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.volumeserver.VolumeServerCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates new volumes. Different layouts grow in parallel, each on a separate thread, and identical requests are
 * coalesced into one operation. Thread-safe.
 */
public final class VolumeGrower {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeGrower.class);
    private static final int MAX_GROWTHS = 64;
    /** Maximum number of volumes created concurrently across all growths. */
    private static final int MAX_CONCURRENT_CREATIONS = 64;
    /** Maximum number of rounds when retrying on other servers after failures. */
    private static final int MAX_ROUNDS = 4;

    private static final String COLLECTION_DELETED = "the collection was deleted concurrently";
    private static final Duration RETRY_BACKOFF = Duration.ofSeconds(10);
    private static final int MAX_FAILURES = 10_000;
    private static final int FREE_SLOT_DIVISOR = 3;

    private final GrowthSettings settings;
    private final LiveTopology topology;
    private final VolumeIds ids;
    private final ReplicatedVolumeCreation volumeCreation;
    private final ServerBackoff backoff;
    private final ReachableServers reachableServers;
    private final ExpectedServers expectedServers;
    private final Ticker ticker;
    private final ExecutorService threads;
    private final Semaphore creationPermits = new Semaphore(MAX_CONCURRENT_CREATIONS);

    /** Maps each layout to the time of its last failed growth operation. */
    private final Map<LayoutKey, Long> lastFailures = new ConcurrentHashMap<>();

    /** Growth operations in progress. */
    @GuardedBy("running")
    private final List<Growth> running = new ArrayList<>();

    /** Collections that are being deleted, with one entry per deletion. */
    @GuardedBy("running")
    private final List<String> beingDeleted = new ArrayList<>();

    /**
     * Creates a grower.
     *
     * @param facts supplies the current information about missing servers
     * @param random must be thread-safe
     * @param threads must tolerate many blocked tasks
     */
    public VolumeGrower(
            GrowthSettings settings,
            LiveTopology topology,
            VolumeIds ids,
            ReplicatedVolumeCreation volumeCreation,
            Supplier<GrowthReadiness.Facts> facts,
            Ticker ticker,
            RandomGenerator random,
            ExecutorService threads) {
        this.settings = settings;
        this.topology = topology;
        this.ids = ids;
        this.volumeCreation = volumeCreation;
        this.backoff = volumeCreation.backoff();
        this.expectedServers = new ExpectedServers(facts, topology, ticker);
        this.ticker = ticker;
        this.reachableServers = new ReachableServers(topology, volumeCreation, random, threads);
        this.threads = threads;
    }

    /** Returns whether volumes are only created on explicit request. */
    public boolean isDisabled() {
        return settings.disabled();
    }

    /**
     * Returns how long to keep waiting for missing servers before creating volumes, or zero if there is no need to
     * wait.
     */
    Duration untilReady() {
        return expectedServers.untilReady();
    }

    /** Returns whether volumes are currently being created for the layout. */
    boolean isGrowing(LayoutKey key) {
        synchronized (running) {
            return running.stream().anyMatch(growth -> growth.request().key().equals(key));
        }
    }

    /**
     * Finds a running growth operation for the same layout, preferring one that also has the same placement
     * constraints.
     */
    public Optional<Growth> findRunning(GrowthRequest request) {
        synchronized (running) {
            return running.stream()
                    .filter(growth -> growth.request().key().equals(request.key()) && !growth.isWaitingForServers())
                    .max(Comparator.comparing(
                            growth -> growth.request().constraints().equals(request.constraints())));
        }
    }

    /**
     * Starts a growth operation, or joins a running one with an identical request. Explicit requests are never
     * coalesced.
     */
    public Growth grow(GrowthRequest request) {
        Growth growth = new Growth(request, ticker);
        synchronized (running) {
            Optional<Growth> same = running.stream()
                    .filter(other -> other.request().equals(request))
                    .findAny();
            if (same.isPresent() && !request.evenIfWritable()) return same.get();
            if (running.size() >= MAX_GROWTHS) {
                return Growth.finished(
                        request,
                        new Growth.Result.Failed(MAX_GROWTHS + " layouts are already growing; try again shortly"),
                        ticker);
            }
            running.add(growth);
        }
        try {
            threads.execute(() -> run(growth));
        } catch (RejectedExecutionException e) {
            end(growth, new Growth.Result.Failed("this master is no longer the leader"));
        }
        return growth;
    }

    /** Starts a background growth operation, unless the layout no longer exists or its collection is being deleted. */
    Growth growProactively(GrowthRequest request) {
        synchronized (running) {
            boolean isNeeded = topology.hasVolumes(request.key())
                    && !beingDeleted.contains(request.key().collection().text());
            return isNeeded
                    ? grow(request)
                    : Growth.finished(request, new Growth.Result.Failed(COLLECTION_DELETED), ticker);
        }
    }

    /**
     * Cancels all growth operations for a collection and waits for in-flight volume creations to finish. The caller
     * then deletes the collection and calls {@link #deletionEnded}. Until then, proactive growth is suppressed, but new
     * client requests still create volumes.
     *
     * @return false if a volume is still being created after the given number of seconds
     */
    public boolean cancelGrowth(String collection, long seconds) throws InterruptedException {
        List<Growth> cancelled;
        synchronized (running) {
            beingDeleted.add(collection);
            cancelled = running.stream()
                    .filter(growth -> growth.request().key().collection().text().equals(collection))
                    .toList();
        }
        cancelled.forEach(Growth::cancel);
        topology.changeSignal().advance();
        // The operations finish in parallel, so the total wait is that of the slowest.
        for (Growth growth : cancelled) {
            if (growth.await(seconds) instanceof Growth.Result.Running) return false;
        }
        return true;
    }

    /** Re-enables proactive growth after {@link #cancelGrowth}, whether or not the deletion succeeded. */
    public void deletionEnded(String collection) {
        synchronized (running) {
            beingDeleted.remove(collection);
        }
    }

    /**
     * Triggers volume growth if all of the layout's writable volumes are crowded (nearly full). Call this after
     * assigning from a crowded volume.
     */
    public void growIfCrowded(GrowthRequest request) {
        if (settings.disabled() || hasSpace(request) || failedRecently(request.key())) return;
        grow(request);
    }

    /** Adds one volume to a layout whose volumes are all suspect, unless growth is disabled or has just failed. */
    public Optional<Growth> growOneMore(GrowthRequest request) {
        if (settings.disabled() || failedRecently(request.key())) return Optional.empty();
        return Optional.of(growProactively(
                new GrowthRequest(request.key(), request.constraints(), 1, request.preallocateBytes(), 0, false)));
    }

    /**
     * Grows a layout that started with a single volume to its configured volume count, if there are slots to spare.
     * Call this after assigning from a volume that is in use.
     */
    public void growIfSmall(GrowthRequest request) {
        LayoutKey key = request.key();
        int missing = settings.volumesFor(key.replication().replicaCount())
                - topology.writable(key).size();
        if (missing <= 0 || settings.disabled() || !startsWithSingleVolume(key) || failedRecently(key)) return;
        synchronized (running) {
            if (isGrowing(key) || beingDeleted.contains(key.collection().text())) return;
            int volumes = (int) Math.min(missing, freeSlotShare(key));
            if (volumes > 0)
                grow(new GrowthRequest(key, request.constraints(), volumes, request.preallocateBytes(), 0, true));
            else recordResult(key, new Growth.Result.NoSlots("too few free slots"));
        }
    }

    /**
     * Returns whether a layout starts with a single volume, so that many small collections do not use up all slots. The
     * default collection without a TTL is exempt, because it is often the only collection.
     */
    private static boolean startsWithSingleVolume(LayoutKey key) {
        return !key.collection().equals(CollectionName.DEFAULT) || !key.ttl().isNone();
    }

    /**
     * Returns whether growing the layout failed recently. An immediate retry would fail too, and the existing volumes
     * still have some space.
     */
    private boolean failedRecently(LayoutKey key) {
        Long since = lastFailures.get(key);
        return since != null && ticker.nanos() - since < RETRY_BACKOFF.toNanos();
    }

    /** Resets the backoff of a server that has just connected. */
    public void resetBackoff(String nodeId) {
        backoff.succeeded(nodeId);
    }

    /** Returns whether an uncrowded volume satisfies the constraints, so that no growth is needed. */
    private boolean hasSpace(GrowthRequest request) {
        return topology.writable(request.key()).hasSpace(request.constraints());
    }

    private void run(Growth growth) {
        GrowthRequest request = growth.request();
        Growth.Result result;
        try {
            topology.addLayout(request.key());
            expectedServers.awaitReady(request.key());
            boolean isNeeded = request.evenIfWritable() || !hasSpace(request);
            result = isNeeded ? create(growth) : new Growth.Result.Grown(0, 0, "");
        } catch (NotCommittedException e) {
            result = new Growth.Result.Failed("failed to reserve volume ids: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            result = new Growth.Result.Failed("this master is no longer the leader");
        } catch (RuntimeException e) {
            LOG.error("Growth of {} failed", request, e);
            result = new Growth.Result.Failed("internal error; see the master's log for details");
        }
        end(growth, result);
    }

    private void end(Growth growth, Growth.Result result) {
        GrowthRequest request = growth.request();
        synchronized (running) {
            running.remove(growth);
        }
        recordResult(request.key(), result);
        growth.end(result);
        topology.changeSignal().advance();
        switch (result) {
            case Growth.Result.Grown(int volumes, int replicas, String shortfall) -> {
                if (volumes > 0)
                    LOG.info(
                            "Created {} volumes ({} replicas in total) for {}{}",
                            volumes,
                            replicas,
                            request.key().describe(),
                            shortfall.isEmpty() ? "" : "; could not create more: " + shortfall);
            }
            case Growth.Result.Failed(var reason) ->
                LOG.warn("Created no volumes for {}: {}", request.key().describe(), reason);
            case Growth.Result.Impossible(var reason) ->
                LOG.info("Created no volumes for {}: {}", request.key().describe(), reason);
            case Growth.Result.NoSlots(var reason) ->
                LOG.info("Created no volumes for {}: {}", request.key().describe(), reason);
            case Growth.Result.Running() ->
                throw new IllegalArgumentException("a finished growth operation cannot have the result Running");
        }
    }

    private void recordResult(LayoutKey key, Growth.Result result) {
        if (result instanceof Growth.Result.Grown) {
            lastFailures.remove(key);
        } else {
            if (lastFailures.size() >= MAX_FAILURES) lastFailures.clear();
            lastFailures.put(key, ticker.nanos());
        }
    }

    private Growth.Result create(Growth growth) throws NotCommittedException, InterruptedException {
        GrowthRequest request = growth.request();
        if (request.volumes() == 0 && startsWithSingleVolume(request.key()) && !topology.hasVolumes(request.key()))
            return create(growth, 1);
        int maxVolumes = request.volumes() > 0
                ? request.volumes()
                : settings.volumesFor(request.key().replication().replicaCount());
        // While the cluster is starting, create one volume now and the rest later, so that the first server to connect
        // does not get them all.
        boolean inTwoSteps = maxVolumes > 1
                && !request.evenIfWritable()
                && expectedServers.hasRecentConnections()
                && mayWaitForServers();
        if (!inTwoSteps) return create(growth, count(request));
        Growth.Result first = create(growth, 1);
        if (!(first instanceof Growth.Result.Grown(int volumes, int replicas, var _))) return first;
        growth.setWaitingForServers(true);
        topology.changeSignal().advance();
        try {
            expectedServers.await(() ->
                    growth.isCancelled() || (!topology.isWaitingForRegistry(request.key()) && !hasSpace(request)));
        } finally {
            growth.setWaitingForServers(false);
        }
        int rest = count(request) - 1;
        if (rest == 0) return first;
        return create(growth, rest) instanceof Growth.Result.Grown(int more, int moreReplicas, var shortfall)
                ? new Growth.Result.Grown(volumes + more, replicas + moreReplicas, shortfall)
                : first;
    }

    /**
     * Returns the requested number of volumes. The default is the configured number, capped at a third of the free
     * slots so that a small cluster does not give all of them to the first collection.
     */
    private int count(GrowthRequest request) {
        if (request.volumes() > 0) return request.volumes();
        LayoutKey key = request.key();
        return Math.clamp(
                freeSlotShare(key), 1, settings.volumesFor(key.replication().replicaCount()));
    }

    private long freeSlotShare(LayoutKey key) {
        long free = topology.candidates(key.diskType()).stream()
                .mapToLong(CandidateNode::availableSlots)
                .filter(slots -> slots > 0)
                .sum();
        return free / key.replication().replicaCount() / FREE_SLOT_DIVISOR;
    }

    /**
     * Returns whether one more growth operation may wait for servers. At most half may do so, to leave capacity for
     * other requests.
     */
    private boolean mayWaitForServers() {
        synchronized (running) {
            return running.stream().filter(Growth::isWaitingForServers).count() < MAX_GROWTHS / 2;
        }
    }

    private Growth.Result create(Growth growth, int count) throws NotCommittedException, InterruptedException {
        GrowthRequest request = growth.request();
        int replicaCount = request.key().replication().replicaCount();
        int created = 0;
        String shortfall = "";
        for (int round = 0; round < MAX_ROUNDS && created < count && !growth.isCancelled(); round++) {
            ReachableServers.Placement placement = reachableServers.reserve(request, count - created);
            if (placement.placements().isEmpty()) {
                // The previous round's failure is more informative than "no other servers are left".
                if (created == 0 && shortfall.isEmpty()) return result(placement);
                break;
            }
            Round outcome = createAll(growth, placement.placements());
            created += outcome.created;
            shortfall = !outcome.failure.isEmpty() ? outcome.failure : placement.reason();
            if (outcome.failure.isEmpty()) break;
        }
        if (created == 0) return new Growth.Result.Failed(shortfall.isEmpty() ? COLLECTION_DELETED : shortfall);
        return new Growth.Result.Grown(created, created * replicaCount, created < count ? shortfall : "");
    }

    /**
     * The result of one round.
     *
     * @param failure the reason that some volumes were not created, or empty if all were
     */
    private record Round(int created, String failure) {}

    private Round createAll(Growth growth, List<List<CandidateNode>> placements)
            throws NotCommittedException, InterruptedException {
        GrowthRequest request = growth.request();
        int next = 0;
        List<Future<String>> creations = new ArrayList<>();
        try {
            List<VolumeId> reserved = ids.reserve(placements.size());
            while (next < placements.size()) {
                List<CandidateNode> servers = placements.get(next);
                VolumeId id = reserved.get(next);
                creations.add(threads.submit(() -> createOne(id, servers, growth)));
                next++;
            }
        } finally {
            for (List<CandidateNode> servers : placements.subList(next, placements.size()))
                topology.release(request.key().diskType(), servers);
        }
        int created = 0;
        String failure = "";
        for (Future<String> one : creations) {
            String reason = VolumeServerCalls.failureOf(one);
            if (reason.isEmpty()) created++;
            else failure = reason;
        }
        return new Round(created, failure);
    }

    /**
     * Creates one volume.
     *
     * @return the failure reason, or the empty string on success
     */
    private String createOne(VolumeId id, List<CandidateNode> servers, Growth growth) throws InterruptedException {
        try {
            creationPermits.acquire();
            try {
                if (growth.isCancelled()) return COLLECTION_DELETED;
                return volumeCreation.create(
                        id, servers.stream().map(CandidateNode::nodeId).toList(), growth.request());
            } finally {
                creationPermits.release();
            }
        } finally {
            topology.release(growth.request().key().diskType(), servers);
        }
    }

    private static Growth.Result result(ReachableServers.Placement placement) {
        return switch (placement.end()) {
            case PlacementResult.Impossible(var reason) -> new Growth.Result.Impossible(reason);
            case PlacementResult.NoSlots(var reason) -> new Growth.Result.NoSlots(reason);
            // The servers may recover at any moment, so this failure is retryable.
            case PlacementResult.Unavailable(var reason) -> new Growth.Result.Failed(reason);
            case PlacementResult.Chosen _ ->
                throw new IllegalArgumentException("the placement succeeded but contains no servers");
        };
    }
}
