package dev.kelpfs.benchmarks.harness;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Runs {@code weed mount} in a benchmark directory, and ensures that the directory can be deleted afterwards even if
 * the process crashes.
 */
final class MeasuredMount implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final ManagedProcess process;
    private final Path path;
    private final Watchdog guard;

    private MeasuredMount(ManagedProcess process, Path path, Watchdog guard) {
        this.process = process;
        this.path = path;
        this.guard = guard;
    }

    static MeasuredMount start(Path weed, AllInOneServer server, Path path, Watchdog guard)
            throws InterruptedException {
        Path parent = requireNonNull(path.getParent());
        ManagedProcess process = ManagedProcess.start(ProcessPlan.of(
                path.getFileName().toString(),
                parent,
                List.of(
                        weed.toString(),
                        "mount",
                        "-filer=" + HttpFiles.hostPort(server.filer()),
                        "-dir=" + path,
                        "-dirAutoCreate")));
        MeasuredMount mount = new MeasuredMount(process, path, guard);
        boolean isMounted = false;
        try {
            process.awaitLine(Pattern.compile("is mounted at"), TIMEOUT);
            guard.watch(process, mount::close);
            isMounted = true;
            return mount;
        } finally {
            if (!isMounted) mount.close();
        }
    }

    Path path() {
        return path;
    }

    ManagedProcess process() {
        return process;
    }

    /** Stops the mount gracefully, as an operator would. */
    void stop() throws InterruptedException {
        guard.unwatch(process);
        int code = process.stop(TIMEOUT);
        if (code != 0) throw new IllegalStateException("the mount exited with code " + code);
    }

    /**
     * Kills the mount process and force-unmounts the directory. Otherwise the killed process would be respawned and
     * would hang waiting for the filer.
     */
    @Override
    public void close() {
        guard.unwatch(process);
        process.close();
        try {
            Process unmounting = new ProcessBuilder(
                            "sh", "-c", "umount -l \"$0\" || fusermount3 -uz \"$0\"", path.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (!unmounting.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) unmounting.destroyForcibly();
        } catch (IOException e) {
            System.err.println(path + " may still be mounted: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
