package dev.kelpfs.cli.benchmark;

import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.OutputFormat;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.shell.command.Progress;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;

/**
 * Runs the workers for one phase, printing progress every second and a report at the end. Single-use and not
 * thread-safe.
 */
final class PhaseRun {
    private static final int MAX_FAILURES_PRINTED = 100;
    private static final double NANOS_PER_SECOND = 1e9;

    private final Invocation invocation;
    private final ProcessContext context;
    private final ToolRun tool;
    private final BenchmarkPlan plan;
    private final OutputFormat format;
    private final LongAdder failuresSeen = new LongAdder();

    PhaseRun(Invocation invocation, ToolRun tool, BenchmarkPlan plan, OutputFormat format) {
        this.invocation = invocation;
        this.context = invocation.context();
        this.tool = tool;
        this.plan = plan;
        this.format = format;
    }

    /** The body of one worker thread, which runs until no work is left. */
    @FunctionalInterface
    interface Worker {
        void work() throws IOException, InterruptedException;
    }

    ProcessContext context() {
        return context;
    }

    /** Counts a failure and prints it, up to {@code MAX_FAILURES_PRINTED} times. Thread-safe. */
    void failed(String operation, IOException reason) {
        failuresSeen.increment();
        if (failuresSeen.sum() <= MAX_FAILURES_PRINTED)
            tool.printMessage(operation + " failed: " + reason.getMessage());
    }

    /** Prints a file id if {@code -debug} is set. Thread-safe. */
    void printId(String id) {
        if (plan.showIds()) context.err().println(id);
    }

    PhaseReport run(String title, PhaseCounters counters, Worker worker) throws IOException {
        if (format == OutputFormat.TEXT) context.out().println(PhaseReport.heading(title));
        long startNanos = context.ticker().nanos();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                Progress progress = invocation.progress(title, "requests").withTotal(counters.total(), 0)) {
            List<Future<?>> workers = new ArrayList<>();
            for (int i = 0; i < plan.concurrency(); i++) {
                workers.add(threads.submit(() -> {
                    worker.work();
                    return null;
                }));
            }
            await(workers, counters, progress);
        }
        Duration elapsed = context.ticker().since(startNanos);
        PhaseReport report = new PhaseReport(
                title,
                plan.concurrency(),
                elapsed.toNanos() / NANOS_PER_SECOND,
                counters.completedCount(),
                counters.failedCount(),
                counters.bytes(),
                counters.latencies.summary());
        if (format == OutputFormat.TEXT) context.out().print(report.text());
        context.out().flush();
        return report;
    }

    private void await(List<Future<?>> workers, PhaseCounters counters, Progress progress) throws IOException {
        long lineNanos = context.ticker().nanos();
        long lineCompleted = 0;
        long lineBytes = 0;
        for (Future<?> worker : workers) {
            while (true) {
                long left = TimeUnit.SECONDS.toNanos(1)
                        - context.ticker().since(lineNanos).toNanos();
                try {
                    worker.get(Math.max(1, left), TimeUnit.NANOSECONDS);
                    break;
                } catch (TimeoutException e) {
                    double seconds = context.ticker().since(lineNanos).toNanos() / NANOS_PER_SECOND;
                    long completed = counters.completedCount();
                    long bytes = counters.bytes();
                    report(
                            progress,
                            PhaseReport.rateLine(
                                    completed,
                                    counters.total(),
                                    (completed - lineCompleted) / seconds,
                                    (bytes - lineBytes) / seconds),
                            completed);
                    lineNanos = context.ticker().nanos();
                    lineCompleted = completed;
                    lineBytes = bytes;
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    workers.forEach(other -> other.cancel(true));
                    throw new IOException("the benchmark was interrupted", e);
                } catch (ExecutionException e) {
                    workers.forEach(other -> other.cancel(true));
                    throw new IOException("a worker failed: " + e.getCause(), e.getCause());
                }
            }
        }
    }

    /**
     * Reports progress. In text mode the lines are part of the report, which scripts parse; in JSON mode progress is
     * shown on the terminal instead.
     */
    private void report(Progress progress, String line, long completed) {
        if (format == OutputFormat.TEXT) context.out().println(line);
        else progress.setItemsDone(completed);
    }
}
