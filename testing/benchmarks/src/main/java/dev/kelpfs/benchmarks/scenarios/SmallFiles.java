package dev.kelpfs.benchmarks.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.benchmarks.runner.BaselineServer;
import dev.kelpfs.benchmarks.runner.Endpoint;
import dev.kelpfs.benchmarks.runner.HttpFiles;
import dev.kelpfs.benchmarks.runner.Options;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Scenario;
import dev.kelpfs.benchmarks.runner.Workload;
import dev.kelpfs.benchmarks.runner.Workspace;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.process.ManagedProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.random.RandomGenerator;

/** Small files by id against bare Netty serving from memory, the time to the first stored file, and memory use. */
final class SmallFiles implements Scenario {
    static final int FILES_TO_READ = 20_000;
    private static final int TEXT_BYTES = 4 << 10;
    private static final String BOUNDARY = "kelp-bench-7f1c";
    private static final String CEILING = "ceiling";
    private static final Duration SETTLE_TIME = Duration.ofSeconds(4);

    private final Loads loads;
    private final byte[] content = new Seed(1).bytes(1024);

    SmallFiles(Options options) {
        loads = new Loads(options);
    }

    @Override
    public void prepare(Run run) throws Exception {
        Workspace workspace = run.workspace();
        Endpoint ceiling = workspace.java(BaselineServer.class);
        Servers.BlobStore store = Servers.separate(workspace);
        Endpoint volume = store.volume();
        Thread.sleep(SETTLE_TIME);
        long volumeIdle = volume.residentBytes();
        long masterIdle = store.master().residentBytes();

        TargetFiles targets = new TargetFiles(workspace);
        byte[] text = logText();
        Path stored = targets.storedIds("stored", store, FILES_TO_READ, HttpFiles.BINARY, content);
        Path texts = targets.storedIds("texts", store, FILES_TO_READ / 4, "text/plain", text);
        Path assign = targets.write("assign", List.of("/dir/assign"));
        Callable<Path> fresh = () -> targets.freshIds(store.master(), loads.freshTargets(), "");

        run.eachRound(() -> loads.reads(run, CEILING, ceiling, stored));
        run.eachRound(() -> loads.reads(run, "GET 1 KiB", volume, stored)
                .relativeTo(CEILING)
                .atLeast(0.7));
        run.eachRound(() -> loads.writes(run, "POST 1 KiB, raw", volume, "POST", fresh.call(), content)
                .relativeTo(CEILING)
                .atLeast(0.55));
        run.eachRound(() -> loads.measure(run, "POST 1 KiB, multipart", form(volume, fresh.call(), content), volume)
                .relativeTo(CEILING)
                .atLeast(0.45));
        run.eachRound(() -> loads.reads(run, "GET 4 KiB of text", volume, texts));
        run.eachRound(() -> loads.measure(
                run,
                "POST 4 KiB of text",
                Workload.write(volume.address(), "POST", fresh.call(), "text/plain", text),
                volume));
        run.eachRound(() -> loads.reads(run, "dir/assign", store.master(), assign)
                .relativeTo(CEILING)
                .atLeast(0.55));
        run.eachRound(() -> startup(run));
        run.afterRounds(() -> {
            run.megabytes("memory: volume server, idle", volumeIdle).atMost(160);
            run.megabytes(
                            "memory: volume server, peak",
                            volume.process().status().peakResidentBytes())
                    .atMost(280);
            run.megabytes("memory: master, idle", masterIdle).atMost(200);
            run.megabytes(
                            "memory: master, peak",
                            store.master().process().status().peakResidentBytes())
                    .atMost(300);
            run.megabytes("memory: weed version", peakBytes(workspace.start(workspace.weed("version", "version"))))
                    .atMost(80);
        });
    }

    private void startup(Run run) throws Exception {
        try (Workspace empty = run.workspace().nested()) {
            run.time("startup: empty directory to first stored file", () -> {
                        Servers.BlobStore store = Servers.launchCombined(empty);
                        store.volume()
                                .poll(
                                        Workspace.STARTUP_TIMEOUT,
                                        () -> empty.http()
                                                .put(
                                                        store.volume().address(),
                                                        empty.http()
                                                                .assign(store.master()
                                                                        .address()),
                                                        content));
                    })
                    .atMost(1.2);
        }
    }

    private static long peakBytes(ManagedProcess process) throws IOException, InterruptedException {
        long peak = 0;
        try {
            while (process.isAlive()) peak = Math.max(peak, process.status().peakResidentBytes());
        } catch (IOException _) {
            // The process has exited.
        }
        if (process.awaitExit(Workspace.STARTUP_TIMEOUT) != 0)
            throw new IOException(process.log().tail());
        return peak;
    }

    /** Returns uploads of the content as a multipart form. */
    static Workload form(Endpoint volume, Path targets, byte[] content) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.writeBytes(
                ("--" + BOUNDARY + "\r\nContent-Disposition: form-data; name=\"file\"; filename=\"photo.bin\"\r\n"
                                + "Content-Type: application/octet-stream\r\n\r\n")
                        .getBytes(UTF_8));
        body.writeBytes(content);
        body.writeBytes(("\r\n--" + BOUNDARY + "--\r\n").getBytes(UTF_8));
        return Workload.write(
                volume.address(), "POST", targets, "multipart/form-data; boundary=" + BOUNDARY, body.toByteArray());
    }

    /** Returns text that compresses about as well as an access log. */
    private static byte[] logText() {
        StringBuilder lines = new StringBuilder();
        RandomGenerator random = new Seed(2).random();
        while (lines.length() < TEXT_BYTES) {
            lines.append(String.format(
                    Locale.ROOT,
                    "GET /shop/item/%d 200 in %d ms, user %d\n",
                    random.nextInt(10_000),
                    random.nextInt(900),
                    random.nextInt(100_000)));
        }
        return lines.substring(0, TEXT_BYTES).getBytes(UTF_8);
    }
}
