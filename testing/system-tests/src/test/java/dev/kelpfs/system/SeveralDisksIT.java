package dev.kelpfs.system;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.SeededRounds;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Loses a disk of a server whose disks are failure domains, right after a write, and replaces it with an empty one. A normal
 * run samples one case; {@code -Dkelp.rounds=8} loses each disk while the server runs and between starts.
 * The server then changes its address, erasure-codes a volume by itself, and loses one more disk.
 */
@ExtendWith(TestDirectories.class)
class SeveralDisksIT {
    private static final int DISKS = 4;
    private static final int CASES = 1;
    private static final String LARGE = "/bucket/large";

    /** Fits one row of 3+1 shards, which then take less space than two replicas. */
    private static final int LARGE_BYTES = 2_400_000;

    private record Case(int disk, boolean whileRunning) {}

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<String> objects = new ArrayList<>();
    private TestDirectory directory;
    private int master;
    private int volume;
    private int filer;
    private int s3;
    private ManagedProcess server;
    private int starts;
    private String host = "127.0.0.1";

    @Test
    void survivesTheLossOfAnyDiskAndRefillsItsReplacement(TestDirectory given) throws Exception {
        directory = given;
        List<Case> cases = new ArrayList<>();
        for (int disk = 0; disk < DISKS; disk++) cases.addAll(List.of(new Case(disk, true), new Case(disk, false)));
        Collections.shuffle(cases, new Random(Seed.announced("SeveralDisksIT").value()));

        List<PortPair> ports = PortPair.reserveConsecutive(3 * DISKS + 1);
        master = ports.getFirst().http();
        volume = master + DISKS;
        filer = volume + DISKS;
        s3 = filer + DISKS;
        try {
            start("-failureDomain=directory");
            assertThat(send("PUT", s3, "/bucket", "").statusCode()).isEqualTo(200);
            for (Case each :
                    cases.subList(0, Math.min(cases.size(), Integer.getInteger(SeededRounds.ROUNDS_PROPERTY, CASES)))) {
                try {
                    loseAndReplace(each);
                } catch (Exception | AssertionError e) {
                    throw new AssertionError(
                            each + ": " + e.getMessage() + "\n" + server.log().tail(), e);
                }
            }
            encodeAtAnotherAddress();
            Files.move(directory.resolve("d" + cases.getLast().disk), directory.resolve("lost"));
            Await.until(
                    "a disk with shards is down", Await.MAX_TIMEOUT, () -> !isListening(volume + cases.getLast().disk));
            assertAllReadable();
        } finally {
            if (server != null) server.close();
            ports.forEach(PortPair::close);
        }
    }

    /** Restarts at another address with a short quiet period, and waits until the large object is in 3+1 shards. */
    private void encodeAtAnotherAddress() throws Exception {
        eventually("PUT", s3, LARGE, content(LARGE));
        objects.add(LARGE);
        server.kill();
        host = "127.0.0.2";
        start("-master.encodeQuietFor=1s", "-master.encodeMinSizeMB=2");
        Await.until(
                "each disk has a shard, and none a replica of their volume",
                Await.MAX_TIMEOUT,
                () -> IntStream.range(0, DISKS).allMatch(this::hasOnlyShard));
        write();
        Await.until("the cluster is healthy at its new address", Await.MAX_TIMEOUT, this::check);
    }

    private boolean hasOnlyShard(int disk) {
        List<String> names = List.of(directory.resolve("d" + disk).toFile().list());
        return names.stream()
                .anyMatch(name -> name.matches(".*\\.ec0[0-3]") && !names.contains(name.replaceFirst("ec0.$", "dat")));
    }

    private void loseAndReplace(Case loss) throws Exception {
        for (int i = 0; i < DISKS; i++) write();
        Path disk = directory.resolve("d" + loss.disk);
        if (!loss.whileRunning) server.kill();
        Files.move(disk, directory.resolve("lost" + objects.size()));
        // The directories record the failure domain.
        if (!loss.whileRunning) start();
        Await.until("the servers of the disk are down", Await.MAX_TIMEOUT, () -> !isListening(volume + loss.disk));

        assertAllReadable();
        write();
        eventually("GET", master, "/dir/assign", "");
        assertThat(check()).as("cluster.check without the disk").isFalse();

        Files.createDirectory(disk);
        Await.until("redundancy is restored", Await.MAX_TIMEOUT, this::check);
        assertThat(Files.exists(disk.resolve("filer"))).isEqualTo(loss.disk < 3);
    }

    private void start(String... flags) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(
                "server",
                "-s3",
                "-ip=" + host,
                "-dir="
                        + String.join(
                                ",",
                                IntStream.range(0, DISKS)
                                        .mapToObj(disk -> "d" + disk)
                                        .toList()),
                "-master.port=" + master,
                "-volume.port=" + volume,
                "-filer.port=" + filer,
                "-s3.port=" + s3,
                "-master.repairAfter=1s"));
        arguments.addAll(List.of(flags));
        server = ManagedProcess.start(WeedLauncher.plan("server" + starts++, directory.path(), arguments));
        server.awaitUntil(
                "it is ready",
                Await.MAX_TIMEOUT,
                () -> Files.readAllLines(server.plan().log()).contains("ready"));
    }

    private boolean check() throws Exception {
        return ToolResult.run(directory, "cluster.check", "shell", "-master=" + host + ":" + master)
                        .code()
                == 0;
    }

    private static String content(String object) {
        return object.equals(LARGE) ? new String(new Seed(1).bytes(LARGE_BYTES), ISO_8859_1) : object.repeat(10_000);
    }

    private void write() throws Exception {
        String object = "/bucket/" + objects.size();
        eventually("PUT", s3, object, content(object));
        objects.add(object);
    }

    private void assertAllReadable() throws Exception {
        for (String object : objects) {
            assertThat(eventually("GET", s3, object, "")).isEqualTo(content(object));
            assertThat(eventually("GET", filer, "/buckets" + object, "")).isEqualTo(content(object));
        }
    }

    /** Retries during a failover, in which a request may fail but must not find an object missing. */
    private String eventually(String method, int port, String path, String body) throws InterruptedException {
        return Await.value(method + " " + path, Await.MAX_TIMEOUT, () -> {
            HttpResponse<String> response = send(method, port, path, body);
            assertThat(response.statusCode()).as(path).isNotEqualTo(404);
            if (response.statusCode() != 200) throw new IOException(response.statusCode() + " " + response.body());
            return Optional.of(response.body());
        });
    }

    private boolean isListening(int port) throws InterruptedException {
        try {
            send("GET", port, "/status", "");
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private HttpResponse<String> send(String method, int port, String path, String body)
            throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(URI.create("http://" + host + ":" + port + path))
                        .timeout(Duration.ofSeconds(30))
                        .method(method, BodyPublishers.ofString(body, ISO_8859_1))
                        .build(),
                BodyHandlers.ofString(ISO_8859_1));
    }
}
