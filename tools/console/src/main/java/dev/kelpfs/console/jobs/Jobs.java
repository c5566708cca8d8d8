package dev.kelpfs.console.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.serving.ServerBuilder;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.shell.Shell;
import dev.kelpfs.shell.ShellContext;
import dev.kelpfs.shell.ShellOptions;
import dev.kelpfs.shell.client.Sleeper;
import dev.kelpfs.shell.progress.ProgressScreen;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;

/** Runs shell commands in the background and retains the most recent ones with their output. Thread-safe. */
public final class Jobs {
    private static final int MAX_RETAINED = 50;
    private static final int MAX_RUNNING = 4;
    private static final Duration WAIT_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration MASTERS_WAIT = Duration.ofSeconds(10);

    private final ServerEnvironment environment;
    private final RpcChannels channels;
    private final ExecutorService threads;
    private final ShellOptions options;
    private final Consumer<Job> onFinished;
    /** Newest first. */
    @GuardedBy("this")
    private final Deque<Job> jobs = new ArrayDeque<>();

    private int last;

    /**
     * Creates the job runner.
     *
     * @param onFinished called when a job finishes
     */
    public Jobs(ServerBuilder server, List<ServerAddress> masters, Consumer<Job> onFinished) {
        this.environment = server.environment();
        this.channels = server.channels();
        this.threads = server.threads();
        this.options = new ShellOptions(masters, Optional.empty(), "", MASTERS_WAIT, server.clientTls());
        this.onFinished = onFinished;
    }

    /**
     * Starts a command.
     *
     * @param command the command line, with flag values already validated
     * @throws HttpException 503 if too many jobs are running
     */
    public synchronized Job start(String command, String user) {
        if (jobs.stream().filter(job -> job.result().isEmpty()).count() >= MAX_RUNNING) {
            throw new HttpException(503, MAX_RUNNING + " jobs are already running; try again when one has finished");
        }
        Job job = new Job(++last, command, user, environment.clock().instant());
        jobs.addFirst(job);
        if (jobs.size() > MAX_RETAINED) jobs.removeLast();
        threads.execute(() -> run(job));
        return job;
    }

    /**
     * Runs a short command and waits for it to finish.
     *
     * @throws HttpException if it fails, with the last line of its output, or if it times out
     */
    public void runAndWait(String command, String user) {
        Job job = start(command, user);
        long start = environment.ticker().nanos();
        try {
            while (job.result().isEmpty() && environment.ticker().since(start).compareTo(WAIT_TIMEOUT) < 0)
                environment.ticker().sleep(POLL_INTERVAL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (job.result().isEmpty())
            throw new HttpException(503, "this is taking longer than usual; check the Repairs page for the result");
        if (!job.result().get().isDone()) throw new HttpException(409, job.lastLine());
    }

    private void run(Job job) {
        boolean isDone = false;
        try (PrintStream out = new PrintStream(job.output(), true, UTF_8)) {
            ShellContext context = new ShellContext(
                    new ByteArrayInputStream(("lock; " + job.command() + "; unlock\n").getBytes(UTF_8)),
                    out,
                    out,
                    false,
                    Path.of(""),
                    "console (user " + job.user() + ")",
                    environment.ticker(),
                    Sleeper.sleeping(),
                    new ProgressScreen(out, () -> false, environment.ticker()),
                    environment.random(),
                    environment.clock());
            isDone = new Shell(options, context, channels).run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            throw new IllegalStateException("unexpected I/O error on in-memory input", e);
        } finally {
            job.end(isDone, environment.clock().instant());
            onFinished.accept(job);
        }
    }

    /** Returns all jobs, newest first. */
    public synchronized List<Job> all() {
        return List.copyOf(jobs);
    }
}
