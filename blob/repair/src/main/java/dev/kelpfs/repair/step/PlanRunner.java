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

/** Runs the steps of a plan, several at a time, with a limit on copies to one server. */
public final class PlanRunner {
    private static final Logger LOG = LoggerFactory.getLogger(PlanRunner.class);

    private final StepRunner runner;
    private final Limits limits;

    /** Limits on concurrent steps. */
    public record Limits(int steps, int copiesPerServer) {
        public Limits {
            if (steps < 1 || copiesPerServer < 1) throw new IllegalArgumentException("limits must be positive");
        }
    }

    /** Receives the progress, from several threads. */
    public interface Observer {
        /** @param cancellation breaks off its copying */
        void begun(VolumeStep step, Cancellation cancellation);

        /** @param bytes how many were copied since the step has begun */
        void progress(VolumeStep step, long bytes);

        void ended(Outcome outcome);
    }

    /**
     * The result of a step.
     *
     * @param text the result, or the error
     */
    public record Outcome(VolumeStep step, boolean done, String text) {}

    public PlanRunner(StepRunner runner, Limits limits) {
        this.runner = runner;
        this.limits = limits;
    }

    /**
     * Runs the steps and returns when all have ended. A failed step does not stop the others.
     *
     * @param mayGoOn called before each step and each deletion; if false, none is started
     * @return in the order of the steps
     * @throws InterruptedException if this thread is interrupted; running calls are cancelled then
     */
    public List<Outcome> run(List<? extends VolumeStep> steps, BooleanSupplier mayGoOn, Observer observer) throws InterruptedException {
        return run(steps, _ -> true, mayGoOn, observer);
    }

    /** The same. @param mayBegin called before each step; those for which it is false are left out of the outcomes */
    public List<Outcome> run(
            List<? extends VolumeStep> steps, Predicate<VolumeStep> mayBegin, BooleanSupplier mayGoOn, Observer observer)
            throws InterruptedException {
        Semaphore atOnce = new Semaphore(limits.steps());
        Map<String, Semaphore> targets = new ConcurrentHashMap<>();
        Map<String, String> silent = new ConcurrentHashMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Optional<Outcome>>> running = new ArrayList<>();
            for (VolumeStep step : steps) {
                running.add(threads.submit(() -> {
                    Semaphore target = target(step)
                            .map(server -> targets.computeIfAbsent(server, _ -> new Semaphore(limits.copiesPerServer())))
                            .orElseGet(() -> new Semaphore(1));
                    target.acquire();
                    try {
                        atOnce.acquire();
                        try {
                            return mayBegin.test(step) ? Optional.of(run(step, mayGoOn, observer, silent)) : Optional.<Outcome>empty();
                        } finally {
                            atOnce.release();
                        }
                    } finally {
                        target.release();
                    }
                }));
            }
            List<Outcome> outcomes = new ArrayList<>();
            try {
                for (Future<Optional<Outcome>> one : running) one.get().ifPresent(outcomes::add);
            } catch (InterruptedException stop) {
                threads.shutdownNow();
                throw stop;
            } catch (ExecutionException bug) {
                threads.shutdownNow();
                throw new IllegalStateException("unexpected error in repair step", bug.getCause());
            }
            return outcomes;
        }
    }

    /** The servers that work on a step. */
    private static String servers(VolumeStep step) {
        return switch (step) {
            case VolumeStep.Add add -> add.source().server().id() + " " + add.target().id();
            case VolumeStep.Move move -> move.source().server().id() + " " + move.target().id();
            case VolumeStep.Trim trim -> trim.surplus().server().id();
            case VolumeStep.Stuck _ -> "";
        };
    }

    /** Id of the server that receives data. */
    private static Optional<String> target(VolumeStep step) {
        return switch (step) {
            case VolumeStep.Add add -> Optional.of(add.target().id());
            case VolumeStep.Move move -> Optional.of(move.target().id());
            case VolumeStep.Trim _, VolumeStep.Stuck _ -> Optional.empty();
        };
    }

    /** @param silent the first failure with a pair of servers of which one did not respond, by their ids */
    private Outcome run(VolumeStep step, BooleanSupplier mayGoOn, Observer observer, Map<String, String> silent) {
        Outcome outcome;
        String failure = silent.get(servers(step));
        if (!mayGoOn.getAsBoolean()) {
            outcome = new Outcome(step, false, "not started: admin lock or leadership lost");
        } else if (failure != null) {
            outcome = new Outcome(step, false, "skipped volume " + step.volume().id() + " after an earlier failure: " + failure);
        } else {
            Cancellation cancellation = new Cancellation();
            observer.begun(step, cancellation);
            try {
                outcome = new Outcome(step, true, runner.run(step, mayGoOn, bytes -> observer.progress(step, bytes), cancellation));
            } catch (StepFailedException failed) {
                LOG.debug("{}", step.describe(), failed);
                if (failed.isUnreachable()) silent.putIfAbsent(servers(step), String.valueOf(failed.getMessage()));
                outcome = new Outcome(step, false, String.valueOf(failed.getMessage()));
            }
        }
        observer.ended(outcome);
        return outcome;
    }
}
