package dev.kelpfs.master.repair;

import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.master.lock.AdminLocks;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.ec.EcContext;
import dev.kelpfs.repair.ec.EncodingPolicy;
import dev.kelpfs.repair.ec.ShardBalance;
import dev.kelpfs.repair.ec.ShardBalancing;
import dev.kelpfs.repair.ec.ShardRebuild;
import dev.kelpfs.repair.ec.VolumeEncoding;
import dev.kelpfs.repair.step.Cancellation;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.RepairState;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs erasure-coded volumes while this master is the leader. Lost shards are rebuilt once their server has been
 * down for a grace period. Duplicate shards, and replicas left over from encoding, are deleted. Also encodes volumes if
 * automatic encoding is enabled. Thread-safe.
 */
public final class ShardRepair implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ShardRepair.class);
    private static final Duration SCAN_INTERVAL = Duration.ofSeconds(5);
    /** Maximum interval between scans for volumes to encode. */
    private static final Duration MAX_ENCODING_INTERVAL = Duration.ofMinutes(1);

    private static final Duration FAILURE_BACKOFF = Duration.ofMinutes(10);
    /** Number of tasks to run before releasing the admin lock, so that administrators can acquire it. */
    private static final int BATCH_SIZE = 4;

    private final RepairSettings settings;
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

    /**
     * A view of the cluster state.
     *
     * @param isComplete whether each shard exists exactly once and no erasure-coded volume has replicas; must be fast
     * @param pauseReason why repair is paused because of a suspected network failure; empty if not paused
     * @param sizeLimitBytes the volume size limit
     */
    public record Cluster(
            BooleanSupplier isComplete,
            Supplier<ClusterView> view,
            Supplier<Optional<String>> pauseReason,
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
        this.policy = encoding.policy();
        this.cluster = cluster;
        this.isLeader = isLeader;
        this.locks = locks;
        this.ticker = ticker;
        this.channels = channels;
        this.random = random;
        this.encodingNanos = ticker.nanos();
        this.task = new PeriodicTask(
                "erasure-coded volume scan",
                Thread.ofVirtual().name("kelp-master-shards").factory(),
                ticker,
                SCAN_INTERVAL,
                this::scanIfDue);
    }

    public void start() {
        if (settings.isEnabled() || policy.isPresent()) task.start();
    }

    private void scanIfDue() throws InterruptedException {
        boolean encodingDue =
                policy.isPresent() && ticker.since(encodingNanos).compareTo(encodingInterval(policy.get())) >= 0;
        if (!isLeader.getAsBoolean() || (cluster.isComplete.getAsBoolean() && !encodingDue)) {
            if (policy.isEmpty()) list.plan("", List.of(), List.of());
            return;
        }
        if (encodingDue) encodingNanos = ticker.nanos();
        scan();
    }

    private static Duration encodingInterval(EncodingPolicy policy) {
        return policy.quietFor().compareTo(MAX_ENCODING_INTERVAL) < 0 ? policy.quietFor() : MAX_ENCODING_INTERVAL;
    }

    private void scan() throws InterruptedException {
        ShardTask.Plan plan = ShardTask.plan(
                cluster.view.get(),
                policy,
                cluster.sizeLimitBytes,
                cluster.clock.instant().getEpochSecond());
        List<ShardTask> tasks = plan.tasks().stream()
                .filter(task -> settings.isEnabled() || task.kind() == ShardTask.Kind.ENCODE)
                .toList();
        Set<ShardTask.Key> keys = tasks.stream().map(ShardTask::key).collect(Collectors.toSet());
        sinceNanos.keySet().retainAll(keys);
        failedNanos.keySet().retainAll(keys);
        List<ShardTask> due = new ArrayList<>();
        for (ShardTask task : tasks) {
            long since = sinceNanos.computeIfAbsent(task.key(), _ -> ticker.nanos());
            Long failed = failedNanos.get(task.key());
            boolean inBackoff = failed != null && ticker.since(failed).compareTo(FAILURE_BACKOFF) < 0;
            if (!inBackoff && ticker.since(since).compareTo(gracePeriod(task.kind())) >= 0) due.add(task);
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
        try (RepairLock lock = held) {
            for (ShardTask task : due.subList(0, Math.min(BATCH_SIZE, due.size()))) {
                if (!lock.isHeld() || !isLeader.getAsBoolean()) return;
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
                                    cluster.view::get,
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

    private Duration gracePeriod(ShardTask.Kind kind) {
        return switch (kind) {
            case REBUILD -> settings.after();
            case REMOVE_SURPLUS -> settings.settling();
            case REMOVE_PLAIN, ENCODE -> Duration.ZERO;
        };
    }

    private static void run(ShardTask task, EcContext context) throws StepFailedException, InterruptedException {
        ClusterView now = context.master().cluster();
        VolumeShards volume = now.ecVolumes().get(task.volume());
        switch (task.kind()) {
            // If a volume already has all its shards, encoding only verifies them and deletes the replicas.
            case REMOVE_PLAIN, ENCODE -> {
                if (now.plain().containsKey(task.volume()))
                    new VolumeEncoding(context, task.volume(), task.ratio()).run();
            }
            case REBUILD -> {
                if (volume != null) new ShardRebuild(context).rebuild(now, volume);
            }
            case REMOVE_SURPLUS -> {
                for (ShardBalance.Steps steps :
                        ShardBalance.plan(now, found -> found.id().equals(task.volume()))) {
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
