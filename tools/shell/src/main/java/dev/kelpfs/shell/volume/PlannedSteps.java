package dev.kelpfs.shell.volume;

import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.ec.EcCluster;
import dev.kelpfs.repair.ec.ReportedRatios;
import dev.kelpfs.repair.plan.VolumeStep;
import dev.kelpfs.repair.step.Cancellation;
import dev.kelpfs.repair.step.PlanRunner;
import dev.kelpfs.repair.step.PlanRunner.Outcome;
import dev.kelpfs.repair.step.StepRunner;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.progress.Progress;
import dev.kelpfs.shell.topology.ClusterTopology;
import dev.kelpfs.wire.master.TopologyInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Prints a plan, or executes it in rounds, replanning from the current cluster state before each round. Use one
 * instance per command.
 */
public final class PlannedSteps {
    /** The {@code -apply} flag of single-step commands, which defaults to true. */
    static final Flag APPLY = Flag.toggle("apply", true, "use -apply=false for a dry run");

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    /**
     * Maximum number of polls while waiting for the master to reflect a change. A Kelp master does so immediately, but
     * a SeaweedFS master only after the next heartbeat.
     */
    private static final int MAX_POLLS = 120;

    private final CommandRun run;
    private final StepRunner steps;
    private final boolean json;

    /**
     * Creates a runner.
     *
     * @param bytesPerSecond rate limit per copy; 0 to use the receiving server's limit
     */
    public PlannedSteps(CommandRun run, long bytesPerSecond, boolean json) {
        this.run = run;
        this.steps = new StepRunner(run.session().channels(), run.session().random(), bytesPerSecond);
        this.json = json;
    }

    /** Builds a plan from the current cluster state. */
    public interface Planner {
        List<VolumeStep> plan(ClusterView cluster) throws CommandException;
    }

    /**
     * An output row for one step.
     *
     * @param done false if the step is only planned or has failed
     * @param text the problem and the planned step, or the step's result
     */
    private record Row(
            String action,
            long volume,
            String collection,
            String replication,
            String from,
            String to,
            boolean done,
            String text) {
        static Row of(VolumeStep step, boolean done, String text) {
            String from = switch (step) {
                case VolumeStep.Add add -> add.source().server().id();
                case VolumeStep.Move move -> move.source().server().id();
                case VolumeStep.Trim trim -> trim.surplus().server().id();
                case VolumeStep.Stuck _ -> "";
            };
            String to = switch (step) {
                case VolumeStep.Add add -> add.target().id();
                case VolumeStep.Move move -> move.target().id();
                case VolumeStep.Trim _, VolumeStep.Stuck _ -> "";
            };
            return new Row(
                    action(step),
                    step.volume().id().value(),
                    step.volume().collection().text(),
                    step.volume().placement().toString(),
                    from,
                    to,
                    done,
                    text);
        }

        private static String action(VolumeStep step) {
            return switch (step) {
                case VolumeStep.Add _ -> "copy";
                case VolumeStep.Move _ -> "move";
                case VolumeStep.Trim _ -> "remove";
                case VolumeStep.Stuck _ -> "none";
            };
        }
    }

    /** Returns the value of {@link #APPLY}, and checks that the admin lock is held if it is true. */
    static boolean applies(CommandRun run) throws CommandException {
        boolean apply = run.flags().isOn(APPLY.name());
        if (apply) run.requireLock();
        return apply;
    }

    /** Fetches the current cluster state from the master. */
    public static ClusterView cluster(CommandRun run) throws ServerCallException, CommandException {
        try {
            TopologyInfo topology =
                    ClusterTopology.response(run.session().masters()).getTopologyInfo();
            return ClusterView.of(
                    topology,
                    EcCluster.of(topology, new ReportedRatios(run.session().channels()))
                            .readable());
        } catch (IllegalArgumentException e) {
            throw new CommandException("the master reported an invalid server address: " + e.getMessage());
        }
    }

