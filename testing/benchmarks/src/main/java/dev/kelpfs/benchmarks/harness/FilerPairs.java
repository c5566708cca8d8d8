package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.benchmarks.load.LoadGenerator;
import dev.kelpfs.benchmarks.load.LoadResult;
import dev.kelpfs.benchmarks.load.Workload;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/**
 * A/B benchmark of small-file access by path and over S3. Alternates between two builds, each running all servers in
 * one process.
 */
final class FilerPairs {
    private static final int FILE_BYTES = 4 << 10;
    private static final int FILES_TO_READ = 3_000;
    /** Number of new file names to generate per second of load; more than the server can store. */
    private static final int FRESH_PER_SECOND = 20_000;

    private static final int WARM_UPS = 4;
    private static final Duration WARM_UP = Duration.ofSeconds(8);
    private static final String BUCKET = "objects";

    private final HarnessOptions options;
    private final byte[] content;
    private final Seed seed;

    FilerPairs(HarnessOptions options, Seed seed) {
        this.options = options;
        this.seed = seed;
        this.content = seed.bytes(FILE_BYTES);
    }

    /** The processes and workloads of one of the two builds. */
    private final class Side implements AutoCloseable {
        private final S3Servers servers;
        private final S3Requests objects;
        private final LoadGenerator load;
        private final Path directory;
        private int lists;

        Side(HttpFiles http, Path weed, TestDirectory home) throws IOException, InterruptedException {
            servers = new S3Servers(http, weed, home);
            InetSocketAddress gateway = servers.gateway();
            objects = new S3Requests(
                    gateway,
                    new PresignedUrls(
                            gateway,
                            S3Servers.ACCESS_KEY,
                            S3Servers.SECRET_KEY,
                            InstantSource.system().instant()),
                    seed.random());
            directory = Files.createDirectories(home.resolve("targets"));
            load = Harness.generator(options, Ticker.system(), directory);
            objects.createBucket(BUCKET);
            List<String> stored = objects.newNames(BUCKET, FILES_TO_READ);
            objects.store(stored, content);
            objects.write(directory.resolve("keys"), "GET", stored);
            Files.write(
                    directory.resolve("paths"),
                    stored.stream().map(name -> "/buckets" + name).toList());
        }

        Sample getByPath(Duration time) throws IOException, InterruptedException {
            return run(Workload.get(servers.filer(), directory.resolve("paths")), time);
        }

        Sample getObject(Duration time) throws IOException, InterruptedException {
            return run(Workload.get(servers.gateway(), directory.resolve("keys")), time);
        }

        Sample putByPath(Duration time) throws IOException, InterruptedException {
            String root = "/written" + ++lists;
            Path fresh = Files.write(
                    directory.resolve("fresh"),
                    objects.newNames(BUCKET, fresh(time)).stream()
                            .map(name -> root + name)
                            .toList());
            return run(write(servers.filer(), fresh), time);
        }

        Sample putObject(Duration time) throws IOException, InterruptedException {
            Path fresh = directory.resolve("fresh");
            objects.write(fresh, "PUT", objects.newNames(BUCKET, fresh(time)));
            return run(write(servers.gateway(), fresh), time);
        }

        private Workload write(InetSocketAddress server, Path fresh) {
            return new Workload(
                    server,
                    "PUT",
                    fresh,
                    Workload.Order.SEQUENTIAL,
                    List.of("Content-Type: application/octet-stream"),
                    content);
        }

        private Sample run(Workload workload, Duration time) throws IOException, InterruptedException {
            Duration before = servers.kelp().status().cpuTime();
            LoadResult result = load.run(workload, options.connections(), time);
            Duration used = servers.kelp().status().cpuTime().minus(before);
            return new Sample(result, used.toNanos() / 1e3 / Math.max(1, result.requests()));
        }

        @Override
        public void close() {
            objects.close();
            servers.close();
        }
    }

    private static int fresh(Duration time) {
        return (int) (FRESH_PER_SECOND * time.toSeconds());
    }

    PairTable measure() throws IOException, InterruptedException {
        PairTable table = new PairTable();
        try (HttpFiles http = new HttpFiles();
                TestDirectory one = TestDirectory.create("here");
                TestDirectory two = TestDirectory.create("there");
                Side candidate = new Side(http, options.weed(), one);
                Side baseline = new Side(http, options.baseline().orElseThrow(), two)) {
            for (int i = 1 - WARM_UPS; i <= options.rounds(); i++) {
                int round = Math.max(0, i);
                Duration time = round == 0 ? WARM_UP : Duration.ofSeconds(options.seconds());
                System.out.println(round == 0 ? "warming up" : "round " + round + " of " + options.rounds());
                table.measure(
                        "GET by path, 4 KiB", round, () -> candidate.getByPath(time), () -> baseline.getByPath(time));
                table.measure(
                        "PUT by path, 4 KiB", round, () -> candidate.putByPath(time), () -> baseline.putByPath(time));
                table.measure("S3 GET, 4 KiB", round, () -> candidate.getObject(time), () -> baseline.getObject(time));
                table.measure("S3 PUT, 4 KiB", round, () -> candidate.putObject(time), () -> baseline.putObject(time));
            }
        }
        return table;
    }
}
