package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.volume.PlannedSteps;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.plan.VolumeStep;
import dev.kelpfs.repair.step.PlanRunner;
import dev.kelpfs.shell.command.CommandRun;
import java.util.List;

/** Prints the plan of a command, or executes it and prints the result. */
public final class Plans {
    /** The {@code -apply} flag of single-step commands, which defaults to true. */
    static final Flag APPLY = Flag.toggle("apply", true, "use -apply=false for a dry run");

    static final Flag COLLECTION_PATTERN = Flag.text(
            "collectionPattern",
            "",
            "collection name pattern; supports * and ?; use _default for the unnamed collection");

    private Plans() {}

    /** Returns the value of {@link #APPLY}, and checks that the admin lock is held if it is true. */
    static boolean applies(CommandRun run) throws CommandException {
        boolean apply = run.flags().isOn(APPLY.name());
        if (apply) run.requireLock();
        return apply;
    }

    /** Executes a plan if {@code -apply} or {@code -force} is set, and otherwise prints it; see {@link PlannedSteps}. */
    public static void run(
            CommandRun run, PlannedSteps.Planner planner, long bytesPerSecond, PlanRunner.Limits limits, long retries)
            throws CommandException, ServerCallException, InterruptedException {
        boolean json = run.wantsJson();
        if (!run.flags().isOn("apply") && !run.flags().isOn("force")) {
            show(run, planner.plan(run.admin().masters().cluster()));
            return;
        }
        run.requireLock();
        finish(run, json, new PlannedSteps(run.admin(), run, bytesPerSecond).runAll(planner, limits, retries));
    }

    static void finish(CommandRun run, boolean json, List<PlannedSteps.Row> rows) throws CommandException {
        if (json) run.json(rows);
        PlannedSteps.requireDone(rows);
    }

    /** Prints the steps without running them. */
    static void show(CommandRun run, List<VolumeStep> plan) throws CommandException {
        if (run.wantsJson()) {
            run.json(plan.stream().map(PlannedSteps.Row::planned).toList());
            return;
        }
        plan.forEach(step -> run.out().println(step.describe()));
        long possible = plan.stream()
                .filter(step -> !(step instanceof VolumeStep.Stuck))
                .count();
        run.out()
                .println(
                        plan.isEmpty()
                                ? "nothing to do"
                                : "dry run: " + possible + " of " + plan.size()
                                        + " steps can run now; use -apply to execute them");
    }
}
