package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Compares uncached reads through a remote mount with direct reads from the mounted bucket. */
final class MountedBucketReads {
    private static final int BYTES = 100 << 20;
    private static final Duration SHELL_TIMEOUT = Duration.ofMinutes(1);

    private final Path weed;
    private final TestDirectory directory;
    private final S3Servers local;
    private final S3Servers remote;
    private final Ticker ticker;
    private final ByteBuffer content = ByteBuffer.allocateDirect(BYTES);

    /**
     * Creates the benchmark.
     *
     * @param local the cluster that mounts a bucket from {@code remote}
     */
    MountedBucketReads(Path weed, TestDirectory directory, S3Servers local, S3Servers remote, Ticker ticker) {
        this.weed = weed;
        this.directory = directory;
        this.local = local;
        this.remote = remote;
        this.ticker = ticker;
    }

    /** Read times in seconds. */
    record Times(double plain, double mounted) {}

    /**
     * Runs one round.
     *
     * @param round the round number; round 0 mounts the bucket
     */
    Times measure(int round) throws IOException, InterruptedException {
        String file = "/file" + round;
        try (LargeTransfer bucket = new LargeTransfer(remote.filer())) {
            bucket.put("/buckets/cloud" + file, content);
        }
        shell(
                round == 0
                        ? "remote.configure -name=c1 -s3.endpoint=http://" + HttpFiles.hostPort(remote.gateway())
                                + " -s3.access_key=" + S3Servers.ACCESS_KEY + " -s3.secret_key=" + S3Servers.SECRET_KEY
                                + "; remote.mount -dir=/near -remote=c1/cloud"
                        : "remote.meta.sync -dir=/near");
        PresignedUrls urls =
                new PresignedUrls(remote.gateway(), S3Servers.ACCESS_KEY, S3Servers.SECRET_KEY, Instant.now());
        double plain = seconds(remote.gateway(), urls.target("GET", "/cloud" + file));
        return new Times(plain, seconds(local.filer(), "/near" + file));
    }

    private double seconds(InetSocketAddress server, String path) throws IOException {
        try (LargeTransfer transfer = new LargeTransfer(server)) {
            long start = ticker.nanos();
            long bytes = transfer.get(path);
            if (bytes != BYTES) throw new IOException(path + " has " + bytes + " bytes, expected " + BYTES);
            return ticker.since(start).toNanos() / 1e9;
        }
    }

    private void shell(String commands) throws IOException, InterruptedException {
        String line = "echo '" + commands + "' | '" + weed + "' shell -master=" + HttpFiles.hostPort(local.master());
        try (ManagedProcess shell =
                ManagedProcess.start(ProcessPlan.of("shell", directory.path(), List.of("sh", "-c", line)))) {
            int code = shell.awaitExit(SHELL_TIMEOUT);
            if (code != 0) throw new IOException("weed shell exited with code " + code + " after " + commands);
        }
    }
}
