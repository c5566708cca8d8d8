package dev.kelpfs.benchmarks.runner;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.core.Ticker;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/** A scenario's steps and results on one checkout. Not thread-safe. */
public final class Run {
    final List<Step> steps = new ArrayList<>();
    final List<Step> lastSteps = new ArrayList<>();
    private final Map<String, Figure> figures = new LinkedHashMap<>();
    private final Workspace workspace;

    /** A piece of work. An exception aborts the benchmark. */
    @FunctionalInterface
    public interface Step {
        void run() throws Exception;
    }

    Run(Workspace workspace) {
        this.workspace = workspace;
    }

    /** Returns the workspace that lasts until the end of the run. */
    public Workspace workspace() {
        return workspace;
    }

    /** Adds a step to every round. */
    public void eachRound(Step step) {
        steps.add(step);
    }

    /** Adds a step that runs once, after the last round. */
    public void afterRounds(Step step) {
        lastSteps.add(step);
    }

    /** Adds a value to the figure with this name. Values from before the first measured round are discarded. */
    public synchronized Figure record(String name, Unit unit, double value) {
        Figure figure = figures.computeIfAbsent(name, _ -> new Figure(this, name, unit));
        figure.values.add(value);
        System.out.println("  " + name + ": " + unit.format(value));
        return figure;
    }

    /** Records how long the work takes. */
    public Figure time(String name, Step work) throws Exception {
        return record(name, Unit.SECONDS, seconds(work));
    }

    /** Records the throughput of work that transfers this many bytes. */
    public Figure throughput(String name, long bytes, Step work) throws Exception {
        return record(name, Unit.MIB_PER_SECOND, bytes / seconds(work) / (1 << 20));
    }

    /** Records a size in bytes as decimal megabytes. */
    public Figure megabytes(String name, long bytes) {
        return record(name, Unit.MEGABYTES, bytes / 1e6);
    }

    /** Returns a figure that has been recorded. */
    public Figure figure(String name) {
        return requireNonNull(figures.get(name), name);
    }

    /** Runs the work and returns how long it took. */
    public static double seconds(Step work) throws Exception {
        long start = Ticker.system().nanos();
        work.run();
        return secondsSince(start);
    }

    /** Returns the seconds since a reading of the system ticker. */
    public static double secondsSince(long startNanos) {
        return Ticker.system().since(startNanos).toNanos() / 1e9;
    }

    /** Calls {@code work} with each number below {@code count}, on 32 threads. */
    public static void inParallel(int count, NumberedStep work) throws InterruptedException, ExecutionException {
        AtomicInteger next = new AtomicInteger();
        Callable<Void> worker = () -> {
            for (int i = next.getAndIncrement(); i < count; i = next.getAndIncrement()) work.run(i);
            return null;
        };
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Void> each : threads.invokeAll(Collections.nCopies(32, worker))) each.get();
        }
    }

    /** One of many similar pieces of work. */
    @FunctionalInterface
    public interface NumberedStep {
        void run(int number) throws Exception;
    }

    List<Figure> figures() {
        return figures.values().stream()
                .filter(figure -> !figure.values.isEmpty())
                .toList();
    }

    void discardValues() {
        figures.clear();
    }
}
