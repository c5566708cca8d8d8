package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.process.ManagedProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A bucket of 16 MiB that is mounted as the CSI driver does it, with a {@code weed mount.keeper}. */
final class KeptMount implements AutoCloseable {
    static final String BUCKET = "/buckets/claim";

    private static final String NAME = "mounted";

    private final TestDirectory directory;
    private final WeedServer server;
    private final Path socket;
    private final List<ManagedProcess> keepers = new ArrayList<>();
    private final List<MountedDirectory> mounts = new ArrayList<>();

    /**
     * Starts nothing yet.
     *
     * @param sockets a directory whose path is short enough for a Unix socket
     */
    KeptMount(TestDirectory directory, WeedServer server, Path sockets) {
        this.directory = directory;
        this.server = server;
        this.socket = sockets.resolve("keeper.sock");
    }

    void start() throws IOException, InterruptedException {
        startKeeper();
        startMount();
        awaitKept();
    }

    /** Runs a shell command in the mounted directory, and returns its output. */
    String run(String line) throws IOException, InterruptedException {
        return mounts.getLast().run(line);
    }

    void replaceMount() throws IOException, InterruptedException {
        mounts.getLast().stop();
        startMount();
    }

    void replaceKeeper() throws InterruptedException {
        assertThat(keepers.getLast().stop(Await.MAX_TIMEOUT)).isZero();
        startKeeper();
        awaitKept();
    }

    private void startKeeper() {
        keepers.add(ManagedProcess.start(
                WeedLauncher.plan("keeper", directory.path(), List.of("mount.keeper", "-socket=" + socket))));
    }

    private void awaitKept() throws InterruptedException {
        keepers.getLast().awaitLine(Pattern.compile("keeping .*" + NAME), Await.MAX_TIMEOUT);
    }

    private void startMount() throws IOException, InterruptedException {
        mounts.add(MountedDirectory.start(
                NAME, directory, server, "-keeper=" + socket, "-filer.path=" + BUCKET, "-collectionQuotaMB=16"));
    }

    /** Ends the kernel connection first, so that nothing stays blocked on it. */
    @Override
    public void close() throws IOException {
        keepers.forEach(ManagedProcess::close);
        mounts.forEach(MountedDirectory::close);
        new ProcessBuilder("sh", "-c", "umount -l " + NAME + " || fusermount3 -uz " + NAME)
                .directory(directory.path().toFile())
                .start()
                .onExit()
                .join();
    }
}
