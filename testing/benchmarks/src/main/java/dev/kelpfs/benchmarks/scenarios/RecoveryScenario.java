package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.benchmarks.runner.Endpoint;
import dev.kelpfs.benchmarks.runner.HttpFiles;
import dev.kelpfs.benchmarks.runner.Options;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Scenario;
import dev.kelpfs.benchmarks.runner.Unit;
import dev.kelpfs.benchmarks.runner.Workspace;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.fs.FilerFiles;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.kelp.ConfigureRetentionRequest;
import dev.kelpfs.wire.kelp.RecoveryGrpc;
import dev.kelpfs.wire.kelp.RestoreId;
import dev.kelpfs.wire.kelp.RestoreJob;
import dev.kelpfs.wire.kelp.RestoreRequest;
import dev.kelpfs.wire.kelp.SnapshotName;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** The cost of the retention window, and the speed of restores and snapshots, through {@code weed server -s3}. */
final class RecoveryScenario implements Scenario {
    private static final String BUCKET = "/objects";
    private static final EntryPath STORED = EntryPath.parse("/buckets" + BUCKET);
    private static final int DIRECTORIES = 100;
    private static final int ENTRIES_PER_TRANSACTION = 500;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration IDLE_INTERVAL = Duration.ofMillis(500);
    private static final double IDLE_CPU_SECONDS = 0.03;
    private static final int MAX_IDLE_CHECKS = 10;

    private final List<String> parts;
    private final int objects;
    private final int restoredObjects;
    private final int snapshotObjects;
    private final byte[] content = new Seed(1).bytes(4096);

    RecoveryScenario(Options options) {
        parts = options.only("window", "restore", "snapshot");
        objects = options.number("objects", 15_000, 1, 10_000_000);
        restoredObjects = options.number("restoredObjects", 100_000, 1, 10_000_000);
        snapshotObjects = options.number("snapshotObjects", 1_000_000, 1, 100_000_000);
    }

    @Override
    public void prepare(Run run) throws Exception {
        Server with = new Server(run.workspace().own(run.workspace().nested()), "24h", "");
        if (parts.contains("window")) {
            Server without = new Server(run.workspace().own(run.workspace().nested()), "0", " without a window");
            AtomicInteger rounds = new AtomicInteger();
            run.eachRound(() -> {
                int round = rounds.incrementAndGet();
                for (String method : List.of("PUT", "DELETE")) {
                    for (Server server : round % 2 == 0 ? List.of(with, without) : List.of(without, with))
                        server.measure(run, method, "round" + round);
                    run.figure(method).relativeTo(method + without.label).atLeast(0.95);
                    run.figure("CPU per " + method)
                            .relativeTo("CPU per " + method + without.label)
                            .atMost(1.05);
                }
            });
        }
        if (parts.contains("restore")) run.afterRounds(() -> restore(run, with));
        if (parts.contains("snapshot")) run.afterRounds(() -> snapshot(run, with));
    }

    private void restore(Run run, Server server) throws Exception {
        double idle = server.gateway.cpuSeconds();
        run.record("upload", Unit.PER_SECOND, server.rate("PUT", "restored", restoredObjects));
        run.record("CPU per upload", Unit.MICROSECONDS, (server.gateway.cpuSeconds() - idle) * 1e6 / restoredObjects);
        EntryPath directory = STORED.child("restored");
        for (int i = 0; i < DIRECTORIES; i++) server.files.delete(directory.child(Integer.toString(i)), true);
        server.awaitIdle();
        double before = server.gateway.cpuSeconds();
        double seconds = Run.seconds(() -> {
            RestoreJob job = server.recovery.restore(RestoreRequest.newBuilder()
                    .setPath(directory.toString())
                    .setDeletedSinceNanos(0)
                    .build());
            while (job.getPhase() != RestoreJob.Phase.DONE && job.getPhase() != RestoreJob.Phase.FAILED) {
                Thread.sleep(POLL_INTERVAL);
                job = server.recovery.getRestore(
                        RestoreId.newBuilder().setId(job.getId()).build());
            }
            if (job.getCreated() < restoredObjects) throw new IOException("incomplete restore: " + job);
        });
        run.record("restore of " + restoredObjects + " objects", Unit.PER_SECOND, restoredObjects / seconds)
                .relativeTo("upload")
                .atLeast(3);
        run.record(
                "CPU per restored object",
                Unit.MICROSECONDS,
                (server.gateway.cpuSeconds() - before) * 1e6 / restoredObjects);
    }

