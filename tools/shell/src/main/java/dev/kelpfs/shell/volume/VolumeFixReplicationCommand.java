package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.admin.volume.PlannedSteps;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.plan.RepairPlanner;
import dev.kelpfs.repair.plan.VolumeStep;
import dev.kelpfs.repair.step.PlanRunner;
import dev.kelpfs.shell.collection.KnownCollections;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.util.List;
import java.util.function.Predicate;

/** The {@code volume.fix.replication} command. */
public final class VolumeFixReplicationCommand implements ShellCommand {
    private static final int MAX_CONCURRENT = 1_000;

    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.text(
                    "collectionPattern",
                    "",
                    "collection name pattern; supports * and ?; use _default for the unnamed collection"),
            Flag.toggle("apply", false, "execute the plan; without this flag, do a dry run"),
            Flag.toggle("force", false, "legacy alias for -apply"),
            Flag.toggle("doDelete", true, "also remove excess replicas"),
            Flag.toggle(
                    "doCheck", true, "accepted for compatibility; replicas are always compared before one is removed"),
            Flag.integer("maxParallelization", 10, "number of volumes to process in parallel"),
            Flag.integer("maxParallelizationPerServer", 1, "maximum concurrent copies to one server"),
            Flag.integer("retry", 5, "number of times to retry a failed step"),
            Flag.integer("volumesPerStep", 0, "maximum number of volumes per round; 0 means unlimited"),
            Flag.toggle("verbose", false, "accepted for compatibility"),
            CommandRun.FORMAT));

    @Override
    public String name() {
        return "volume.fix.replication";
    }

    @Override
    public String summary() {
        return "fix under-replicated and over-replicated volumes";
    }

    @Override
    public String description() {
        return """
                Finds volumes that are under-replicated, over-replicated or misplaced, and prints a repair plan. With -apply,
                repairs them in rounds until nothing is left to do. New replicas are verified against their source, and a
                replica is removed only once the others have all its files. Fails if any volume cannot be repaired.
                The leader runs the same repairs automatically once a server has been down for a grace period.
                Examples: volume.fix.replication; volume.fix.replication -apply""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        run.rejectArguments();

        PlanRunner.Limits limits =
                new PlanRunner.Limits(number(run, "maxParallelization"), number(run, "maxParallelizationPerServer"));
        Plans.run(run, planner(run), 0, limits, Math.clamp(run.flags().integer("retry"), 0, MAX_CONCURRENT));
    }

    private static PlannedSteps.Planner planner(CommandRun run) throws CommandException, ServerCallException {
        String pattern = run.flags().text("collectionPattern");
        if (!pattern.isEmpty())
            KnownCollections.requireMatch(run, pattern, name -> KnownCollections.matches(pattern, name));
        boolean removes = run.flags().isOn("doDelete");
        long maxVolumes = run.flags().integer("volumesPerStep");
        if (maxVolumes < 0) throw new CommandException("-volumesPerStep must not be negative, got " + maxVolumes);
        Predicate<ReplicatedVolume> selected =
                volume -> KnownCollections.matches(pattern, volume.collection().text());
        return cluster -> RepairPlanner.plan(cluster, selected).stream()
                .filter(step -> removes || !(step instanceof VolumeStep.Trim))
                .limit(maxVolumes == 0 ? Long.MAX_VALUE : maxVolumes)
                .toList();
    }

    private static int number(CommandRun run, String flag) throws CommandException {
        long number = run.flags().integer(flag);
        if (number < 1 || number > MAX_CONCURRENT) {
            throw new CommandException("-" + flag + " must be between 1 and " + MAX_CONCURRENT + ", got " + number);
        }
        return (int) number;
    }
}
