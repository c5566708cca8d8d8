package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.benchmarks.runner.BaselineServer;
import dev.kelpfs.benchmarks.runner.Endpoint;
import dev.kelpfs.benchmarks.runner.Figure;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Scenario;
import dev.kelpfs.benchmarks.runner.Workspace;
import dev.kelpfs.testkit.Seed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;

/** A 64 MiB file over one connection, against plain Netty servers and against a file copy with an MD5. */
final class LargeFile implements Scenario {
    private static final int MEBIBYTES = 64;

    @Override
    public void prepare(Run run) throws Exception {
        Workspace workspace = run.workspace();
        long bytes = (long) MEBIBYTES << 20;
        Path file = Files.write(workspace.resolve("file"), new Seed(1).bytes(MEBIBYTES << 20));
        Servers.BlobStore store = Servers.combined(workspace);
        Endpoint copying = workspace.java(BaselineServer.class, file.toString(), "copy");
        Endpoint sendfile = workspace.java(BaselineServer.class, file.toString(), "sendfile");
        run.eachRound(() -> {
            Path copy = workspace.resolve("copy");
            // Delete the target first, so that the copy creates a new file just as an upload does.
            Files.deleteIfExists(copy);
            run.throughput(
                    "copy plus MD5",
                    bytes,
                    () -> MessageDigest.getInstance("MD5").digest(Files.readAllBytes(Files.copy(file, copy))));
            LargeTransfer.get(run, "GET, Netty with copying", copying, "/", MEBIBYTES);
            LargeTransfer.get(run, "GET, Netty with sendfile", sendfile, "/", MEBIBYTES);
            String id = workspace.http().assign(store.master().address());
            LargeTransfer.put(run, "PUT", store.volume(), id, MEBIBYTES)
                    .relativeTo("copy plus MD5")
                    .atLeast(1 / 1.5);
            Figure read = LargeTransfer.get(run, "GET", store.volume(), id, MEBIBYTES);
            read.relativeTo("GET, Netty with copying").atLeast(0.9);
            read.relativeTo("GET, Netty with sendfile");
        });
    }
}
