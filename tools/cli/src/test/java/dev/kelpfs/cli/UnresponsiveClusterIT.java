package dev.kelpfs.cli;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.namespace.store.RocksDbStore;
import dev.kelpfs.testkit.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs every {@code weed} command, in parallel, against a master and a filer that accept connections but never respond.
 * For shell commands, see UnresponsiveServersIT.
 */
class UnresponsiveClusterIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(180);

    /**
     * Arguments for each tool that talks to servers. SILENT is replaced with the address, URL with its URL, FILE with a file, and HERE
     * with its directory.
     */
    private static final Map<String, List<String>> TOOLS = Map.ofEntries(
            entry("apply", List.of("-master=SILENT", "-wait=1s", "HERE/kelp.yaml")),
            entry("backup", List.of("-master=SILENT", "-volumeId=3", "-dir=/")),
            entry("benchmark", List.of("-master=SILENT", "-n=1", "-c=1")),
            entry("cluster.backup", List.of("-master=SILENT", "-dir=/", "-filer=SILENT")),
            entry("cluster.restore", List.of("-master=SILENT", "-dir=/", "-filer=SILENT")),
            entry("download", List.of("-master=SILENT", "3,01637037d6")),
            entry("filer.cat", List.of("http://SILENT/a")),
            entry("filer.copy", List.of("FILE", "http://SILENT/a/")),
            entry("filer.meta.tail", List.of("-filer=SILENT")),
            entry("filer.migrate", List.of("-filer=SILENT", "-to=HERE")),
            entry("filer.recover", List.of("-master=SILENT", "-defaultStoreDir=HERE", "-yes")),
            entry("filer.sync.verify", List.of("-a=SILENT", "-b=SILENT")),
            entry("migrate", List.of("-from=http://localhost:1", "-to=URL", "-timeout=1s")),
            entry("s3.rewrap", List.of("-filer=SILENT")),
            entry("shell", List.of("-master=SILENT")),
            entry("upload", List.of("-master=SILENT", "FILE")),
            entry("why", List.of("-filer=SILENT", "-path=a")));

    /** Commands that run until stopped. They must report which server they are waiting for. */
    private static final Map<String, List<String>> FOLLOWERS = Map.of(
            "filer.backup", List.of("-filer=SILENT"),
            "filer.meta.backup", List.of("-filer=SILENT", "-config=HERE/filer.toml", "-defaultStoreDir=HERE"),
            "filer.remote.gateway", List.of("-filer=SILENT"),
            "filer.remote.sync", List.of("-filer=SILENT", "-dir=/a"),
            "filer.replicate", List.of(),
            "filer.sync", List.of("-a=SILENT", "-b=SILENT"));

    /** Servers also wait for each other; the system tests start them in any order. */
    private static final Set<String> SERVERS = Set.of(
            "mini",
            "server",
            "master",
            "master.follower",
            "volume",
            "filer",
            "s3",
            "webdav",
            "sftp",
            "mount",
            "mount.keeper",
            "csi",
            "fuse",
            "admin");

    private static final Set<String> OFFLINE = Set.of(
            "autocomplete",
            "autocomplete.uninstall",
            "compact",
            "export",
            "filer.import",
            "fix",
            "master.recover",
            "scaffold",
            "version");

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, FakeWorld> worlds = new TreeMap<>();
    private ServerSocket http;
    private ServerSocket grpc;

    @TempDir
    private Path directory;

    @BeforeEach
    void listen() throws IOException {
        Files.writeString(directory.resolve("kelp.yaml"), "buckets: []\n");
        http = new ServerSocket(0, 1000, InetAddress.getLoopbackAddress());
        grpc = new ServerSocket(0, 1000, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void close() throws Exception {
        threads.shutdownNow();
        http.close();
        grpc.close();
        // Keep their remaining output from interleaving with the next test's.
        threads.awaitTermination(10, TimeUnit.SECONDS);
    }

    @Test
    void everyCommandIsClassified() {
        assertThat(Commands.all().stream().filter(Command::isSupported).map(Command::name))
                .containsExactlyInAnyOrderElementsOf(Stream.of(TOOLS.keySet(), FOLLOWERS.keySet(), SERVERS, OFFLINE)
                        .flatMap(Set::stream)
                        .toList());
    }

    @Test
    void toolsFailAndReportUnresponsiveServer() throws Exception {
        Map<String, Future<ExitCode>> ends = new TreeMap<>();
        for (Map.Entry<String, List<String>> tool : TOOLS.entrySet()) ends.put(tool.getKey(), start(tool));
        SoftAssertions softly = new SoftAssertions();
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        for (Map.Entry<String, Future<ExitCode>> end : ends.entrySet()) {
            FakeWorld world = worlds.get(end.getKey());
            try {
                softly.assertThat(end.getValue().get(Math.max(1, deadline - System.nanoTime()), TimeUnit.NANOSECONDS))
                        .as("%s: %s", end.getKey(), world.err())
                        .isEqualTo(ExitCode.FAILED);
                softly.assertThat(world.err() + world.out()).as(end.getKey()).contains(address());
            } catch (TimeoutException e) {
                softly.fail(end.getKey() + " did not exit; output: " + world.err());
            }
        }
        softly.assertAll();
    }

    @Test
    void followersReportAwaitedServer() throws Exception {
        for (Map.Entry<String, List<String>> follower : FOLLOWERS.entrySet()) start(follower);
        for (Map.Entry<String, FakeWorld> world : worlds.entrySet()) {
            Await.until(
                    world.getKey() + " reports the filer address",
                    Await.MAX_TIMEOUT,
                    () -> world.getValue().err().contains(address()));
        }
    }

    private Future<ExitCode> start(Map.Entry<String, List<String>> command) throws IOException {
        String store = "[leveldb2]\nenabled = true\n";
        String file = Files.writeString(directory.resolve("filer.toml"), store).toString();

        boolean needsStore = command.getKey().equals("filer.recover");
        if (needsStore) RocksDbStore.open(directory.resolve("filer")).close();
        FakeWorld world = needsStore ? new FakeWorld(RealDisk.create()) : new FakeWorld();
        world.textFiles.put(file, store);
        world.in = "volume.list\n";
        world.environment.putAll(Map.of("MINIO_ROOT_USER", "a", "MINIO_ROOT_PASSWORD", "b"));
        world.textFiles.put(
                "./replication.toml",
                "[sink.local]\nenabled = true\ndirectory = \"/\"\n" + "[source.filer]\ngrpcAddress = \"" + address()
                        + "." + grpc.getLocalPort() + "\"\n");
        world.textFiles.put(
                "./notification.toml",
                "[notification.kafka]\nenabled = true\nhosts = [\"" + address() + "\"]\ntopic = \"changes\"\n");
        worlds.put(command.getKey(), world);
        String[] line = Stream.concat(
                        Stream.of(command.getKey()),
                        command.getValue().stream()
                                .map(argument -> argument.replace("SILENT", address() + "." + grpc.getLocalPort())
                                        .replace("URL", "http://" + address())
                                        .replace("FILE", file)
                                        .replace("HERE", directory.toString())))
                .toArray(String[]::new);
        return threads.submit(() -> world.run(line));
    }

    private String address() {
        return "127.0.0.1:" + http.getLocalPort();
    }
}
