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
 * Benchmarks the S3 gateway of {@code weed server -s3}: small objects versus files by id in the same process and versus
 * MinIO, a large object versus a large file by id, a long listing, and the memory used by idle clients.
 */
public final class S3Harness {
    private static final int FILE_BYTES = 4 << 10;
    private static final int PIECE_BYTES = 64 << 20;
    private static final Duration SETTLE = Duration.ofSeconds(3);
    private static final String BUCKET = "objects";
    private static final String LISTED = "listed";

    private final Ticker ticker = Ticker.system();
    private final Seed seed = Seed.announced("bench s3");
    private final byte[] content = seed.bytes(FILE_BYTES);
    private final S3Figures figures;
    private final HarnessOptions options;
    private final S3Scale scale;

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private S3Harness(HarnessOptions options, S3Scale scale) {
        this.options = options;
        this.scale = scale;
        this.figures = new S3Figures(scale);
    }

    /**
     * Runs the benchmark.
     *
     * @param args an optional {@code short}, followed by options; see {@code benchmarks/README.md}
     */
    public static void main(String[] args) throws Exception {
        S3Harness harness;
        try {
            List<String> given = new ArrayList<>(List.of(args));
            boolean isShort = given.remove("short");
            if (isShort) given.addAll(0, List.of("-rounds=1", "-seconds=1"));
            harness = new S3Harness(HarnessOptions.parse(given.toArray(String[]::new)), isShort ? S3Scale.SHORT : S3Scale.FULL);
        } catch (IllegalArgumentException wrongUse) {
            System.err.println(wrongUse.getMessage());
            System.exit(2);
            return;
        }
        harness.measure();
        System.out.println("\n" + harness.figures.render());
        System.exit(harness.figures.failures() == 0 ? 0 : 1);
    }

