package dev.kelpfs.master.repair;

import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.lock.AdminLocks;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ShardUsage;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.ec.EcContext;
import dev.kelpfs.repair.ec.EncodingPolicy;
import dev.kelpfs.repair.ec.ReportedUsage;
import dev.kelpfs.repair.ec.ShardBalance;
import dev.kelpfs.repair.ec.ShardBalancing;
import dev.kelpfs.repair.ec.ShardRebuild;
import dev.kelpfs.repair.ec.SpaceUsage;
import dev.kelpfs.repair.ec.VolumeDecoding;
import dev.kelpfs.repair.ec.VolumeEncoding;
import dev.kelpfs.repair.ec.VolumeRecoding;
import dev.kelpfs.repair.step.Cancellation;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.AutoEncoding;
import dev.kelpfs.wire.kelp.RepairState;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs erasure-coded volumes while this master is the leader. Lost shards are rebuilt once their server has been
 * down for a grace period. Duplicate shards, and replicas left over from encoding, are deleted. Also runs the conversions
 * that {@link ConversionPlanner} plans. Thread-safe.
 */
public final class ShardRepair implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ShardRepair.class);
    private static final Duration SCAN_INTERVAL = Duration.ofSeconds(5);
    private static final Duration MIN_SCAN_INTERVAL = Duration.ofMillis(200);

    /** Maximum interval between scans for volumes to convert. */
    private static final Duration MAX_ENCODING_INTERVAL = Duration.ofMinutes(1);

    private static final Duration FAILURE_BACKOFF = Duration.ofMinutes(10);
    /** Number of tasks to run before releasing the admin lock, so that administrators can acquire it. */
    private static final int BATCH_SIZE = 4;

    /** No further task of a batch starts after this time. */
    private static final Duration MAX_BATCH_TIME = Duration.ofSeconds(30);

    /** Maximum wait before a volume is rewritten, in which further deletions or servers may arrive. */
    private static final Duration MAX_RECODE_DELAY = Duration.ofMinutes(15);

    /** How long a request to vacuum without that wait applies. */
    private static final Duration EXPEDITE_PERIOD = Duration.ofMinutes(1);

    private static final int MAX_REOPENED = 1000;

    private final RepairSettings settings;
    private final EncodingSettings encoding;
    private final Optional<EncodingPolicy> policy;
    private final Cluster cluster;
    private final BooleanSupplier isLeader;
    private final AdminLocks locks;
    private final Ticker ticker;
    private final RpcChannels channels;
    private final RandomGenerator random;
    private final PeriodicTask task;
    private final RepairControl control;
    private final RepairList list;

    /**
     * Time at which each task was first seen; {@link #failedNanos} holds the time of its last failure. Both maps are
     * confined to the {@link #task} thread.
     */
    private final Map<ShardTask.Key, Long> sinceNanos = new HashMap<>();

    private final Map<ShardTask.Key, Long> failedNanos = new HashMap<>();
    private long encodingNanos;
    private volatile long expeditedNanos;

    /** True if the last scan left work that the next one should not wait for. Confined to the {@link #task} thread. */
    private boolean hasBacklog;

    /** Whether all shards were in order at the last check. Confined to the {@link #task} thread. */
    private boolean isComplete;

    /** The volumes that clients are waiting to overwrite files in. */
    private final Set<VolumeId> reopened = ConcurrentHashMap.newKeySet();

    /** What the erasure-coded volumes held at the last scan. */
    private volatile Map<VolumeId, ShardUsage> usage = Map.of();

    /**
     * A view of the cluster state.
     *
     * @param pauseReason why repair is paused because of a suspected network failure; empty if not paused
     * @param garbageThreshold supplies the fraction of garbage from which a volume is vacuumed; empty while vacuum is disabled
     * @param sizeLimitBytes the volume size limit
     */
    public record Cluster(
            ErasureCodedCluster volumes,
            Supplier<Optional<String>> pauseReason,
            Supplier<Optional<Double>> garbageThreshold,
            long sizeLimitBytes,
            InstantSource clock) {}

    public ShardRepair(
            RepairSettings settings,
            EncodingSettings encoding,
            Cluster cluster,
            RepairControl control,
            BooleanSupplier isLeader,
            AdminLocks locks,
            Ticker ticker,
            RpcChannels channels,
            RandomGenerator random) {
        this.control = control;
        this.list = control.shards;
        this.settings = settings;
        this.encoding = encoding;
        this.policy = encoding.policy();
        this.cluster = cluster;
        this.isLeader = isLeader;
        this.locks = locks;
        this.ticker = ticker;
        this.channels = channels;
        this.random = random;
        this.encodingNanos = ticker.nanos();
        this.expeditedNanos = encodingNanos - EXPEDITE_PERIOD.toNanos();
        this.task = new PeriodicTask(
                "erasure-coded volume scan",
                Thread.ofVirtual().name("kelp-master-shards").factory(),
                ticker,
                min(SCAN_INTERVAL, encoding.quietFor().plus(MIN_SCAN_INTERVAL)),
                this::scanIfDue);
    }

    public void start() {
        if (settings.isEnabled() || policy.isPresent()) task.start();
    }

    /** Returns the cluster's space and fault tolerance; slow in a large cluster. The garbage in shards is as of the last scan. */
    public SpaceUsage space() {
        return SpaceUsage.of(cluster.volumes.all().withUsage(usage));
    }

    /** Returns why idle volumes are not encoded automatically, or empty if they are. */
    public Optional<String> autoEncodingObstacle() {
        if (!encoding.allowsAuto()) return Optional.of("the masters run with -autoEncode=false");
        if (!settings.isEnabled())
            return Optional.of("the masters run with -repairAfter=0, so lost shards would not be rebuilt");
        if (control.overrides().message().getAutoEncoding() == AutoEncoding.AUTO_ENCODING_OFF)
            return Optional.of("it is not enabled for this cluster");
        return cluster.volumes.foreignServer().map(server -> "volume server " + server + " runs SeaweedFS");
    }

    /**
     * Requests that a volume be decoded so that a client can overwrite a file. Never blocks.
     *
     * @return whether the volume has only regular replicas and is not being converted
     * @throws IOException if the volume will not be decoded
     */
    public boolean reopen(VolumeId volume) throws IOException {
        if (!cluster.volumes.hasShards(volume) && !list.isRunning(volume)) return true;
        Optional<String> obstacle = autoEncodingObstacle();
        if (obstacle.isPresent()) throw new IOException("automatic erasure coding is off: " + obstacle.get());
        ShardUsage known = usage.get(volume);
        if (known != null && known.replication().replicaCount() == 1)
            throw new IOException("volume " + volume + " was not encoded automatically");
        if (reopened.size() < MAX_REOPENED) reopened.add(volume);
        return false;
    }

    /** Requests that volumes with enough garbage be rewritten without delay for a while. Never blocks. */
    public void expediteVacuum() {
        expeditedNanos = ticker.nanos();
    }

    private boolean isExpedited() {
        return ticker.since(expeditedNanos).compareTo(EXPEDITE_PERIOD) < 0;
    }

    private void scanIfDue() throws InterruptedException {
        if (!isLeader.getAsBoolean()) return;
        Duration interval = min(encoding.quietFor(), MAX_ENCODING_INTERVAL);
        boolean isFull = hasBacklog
                || isExpedited()
                || !reopened.isEmpty()
                || ticker.since(encodingNanos).compareTo(interval) >= 0;
        boolean wasComplete = isComplete;
        isComplete = cluster.volumes.isComplete();
        if (!isFull && isComplete && wasComplete) return;
        if (isFull) encodingNanos = ticker.nanos();
        scan(isFull);
    }

    private static Duration min(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    /**
     * Plans all tasks.
     *
     * @param isFull whether to query the shard holders even if the volumes are the same
     */
    private ShardTask.Plan plan(boolean isFull) {
        boolean isAuto = autoEncodingObstacle().isEmpty();
        Instant now = cluster.clock.instant();
        ClusterView view = policy.isPresent()
                ? cluster.volumes.all()
                : isAuto
                        ? cluster.volumes.encodable(encoding.minAutoBytes(), now.minus(encoding.quietFor()))
                        : cluster.volumes.erasureCoded(Optional.empty());
        if (isFull || !usage.keySet().equals(view.ecVolumes().keySet())) {
            usage = new ReportedUsage(channels).of(view);
            cluster.volumes.recordUsage(usage);
        }
        reopened.retainAll(view.ecVolumes().keySet());
        return ConversionPlanner.plan(
                ShardTask.plan(view, policy, cluster.sizeLimitBytes, now.getEpochSecond()),
                view.withUsage(usage),
                new ConversionPlanner.Facts(
                        encoding,
                        isAuto,
                        !cluster.volumes.awaitsServers(now.minus(settings.after()))
                                && cluster.volumes.foreignServer().isEmpty(),
                        cluster.garbageThreshold.get().orElse(Double.POSITIVE_INFINITY),
                        Set.copyOf(reopened),
                        Set.copyOf(failedNanos.keySet()),
                        cluster.volumes::hasAbsentHolders,
                        now.getEpochSecond()));
    }

    private void scan(boolean isFull) throws InterruptedException {
        hasBacklog = false;
        // Keep the failures of tasks that are no longer planned: a failed conversion comes back once it is rolled back.
        failedNanos.values().removeIf(failed -> ticker.since(failed).compareTo(FAILURE_BACKOFF) >= 0);
        ShardTask.Plan plan = plan(isFull);

        List<ShardTask> tasks = plan.tasks().stream()
                .filter(task -> settings.isEnabled() || task.kind() == ShardTask.Kind.ENCODE)
                .toList();
        sinceNanos.keySet().retainAll(tasks.stream().map(ShardTask::key).collect(Collectors.toSet()));

        List<ShardTask> due = new ArrayList<>();
        for (ShardTask task : tasks) {
            long since = sinceNanos.computeIfAbsent(task.key(), _ -> ticker.nanos());
            if (!failedNanos.containsKey(task.key()) && ticker.since(since).compareTo(gracePeriod(task)) >= 0)
                due.add(task);
        }
        RepairOrder<ShardTask> order = control.applyOverrides(
                list,
                new RepairOrder<>(
                        due, tasks.stream().filter(task -> !due.contains(task)).toList()),
                ShardTask::volume);
        List<PlannedRepair> planned = order.planned(PlannedRepair::of);
        String paused = tasks.isEmpty()
                ? ""
                : control.overrides().pauseReason().or(cluster.pauseReason).orElse("");
        if (order.due().isEmpty() || !paused.isEmpty()) {
            // A client that is still waiting repeats its request.
            reopened.clear();
            list.plan(paused, planned, plan.stuck());
            return;
        }
        // Take the admin lock, so that replicas are not deleted while an administrator is encoding the volume.
        switch (RepairLock.tryAcquire(locks, ticker)) {
            case RepairLock.Attempt.Denied(var holder) ->
                list.plan("admin lock is held by " + holder, planned, plan.stuck());
            case RepairLock.Attempt.Acquired(var lock) -> {
                list.plan("", planned, plan.stuck());
                run(lock, order.due());
            }
        }
    }

    private void run(RepairLock held, List<ShardTask> due) throws InterruptedException {
        long startNanos = ticker.nanos();
        hasBacklog = true;
        try (RepairLock lock = held) {
            for (ShardTask task : due.subList(0, Math.min(BATCH_SIZE, due.size()))) {
                if (!lock.isHeld() || !isLeader.getAsBoolean()) return;
                if (ticker.since(startNanos).compareTo(MAX_BATCH_TIME) > 0) return;
                if (!control.mayStart(list, task.volume())) continue;
                LOG.info("Starting erasure coding task: {}", task.reason());
                Cancellation cancellation = new Cancellation();
                list.begin(PlannedRepair.of(task), Optional.of(cancellation));
                try {
                    run(
                            task,
                            new EcContext(
                                    channels,
                                    random,
                                    () -> cluster.volumes.erasureCoded(Optional.of(task.volume())),
                                    () -> lock.isHeld() && isLeader.getAsBoolean(),
                                    ticker,
                                    LOG::info,
                                    control.overrides().bytesPerSecond(settings.bytesPerSecond()),
                                    cancellation));
                    list.end(task.volume(), true, task.reason() + ": done");
                } catch (StepFailedException e) {
                    RepairState state = list.end(task.volume(), false, task.reason() + ": " + e.getMessage());
                    if (state == RepairState.REPAIR_CANCELLED) continue;
                    failedNanos.put(task.key(), ticker.nanos());
                    LOG.warn("Erasure coding task failed: {}: {}", task.reason(), e.getMessage());
                }
            }
        }
    }

    private Duration gracePeriod(ShardTask task) {
        return switch (task.kind()) {
            // The conversion that the rebuild stands in for has already waited.
            case REBUILD ->
                failedNanos.containsKey(new ShardTask.Key(ShardTask.Kind.PROTECT, task.volume()))
                        ? Duration.ZERO
                        : settings.after();
            case PROTECT -> settings.after();
            // The missing shards may return with their server.
            case RESTORE_PLAIN -> cluster.volumes.hasAbsentHolders(task.volume()) ? settings.after() : Duration.ZERO;
            case REMOVE_SURPLUS, MERGE_DELETIONS -> settings.settling();
            case RECODE -> isExpedited() ? Duration.ZERO : min(encoding.quietFor(), MAX_RECODE_DELAY);
            case REMOVE_PLAIN, ENCODE, REOPEN -> Duration.ZERO;
        };
    }

    private void run(ShardTask task, EcContext context) throws StepFailedException, InterruptedException {
        ClusterView now = context.master().cluster();
        VolumeShards volume = now.ecVolumes().get(task.volume());
        boolean hasReplicas = now.plain().containsKey(task.volume());
        VolumeDecoding decoding = new VolumeDecoding(context);
        // The plan can only guess from timestamps which form is newer.
        boolean isStale = volume != null && hasReplicas && decoding.isSuperseded(now, volume);
        switch (isStale ? ShardTask.Kind.RESTORE_PLAIN : task.kind()) {
            // If a volume already has all its shards, encoding only verifies them and deletes the replicas.
            case REMOVE_PLAIN -> {
                if (hasReplicas && volume != null && volume.missing() == 0)
                    new VolumeEncoding(context, task.volume(), volume.ratio()).run();
            }
            case ENCODE -> {
                if (hasReplicas && volume == null)
                    new VolumeEncoding(context, task.volume(), task.ratio().orElseThrow()).run();
            }
            case RESTORE_PLAIN -> {
                if (hasReplicas && volume != null) decoding.restoreReplicas(now, volume);
            }
            case REOPEN, PROTECT, RECODE -> {
                if (volume != null)
                    new VolumeRecoding(context)
                            .run(task.volume(), task.ratio(), cluster.volumes.hasAbsentHolders(task.volume()));
            }
            case MERGE_DELETIONS -> {
                if (volume != null) new VolumeRecoding(context).mergeDeletions(volume);
            }
            case REBUILD -> {
                if (volume != null) new ShardRebuild(context).rebuild(now, volume);
            }
            case REMOVE_SURPLUS -> {
                for (ShardBalance.Steps steps :
                        ShardBalance.planUnattended(now, found -> found.id().equals(task.volume()))) {
                    new ShardBalancing(context).apply(steps);
                }
            }
        }
    }

    /** Stops repairing and cancels in-flight calls. */
    @Override
    public void close() {
        task.stop();
    }
}