    /** Prints the steps without running them. */
    public void show(List<VolumeStep> plan) {
        if (json) {
            run.json(plan.stream()
                    .map(step -> Row.of(step, false, step.describe()))
                    .toList());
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

    /**
     * Plans and executes repeatedly until there is nothing left to do.
     *
     * @param retries number of rounds without progress before giving up
     * @throws CommandException if steps remain; the message lists them
     */
    public void runAll(Planner planner, PlanRunner.Limits limits, long retries)
            throws CommandException, ServerCallException, InterruptedException {
        PlanRunner runner = new PlanRunner(steps, limits);
        List<Row> rows = new ArrayList<>();
        List<Outcome> failed = List.of();
        List<VolumeStep> plan = planner.plan(cluster(run));
        for (long roundsWithoutProgress = 0; roundsWithoutProgress <= retries; ) {
            List<VolumeStep> possible = plan.stream()
                    .filter(step -> !(step instanceof VolumeStep.Stuck))
                    .toList();
            if (possible.isEmpty()) break;
            List<Outcome> outcomes = apply(runner, possible);
            outcomes.stream()
                    .filter(Outcome::done)
                    .forEach(outcome -> rows.add(Row.of(outcome.step(), true, outcome.text())));
            failed = outcomes.stream().filter(outcome -> !outcome.done()).toList();
            if (!run.holdsLock()) throw new CommandException(run.lockLost());
            if (failed.size() == outcomes.size()) roundsWithoutProgress++;
            awaitTopologyUpdate(outcomes);
            plan = planner.plan(cluster(run));
        }
        end(plan, failed, rows);
    }

    /** Runs a single step requested by the user. */
    void runStep(VolumeStep step) throws CommandException, ServerCallException, InterruptedException {
        Outcome outcome = apply(new PlanRunner(steps, new PlanRunner.Limits(1, 1)), List.of(step))
                .getFirst();
        if (json) run.json(List.of(Row.of(step, outcome.done(), outcome.text())));
        if (!outcome.done()) throw new CommandException(outcome.text());
        awaitTopologyUpdate(List.of(outcome));
    }

    private List<Outcome> apply(PlanRunner runner, List<VolumeStep> plan) throws InterruptedException {
        try (Progress progress = run.progress("copying", "volumes")) {
            progress.withTotal(
                    plan.size(), plan.stream().mapToLong(PlannedSteps::bytes).sum());
            return runner.run(plan, run::holdsLock, new Printer(progress));
        }
    }

    /** Returns the number of bytes that a step copies. */
    private static long bytes(VolumeStep step) {
        return switch (step) {
            case VolumeStep.Add add -> add.source().bytes();
            case VolumeStep.Move move -> move.source().bytes();
            case VolumeStep.Trim _, VolumeStep.Stuck _ -> 0;
        };
    }

    private void end(List<VolumeStep> remaining, List<Outcome> failed, List<Row> rows) throws CommandException {
        List<String> problems = new ArrayList<>();
        for (VolumeStep step : remaining) {
            Optional<String> failure = failed.stream()
                    .filter(outcome ->
                            outcome.step().volume().id().equals(step.volume().id()))
                    .map(Outcome::text)
                    .findFirst();
            rows.add(Row.of(step, false, failure.orElse(step.describe())));
            problems.add(failure.orElse(step.describe()));
        }
        if (json) run.json(rows);
        else if (rows.isEmpty()) run.out().println("nothing to do");
        if (!problems.isEmpty()) throw new CommandException(String.join("; ", problems));
    }

    /** Waits until the master's topology reflects the completed steps, so that the next plan does not repeat them. */
    private void awaitTopologyUpdate(List<Outcome> outcomes)
            throws ServerCallException, CommandException, InterruptedException {
        List<VolumeStep> done =
                outcomes.stream().filter(Outcome::done).map(Outcome::step).toList();
        for (int polls = 0; polls < MAX_POLLS && !done.isEmpty(); polls++) {
            ClusterView now = cluster(run);
            if (done.stream().allMatch(step -> isReflected(step, now))) return;
            run.session().pause().sleep(POLL_INTERVAL);
        }
    }

    private static boolean isReflected(VolumeStep step, ClusterView now) {
        return switch (step) {
            case VolumeStep.Add add ->
                now.volume(add.volume().id())
                        .filter(volume -> volume.isOn(add.target()))
                        .isPresent();
            case VolumeStep.Move move ->
                now.volume(move.volume().id())
                        .filter(volume -> volume.isOn(move.target())
                                && !volume.isOn(move.source().server()))
                        .isPresent();
            case VolumeStep.Trim trim ->
                now.volume(trim.volume().id())
                        .filter(volume -> volume.isOn(trim.surplus().server()))
                        .isEmpty();
            case VolumeStep.Stuck _ -> true;
        };
    }

    private final class Printer implements PlanRunner.Observer {
        private final Progress progress;
        private final Map<VolumeStep, Long> copied = new ConcurrentHashMap<>();

        Printer(Progress progress) {
            this.progress = progress;
        }

        @Override
        public void started(VolumeStep step, Cancellation unused) {
            if (!json) run.out().println(step.describe());
        }

        @Override
        public void progress(VolumeStep step, long bytes) {
            Long before = copied.put(step, bytes);
            progress.add(0, bytes - (before == null ? 0 : before));
        }

        @Override
        public void ended(Outcome outcome) {
            progress.add(1, bytes(outcome.step()) - copied.getOrDefault(outcome.step(), 0L));
            if (!json && outcome.done()) run.out().println(outcome.text());
            else if (!outcome.done()) run.err().println(outcome.text());
        }
    }
}
