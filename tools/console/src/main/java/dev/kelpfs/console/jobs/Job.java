package dev.kelpfs.console.jobs;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.admin.ProgressMeter;
import dev.kelpfs.admin.ProgressState;
import dev.kelpfs.admin.Reporter;
import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** A running or finished operation. Thread-safe. */
public final class Job implements Reporter {
    private static final int MAX_OUTPUT_CHARS = 1 << 20;

    private final int number;
    private final String command;
    private final String user;
    private final Instant started;
    private final Ticker ticker;

    @GuardedBy("this")
    private final StringBuilder output = new StringBuilder();

    private volatile String lastLine = "no output";
    private volatile String progress = "";
    private volatile Optional<Result> result = Optional.empty();

    /** The outcome of a command. */
    public record Result(boolean isDone, Instant time) {}

    Job(int number, String command, String user, Instant started, Ticker ticker) {
        this.number = number;
        this.command = command;
        this.user = user;
        this.started = started;
        this.ticker = ticker;
    }

    public int number() {
        return number;
    }

    public String command() {
        return command;
    }

    public String user() {
        return user;
    }

    public Instant started() {
        return started;
    }

    /** Returns the result, or empty while the job is running. */
    public Optional<Result> result() {
        return result;
    }

    /** Returns the output so far. */
    public synchronized String text() {
        return output + progress;
    }

    /** Returns the last line of output, which is typically the failure reason. */
    public String lastLine() {
        return lastLine;
    }

    @Override
    public synchronized void message(String text) {
        lastLine = text;
        if (output.length() < MAX_OUTPUT_CHARS) output.append(text).append('\n');
    }

    @Override
    public ProgressMeter progress(String label, String unit) {
        long startNanos = ticker.nanos();
        return new ProgressMeter() {
            private ProgressState state = new ProgressState(label, unit, 0, 0, 0, 0, Duration.ZERO);

            @Override
            public synchronized ProgressMeter withTotal(long items, long bytes) {
                state = new ProgressState(label, unit, state.done(), items, state.bytes(), bytes, state.elapsed());
                return this;
            }

            @Override
            public synchronized void add(long items, long bytes) {
                state = new ProgressState(
                        label,
                        unit,
                        state.done() + items,
                        state.total(),
                        state.bytes() + bytes,
                        state.totalBytes(),
                        ticker.since(startNanos));
                progress = state.text();
            }

            @Override
            public void close() {
                progress = "";
            }
        };
    }

    void end(boolean isDone, Instant time) {
        result = Optional.of(new Result(isDone, time));
    }
}
