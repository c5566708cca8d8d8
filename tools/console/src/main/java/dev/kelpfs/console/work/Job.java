package dev.kelpfs.console.work;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;

/** A command of the shell that runs, or has run. Safe for all threads. */
public final class Job {
    private static final int MOST_OUTPUT = 1 << 20;

    private final int number;
    private final String command;
    private final String user;
    private final Instant started;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream() {
        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            if (size() < MOST_OUTPUT) super.write(bytes, offset, length);
        }
    };
    private volatile Optional<Result> result = Optional.empty();

    /** How a command ended. */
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

    /** Empty while it runs. */
    public Optional<Result> result() {
        return result;
    }

    /** What it has printed so far. */
    public String text() {
        return output.toString(StandardCharsets.UTF_8);
    }

    /** The last thing that it said, such as why it failed. */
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
