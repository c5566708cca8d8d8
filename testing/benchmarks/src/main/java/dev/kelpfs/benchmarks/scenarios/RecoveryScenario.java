package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.benchmarks.runner.Endpoint;
import dev.kelpfs.benchmarks.runner.Options;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Scenario;
import dev.kelpfs.benchmarks.runner.Unit;
import dev.kelpfs.benchmarks.runner.Workspace;
import dev.kelpfs.testkit.Seed;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** The cost of the retention window, and the speed of restores and snapshots, through {@code weed server -s3}. */
final class RecoveryScenario implements Scenario {
    /** Shorter times are lost in the variation of the shell's startup. */
    private static final double MIN_SECONDS = 0.1;

    private final int objects;
    private final int snapshotObjects;
    private final byte[] content = new Seed(1).bytes(4096);

    RecoveryScenario(Options options) {
        objects = options.number("objects", 100_000, 1, 10_000_000);
        snapshotObjects = options.number("snapshotObjects", 1_000_000, 1, 100_000_000);
    }

    @Override
    public void prepare(Run run) throws Exception {
        Server without = new Server(run.workspace().own(run.workspace().nested()), "0");
        Server with = new Server(run.workspace().own(run.workspace().nested()), "24h");
        AtomicInteger rounds = new AtomicInteger();
        run.eachRound(() -> {
            String folder = "/objects/" + rounds.incrementAndGet();
            for (String step : List.of("PUT", "overwrite", "DELETE")) {
                String method = step.equals("DELETE") ? step : "PUT";
                run.record(step + " without a window", Unit.PER_SECOND, without.rate(method, folder, objects));
                run.record(step, Unit.PER_SECOND, with.rate(method, folder, objects))
                        .relativeTo(step + " without a window")
                        .atLeast(0.95);
            }
            run.record("restore", Unit.PER_SECOND, objects / with.seconds("fs.undelete /buckets" + folder))
                    .relativeTo("PUT")
                    .atLeast(3);
        });
        run.afterRounds(() -> {
            with.rate("PUT", "/objects/many", snapshotObjects);
            run.record(
                            "snapshot of " + snapshotObjects + " objects",
                            Unit.SECONDS,
                            with.seconds("fs.snapshot.create -name=all /buckets/objects/many"))
                    .atMost(1);
        });
    }

    private final class Server {
        private final Workspace workspace;
        private final Servers.BlobStore store;
        private final Endpoint gateway;
        private final PresignedUrls urls;

        Server(Workspace workspace, String window) throws Exception {
            InetSocketAddress address = workspace.reserve();
            this.workspace = workspace;
            this.store = Servers.combined(
                    workspace,
                    "-s3",
                    "-s3.port=" + address.getPort(),
                    "-filer.port=" + workspace.reserve().getPort(),
                    "-filer.initialRetention=" + window);
            this.gateway = store.awaitOpen(address);
            this.urls = S3Objects.createBucket(workspace, gateway, "/objects");
            shell("fs.retention -strict");
        }

        /** Sends one request for each object, and returns the requests per second. */
        double rate(String method, String folder, int count) throws Exception {
            List<String> targets = IntStream.range(0, count)
                    .mapToObj(i -> urls.target(method, folder + "/" + i % 100 + "/" + i))
                    .toList();
            return count
                    / Run.seconds(() -> Run.inParallel(count, i -> {
                        if (method.equals("PUT")) workspace.http().put(gateway.address(), targets.get(i), content);
                        else workspace.http().delete(gateway.address(), targets.get(i));
                    }));
        }

        /** Returns how much longer a shell command takes than one that only reads the settings. */
        double seconds(String command) throws Exception {
            double startup = shell("fs.retention");
            return Math.max(MIN_SECONDS, shell(command) - startup);
        }

        private double shell(String command) throws Exception {
            String shell = String.join(
                    "' '",
                    workspace
                            .weed("shell", "shell", "-master=" + store.master().hostPort())
                            .command());
            return Run.seconds(() -> workspace.shell("echo '" + command + "' | '" + shell + "'"));
        }
    }
}