    private void measure() throws IOException, InterruptedException {
        try (HttpFiles http = new HttpFiles(); TestDirectory directory = TestDirectory.create("bench-s3");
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
        PresignedUrls urls = new PresignedUrls(server, S3Servers.ACCESS_KEY, S3Servers.SECRET_KEY, InstantSource.system().instant());
        return new S3Requests(server, urls, seed.random());
    }

    private void smallObjects(HttpFiles http, S3Servers servers, S3Requests kelp, LoadGenerator load, TestDirectory directory)
            throws IOException, InterruptedException {
        TargetFiles ids = new TargetFiles(http, servers.master(), seed.random());
        Path storedIds = directory.resolve("stored-ids");
        ids.store(storedIds, scale.objects(), content);
        Path assign = Files.writeString(directory.resolve("assign"), "/dir/assign\n");
        Path storedKeys = storeObjects(kelp, directory.resolve("stored-keys"));
        Optional<Path> program = options.against().or(S3Servers::findMinio);
        if (program.isEmpty()) System.out.println("skipping MinIO: minio executable not found; specify it with -against=<path>");
        S3Requests minio = program.isEmpty() ? null : requests(servers.startMinio(program.get()));
        Path storedAtMinio = minio == null ? null : storeObjects(minio, directory.resolve("stored-minio"));
        Path fresh = directory.resolve("fresh");
        for (int round = 0; round <= options.rounds(); round++) {
            System.out.println(round == 0 ? "warming up" : "round " + round + " of " + options.rounds());
            Duration time = round == 0 ? scale.warmUp() : Duration.ofSeconds(options.seconds());
            int count = (int) (scale.freshPerSecond() * time.toSeconds());
            boolean counts = round > 0;
            run(counts, S3Figures.Load.GET_BY_ID, Workload.get(servers.volume(), storedIds), load, time);
            run(counts, S3Figures.Load.GET, Workload.get(kelp.server(), storedKeys), load, time);
            run(counts, S3Figures.Load.ASSIGN, Workload.get(servers.master(), assign), load, time);
            ids.writeFresh(fresh, count);
            run(counts, S3Figures.Load.POST_BY_ID, write(servers.volume(), "POST", fresh), load, time);
            for (int i = round == 0 ? scale.putWarmUps() : 1; i > 0; i--) {
                kelp.write(fresh, "PUT", kelp.newNames(BUCKET, count));
                run(counts, S3Figures.Load.PUT, write(kelp.server(), "PUT", fresh), load, time);
            }
            if (minio == null) continue;
            run(counts, S3Figures.Load.GET_MINIO, Workload.get(minio.server(), requireNonNull(storedAtMinio)), load, time);
            minio.write(fresh, "PUT", minio.newNames(BUCKET, count));
            run(counts, S3Figures.Load.PUT_MINIO, write(minio.server(), "PUT", fresh), load, time);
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
        BackedMemory.claim((long) scale.freshPerSecond() * FILE_BYTES);
        return new Workload(
                server, method, targets, Workload.Order.SEQUENTIAL, List.of("Content-Type: application/octet-stream"), content);
    }

    private void run(boolean counts, S3Figures.Load kind, Workload workload, LoadGenerator load, Duration time)
            throws IOException, InterruptedException {
        Sample sample = new Sample(load.run(workload, options.connections(), time), 0);
        if (counts) figures.add(kind, sample);
    }

    /** Alternates between transferring 1 GiB through the gateway and 64 MiB by file id, each over one connection. */
    private void largeObject(HttpFiles http, S3Servers servers, S3Requests kelp) throws IOException, InterruptedException {
        System.out.println("large objects");
        ByteBuffer piece = ByteBuffer.allocateDirect(PIECE_BYTES).put(seed.bytes(PIECE_BYTES)).flip();
        String object = "/" + BUCKET + "/large";
        try (LargeTransfer byId = new LargeTransfer(servers.volume()); LargeTransfer byKey = new LargeTransfer(servers.gateway())) {
            for (int round = 0; round <= options.rounds(); round++) {
                boolean counts = round > 0;
                FileId id = http.assign(servers.master(), 1).first();
                time(counts, S3Figures.Transfer.PUT_BY_ID, 1, () -> byId.put("/" + id, piece));
                time(counts, S3Figures.Transfer.GET_BY_ID, 1, () -> expect(byId.get("/" + id), PIECE_BYTES));
                time(counts, S3Figures.Transfer.PUT, scale.pieces(),
                        () -> byKey.put(kelp.target("PUT", object), piece, scale.pieces(), "200"));
                time(counts, S3Figures.Transfer.GET, scale.pieces(),
                        () -> expect(byKey.get(kelp.target("GET", object)), (long) scale.pieces() * PIECE_BYTES));
            }
        }
    }

    private static void expect(long bytes, long expected) throws IOException {
        if (bytes != expected) throw new IOException("expected " + expected + " bytes, got " + bytes);
    }

    private void time(boolean counts, S3Figures.Transfer kind, int pieces, Work work) throws IOException, InterruptedException {
        long startNanos = ticker.nanos();
        work.run();
        if (counts) figures.add(kind, (double) pieces * (PIECE_BYTES >> 20) / (ticker.since(startNanos).toNanos() / 1e9));
    }

    private void listing(S3Requests kelp) throws IOException, InterruptedException {
        System.out.println("listings");
        kelp.createBucket(LISTED);
        kelp.store(kelp.newNames(LISTED, scale.listedKeys()), new byte[] {1});
        for (int round = 0; round <= options.rounds(); round++) {
            long startNanos = ticker.nanos();
            int keys = kelp.list(LISTED);
            if (keys != scale.listedKeys()) throw new IOException("listed " + keys + " of " + scale.listedKeys() + " keys");
            if (round > 0) figures.addListing(ticker.since(startNanos));
        }
    }

    private void idleClients(S3Servers servers, S3Requests kelp) throws IOException, InterruptedException {
        System.out.println("idle clients");
        String object = "/" + BUCKET + "/small";
        kelp.store(List.of(object), content);
        Thread.sleep(SETTLE);
        long before = servers.kelp().status().residentBytes();
        try (IdleClients clients = IdleClients.open(servers.gateway(), scale.idleClients(), kelp.target("GET", object), FILE_BYTES)) {
            Thread.sleep(SETTLE);
            figures.setIdleClients(clients.count(), servers.kelp().status().residentBytes() - before);
        }
    }
}
