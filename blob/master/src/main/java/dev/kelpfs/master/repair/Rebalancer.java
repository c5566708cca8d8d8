package dev.kelpfs.master.repair;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.lock.AdminLocks;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.DiskShards;
import dev.kelpfs.repair.cluster.ShardRatios;
import dev.kelpfs.repair.ec.EcContext;
import dev.kelpfs.repair.ec.ShardBalance;
import dev.kelpfs.repair.ec.ShardBalancing;
import dev.kelpfs.repair.plan.ShareBalance;
import dev.kelpfs.repair.plan.VolumeStep;
import dev.kelpfs.repair.step.Cancellation;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.repair.step.StepRunner;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.RepairState;
import dev.kelpfs.wire.master.TopologyInfo;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves volumes and shards to servers that have less than their share, one volume at a time and at a limited rate, while
 * this master leads a healthy cluster. A move gives way to repairs. Thread-safe.
 *
 * <p>Source: docs/operations.md, Adding a server.
 */
public final class Rebalancer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Rebalancer.class);
    private static final Duration FAILURE_BACKOFF = Duration.ofHours(1);
    private static final Duration MAX_SCAN_INTERVAL = Duration.ofMinutes(5);
    private static final Duration WATCH_INTERVAL = Duration.ofSeconds(1);

    /** The pause between moves, in which administrators and repairs can acquire the admin lock. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

    /**
     * The cluster state.
     *
     * @param isStable whether this master leads and no volume server is down; must be fast
     * @param hasAllReplicas whether no replica is missing or in excess; must be fast
     * @param topology all servers and volumes; slow in a large cluster
     */
    public record Cluster(
            BooleanSupplier isStable,
            BooleanSupplier hasAllReplicas,
            Supplier<TopologyInfo> topology,
            ShardRatios ratios) {}

    private final RebalanceSettings settings;
    private final Cluster cluster;
    private final RepairControl control;
    private final RepairList list;
    private final AdminLocks locks;
    private final RpcChannels channels;
    private final RandomGenerator random;
    private final Ticker ticker;
    private final PeriodicTask task;
    private final boolean isEnabled;

    /** When the last move of a volume failed. Confined to the task's thread, like {@link #hasMoved}. */
    private final Map<VolumeId, Long> failedNanos = new HashMap<>();

    private boolean hasMoved;

    public Rebalancer(
            RebalanceSettings settings,
            RepairSettings repair,
            Cluster cluster,
            RepairControl control,
            AdminLocks locks,
            RpcChannels channels,
            RandomGenerator random,
            Ticker ticker) {
        this.settings = settings;
        this.cluster = cluster;
        this.control = control;
        this.list = control.moves;
        this.locks = locks;
        this.channels = channels;
        this.random = random;
        this.ticker = ticker;
        // Repair cleans up after an interrupted move.
        this.isEnabled = settings.bytesPerSecond() > 0 && repair.isEnabled();
        Duration idle = repair.after().compareTo(MAX_SCAN_INTERVAL) < 0 ? repair.after() : MAX_SCAN_INTERVAL;
        Duration pause = idle.compareTo(MAX_PAUSE) < 0 ? idle : MAX_PAUSE;
        this.task = new PeriodicTask(
                "rebalancing",
                Thread.ofVirtual().name("kelp-master-rebalance").factory(),
                ticker,
                () -> hasMoved ? pause : idle,
                this::scan);
    }

    public void start() {
        if (isEnabled) task.start();
    }

    private void scan() throws InterruptedException {
        hasMoved = false;
        if (!cluster.isStable.getAsBoolean()
                || !cluster.hasAllReplicas.getAsBoolean()
                || control.overrides().isPaused()) return;
        failedNanos.values().removeIf(nanos -> ticker.since(nanos).compareTo(FAILURE_BACKOFF) > 0);
        TopologyInfo topology = cluster.topology.get();
        ClusterView view = ClusterView.of(topology, cluster.ratios);
        if (view.ecVolumes().values().stream()
                .anyMatch(volume -> volume.missing() != 0 || view.plain().containsKey(volume.id()))) return;
        Map<List<Object>, Long> diskBytes = diskBytes(topology);
        Optional<VolumeStep.Move> move = ShareBalance.next(
                view,
                (server, type) -> diskBytes.getOrDefault(List.of(server.id(), type), 0L),
                settings.minBytes(),
                volume -> mayMove(volume.id()));
        if (move.isPresent()) run(PlannedRepair.of(move.get()), context -> moveReplica(move.get(), context));
        else moveShards(view);
    }

    private boolean mayMove(VolumeId volume) {
        return !failedNanos.containsKey(volume) && control.mayStart(list, volume);
    }

    /** Returns the size of the disks by server id and disk type. */
    private static Map<List<Object>, Long> diskBytes(TopologyInfo topology) {
        Map<List<Object>, Long> bytes = new HashMap<>();
        topology.getDataCenterInfosList().stream()
                .flatMap(center -> center.getRackInfosList().stream())
                .flatMap(rack -> rack.getDataNodeInfosList().stream())
                .forEach(node -> node.getDiskInfosMap()
                        .forEach((type, disk) ->
                                bytes.put(List.of(node.getId(), new DiskType(type)), disk.getDiskTotalBytes())));
        return bytes;
    }

    private void moveReplica(VolumeStep.Move move, EcContext context) throws StepFailedException {
        new StepRunner(channels, random, ticker, context.bytesPerSecond())
                .run(
                        move,
                        context.mayContinue(),
                        bytes -> list.progress(move.volume().id(), bytes),
                        context.cancellation());
    }

    private void moveShards(ClusterView view) throws InterruptedException {
        Map<VolumeId, Long> shardBytes = new HashMap<>();
        for (DiskShards shards : view.diskShards())
            shards.info().getShardSizesList().forEach(bytes -> shardBytes.merge(shards.volume(), bytes, Math::max));
        List<ShardBalance.Steps> plan = ShardBalance.planUnattended(view, volume -> mayMove(volume.id())).stream()
                .filter(steps -> !steps.moves().isEmpty())
                .toList();
        long bytes = plan.stream()
                .mapToLong(steps -> steps.moves().size()
                        * shardBytes.getOrDefault(steps.volume().id(), 0L))
                .sum();
        if (plan.isEmpty() || bytes < settings.minBytes()) return;
        ShardBalance.Steps first = plan.getFirst();
        run(
                new PlannedRepair(first.volume().id(), "", "", 0, false, () -> String.join("; ", first.describe())),
                context -> new ShardBalancing(context).apply(first));
    }

    @FunctionalInterface
    private interface Work {
        void run(EcContext context) throws StepFailedException, InterruptedException;
    }

    private void run(PlannedRepair move, Work work) throws InterruptedException {
        if (!(RepairLock.tryAcquire(locks, ticker) instanceof RepairLock.Attempt.Acquired(var lock))) return;
        try (lock) {
            run(move, work, lock);
        }
    }

    private void run(PlannedRepair move, Work work, RepairLock lock) throws InterruptedException {
        Cancellation cancellation = new Cancellation();
        // Repairs need the lock, and must not wait for a slow copy.
        PeriodicTask watch =
                new PeriodicTask("watching a move", Thread.ofVirtual().factory(), ticker, WATCH_INTERVAL, () -> {
                    if (!cluster.isStable.getAsBoolean()) cancellation.cancel();
                });
        String text = move.text().get();
        LOG.info("Rebalancing: {}", text);
        list.begin(move, Optional.of(cancellation));
        try (watch) {
            watch.start();
            work.run(new EcContext(
                    channels,
                    random,
                    () -> ClusterView.of(cluster.topology.get(), cluster.ratios),
                    lock::isHeld,
                    ticker,
                    LOG::info,
                    Math.min(settings.bytesPerSecond(), control.overrides().bytesPerSecond(Long.MAX_VALUE)),
                    cancellation));
            list.end(move.volume(), true, text + ": done");
            hasMoved = true;
        } catch (StepFailedException e) {
            if (list.end(move.volume(), false, text + ": " + e.getMessage()) == RepairState.REPAIR_CANCELLED) return;
            failedNanos.put(move.volume(), ticker.nanos());
            LOG.warn("Rebalancing failed: {}", e.getMessage());
        }
    }

    /** Stops rebalancing and cancels in-flight calls. */
    @Override
    public void close() {
        task.stop();
    }
}
