package dev.kelpfs.console.jobs;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;

/** A running or finished shell command. Thread-safe. */
public final class Job {
    private static final int MAX_OUTPUT_BYTES = 1 << 20;

    private final int number;
    private final String command;
    private final String user;
    private final Instant started;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream() {
        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            if (size() < MAX_OUTPUT_BYTES) super.write(bytes, offset, length);
        }
    };
    private volatile Optional<Result> result = Optional.empty();

    /** The outcome of a command. */
    public record Result(boolean isDone, Instant time) {}

    Job(int number, String command, String user, Instant started) {
        this.number = number;
        this.command = command;
        this.user = user;
        this.started = started;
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
    public String text() {
        return output.toString(StandardCharsets.UTF_8);
    }

    /** Returns the last line of output, which is typically the failure reason. */
    public String lastLine() {
        return text().lines().reduce("no output", (before, line) -> line);
    }

    ByteArrayOutputStream output() {
        return output;
    }

    void end(boolean isDone, Instant time) {
        result = Optional.of(new Result(isDone, time));
    }
}
