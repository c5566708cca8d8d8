package dev.kelpfs.admin.volume;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ProgressMeter;
import dev.kelpfs.admin.Reporter;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.ec.ShardBalance;
import dev.kelpfs.repair.ec.ShardBalancing;
import dev.kelpfs.repair.plan.MovePlanner;
import dev.kelpfs.repair.plan.VolumeStep;
import dev.kelpfs.repair.step.PlanRunner;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.wire.kelp.DrainRequest;
import dev.kelpfs.wire.kelp.VolumesGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Moves all replicas and shards off a volume server, and keeps new ones away from it. Needs the admin lock, except for
 * {@link #plan}. Thread-safe; all calls block.
 *
 * @param node the server's id or {@code host:port}
 * @param lowersTolerance whether shards may move even if their volume then tolerates fewer failures
 */
public record ServerDrain(Admin admin, Reporter reporter, String node, boolean lowersTolerance) {
    private static final int PARALLEL_MOVES = 4;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final int MAX_POLLS = 100;

    /** Describes the steps, and what cannot be moved. */
    public List<String> plan() throws CommandException, ServerCallException {
        ClusterView cluster = admin.masters().cluster();
        List<String> lines = new ArrayList<>();
        replicaMoves(cluster).forEach(step -> lines.add(step.describe()));
        ShardBalance.Drain shards = shardMoves(cluster);
        shards.steps().forEach(steps -> lines.addAll(steps.describe()));
        lines.addAll(shards.stuck());
        return lines;
    }

    private List<VolumeStep> replicaMoves(ClusterView cluster) throws CommandException {
        return MovePlanner.evacuate(cluster, ClusterLookup.server(cluster, node), _ -> true);
    }

    private ShardBalance.Drain shardMoves(ClusterView cluster) throws CommandException {
        return ShardBalance.drain(cluster, ClusterLookup.server(cluster, node), lowersTolerance);
    }

    /**
     * Drains the server. Repeating this continues an interrupted drain.
     *
     * @param bytesPerSecond rate limit per copy; 0 to use the receiving server's limit
     * @throws CommandException if anything is left on the server; the message says why
     */
    public void run(long bytesPerSecond) throws CommandException, ServerCallException, InterruptedException {
        setDraining(true);
        List<String> failures = new ArrayList<>();
        new PlannedSteps(admin, reporter, bytesPerSecond)
                .runAll(this::replicaMoves, new PlanRunner.Limits(PARALLEL_MOVES, 1), 0).stream()
                        .filter(row -> !row.done())
                        .forEach(row -> failures.add(row.text()));
        ShardBalance.Drain plan = shardMoves(admin.masters().cluster());
        failures.addAll(plan.stuck());
        try (ProgressMeter progress = reporter.progress("moving shards", "volumes")
                .withTotal(plan.steps().size(), 0)) {
            for (ShardBalance.Steps steps : plan.steps()) {
                try {
                    new ShardBalancing(new Volumes(admin, reporter).ecContext(bytesPerSecond)).apply(steps);
                } catch (StepFailedException e) {
                    failures.add(String.valueOf(e.getMessage()));
                }
                progress.add(1, 0);
            }
        }
        CommandException.throwIfAny(failures);
        awaitEmpty();
    }

    private void awaitEmpty() throws CommandException, ServerCallException, InterruptedException {
        for (int polls = 0; ; polls++) {
            ClusterView cluster = admin.masters().cluster();
            StorageServer server = ClusterLookup.server(cluster, node);
            long replicas = cluster.replicas()
                    .filter(replica -> replica.server().equals(server))
                    .count();
            if (replicas == 0 && server.shards() == 0) return;
            if (polls == MAX_POLLS) {
                throw new CommandException(server + " still has " + replicas + " volumes and " + server.shards()
                        + " shards; see cluster.repairs, and run the command again");
            }
            admin.ticker().sleep(POLL_INTERVAL);
        }
    }

    /** Sets whether the server rejects new replicas and shards. The setting survives restarts. */
    public void setDraining(boolean isDraining) throws CommandException, ServerCallException {
        admin.requireLock();
        DrainRequest request = DrainRequest.newBuilder().setDraining(isDraining).build();
        admin.servers()
                .call(
                        "drain request",
                        "volume server",
                        ClusterLookup.server(admin.masters().cluster(), node).address(),
                        MasterRpc.SHORT_TIMEOUT,
                        VolumesGrpc::newBlockingStub,
                        stub -> stub.drain(request));
    }
}
