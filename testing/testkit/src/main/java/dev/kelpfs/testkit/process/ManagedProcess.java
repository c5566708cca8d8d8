package dev.kelpfs.testkit.process;

import dev.kelpfs.testkit.Await;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * A running process. It is killed immediately on {@link #close()} or JVM exit, so that no test leaks a process.
 * Thread-safe.
 */
public final class ManagedProcess implements AutoCloseable {
    private static final Duration KILL_TIMEOUT = Await.MAX_TIMEOUT;
    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> RUNNING.forEach(ManagedProcess::killTree), "kill-tests-processes"));
    }

    private final ProcessPlan plan;
    private final Process process;
    private final ProcessLog log;

    private ManagedProcess(ProcessPlan plan, Process process, ProcessLog log) {
        this.plan = plan;
        this.process = process;
        this.log = log;
    }

    /** Starts a process from a plan, with empty standard input. */
    public static ManagedProcess start(ProcessPlan plan) {
        ProcessBuilder builder = new ProcessBuilder(plan.command())
                .directory(plan.directory().toFile())
                .redirectErrorStream(true)
                .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(plan.log().toFile()));
        builder.environment().putAll(plan.environment());
        ProcessLog log = ProcessLog.fromEndOf(plan.log());
        try {
            Process process = builder.start();
            RUNNING.add(process);
            process.onExit().thenAccept(RUNNING::remove);
            return new ManagedProcess(plan, process, log);
        } catch (IOException e) {
            throw new UncheckedIOException("failed to start " + plan.name() + " with command " + plan.command(), e);
        }
    }

    /** Returns the plan from which this process was started. */
    public ProcessPlan plan() {
        return plan;
    }

    /** Returns the process id. If a script ended with {@code exec}, this is the id of the executed binary. */
    public long pid() {
        return process.pid();
    }

    /** Returns whether the process exists, including while it is suspended by SIGSTOP. */
    public boolean isAlive() {
        return process.isAlive();
    }

    /** Returns the log output written since this process started. */
    public ProcessLog log() {
        return log;
    }

    /**
     * Returns current memory use and CPU time.
     *
     * @throws IOException if the process has exited
     */
    public ProcessStatus status() throws IOException {
        return ProcessStatus.read(pid());
    }

    /**
     * Sends a signal.
     *
     * @throws IllegalStateException if the process has exited
     */
    public void signal(Signal signal) {
        if (!isAlive()) throw new IllegalStateException(describe("cannot send SIG" + signal));
        signal.send(pid());
    }

    /** Sends a signal to the process and all its descendants. */
    public void signalAll(Signal signal) {
        process.descendants().forEach(child -> signal.send(child.pid()));
        signal(signal);
    }

    /** Sends SIGKILL and waits for the process to exit. Data not yet written to the kernel is lost. */
    public void kill() throws InterruptedException {
        killTree(process);
        awaitExit(KILL_TIMEOUT);
    }

    /**
     * Sends SIGTERM and waits for the process to exit.
     *
     * @return the exit code
     */
    public int stop(Duration timeout) throws InterruptedException {
        signal(Signal.TERM);
        return awaitExit(timeout);
    }

    /**
     * Waits for the process to exit.
     *
     * @return the exit code, or 128 plus the signal number if it was killed by a signal
     * @throws AssertionError if it is still running after {@code timeout}
     */
    public int awaitExit(Duration timeout) throws InterruptedException {
        if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new AssertionError(describe("did not exit within " + timeout.toMillis() + " ms"));
        }
        return process.exitValue();
    }

    /**
     * Waits until the process logs a line that matches the pattern.
     *
     * @return the matching line
     */
    public String awaitLine(Pattern pattern, Duration timeout) throws InterruptedException {
        awaitUntil(
                "the log contains " + pattern, timeout, () -> log.find(pattern).isPresent());
        return log.find(pattern).orElseThrow();
    }

    /** Waits for a condition. Fails immediately, with the tail of the log, if the process exits first. */
    public void awaitUntil(String description, Duration timeout, Callable<Boolean> condition)
            throws InterruptedException {
        boolean[] held = new boolean[1];
        try {
            Await.until(description, timeout, () -> {
                boolean alive = isAlive();
                held[0] = condition.call();
                return held[0] || !alive;
            });
        } catch (AssertionError e) {
            throw new AssertionError(describe(String.valueOf(e.getMessage())), e);
        }
        if (!held[0]) throw new AssertionError(describe("exited while waiting until " + description));
    }

    @Override
    public void close() {
        killTree(process);
        try {
            awaitExit(KILL_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private String describe(String description) {
        String state = process.isAlive() ? "running, pid " + pid() : "exit code " + process.exitValue();
        return plan.name() + " (" + state + "): " + description + "\n--- tail of " + plan.log() + "\n" + log.tail();
    }

    private static void killTree(Process process) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
