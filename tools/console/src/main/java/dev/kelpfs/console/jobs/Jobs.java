package dev.kelpfs.console.jobs;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.Reporter;
import dev.kelpfs.core.IoErrorText;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.serving.ServerBuilder;
import dev.kelpfs.serving.ServerEnvironment;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs administrative operations in the background, under the admin lock, and retains the most recent ones with their output. Thread-safe. */
public final class Jobs {
    private static final Logger LOG = LoggerFactory.getLogger(Jobs.class);
    private static final int MAX_RETAINED = 50;
    private static final int MAX_RUNNING = 4;
    private static final Duration MASTERS_WAIT = Duration.ofSeconds(10);

    private final ServerEnvironment environment;
    private final RpcChannels channels;
    private final ExecutorService threads;
    private final Admin.Options options;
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
        this.options = new Admin.Options(masters, MASTERS_WAIT, server.clientTls());
        this.onFinished = onFinished;
    }

    /**
     * Starts a job.
     *
     * @param command the equivalent shell command, which describes the job
     * @throws HttpException 503 if too many jobs are running
     */
    synchronized Job start(String command, String user, Work work) {
        if (jobs.stream().filter(job -> job.result().isEmpty()).count() >= MAX_RUNNING) {
            throw new HttpException(503, MAX_RUNNING + " jobs are already running; try again when one has finished");
        }
        Job job = new Job(++last, command, user, environment.clock().instant(), environment.ticker());
        jobs.addFirst(job);
        if (jobs.size() > MAX_RETAINED) jobs.removeLast();
        threads.execute(() -> run(job, work));
        return job;
    }

    /** What a job does. */
    @FunctionalInterface
    interface Work {
        void run(Admin admin, Reporter reporter) throws CommandException, IOException, InterruptedException;
    }

    private void run(Job job, Work work) {
        boolean isDone = false;
        try (Admin admin = Admin.connect(
                options,
                "console (user " + job.user() + ")",
                channels,
                environment.clock(),
                environment.ticker(),
                environment.random())) {
            admin.lock().setActivity(job.command());
            admin.lock().acquire(job::message);
            work.run(admin, job);
            isDone = true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (CommandException | IOException e) {
            job.message("error: " + IoErrorText.of(e));
        } catch (RuntimeException e) {
            LOG.error("{}", job.command(), e);
            job.message("internal error: " + e);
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
