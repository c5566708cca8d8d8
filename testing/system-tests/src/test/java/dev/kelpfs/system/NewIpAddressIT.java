package dev.kelpfs.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.Signal;
import dev.kelpfs.wire.kelp.FilerGroupGrpc;
import dev.kelpfs.wire.kelp.FilerGroupMember;
import dev.kelpfs.wire.kelp.FilerGroupStatusRequest;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Restarts a server with a new IP address under its old name, as Kubernetes does. The old process is stopped rather than
 * killed, so its connections go silent instead of being reset. Source: docs/recovery.md, A server has a new IP address
 * under its old name.
 */
@EnabledOnOs(OS.LINUX)
@ExtendWith(TestDirectories.class)
class NewIpAddressIT {
    /** Expires before keep-alive would close a silent connection. */
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(25);

    private final PortPair master = PortPair.reserve();
    private final PortPair volume = PortPair.reserve();
    private final PortPair filer = PortPair.reserve();
    private final HttpFiles http = new HttpFiles(Duration.ofSeconds(3));
    private final Map<String, String> addresses = new HashMap<>();
    private final Map<String, List<String>> commands = new HashMap<>();
    private final Map<String, ManagedProcess> current = new HashMap<>();
    private final List<ManagedProcess> processes = new ArrayList<>();
    private TestDirectory directory;

    @BeforeEach
    void setUp(TestDirectory fresh) {
        directory = fresh;
    }

    @AfterEach
    void stop() throws InterruptedException {
        for (ManagedProcess process : processes) process.kill();
        http.close();
        List.of(master, volume, filer).forEach(PortPair::close);
    }

    @Test
    void clientsFollowStandaloneMaster() throws Exception {
        String masters = "-master=a:" + master.http();
        start("a", "master", "-mdir=.", "-port=" + master.http());
        start("b", "volume", "-dir=.", "-port=" + volume.http(), masters);
        start("c", "filer", "-port=" + filer.http(), masters);
        Await.until("the filer stores a file", Await.MAX_TIMEOUT, () -> stores("c", "before"));

        move("a");
        // Only a volume server that sends heartbeats gets new volumes.
        awaitRecovery("the filer stores a file in a new volume", () -> stores("c", "after"));
    }

    @Test
    void mastersAndFilersFollowTheirLeader() throws Exception {
        List<String> names = List.of("a", "b", "c");
        String peers = names.stream().map(name -> name + ":" + master.http()).collect(Collectors.joining(","));
        for (String name : names) {
            start(
                    name,
                    "server",
                    "-dir=.",
                    "-filer",
                    "-master.peers=" + peers,
                    "-master.port=" + master.http(),
                    "-volume.port=" + volume.http(),
                    "-filer.port=" + filer.http());
        }
        for (String name : names) Await.until(name + " stores a file", Await.MAX_TIMEOUT, () -> stores(name, "before"));
        Await.until(
                "the filers have three voters",
                Await.MAX_TIMEOUT,
                () -> names.stream().anyMatch(this::hasThreeVoters));
        String leader = get("a", master, "/cluster/status").replaceAll("(?s).*\"Leader\":\"(\\w+):.*", "$1");
        assertThat(leader).isIn(names);
        List<String> others =
                names.stream().filter(name -> !name.equals(leader)).toList();

        // Without this server, neither masters nor filers have a majority until the moved one is back.
        current.get(others.getLast()).kill();
        move(leader);
        String other = others.getFirst();
        awaitRecovery(
                "both masters assign ids",
                () -> http.tryAssign(url(other, master)).isPresent()
                        && http.tryAssign(url(leader, master)).isPresent());
        awaitRecovery("both filers store files", () -> stores(other, "after") && stores(leader, "after"));
    }

    private void awaitRecovery(String what, Callable<Boolean> condition) throws InterruptedException {
        long start = Ticker.system().nanos();
        Await.until(what, RECOVERY_TIMEOUT, condition);
        System.out.println(what + " after " + Ticker.system().since(start).toMillis() + " ms");
    }

    /** Starts a server at an unused IP address, in a directory named after that address. */
    private void start(String name, String... arguments) throws IOException {
        commands.put(name, List.of(arguments));
        String address = nextAddress();
        addresses.put(name, address);
        String hosts = addresses.entrySet().stream()
                .map(host -> host.getValue() + " " + host.getKey() + "\n")
                .collect(Collectors.joining("", "127.0.0.1 localhost\n", ""));
        Files.move(
                Files.writeString(directory.resolve("hosts.tmp"), hosts),
                directory.resolve("hosts"),
                StandardCopyOption.ATOMIC_MOVE);
        List<String> command = new ArrayList<>(commands.get(name));
        command.addAll(List.of("-ip=" + name, "-ip.bind=" + address));
        current.put(name, launch(name, Files.createDirectories(directory.resolve(address)), command));
    }

    private String nextAddress() {
        return "127.0.3." + (processes.size() + 1);
    }

    private ManagedProcess launch(String name, Path workingDirectory, List<String> command) {
        processes.add(ManagedProcess.start(WeedLauncher.plan(name, workingDirectory, command)
                .withEnvironment(
                        "KELP_JAVA_OPTS",
                        "-XX:TieredStopAtLevel=1 -Djdk.net.hosts.file=" + directory.resolve("hosts"))));
        return processes.getLast();
    }

    private boolean hasThreeVoters(String name) {
        ManagedChannel channel = ManagedChannelBuilder.forAddress(addresses.get(name), filer.grpc())
                .usePlaintext()
                .build();
        try {
            return FilerGroupGrpc.newBlockingStub(channel)
                            .status(FilerGroupStatusRequest.getDefaultInstance())
                            .getMembersList()
                            .stream()
                            .filter(FilerGroupMember::getIsVoter)
                            .count()
                    == 3;
        } finally {
            channel.shutdownNow();
        }
    }

    /** Silences a server, and starts it at another address on a copy of its directory, which it still has locked. */
    private void move(String name) throws Exception {
        current.get(name).signalAll(Signal.STOP);
        Path from = directory.resolve(addresses.get(name));
        Path to = directory.resolve(nextAddress());
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) Files.copy(file, to.resolve(from.relativize(file)));
        }
        start(name, commands.get(name).toArray(String[]::new));
        Await.until(
                name + " has restarted",
                Await.MAX_TIMEOUT,
                () -> get(name, master, "/cluster/status").contains("{"));
    }

    private String url(String name, PortPair ports) {
        return addresses.get(name) + ":" + ports.http();
    }

    private String get(String name, PortPair ports, String target) throws IOException, InterruptedException {
        return http.get(url(name, ports) + target).text();
    }

    private boolean stores(String name, String collection) throws IOException, InterruptedException {
        String file = url(name, filer) + "/" + collection + "/" + name;
        byte[] content = file.repeat(1000).getBytes(UTF_8);
        return http.postForm(file + "?collection=" + collection, name, "text/plain", content)
                        .status()
                == 201;
    }
}
