package dev.kelpfs.admin.volume;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ProgressMeter;
import dev.kelpfs.admin.Reporter;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.plan.VolumeStep;
import dev.kelpfs.repair.step.Cancellation;
import dev.kelpfs.repair.step.PlanRunner;
import dev.kelpfs.repair.step.PlanRunner.Outcome;
import dev.kelpfs.repair.step.StepRunner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Executes a plan in rounds, replanning from the current cluster state before each round. The caller must hold the admin lock. Use one instance per operation.
 */
public final class PlannedSteps {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    /**
     * Maximum number of polls while waiting for the master to reflect a change. A Kelp master does so immediately, but
     * a SeaweedFS master only after the next heartbeat.
     */
    private static final int MAX_POLLS = 120;

    private final Admin admin;
    private final Reporter reporter;
    private final StepRunner steps;

    /**
     * Creates a runner.
     *
     * @param bytesPerSecond rate limit per copy; 0 to use the receiving server's limit
     */
    public PlannedSteps(Admin admin, Reporter reporter, long bytesPerSecond) {
        this.admin = admin;
        this.reporter = reporter;
        this.steps = new StepRunner(admin.channels(), admin.random(), admin.ticker(), bytesPerSecond);
    }

    /** Builds a plan from the current cluster state. */
    public interface Planner {
        List<VolumeStep> plan(ClusterView cluster) throws CommandException;
    }

    /**
     * The state of one step.
     *
     * @param done false if the step is only planned or has failed
     * @param text the problem and the planned step, or the step's result
     */
    public record Row(
            String action,
            long volume,
            String collection,
            String replication,
            String from,
            String to,
            boolean done,
            String text) {
        /** Describes a step that has not run. */
        public static Row planned(VolumeStep step) {
            return of(step, false, step.describe());
        }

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

    /**
     * Plans and executes repeatedly until there is nothing left to do.
     *
     * @param retries number of rounds without progress before giving up
     * @return the completed steps, followed by those that remain
     */
    public List<Row> runAll(Planner planner, PlanRunner.Limits limits, long retries)
            throws CommandException, ServerCallException, InterruptedException {
        PlanRunner runner = new PlanRunner(steps, limits);
        List<Row> rows = new ArrayList<>();
        List<Outcome> failed = List.of();
        List<VolumeStep> plan = planner.plan(admin.masters().cluster());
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
            admin.requireLock();
            if (failed.size() == outcomes.size()) roundsWithoutProgress++;
            awaitTopologyUpdate(outcomes);
            plan = planner.plan(admin.masters().cluster());
        }
        for (VolumeStep step : plan) {
            Optional<String> failure = failed.stream()
                    .filter(outcome ->
                            outcome.step().volume().id().equals(step.volume().id()))
                    .map(Outcome::text)
                    .findFirst();
            rows.add(Row.of(step, false, failure.orElse(step.describe())));
        }
        if (rows.isEmpty()) reporter.message("nothing to do");
        return rows;
    }

    /** Runs a single step requested by the user. */
    public List<Row> runStep(VolumeStep step) throws ServerCallException, InterruptedException {
        Outcome outcome = apply(new PlanRunner(steps, new PlanRunner.Limits(1, 1)), List.of(step))
                .getFirst();
        awaitTopologyUpdate(List.of(outcome));
        return List.of(Row.of(step, outcome.done(), outcome.text()));
    }

    private List<Outcome> apply(PlanRunner runner, List<VolumeStep> plan) throws InterruptedException {
        try (ProgressMeter progress = reporter.progress("copying", "volumes")) {
            progress.withTotal(
                    plan.size(), plan.stream().mapToLong(PlannedSteps::bytes).sum());
            return runner.run(plan, admin.lock()::confirm, new StepReporter(progress));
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

    /**
     * Checks the result of a run.
     *
     * @throws CommandException if steps remain; the message lists them
     */
    public static void requireDone(List<Row> rows) throws CommandException {
        CommandException.throwIfAny(
                rows.stream().filter(row -> !row.done).map(Row::text).toList());
    }

    /** Waits until the master's topology reflects the completed steps, so that the next plan does not repeat them. */
    private void awaitTopologyUpdate(List<Outcome> outcomes) throws ServerCallException, InterruptedException {
        List<VolumeStep> done =
                outcomes.stream().filter(Outcome::done).map(Outcome::step).toList();
        for (int polls = 0; polls < MAX_POLLS && !done.isEmpty(); polls++) {
            ClusterView now = admin.masters().cluster();
            if (done.stream().allMatch(step -> isReflected(step, now))) return;
            admin.ticker().sleep(POLL_INTERVAL);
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
                        .filter(volume -> move.isWithinServer()
                                || !volume.isOn(move.source().server()))
                        .filter(volume -> volume.replicas().stream()
                                .anyMatch(replica -> replica.server()
                                                .id()
                                                .equals(move.target().id())
                                        && replica.diskType().equals(move.diskType())))
                        .isPresent();
            case VolumeStep.Trim trim ->
                now.volume(trim.volume().id())
                        .filter(volume -> volume.isOn(trim.surplus().server()))
                        .isEmpty();
            case VolumeStep.Stuck _ -> true;
        };
    }

    private final class StepReporter implements PlanRunner.Observer {
        private final ProgressMeter progress;
        private final Map<VolumeStep, Long> copied = new ConcurrentHashMap<>();

        StepReporter(ProgressMeter progress) {
            this.progress = progress;
        }

        @Override
        public void started(VolumeStep step, Cancellation unused) {
            reporter.message(step.describe());
        }

        @Override
        public void progress(VolumeStep step, long bytes) {
            Long before = copied.put(step, bytes);
            progress.add(0, bytes - (before == null ? 0 : before));
        }

        @Override
        public void ended(Outcome outcome) {
            progress.add(1, bytes(outcome.step()) - copied.getOrDefault(outcome.step(), 0L));
            if (outcome.done()) reporter.message(outcome.text());
            else reporter.warning(outcome.text());
        }
    }
}
