package dev.kelpfs.repair.step;

import dev.kelpfs.repair.plan.VolumeStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a plan's steps concurrently, with a limit on concurrent copies to each server. */
public final class PlanRunner {
    private static final Logger LOG = LoggerFactory.getLogger(PlanRunner.class);

    private final StepRunner runner;
    private final Limits limits;

    /** Concurrency limits. */
    public record Limits(int steps, int copiesPerServer) {
        public Limits {
            if (steps < 1 || copiesPerServer < 1) throw new IllegalArgumentException("limits must be positive");
        }
    }

    /** Receives progress events, possibly from several threads. */
    public interface Observer {
        /**
         * Called when a step starts.
         *
         * @param cancellation cancels the step's copy
         */
        void started(VolumeStep step, Cancellation cancellation);

        /**
         * Reports a step's progress.
         *
         * @param bytes total bytes copied so far
         */
        void progress(VolumeStep step, long bytes);

        void ended(Outcome outcome);
    }

    /**
     * The result of a step.
     *
     * @param text the result or error message
     */
    public record Outcome(VolumeStep step, boolean done, String text) {}

    public PlanRunner(StepRunner runner, Limits limits) {
        this.runner = runner;
        this.limits = limits;
    }

    /**
     * Runs the steps and returns when all have finished. A failed step does not stop the others.
     *
     * @param mayContinue checked before each step and each deletion; if it returns false, that action is skipped
     * @return the outcomes, in step order
     * @throws InterruptedException if this thread is interrupted, in which case in-flight calls are cancelled
     */
    public List<Outcome> run(List<? extends VolumeStep> steps, BooleanSupplier mayContinue, Observer observer)
            throws InterruptedException {
        return run(steps, _ -> true, mayContinue, observer);
    }

    /**
     * Like {@link #run(List, BooleanSupplier, Observer)}, but with a per-step filter.
     *
     * @param mayStart checked before each step; steps for which it returns false are omitted from the outcomes
     */
    public List<Outcome> run(
            List<? extends VolumeStep> steps,
            Predicate<VolumeStep> mayStart,
            BooleanSupplier mayContinue,
            Observer observer)
            throws InterruptedException {
        Semaphore permits = new Semaphore(limits.steps());
        Map<String, Semaphore> targets = new ConcurrentHashMap<>();
        Map<String, String> unreachable = new ConcurrentHashMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Optional<Outcome>>> running = new ArrayList<>();
            for (VolumeStep step : steps) {
                running.add(threads.submit(() -> {
                    Semaphore target = target(step)
                            .map(server ->
                                    targets.computeIfAbsent(server, _ -> new Semaphore(limits.copiesPerServer())))
                            .orElseGet(() -> new Semaphore(1));
                    target.acquire();
                    try {
                        permits.acquire();
                        try {
                            return mayStart.test(step)
                                    ? Optional.of(run(step, mayContinue, observer, unreachable))
                                    : Optional.<Outcome>empty();
                        } finally {
                            permits.release();
                        }
                    } finally {
                        target.release();
                    }
                }));
            }
            List<Outcome> outcomes = new ArrayList<>();
            try {
                for (Future<Optional<Outcome>> one : running) one.get().ifPresent(outcomes::add);
            } catch (InterruptedException e) {
                threads.shutdownNow();
                throw e;
            } catch (ExecutionException e) {
                threads.shutdownNow();
                throw new IllegalStateException("unexpected error in repair step", e.getCause());
            }
            return outcomes;
        }
    }

    /** Returns the ids of the servers involved in a step. */
    private static String servers(VolumeStep step) {
        return switch (step) {
            case VolumeStep.Add add ->
                add.source().server().id() + " " + add.target().id();
            case VolumeStep.Move move ->
                move.source().server().id() + " " + move.target().id();
            case VolumeStep.Trim trim -> trim.surplus().server().id();
            case VolumeStep.Stuck _ -> "";
        };
    }

    /** Returns the id of the server that receives data. */
    private static Optional<String> target(VolumeStep step) {
        return switch (step) {
            case VolumeStep.Add add -> Optional.of(add.target().id());
            case VolumeStep.Move move -> Optional.of(move.target().id());
            case VolumeStep.Trim _, VolumeStep.Stuck _ -> Optional.empty();
        };
    }

    /**
     * Runs one step.
     *
     * @param unreachable the first connectivity failure per source and target pair, used to skip later steps between
     *     the same servers
     */
    private Outcome run(
            VolumeStep step, BooleanSupplier mayContinue, Observer observer, Map<String, String> unreachable) {
        Outcome outcome;
        String failure = unreachable.get(servers(step));
        if (!mayContinue.getAsBoolean()) {
            outcome = new Outcome(step, false, "not started: admin lock or leadership lost");
        } else if (failure != null) {
            outcome = new Outcome(
                    step, false, "skipped volume " + step.volume().id() + " after an earlier failure: " + failure);
        } else {
            Cancellation cancellation = new Cancellation();
            observer.started(step, cancellation);
            try {
                outcome = new Outcome(
                        step,
                        true,
                        runner.run(step, mayContinue, bytes -> observer.progress(step, bytes), cancellation));
            } catch (StepFailedException e) {
                LOG.debug("{}", step.describe(), e);
                if (e.isUnreachable()) unreachable.putIfAbsent(servers(step), String.valueOf(e.getMessage()));
                outcome = new Outcome(step, false, String.valueOf(e.getMessage()));
            }
        }
        observer.ended(outcome);
        return outcome;
    }
}
