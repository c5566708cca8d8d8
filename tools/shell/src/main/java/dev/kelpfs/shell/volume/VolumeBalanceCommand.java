package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.admin.volume.PlannedSteps;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.repair.plan.MovePlanner;
import dev.kelpfs.repair.step.PlanRunner;
import dev.kelpfs.shell.collection.KnownCollections;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.util.List;
import java.util.function.Predicate;

/** The {@code volume.balance} command. */
public final class VolumeBalanceCommand implements ShellCommand {
    private static final String ALL = "ALL_COLLECTIONS";
    private static final int MAX_CONCURRENT = 1_000;

    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.text(
                    "collection",
                    "ALL_COLLECTIONS",
                    "balance only this collection; use _default for the unnamed collection"),
            Flag.toggle("apply", false, "execute the plan; without this flag, do a dry run"),
            Flag.toggle("force", false, "legacy alias for -apply"),
            Flag.integer("maxParallelization", 1, "number of parallel moves"),
            Flag.integer("ioBytePerSecond", 0, "rate limit per move in bytes per second; 0 uses the target's limit"),
            CommandRun.FORMAT));

    @Override
    public String name() {
        return "volume.balance";
    }

    @Override
    public String summary() {
        return "balance volumes across volume servers";
    }

    @Override
    public String description() {
        return """
                Plans volume moves that even out slot usage across all servers. With -apply, executes the moves,
                one at a time unless -maxParallelization is raised.
                Examples: volume.balance; volume.balance -collection=pics -apply""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        run.rejectArguments();
        String collection = run.flags().text("collection");
        Predicate<String> selected =
                name -> collection.equals(ALL) || name.equals(collection.equals("_default") ? "" : collection);
        if (!collection.equals(ALL)) KnownCollections.requireMatch(run, collection, selected);
        PlannedSteps.Planner planner = cluster -> MovePlanner.balance(
                cluster, volume -> selected.test(volume.collection().text()));

        int parallelMoves = Math.clamp(run.flags().integer("maxParallelization"), 1, MAX_CONCURRENT);
        Plans.run(
                run,
                planner,
                Math.max(0, run.flags().integer("ioBytePerSecond")),
                new PlanRunner.Limits(parallelMoves, parallelMoves),
                0);
    }
}
