package dev.kelpfs.benchmarks.harness;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.benchmarks.load.LoadGenerator;
import dev.kelpfs.benchmarks.load.Workload;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Benchmarks the S3 gateway of {@code weed server -s3}. Small objects are compared with access by file id and with
 * MinIO, and a large object with a large file accessed by id. Also measures a large bucket listing and the memory used
 * by idle clients.
 */
public final class S3Harness {
    private static final int FILE_BYTES = 4 << 10;
    private static final int PIECE_BYTES = 64 << 20;
    private static final Duration SETTLE_TIME = Duration.ofSeconds(3);
    private static final String BUCKET = "objects";
    private static final String LISTED = "listed";

    private final Ticker ticker = Ticker.system();
    private final Seed seed = Seed.announced("bench s3");
    private final byte[] content = seed.bytes(FILE_BYTES);
    private final S3Results results;
    private final HarnessOptions options;
    private final S3Scale scale;

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private S3Harness(HarnessOptions options, S3Scale scale) {
        this.options = options;
        this.scale = scale;
        this.results = new S3Results(scale);
    }

    /**
     * Runs the benchmark.
     *
     * @param args an optional {@code short}, followed by options; see {@code benchmarks/README.md}
     */
    public static void main(String[] args) throws Exception {
        S3Harness harness;
        try {
            List<String> arguments = new ArrayList<>(List.of(args));
            boolean isShort = arguments.remove("short");
            if (isShort) arguments.addAll(0, List.of("-rounds=1", "-seconds=1"));
            harness = new S3Harness(
                    HarnessOptions.parse(arguments.toArray(String[]::new)), isShort ? S3Scale.SHORT : S3Scale.FULL);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        harness.measure();
        System.out.println("\n" + harness.results.render());
        System.exit(harness.results.failures() == 0 ? 0 : 1);
    }

    private void measure() throws IOException, InterruptedException {
        try (HttpFiles http = new HttpFiles();
                TestDirectory directory = TestDirectory.create("bench-s3");
                S3Servers servers = new S3Servers(http, options.weed(), directory);
                S3Requests kelp = requests(servers.gateway())) {
            LoadGenerator load = Harness.generator(options, ticker, directory.path());
            smallObjects(http, servers, kelp, load, directory);
            largeObject(http, servers, kelp);
            listing(kelp);
            idleClients(servers, kelp);
        }
    }

    private S3Requests requests(InetSocketAddress server) {
        PresignedUrls urls = new PresignedUrls(
                server,
                S3Servers.ACCESS_KEY,
                S3Servers.SECRET_KEY,
                InstantSource.system().instant());
        return new S3Requests(server, urls, seed.random());
    }

    private void smallObjects(
            HttpFiles http, S3Servers servers, S3Requests kelp, LoadGenerator load, TestDirectory directory)
            throws IOException, InterruptedException {
        TargetFiles ids = new TargetFiles(http, servers.master(), seed.random());
        Path storedIds = directory.resolve("stored-ids");
        ids.store(storedIds, scale.objects(), content);
        Path assign = Files.writeString(directory.resolve("assign"), "/dir/assign\n");
        Path storedKeys = storeObjects(kelp, directory.resolve("stored-keys"));
        Optional<Path> executable = options.baseline().or(S3Servers::findMinio);
        if (executable.isEmpty())
            System.out.println("skipping MinIO: minio executable not found; specify it with -against=<path>");
        S3Requests minio = executable.isEmpty() ? null : requests(servers.startMinio(executable.get()));
        Path storedAtMinio = minio == null ? null : storeObjects(minio, directory.resolve("stored-minio"));
        Path fresh = directory.resolve("fresh");
        for (int round = 0; round <= options.rounds(); round++) {
            System.out.println(round == 0 ? "warming up" : "round " + round + " of " + options.rounds());
            Duration time = round == 0 ? scale.warmUp() : Duration.ofSeconds(options.seconds());
            int count = (int) (scale.freshPerSecond() * time.toSeconds());
            boolean isMeasured = round > 0;
            run(isMeasured, S3Results.Load.GET_BY_ID, Workload.get(servers.volume(), storedIds), load, time);
            run(isMeasured, S3Results.Load.GET, Workload.get(kelp.server(), storedKeys), load, time);
            run(isMeasured, S3Results.Load.ASSIGN, Workload.get(servers.master(), assign), load, time);
            ids.writeFresh(fresh, count);
            run(isMeasured, S3Results.Load.POST_BY_ID, write(servers.volume(), "POST", fresh), load, time);
            for (int i = round == 0 ? scale.putWarmUps() : 1; i > 0; i--) {
                kelp.write(fresh, "PUT", kelp.newNames(BUCKET, count));
                run(isMeasured, S3Results.Load.PUT, write(kelp.server(), "PUT", fresh), load, time);
            }
            if (minio == null) continue;
            run(
                    isMeasured,
                    S3Results.Load.GET_MINIO,
                    Workload.get(minio.server(), requireNonNull(storedAtMinio)),
                    load,
                    time);
            minio.write(fresh, "PUT", minio.newNames(BUCKET, count));
            run(isMeasured, S3Results.Load.PUT_MINIO, write(minio.server(), "PUT", fresh), load, time);
        }
        if (minio != null) minio.close();
    }

    private Path storeObjects(S3Requests server, Path file) throws IOException, InterruptedException {
        server.createBucket(BUCKET);
        List<String> names = server.newNames(BUCKET, scale.objects());
        server.store(names, content);
        server.write(file, "GET", names);
        return file;
    }

    private Workload write(InetSocketAddress server, String method, Path targets) {
        BackedMemory.preTouch((long) scale.freshPerSecond() * FILE_BYTES);
        return new Workload(
                server,
                method,
                targets,
                Workload.Order.SEQUENTIAL,
                List.of("Content-Type: application/octet-stream"),
                content);
    }

    private void run(boolean isMeasured, S3Results.Load kind, Workload workload, LoadGenerator load, Duration time)
            throws IOException, InterruptedException {
        Sample sample = new Sample(load.run(workload, options.connections(), time), 0);
        if (isMeasured) results.add(kind, sample);
    }

    /** Alternates between transferring 1 GiB through the gateway and 64 MiB by file id, each over one connection. */
    private void largeObject(HttpFiles http, S3Servers servers, S3Requests kelp)
            throws IOException, InterruptedException {
        System.out.println("large objects");
        ByteBuffer piece = ByteBuffer.allocateDirect(PIECE_BYTES)
                .put(seed.bytes(PIECE_BYTES))
                .flip();
        String object = "/" + BUCKET + "/large";
        try (LargeTransfer byId = new LargeTransfer(servers.volume());
                LargeTransfer byKey = new LargeTransfer(servers.gateway())) {
            for (int round = 0; round <= options.rounds(); round++) {
                boolean isMeasured = round > 0;
                FileId id = http.assign(servers.master(), 1).first();
                time(isMeasured, S3Results.Transfer.PUT_BY_ID, 1, () -> byId.put("/" + id, piece));
                time(isMeasured, S3Results.Transfer.GET_BY_ID, 1, () -> expect(byId.get("/" + id), PIECE_BYTES));
                time(
                        isMeasured,
                        S3Results.Transfer.PUT,
                        scale.pieces(),
                        () -> byKey.put(kelp.target("PUT", object), piece, scale.pieces(), "200"));
                time(
                        isMeasured,
                        S3Results.Transfer.GET,
                        scale.pieces(),
                        () -> expect(byKey.get(kelp.target("GET", object)), (long) scale.pieces() * PIECE_BYTES));
            }
        }
    }

    private static void expect(long bytes, long expected) throws IOException {
        if (bytes != expected) throw new IOException("expected " + expected + " bytes, got " + bytes);
    }

    private void time(boolean isMeasured, S3Results.Transfer kind, int pieces, Work work)
            throws IOException, InterruptedException {
        long startNanos = ticker.nanos();
        work.run();
        if (isMeasured)
            results.add(
                    kind,
                    (double) pieces
                            * (PIECE_BYTES >> 20)
                            / (ticker.since(startNanos).toNanos() / 1e9));
    }

    private void listing(S3Requests kelp) throws IOException, InterruptedException {
        System.out.println("listings");
        kelp.createBucket(LISTED);
        kelp.store(kelp.newNames(LISTED, scale.listedKeys()), new byte[] {1});
        for (int round = 0; round <= options.rounds(); round++) {
            long startNanos = ticker.nanos();
            int keys = kelp.list(LISTED);
            if (keys != scale.listedKeys())
                throw new IOException("listed " + keys + " of " + scale.listedKeys() + " keys");
            if (round > 0) results.addListing(ticker.since(startNanos));
        }
    }

    private void idleClients(S3Servers servers, S3Requests kelp) throws IOException, InterruptedException {
        System.out.println("idle clients");
        String object = "/" + BUCKET + "/small";
        kelp.store(List.of(object), content);
        Thread.sleep(SETTLE_TIME);
        long before = servers.kelp().status().residentBytes();
        try (IdleClients clients =
                IdleClients.open(servers.gateway(), scale.idleClients(), kelp.target("GET", object), FILE_BYTES)) {
            Thread.sleep(SETTLE_TIME);
            results.setIdleClients(clients.count(), servers.kelp().status().residentBytes() - before);
        }
    }
}
