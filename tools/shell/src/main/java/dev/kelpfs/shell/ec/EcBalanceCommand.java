package dev.kelpfs.shell.ec;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.repair.ec.EcCluster;
import dev.kelpfs.repair.ec.EcServer;
import dev.kelpfs.repair.ec.ShardBalance;
import dev.kelpfs.repair.ec.ShardBalancing;
import dev.kelpfs.repair.ec.VolumeShards;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** {@code ec.balance}. */
public final class EcBalanceCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.text("volumeIds", "", "only these volumes, with commas between them"),
            Flag.text("collection", EcCommands.EACH_COLLECTION, "only volumes of this collection; _default is the one without a name"),
            Flag.toggle("apply", false, "execute the plan; otherwise it is only printed"),
            Flag.toggle("force", false, "the older name of -apply"),
            Flag.integer("maxParallelization", EcCommands.PARALLEL, "number of volumes to process in parallel"),
            Flag.text("dataCenter", "", "only what can be done within this data center"),
            Flag.text("shardReplicaPlacement", "", "where shards may be").unneeded(EcCommands.SPREAD),
            Flag.text("diskType", "", "type of the disks for shards"),
            CommandRun.FORM));

    /** The planned steps for a volume, a sentence each. */
    private record Row(long volume, List<String> steps) {}

    @Override
    public String name() {
        return "ec.balance";
    }

    @Override
    public String summary() {
        return "spread shards evenly over data centers, racks and servers";
    }

    @Override
    public String description() {
        return """
                Removes duplicate shards and those of an earlier encoding. Then moves shards, so that the loss of a server, rack
                or data center loses as few shards of each volume as possible, and all servers are about equally full. Files stay
                readable.
                Example: ec.balance -apply""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        run.refuseArguments();
        EcCommands.requireDiskType(run);
        boolean apply = EcCommands.applies(run);
        boolean json = run.wantsJson();
        EcCluster cluster = EcCommands.require(() -> EcCommands.cluster(run));
        Predicate<VolumeShards> selected = EcCommands.selected("volumeIds", run, cluster).and(EcCommands.inCollection(run));
        ShardBalancing balancing = new ShardBalancing(EcCommands.context(run));
        if (apply) cluster = mountLeftovers(balancing, cluster, selected);
        List<ShardBalance.Steps> plan = within(run.flags().text("dataCenter"), cluster, ShardBalance.plan(cluster, selected));
        if (apply && (json || !plan.isEmpty())) {
            EcCommands.eachVolume(run, "moving shards", plan, steps -> steps.volume().id(), run.flags().integer("maxParallelization"),
                    balancing::apply);
        } else if (json) {
            run.json(plan.stream().map(steps -> new Row(steps.volume().id().value(), steps.describe())).toList());
        } else if (plan.isEmpty()) {
            run.out().println("nothing to do");
        } else {
            plan.forEach(steps -> steps.describe().forEach(run.out()::println));
            run.out().println("nothing was changed; -apply does it");
        }
    }

    /** Leaves out volumes for which something would be done in other data centers, too. */
    private static List<ShardBalance.Steps> within(String dataCenter, EcCluster cluster, List<ShardBalance.Steps> plan)
            throws CommandException {
        if (dataCenter.isEmpty()) return plan;
        Set<ServerAddress> there = cluster.servers().stream().filter(server -> server.dataCenter().equals(dataCenter))
                .map(EcServer::address).collect(Collectors.toSet());
        if (there.isEmpty()) {
            throw new CommandException("no server is in the data center " + dataCenter + "; these are known: "
                    + cluster.servers().stream().map(EcServer::dataCenter).distinct().sorted().toList());
        }
        return plan.stream().filter(steps -> there.containsAll(steps.servers())).toList();
    }

    private static EcCluster mountLeftovers(ShardBalancing balancing, EcCluster cluster, Predicate<VolumeShards> selected)
            throws CommandException, InterruptedException {
        try {
            return balancing.mountLeftovers(cluster, selected);
        } catch (StepFailedException failed) {
            throw new CommandException(String.valueOf(failed.getMessage()));
        }
    }
}
