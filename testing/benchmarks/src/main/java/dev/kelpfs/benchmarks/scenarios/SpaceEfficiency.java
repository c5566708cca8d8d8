package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.benchmarks.runner.Endpoint;
import dev.kelpfs.benchmarks.runner.Figure;
import dev.kelpfs.benchmarks.runner.Options;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Scenario;
import dev.kelpfs.benchmarks.runner.Unit;
import dev.kelpfs.benchmarks.runner.Workspace;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import java.io.File;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The bytes on disk per byte stored once a collection of 1 MiB objects is idle, and again after 90% of them are deleted.
 * The masters have no flags for erasure coding, except a shorter quiet period.
 */
final class SpaceEfficiency implements Scenario {
    private static final int OBJECT_BYTES = 1 << 20;
    private static final int KEPT_ONE_IN = 10;
    private static final double GOAL = 1.6;
    private static final double GOAL_AFTER_DELETIONS = 1.3;

    private static final Duration MAX_WAIT = Duration.ofHours(6);

    private final int objects;
    private final String assignment;
    private final Duration quiet;
    private final List<String> clusters;

    SpaceEfficiency(Options options) {
        objects = options.number("megabytes", 5_000, KEPT_ONE_IN, 1_000_000);
        int volumes = options.number("volumes", 0, 0, 100);
        assignment = volumes == 0 ? "" : "&writableVolumeCount=" + volumes;
        quiet = Duration.ofSeconds(options.number("quiet", 20, 1, 3600));
        clusters = options.only("three", "six");
    }

    @Override
    public void prepare(Run run) {
        if (clusters.contains("three")) run.eachRound(() -> measure(run, "3 servers, survive one", 3, "001"));
        if (clusters.contains("six")) run.eachRound(() -> measure(run, "6 servers, survive two", 6, "002"));
    }

    private void measure(Run run, String name, int servers, String replication) throws Exception {
        try (Workspace workspace = run.workspace().nested()) {
            Endpoint master = Servers.master(
                    workspace, "", "-defaultReplication=" + replication, "-encodeQuietFor=" + quiet.toSeconds() + "s");
            List<Endpoint> volumes = Servers.volumes(workspace, master, servers);
            new Servers.BlobStore(master, volumes.getFirst()).awaitWritable(workspace, assignment);
            String[] ids = new String[objects];
            // Retry like a client, since a busy machine must not end a measurement of bytes.
            Run.inParallel(
                    objects,
                    i -> Await.until("object " + i + " is stored", Await.MAX_TIMEOUT, () -> {
                        ids[i] = workspace
                                .http()
                                .assign(master.address(), 1, assignment)
                                .getFirst();
                        workspace
                                .http()
                                .put(volumes.get(i % servers).address(), ids[i], new Seed(i).bytes(OBJECT_BYTES));
                        return true;
                    }));
            run.record(name, Unit.RATIO, (double) settledBytes(workspace) / objects / OBJECT_BYTES)
                    .atMost(GOAL);

            Run.inParallel(objects, i -> {
                if (i % KEPT_ONE_IN != 0)
                    workspace.http().delete(volumes.get(i % servers).address(), ids[i]);
            });
            int kept = Math.ceilDiv(objects, KEPT_ONE_IN);
            Figure after = run.record(
                    name + ", 90% deleted", Unit.RATIO, (double) settledBytes(workspace) / kept / OBJECT_BYTES);
            after.relativeTo(name).atMost(GOAL_AFTER_DELETIONS);
            for (int i = 0; i < objects; i += KEPT_ONE_IN) {
                if (!Arrays.equals(
                        workspace.http().get(volumes.get(i % servers).address(), ids[i]),
                        new Seed(i).bytes(OBJECT_BYTES))) after.addFailures(1);
            }
        }
    }

    /** Returns the length of all data files once it has not changed for longer than the leader waits before it acts. */
    private long settledBytes(Workspace workspace) throws InterruptedException {
        Duration patience = quiet.multipliedBy(3).plusSeconds(10);
        long bytes = -1;
        long start = Ticker.system().nanos();
        for (long since = Ticker.system().nanos();
                Ticker.system().since(since).compareTo(patience) < 0;
                Thread.sleep(500)) {
            File[] directories = Objects.requireNonNull(
                    workspace.directory().toFile().listFiles((_, child) -> child.matches("data[0-9]+")));
            long now = bytes(directories);
            if (now != bytes || isConverting(directories))
                since = Ticker.system().nanos();
            bytes = now;
            if (Ticker.system().since(start).compareTo(MAX_WAIT) > 0)
                throw new IllegalStateException("the volumes are still being converted after " + MAX_WAIT);
        }
        return bytes;
    }

    /** Returns whether a volume has both replicas and shards. No file grows while the shards are verified. */
    private static boolean isConverting(File[] directories) {
        Set<String> names = Stream.of(directories)
                .flatMap(directory -> Stream.of(Objects.requireNonNull(directory.list())))
                .collect(Collectors.toSet());
        return names.stream().anyMatch(name -> name.endsWith(".ecx") && names.contains(name.replace(".ecx", ".dat")));
    }

    /** Uses {@link File}, which tolerates files that are deleted during the walk. */
    private static long bytes(File @Nullable [] files) {
        return files == null
                ? 0
                : Stream.of(files)
                        .mapToLong(file -> file.isDirectory() ? bytes(file.listFiles()) : file.length())
                        .sum();
    }
}
