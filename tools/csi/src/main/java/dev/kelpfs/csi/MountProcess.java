package dev.kelpfs.csi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.mount.Mount;
import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps one {@code weed mount} running, and copies its output to the log. Thread-safe. */
final class MountProcess {
    private static final Logger LOG = LoggerFactory.getLogger(MountProcess.class);
    private static final long RESTART_DELAY_SECONDS = 2;
    /** Shorter than kubelet's deadline for a call. */
    private static final long START_TIMEOUT_SECONDS = 100;

    private final String volume;
    private final List<String> command;
    private final Thread supervisor;
    private final CountDownLatch retired = new CountDownLatch(1);

    /** Completes when the current process serves the directory, and fails with its last words if it exits first. */
    private volatile CompletableFuture<Void> serving = new CompletableFuture<>();

    @GuardedBy("this")
    private @Nullable Process process;

    private MountProcess(String volume, List<String> command) {
        this.volume = volume;
        this.command = command;
        this.supervisor = Thread.ofPlatform().name("csi-mount").daemon().unstarted(this::supervise);
    }

    static MountProcess start(String volume, List<String> command) {
        MountProcess mount = new MountProcess(volume, command);
        mount.supervisor.start();
        return mount;
    }

    private void supervise() {
        try {
            do {
                String lastLine = runOnce();
                serving.completeExceptionally(new IOException(lastLine));
                serving = new CompletableFuture<>();
            } while (!retired.await(RESTART_DELAY_SECONDS, TimeUnit.SECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the last line of the process's output once it has exited. */
    private String runOnce() throws InterruptedException {
        String lastLine = "it was stopped";
        try {
            Process started;
            synchronized (this) {
                if (retired.getCount() == 0) return lastLine;
                started = new ProcessBuilder(command).redirectErrorStream(true).start();
                process = started;
            }
            try (BufferedReader output = started.inputReader(UTF_8)) {
                for (String line = output.readLine(); line != null; line = output.readLine()) {
                    LOG.info("{}: {}", volume, line);
                    if (line.contains(Mount.READY)) serving.complete(null);
                    if (!line.isBlank()) lastLine = line;
                }
            }
            LOG.info("{}: the mount process exited with {}", volume, started.waitFor());
            return lastLine;
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    void awaitServing() throws IOException, InterruptedException {
        try {
            serving.get(START_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException(
                    "cannot mount " + volume + ": "
                            + requireNonNullElse(e.getCause(), e).getMessage(),
                    e);
        } catch (TimeoutException e) {
            throw new IOException(volume + " is not mounted after " + START_TIMEOUT_SECONDS + " s", e);
        }
    }

    /** Stops restarting the process. */
    void retire() {
        retired.countDown();
    }

    /** Tells the process to commit its writes and exit. A directory that is still mounted stays with the keeper. */
    synchronized void terminate() {
        retire();
        // Unlike Process.destroy, this leaves the output open.
        if (process != null) process.toHandle().destroy();
    }

    /** Returns whether a retired process exits in time. */
    boolean awaitExit(Duration timeout) throws InterruptedException {
        return supervisor.join(timeout);
    }
}
