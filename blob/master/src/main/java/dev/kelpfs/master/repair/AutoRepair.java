package dev.kelpfs.master.repair;

import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.lock.AdminLocks;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.plan.RepairPlanner;
import dev.kelpfs.repair.plan.VolumeStep;
import dev.kelpfs.repair.step.Cancellation;
import dev.kelpfs.repair.step.PlanRunner;
import dev.kelpfs.repair.step.ReplicaReconciler;
import dev.kelpfs.repair.step.StepRunner;
import dev.kelpfs.repair.step.VolumeDigests;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.RepairState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs volume replication while this master is the leader. Missing replicas are restored once their server has been
 * down for a grace period, surplus replicas are removed after being compared with the rest, and diverged replicas are
 * reconciled. Thread-safe.
 */
public final class AutoRepair implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AutoRepair.class);
    private static final Duration SCAN_INTERVAL = Duration.ofSeconds(5);
    /** Maximum number of repair steps per worker in each scan. */
    private static final int BATCH_SIZE = 4;

    private final RepairSettings settings;
    private final Cluster cluster;
    private final BooleanSupplier isLeader;
    private final AdminLocks locks;
    private final PlanRunner runner;
    private final Ticker ticker;
    private final RepairSchedule schedule;
    private final ReplicaComparison comparison;
    private final RepairControl control;
    private final RepairList list;
    private final PeriodicTask task;

    /**
     * A view of the cluster state.
     *
     * @param isComplete whether all volumes are fully replicated; must be fast
     * @param repairable the connected servers and the volumes that may need repair
     * @param all the connected servers and all volumes; slow in a large cluster
     * @param isAwaited whether a disconnected server holds a replica of the volume
     * @param placementDoubt why the volume's desired replica count is uncertain; empty if the count is known
     * @param pauseReason why repair is paused because of a suspected network failure; empty if not paused
     */
    public record Cluster(
            BooleanSupplier isComplete,
            Supplier<ClusterView> repairable,
            Supplier<ClusterView> all,
            Predicate<VolumeId> isAwaited,
            Function<VolumeId, String> placementDoubt,
            Supplier<Optional<String>> pauseReason) {}

    /**
     * Creates the repair task.
     *
     * @param random must be thread-safe
     */
    public AutoRepair(
            RepairSettings settings,
            Cluster cluster,
            RepairControl control,
            BooleanSupplier isLeader,
            AdminLocks locks,
            RpcChannels channels,
            RandomGenerator random,
            Ticker ticker) {
        this.control = control;
        this.list = control.replicas;
        this.settings = settings;
        this.cluster = cluster;
        this.isLeader = isLeader;
        this.locks = locks;
        this.runner = new PlanRunner(
                new StepRunner(
                        channels, random, ticker, () -> control.overrides().bytesPerSecond(settings.bytesPerSecond())),
                new PlanRunner.Limits(settings.parallel(), 1));
        this.ticker = ticker;
        this.schedule = new RepairSchedule(settings);
        this.comparison = new ReplicaComparison(
                new VolumeDigests(channels, random), new ReplicaReconciler(channels, random), ticker, settings);
        this.task = new PeriodicTask(
                "replica repair scan",
                Thread.ofVirtual().name("kelp-master-repair").factory(),
                ticker,
                SCAN_INTERVAL,
                this::scan);
    }

    public void start() {
        if (settings.isEnabled()) task.start();
    }

    private void scan() throws InterruptedException {
        if (isLeader.getAsBoolean()) checkVolumes();
        else schedule.reset();
    }

    private void checkVolumes() throws InterruptedException {
        if (cluster.isComplete.getAsBoolean()) {
            schedule.reset();
            if (comparison.isDue()) compareReplicas();
            else list.plan("", List.of(), comparison.stuck());
            return;
        }
        ClusterView now = cluster.repairable.get();
        List<VolumeStep> plan = RepairPlanner.plan(now, _ -> true).stream()
                .map(step -> blockUncertainTrim(withAnotherTarget(now, step)))
                .toList();
        RepairSchedule.Decision decision = schedule.decide(plan, cluster.isAwaited, ticker.nanos());
        RepairOrder<VolumeStep> order = control.applyOverrides(
                list,
                new RepairOrder<>(decision.due(), decision.later()),
                step -> step.volume().id());
        List<PlannedRepair> planned = order.planned(PlannedRepair::of);
        List<String> stuck = decision.stuck().stream().map(VolumeStep::describe).toList();
        String paused = plan.isEmpty() ? "" : pauseReason();
        if (!paused.isEmpty() || order.due().isEmpty()) {
            list.plan(paused, planned, stuck);
            return;
        }
        switch (RepairLock.tryAcquire(locks, ticker)) {
            case RepairLock.Attempt.Denied(var holder) -> list.plan("admin lock is held by " + holder, planned, stuck);
            case RepairLock.Attempt.Acquired(var lock) -> {
                try (lock) {
                    list.plan("", planned, stuck);
                    // Work in batches so that administrators can acquire the lock in between.
                    List<VolumeStep> batch = order.due().stream()
                            .limit((long) settings.parallel() * BATCH_SIZE)
                            .toList();
                    Reporter reporter = new Reporter();
                    runner
                            .run(
                                    batch,
                                    step -> control.mayStart(list, step.volume().id()),
                                    () -> lock.isHeld() && isLeader.getAsBoolean(),
                                    reporter)
                            .stream()
                            .filter(outcome -> !reporter.cancelled.contains(
                                    outcome.step().volume().id()))
                            .forEach(outcome -> schedule.recordResult(outcome.step(), outcome.done(), ticker.nanos()));
                }
            }
        }
    }

    /** Returns why repair is paused, or an empty string if it is not. */
    private String pauseReason() {
        return control.overrides().pauseReason().or(cluster.pauseReason).orElse("");
    }

    /** Blocks the removal of surplus replicas while the desired replica count is uncertain. */
    private VolumeStep blockUncertainTrim(VolumeStep step) {
        String doubt = step instanceof VolumeStep.Trim
                ? cluster.placementDoubt.apply(step.volume().id())
                : "";
        return doubt.isEmpty() ? step : new VolumeStep.Stuck(step.volume(), doubt);
    }

    /** Redirects the step to a different server if earlier targets failed and an alternative exists. */
    private VolumeStep withAnotherTarget(ClusterView now, VolumeStep step) {
        Set<ServerAddress> failed = schedule.failedTargets(step.volume().id());
        if (failed.isEmpty()) return step;
        return RepairPlanner.plan(
                        now.withoutTargets(failed),
                        volume -> volume.id().equals(step.volume().id()))
                .stream()
                .filter(other -> !(other instanceof VolumeStep.Stuck))
                .findFirst()
                .orElse(step);
    }

    /** Reconciles diverged replicas of idle volumes. */
    private void compareReplicas() throws InterruptedException {
        RepairOrder<ReplicatedVolume> order = new RepairOrder<>(
                        comparison.find(cluster.all.get()), List.<ReplicatedVolume>of())
                .withOverrides(ReplicatedVolume::id, list.prioritized(), _ -> false);
        List<PlannedRepair> planned = order.planned(PlannedRepair::ofDivergedReplicas);
        String paused = planned.isEmpty() ? "" : pauseReason();
        if (order.due().isEmpty() || !paused.isEmpty()) {
            list.plan(paused, planned, comparison.stuck());
            return;
        }
        switch (RepairLock.tryAcquire(locks, ticker)) {
            case RepairLock.Attempt.Denied(var holder) ->
                list.plan("admin lock is held by " + holder, planned, comparison.stuck());
            case RepairLock.Attempt.Acquired(var lock) -> {
                try (lock) {
                    list.plan("", planned, comparison.stuck());
                    for (ReplicatedVolume volume : order.due()) {
                        if (!lock.isHeld() || !isLeader.getAsBoolean()) return;
                        if (!control.mayStartReconciliation(list, volume.id())) continue;
                        list.begin(PlannedRepair.ofDivergedReplicas(volume), Optional.empty());
                        ReplicaReconciler.Result result = comparison.reconcile(volume);
                        LOG.info("Replica reconciliation: {}", result.text());
                        list.end(volume.id(), result.equal(), result.text());
                    }
                }
                list.plan("", List.of(), comparison.stuck());
            }
        }
    }

    /** Stops repairing and cancels in-flight calls. */
    @Override
    public void close() {
        task.stop();
    }

    private final class Reporter implements PlanRunner.Observer {
        /** Volumes whose repair an administrator cancelled. */
        private final Set<VolumeId> cancelled = ConcurrentHashMap.newKeySet();

        @Override
        public void started(VolumeStep step, Cancellation cancellation) {
            LOG.info("Repair started: {}", step.describe());
            list.begin(PlannedRepair.of(step), Optional.of(cancellation));
        }

        @Override
        public void progress(VolumeStep step, long bytes) {
            list.progress(step.volume().id(), bytes);
        }

        @Override
        public void ended(PlanRunner.Outcome outcome) {
            VolumeId volume = outcome.step().volume().id();
            RepairState state = list.end(volume, outcome.done(), outcome.text());
            if (state == RepairState.REPAIR_CANCELLED) cancelled.add(volume);
            if (state == RepairState.REPAIR_FAILED) LOG.warn("Repair failed: {}", outcome.text());
            else LOG.info("Repair {}: {}", outcome.done() ? "done" : "cancelled", outcome.text());
        }
    }
}
