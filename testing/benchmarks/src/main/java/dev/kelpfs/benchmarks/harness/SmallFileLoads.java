package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.benchmarks.load.LoadGenerator;
import dev.kelpfs.benchmarks.load.LoadResult;
import dev.kelpfs.benchmarks.load.Workload;
import dev.kelpfs.testkit.Seed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/** Small-file workloads for one set of servers. Not thread-safe. */
final class SmallFileLoads {
    private static final int FILES_TO_READ = 20_000;
    private static final int TEXTS_TO_READ = 5_000;
    private static final int TEXT_BYTES = 4 << 10;
    private static final String TEXT = "text/plain";
    /**
     * Number of file ids to prepare per second of load. It exceeds any server's write rate, so no id is written twice.
     */
    private static final int FRESH_IDS_PER_SECOND = 120_000;

    private static final String BOUNDARY = "kelp-bench-7f1c";

    private final MeasuredServers servers;
    private final LoadGenerator load;
    private final int connections;
    private final Path directory;
    private final byte[] content;
    private final TargetFiles files;
    private final Path stored;
    private final Path texts;
    private final byte[] text = text();
    private final Path assign;

    private SmallFileLoads(
            HttpFiles http,
            MeasuredServers servers,
            LoadGenerator load,
            int connections,
            Path directory,
            byte[] content)
            throws IOException {
        this.servers = servers;
        this.load = load;
        this.connections = connections;
        this.directory = directory;
        this.content = content;
        this.files = new TargetFiles(http, servers.master().address(), new Seed(1).random());
        this.stored = directory.resolve("stored");
        this.texts = directory.resolve("texts");
        this.assign = Files.writeString(directory.resolve("assign"), "/dir/assign\n");
    }

    /**
     * Stores the files that will be read later.
     *
     * @param directory holds target lists; must not be shared with other servers
     * @param content the content of each file
     */
    static SmallFileLoads prepare(
            HttpFiles http,
            MeasuredServers servers,
            LoadGenerator load,
            int connections,
            Path directory,
            byte[] content)
            throws IOException, InterruptedException {
        SmallFileLoads loads = ofStored(http, servers, load, connections, directory, content);
        loads.files.store(loads.stored, FILES_TO_READ, content);
        loads.files.store(loads.texts, TEXTS_TO_READ, TEXT, loads.text);
        return loads;
    }

    /** Like {@link #prepare}, but reuses any files stored earlier with the same directory. */
    static SmallFileLoads ofStored(
            HttpFiles http,
            MeasuredServers servers,
            LoadGenerator load,
            int connections,
            Path directory,
            byte[] content)
            throws IOException {
        return new SmallFileLoads(http, servers, load, connections, directory, content);
    }

    /** Runs one workload against its server. */
    Sample run(LoadKind kind, Duration duration) throws IOException, InterruptedException {
        MeasuredServers.Process server = switch (kind) {
            case CEILING -> servers.baseline();
            case GET, RAW_POST, MULTIPART_POST, TEXT_GET, TEXT_POST -> servers.volume();
            case ASSIGN -> servers.master();
        };
        Workload workload = switch (kind) {
            case CEILING, GET -> Workload.get(server.address(), stored);
            case TEXT_GET -> Workload.get(server.address(), texts);
            case ASSIGN -> Workload.get(server.address(), assign);
            case TEXT_POST -> post(server.address(), fresh(duration), TEXT, text);
            case RAW_POST -> post(server.address(), fresh(duration), "application/octet-stream", content);
            case MULTIPART_POST ->
                post(server.address(), fresh(duration), "multipart/form-data; boundary=" + BOUNDARY, multipart());
        };
        Duration before = server.process().status().cpuTime();
        LoadResult result = load.run(workload, connections, duration);
        Duration used = server.process().status().cpuTime().minus(before);
        return new Sample(result, used.toNanos() / 1e3 / Math.max(1, result.requests()));
    }

    private Path fresh(Duration duration) throws IOException, InterruptedException {
        Path file = directory.resolve("fresh");
        long ids = FRESH_IDS_PER_SECOND * duration.toSeconds();
        files.writeFresh(file, (int) ids);
        BackedMemory.preTouch(ids * 2 * content.length);
        return file;
    }

    private static Workload post(InetSocketAddress server, Path targets, String type, byte[] body) {
        return new Workload(server, "POST", targets, Workload.Order.SEQUENTIAL, List.of("Content-Type: " + type), body);
    }

    /** Generates log lines, which compress to about a quarter of their size. */
    private static byte[] text() {
        StringBuilder lines = new StringBuilder(TEXT_BYTES);
        RandomGenerator random = new Seed(2).random();
        while (lines.length() < TEXT_BYTES) {
            lines.append("GET /shop/item/")
                    .append(random.nextInt(10_000))
                    .append(" 200 in ")
                    .append(random.nextInt(900))
                    .append(" ms, user ")
                    .append(random.nextInt(100_000))
                    .append('\n');
        }
        return lines.substring(0, TEXT_BYTES).getBytes(StandardCharsets.US_ASCII);
    }

    private byte[] multipart() {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.writeBytes(
                ("--" + BOUNDARY + "\r\nContent-Disposition: form-data; name=\"file\"; filename=\"photo.bin\"\r\n"
                                + "Content-Type: application/octet-stream\r\n\r\n")
                        .getBytes(StandardCharsets.US_ASCII));
        body.writeBytes(content);
        body.writeBytes(("\r\n--" + BOUNDARY + "--\r\n").getBytes(StandardCharsets.US_ASCII));
        return body.toByteArray();
    }
}
