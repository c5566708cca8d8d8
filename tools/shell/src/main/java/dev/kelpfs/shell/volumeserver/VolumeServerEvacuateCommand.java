package dev.kelpfs.shell.volumeserver;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.admin.volume.ClusterLookup;
import dev.kelpfs.admin.volume.PlannedSteps;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.plan.MovePlanner;
import dev.kelpfs.repair.step.PlanRunner;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.volume.Plans;
import java.util.List;

/** The {@code volumeServer.evacuate} command. */
public final class VolumeServerEvacuateCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.text("node", "", "volume server, host:port"),
            Flag.text("target", "", "move volumes only to this server; defaults to any server"),
            Flag.toggle("apply", false, "execute the plan; without this flag, do a dry run"),
            Flag.toggle("force", false, "legacy alias for -apply"),
            CommandRun.FORMAT));

    @Override
    public String name() {
        return "volumeServer.evacuate";
    }

    @Override
    public String summary() {
        return "move all volumes off a server";
    }

    @Override
    public String description() {
        return """
                Plans moves for all volumes on a server; with -apply, executes them. Volumes that cannot be placed are reported
                at the end and do not stop the others. EC shards are not moved; use ec.balance for those. Afterwards, run
                volumeServer.leave and stop the server.
                Example: volumeServer.evacuate -node=10.0.0.7:8080 -apply""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        run.rejectArguments();
        String node = run.required("node");
        String target = run.flags().text("target");
        PlannedSteps.Planner planner = cluster -> {
            StorageServer evacuated = ClusterLookup.server(cluster, node);
            if (target.isEmpty()) return MovePlanner.evacuate(cluster, evacuated, _ -> true);
            StorageServer targetServer = ClusterLookup.server(cluster, target);
            return MovePlanner.evacuate(cluster, evacuated, targetServer::equals);
        };
        Plans.run(run, planner, 0, new PlanRunner.Limits(1, 1), 0);
    }
}