    /** The objects are empty and are written in bulk, because a snapshot concerns only their metadata. */
    private void snapshot(Run run, Server server) throws Exception {
        EntryPath root = STORED.child("many");
        Entry empty = Entry.newBuilder()
                .setAttributes(FuseAttributes.newBuilder().setFileMode(0644))
                .build();
        Run.inParallel(Math.ceilDiv(snapshotObjects, ENTRIES_PER_TRANSACTION), batch -> {
            int first = batch * ENTRIES_PER_TRANSACTION;
            List<EntryPath> paths = IntStream.range(first, Math.min(snapshotObjects, first + ENTRIES_PER_TRANSACTION))
                    .mapToObj(i -> root.child(Integer.toString(batch)).child(Integer.toString(i)))
                    .toList();
            server.files.change(paths, changes -> {
                for (EntryPath path : paths) changes.put(path, empty);
                return paths;
            });
        });
        SnapshotName name = SnapshotName.newBuilder()
                .setPath(root.toString())
                .setName("all")
                .build();
        run.record(
                        "snapshot of " + snapshotObjects + " objects",
                        Unit.MILLISECONDS,
                        1000 * Run.seconds(() -> server.recovery.createSnapshot(name)))
                .atMost(1000);
    }

    private final class Server {
        final String label;
        final FilerFiles files;
        final RecoveryGrpc.RecoveryBlockingStub recovery;
        private final Workspace workspace;
        private final Endpoint gateway;
        private final PresignedUrls urls;

        Server(Workspace workspace, String window, String label) throws Exception {
            InetSocketAddress address = workspace.reserve();
            InetSocketAddress filerPort = workspace.reserve();
            this.workspace = workspace;
            this.label = label;
            this.gateway = Servers.combined(
                            workspace,
                            "-s3",
                            "-s3.port=" + address.getPort(),
                            "-filer.port=" + filerPort.getPort(),
                            "-filer.initialRetention=" + window)
                    .awaitOpen(address);
            this.urls = S3Objects.createBucket(workspace, gateway, BUCKET);
            ServerAddress filer = ServerAddress.parse(HttpFiles.hostPort(filerPort));
            this.files = new FilerFiles(workspace.own(FilerClient.connect(FilerClientOptions.of(filer))), List.of());
            this.recovery = RecoveryGrpc.newBlockingStub(workspace
                    .own(new RpcChannels(workspace.own(RpcRuntime.start(1, Runnable::run))))
                    .to(filer));
            // A nearly full disk must not evict what is to be restored.
            if (label.isEmpty())
                recovery.configure(
                        ConfigureRetentionRequest.newBuilder().setStrict(true).build());
        }

        /** Records the rate of requests, and their CPU time including the background work that follows. */
        void measure(Run run, String method, String folder) throws Exception {
            double before = gateway.cpuSeconds();
            run.record(method + label, Unit.PER_SECOND, rate(method, folder, objects));
            awaitIdle();
            run.record("CPU per " + method + label, Unit.MICROSECONDS, (gateway.cpuSeconds() - before) * 1e6 / objects);
        }

        /** Sends one request for each object, and returns the requests per second. */
        double rate(String method, String folder, int count) throws Exception {
            List<String> targets = IntStream.range(0, count)
                    .mapToObj(i -> urls.target(method, BUCKET + "/" + folder + "/" + i % DIRECTORIES + "/" + i))
                    .toList();
            return count
                    / Run.seconds(() -> Run.inParallel(count, i -> {
                        if (method.equals("PUT")) workspace.http().put(gateway.address(), targets.get(i), content);
                        else workspace.http().delete(gateway.address(), targets.get(i));
                    }));
        }

        void awaitIdle() throws IOException, InterruptedException {
            for (int i = 0; i < MAX_IDLE_CHECKS; i++) {
                double before = gateway.cpuSeconds();
                Thread.sleep(IDLE_INTERVAL);
                if (gateway.cpuSeconds() - before < IDLE_CPU_SECONDS) return;
            }
        }
    }
}
