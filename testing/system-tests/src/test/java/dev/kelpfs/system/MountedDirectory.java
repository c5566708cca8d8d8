package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.process.ManagedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A filer mounted with {@code ./weed mount}, for use by real applications. */
final class MountedDirectory implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 120;

    private final Path path;
    private final ManagedProcess process;

    private MountedDirectory(Path path, ManagedProcess process) {
        this.path = path;
        this.process = process;
    }

    /** Returns the first missing prerequisite for mounting, or empty if there is none. */
    static Optional<String> missing(String... programs) {
        if (!Files.isWritable(Path.of("/dev/fuse"))) return Optional.of("/dev/fuse");
        for (String program : programs) {
            boolean isInstalled = Stream.of(System.getenv("PATH").split(":"))
                    .anyMatch(each -> Files.isExecutable(Path.of(each, program)));
            if (!isInstalled) return Optional.of(program);
        }
        return Optional.empty();
    }

    static MountedDirectory start(String name, TestDirectory directory, WeedServer server, String... more)
            throws IOException, InterruptedException {
        return startAt(name, directory, server.filer(), "", more);
    }

    /**
     * Mounts a namespace.
     *
     * @param filers the addresses, separated by commas
     */
    static MountedDirectory startAt(
            String name, TestDirectory directory, String filers, String javaOptions, String... more)
            throws IOException, InterruptedException {
        Path path = directory.resolve(name);
        List<String> arguments =
                new ArrayList<>(List.of("mount", "-filer=" + filers, "-dir=" + path, "-dirAutoCreate"));
        arguments.addAll(List.of(more));
        // Simulate a single CPU, which quickly exposes deadlocks between threads.
        ManagedProcess process = ManagedProcess.start(WeedLauncher.withJavaOption(
                WeedLauncher.plan(name, directory.path(), arguments),
                "-Djdk.virtualThreadScheduler.parallelism=1 -Djdk.virtualThreadScheduler.maxPoolSize=1 "
                        + javaOptions));
        process.awaitLine(Pattern.compile("is mounted at"), Await.MAX_TIMEOUT);
        return new MountedDirectory(path, process);
    }

    Path resolve(String name) {
        return path.resolve(name);
    }

    ManagedProcess process() {
        return process;
    }

    /**
     * Runs a shell command in the directory, and fails unless it succeeds.
     *
     * @return its output
     */
    String run(String line) throws IOException, InterruptedException {
        Process shell = new ProcessBuilder("sh", "-ec", line)
                .directory(path.toFile())
                .redirectErrorStream(true)
                .start();
        // A hung mount would block the test forever.
        Thread reading = Thread.currentThread();
        boolean[] timedOut = {false};
        Thread watchdog = Thread.ofVirtual().start(() -> {
            try {
                if (shell.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) return;
                timedOut[0] = true;
                process.close();
                reading.interrupt();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        String output = new String(shell.getInputStream().readAllBytes());
        int code = shell.waitFor();
        watchdog.interrupt();
        assertThat(timedOut[0])
                .as(line + " took longer than " + TIMEOUT_SECONDS + " s")
                .isFalse();
        assertThat(code).as(line + " printed " + output).isZero();
        return output;
    }

    /** Stops the mount gracefully, as an operator would. */
    void stop() throws InterruptedException {
        assertThat(process.stop(Await.MAX_TIMEOUT)).isZero();
    }

    @Override
    public void close() {
        process.close();
    }
}
