package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.benchmarks.runner.Endpoint;
import dev.kelpfs.benchmarks.runner.Options;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Scenario;
import dev.kelpfs.benchmarks.runner.Unit;
import dev.kelpfs.benchmarks.runner.Workload;
import dev.kelpfs.benchmarks.runner.Workspace;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.volume.VacuumVolumeCommitRequest;
import dev.kelpfs.wire.volume.VacuumVolumeCompactRequest;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/** Startup, memory, reads and a vacuum on a volume server with very many tiny files, and on one with a million. */
final class LargeFileCount implements Scenario {
    private static final int FEW_FILES = 1_000_000;
    private static final int TARGETS = 200_000;
    private static final int COMPARED_FILES = 2_000;
    private static final int WARM_UP_PASSES = 4;
    private static final Duration STEADY_INTERVAL = Duration.ofMillis(2);
    private static final Duration STARTUP_TIMEOUT = Duration.ofHours(1);
    private static final Pattern SAFEPOINT = Pattern.compile("Safepoint .* Total: +(\\d+) ns");

    private final Loads loads;
    private final int count;

    LargeFileCount(Options options) {
        loads = new Loads(options);
        count = options.number("files", 10_000_000, 1_000, Integer.MAX_VALUE);
    }

    @Override
    public void prepare(Run run) {
        run.eachRound(() -> {
            double few = measure(run, Math.min(FEW_FILES, count));
            if (count > FEW_FILES)
                run.record("memory per additional file", Unit.BYTES, (measure(run, count) - few) / (count - FEW_FILES));
        });
    }

    /** Returns the server's resident bytes after startup. */
    private double measure(Run run, int fileCount) throws Exception {
        String label = String.format(Locale.ROOT, "%,d files: ", fileCount);
        try (Workspace workspace = run.workspace().nested()) {
            ManyFiles files = new ManyFiles(Files.createDirectory(workspace.resolve("data")), fileCount);
            run.record(label + "appends on one thread", Unit.PER_SECOND, files.fill(Ticker.system()));
            // Keep the master from vacuuming; the benchmark triggers the vacuum itself.
            Endpoint master = Servers.master(workspace, "", "-garbageThreshold=0.9");
            PageCache.drop(files.directory(), "");
            Endpoint volume = Servers.volume(workspace, master, "data", "-Xlog:safepoint:file=safepoints-%p.log");
            startup(run, label + "startup, cold page cache", workspace, volume, files);
            long resident = volume.residentBytes();
            run.megabytes(label + "resident memory", resident);

            List<String> live = liveFiles(files, TARGETS)
                    .mapToObj(number -> "/" + files.id(number))
                    .toList();
            Path targets = new TargetFiles(workspace).write("live", live);
            Workload reads = Workload.get(volume.address(), targets);
            for (int i = 0; i < WARM_UP_PASSES; i++) loads.send(reads);
            PageCache.drop(files.directory(), ".dat");
            loads.measure(run, label + "reads from disk", Workload.getInOrder(volume.address(), targets), volume);
            loads.send(reads);
            loads.measure(run, label + "reads from the page cache", reads, volume);
            steady(
                    run,
                    label + "steady reads",
                    volume,
                    live,
                    () -> Thread.sleep(loads.duration().multipliedBy(5)));
            steady(run, label + "vacuum", volume, live, () -> vacuum(volume));

            volume.process().kill();
            Endpoint killed = new Endpoint(workspace.start(volume.process().plan()), volume.address());
            startup(run, label + "startup after kill -9", workspace, killed, files);
            killed.process().stop(STARTUP_TIMEOUT);
            Endpoint stopped = new Endpoint(workspace.start(volume.process().plan()), volume.address());
            startup(run, label + "startup after a clean shutdown", workspace, stopped, files);
            run.record(label + "longest JVM pause", Unit.MILLISECONDS, longestPauseNanos(workspace) / 1e6);
            return resident;
        }
    }

    /** Measures the time until a file in each volume is readable, then verifies a sample of the files. */
    private static void startup(Run run, String name, Workspace workspace, Endpoint volume, ManyFiles files)
            throws Exception {
        run.time(name, () -> {
            for (int i = 0; i < ManyFiles.VOLUMES; i++) {
                String target = "/" + files.id(files.perVolume() * i + 1);
                volume.poll(STARTUP_TIMEOUT, () -> workspace.http().get(volume.address(), target));
            }
        });
        run.record(name + ", CPU time", Unit.SECONDS, volume.cpuSeconds());
        for (long number : liveFiles(files, COMPARED_FILES).toArray()) {
            if (!Arrays.equals(workspace.http().get(volume.address(), "/" + files.id(number)), files.content(number)))
                throw new IOException("content mismatch in file " + number);
        }
    }

    private static LongStream liveFiles(ManyFiles files, int max) {
        return new SplittableRandom(max)
                .longs(0, files.files())
                .filter(number -> !files.isDeleted(number))
                .distinct()
                .limit(Math.min(max, files.files() / 4));
    }

    /**
     * Reads on a fixed schedule during the work. Latency counts from the time at which a read was due, so a pause of the
     * server delays every read that falls into it.
     */
    private static void steady(Run run, String name, Endpoint volume, List<String> targets, Run.Step work)
            throws Exception {
        Ticker ticker = Ticker.system();
        FutureTask<Double> background = new FutureTask<>(() -> Run.seconds(work));
        long slowest = 0;
        long ownDelay = 0;
        try (LargeTransfer client = new LargeTransfer(volume.address())) {
            Thread.ofVirtual().start(background);
            long due = ticker.nanos();
            for (int i = 0; !background.isDone(); i++, due += STEADY_INTERVAL.toNanos()) {
                long from = due;
                if (due - ticker.nanos() > 0) {
                    ticker.sleep(Duration.ofNanos(due - ticker.nanos()));
                    // Do not blame the server if this thread wakes up late.
                    from = ticker.nanos();
                    ownDelay = Math.max(ownDelay, from - due);
                }
                client.get(targets.get(i % targets.size()));
                slowest = Math.max(slowest, ticker.nanos() - from);
            }
        }
        run.record(name, Unit.SECONDS, background.get());
        run.record(name + ", slowest read", Unit.MILLISECONDS, slowest / 1e6);
        run.record(name + ", the client's own delay", Unit.MILLISECONDS, ownDelay / 1e6);
    }

    /** Vacuums the first volume, a third of whose files are deleted. */
    private static void vacuum(Endpoint volume) {
        try (RpcChannels channels =
                RpcChannels.standalone(ClientTls.NONE, Executors.newVirtualThreadPerTaskExecutor())) {
            var stub = VolumeServerGrpc.newBlockingStub(channels.to(ServerAddress.parse(volume.hostPort())));
            stub.vacuumVolumeCompact(VacuumVolumeCompactRequest.newBuilder()
                            .setVolumeId(1)
                            .build())
                    .forEachRemaining(_ -> {});
            stub.vacuumVolumeCommit(
                    VacuumVolumeCommitRequest.newBuilder().setVolumeId(1).build());
        }
    }

    private static long longestPauseNanos(Workspace workspace) throws IOException {
        long longest = 0;
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(workspace.directory(), "safepoints-*")) {
            for (Path log : logs) {
                for (Matcher pause = SAFEPOINT.matcher(Files.readString(log)); pause.find(); )
                    longest = Math.max(longest, Long.parseLong(pause.group(1)));
            }
        }
        return longest;
    }
}
