package dev.kelpfs.shell.ec;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.ec.ShardBalance;
import dev.kelpfs.repair.ec.ShardBalancing;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The {@code ec.balance} command. */
final class EcBalanceCommand {
    static final ShellCommand COMMAND = ShellCommand.named(
                    "ec.balance", "balance EC shards across data centers, racks and servers")
            .description("""
                Removes duplicate shards and stale shards from earlier encodings. Then moves shards so that a server, rack
                or data center failure loses as few shards per volume as possible, and usage is even across servers.
                Files stay readable throughout.
                Example: ec.balance -apply""")
            .flags(
                    Flag.text("volumeIds", "", "comma-separated ids of the volumes to balance"),
                    Flag.text(
                            "collection",
                            EcCommands.EACH_COLLECTION,
                            "balance only this collection; use _default for the unnamed collection"),
                    Flag.toggle("apply", false, "execute the plan; without this flag, do a dry run"),
                    Flag.toggle("force", false, "legacy alias for -apply"),
                    Flag.integer(
                            "maxParallelization",
                            EcCommands.DEFAULT_PARALLELISM,
                            "number of volumes to process in parallel"),
                    Flag.text("dataCenter", "", "only make moves that stay within this data center"),
                    Flag.text("shardReplicaPlacement", "", "shard placement").unneeded(EcCommands.PLACEMENT_NOTE),
                    Flag.text("diskType", "", "disk type for shards"),
                    CommandRun.FORMAT)
            .runs(EcBalanceCommand::run);

    private EcBalanceCommand() {}

    /** The balancing plan for one volume, with each step described in a sentence. */
    private record Row(long volume, List<String> steps) {}

    private static void run(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        EcCommands.requireDiskType(run);
        boolean apply = EcCommands.applies(run);
        boolean json = run.wantsJson();
        ClusterView cluster = run.admin().masters().cluster();
        Predicate<VolumeShards> selected =
                EcCommands.selected("volumeIds", run, cluster).and(EcCommands.inCollection(run));
        ShardBalancing balancing = new ShardBalancing(EcCommands.context(run));
        if (apply) cluster = mountLeftovers(balancing, cluster, selected);
        List<ShardBalance.Steps> plan =
                within(run.flags().text("dataCenter"), cluster, ShardBalance.plan(cluster, selected));
        if (apply && (json || !plan.isEmpty())) {
            EcCommands.eachVolume(
                    run,
                    "moving shards",
                    plan,
                    steps -> steps.volume().id(),
                    run.flags().integer("maxParallelization"),
                    balancing::apply);
        } else if (json) {
            run.json(plan.stream()
                    .map(steps -> new Row(steps.volume().id().value(), steps.describe()))
                    .toList());
        } else if (plan.isEmpty()) {
            run.out().println("nothing to do");
        } else {
            plan.forEach(steps -> steps.describe().forEach(run.out()::println));
            run.out().println("dry run: no changes made; use -apply to execute the plan");
        }
    }

    /** Filters out volumes whose plan also involves other data centers. */
    private static List<ShardBalance.Steps> within(
            String dataCenter, ClusterView cluster, List<ShardBalance.Steps> plan) throws CommandException {
        if (dataCenter.isEmpty()) return plan;
        Set<ServerAddress> inDataCenter = cluster.servers().stream()
                .filter(server -> server.dataCenter().equals(dataCenter))
                .map(StorageServer::address)
                .collect(Collectors.toSet());
        if (inDataCenter.isEmpty()) {
            throw new CommandException("no servers in data center " + dataCenter + "; known data centers: "
                    + cluster.servers().stream()
                            .map(StorageServer::dataCenter)
                            .distinct()
                            .sorted()
                            .toList());
        }
        return plan.stream()
                .filter(steps -> inDataCenter.containsAll(steps.servers()))
                .toList();
    }

    private static ClusterView mountLeftovers(
            ShardBalancing balancing, ClusterView cluster, Predicate<VolumeShards> selected)
            throws CommandException, InterruptedException {
        try {
            return balancing.mountLeftovers(cluster, selected);
        } catch (StepFailedException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }
}
