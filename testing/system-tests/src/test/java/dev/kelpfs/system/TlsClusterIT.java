package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.client.NewFile;
import dev.kelpfs.client.Placement;
import dev.kelpfs.client.StoredFile;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import dev.kelpfs.testkit.process.Signal;
import dev.kelpfs.testkit.tls.TestAuthority;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests a master and two volume servers that use only TLS. */
@ExtendWith(TestDirectories.class)
class TlsClusterIT {
    private static final String HOST = "127.0.0.1";
    /** A nonexistent file; deleting it has no effect. */
    private static final String ABSENT = "/999999,0163703712345678";
    /** Matches an ignored-signal mask whose lowest bit, for SIGHUP, is set. */
    private static final Pattern IGNORED_HUP = Pattern.compile("(?m)^SigIgn:\\s*[0-9a-f]*[13579bdf]$");

    private static final Duration TIMEOUT = Await.MAX_TIMEOUT;
    private static final String SETTINGS = """
            [guard]
            white_list = "%s"
            [grpc]
            ca = "ca.crt"
            [grpc.master]
            cert = "master.crt"
            key = "master.key"
            allowed_commonNames = "volume,client,master"
            [grpc.volume]
            cert = "volume.crt"
            key = "volume.key"
            [https.master]
            cert = "master.crt"
            key = "master.key"
            [https.volume]
            cert = "volume.crt"
            key = "volume.key"
            ca = "ca.crt"
            [https.client]
            enabled = true
            ca = "ca.crt"
            cert = "volume.crt"
            key = "volume.key"
            """;

    private final List<PortPair> ports = List.of(PortPair.reserve(), PortPair.reserve(), PortPair.reserve());

    @AfterEach
    void releasePorts() {
        ports.forEach(PortPair::close);
    }

    @Test
    void requiresClientCertificatesAndReloadsWhiteList(TestDirectory directory) throws Exception {
        assumeThat(ClientSite.program("curl")).as("curl is not installed").isPresent();
        TestAuthority authority = TestAuthority.named("kelp test");
        Files.writeString(directory.resolve("ca.crt"), authority.certificate());
        authority.issue("master").writeTo(directory.path(), "master");
        authority.issue("volume").writeTo(directory.path(), "volume");
        TestAuthority.Issued own = authority.issue("client");
        own.writeTo(directory.path(), "client");
        write(directory, "");
        ClientOptions plain = ClientOptions.of(ServerAddress.parse(address(0))).withoutFollowing();
        ClientOptions options = plain.withTls(ClientTls.of(authority.certificate(), own.certificate(), own.key()));
        byte[] content = new Seed(21).bytes(100_000);

        try (ManagedProcess master = start(
                        directory, "master", "master", "-port=" + ports.get(0).http(), "-mdir=mdir");
                ManagedProcess first = startVolume(directory, 1);
                ManagedProcess second = startVolume(directory, 2);
                KelpClient kelp = KelpClient.connect(options.withRetryTimeout(Duration.ofSeconds(1)))) {
            StoredFile stored = Await.value("a replicated file is stored", TIMEOUT, () -> tryPut(kelp, content));
            for (int server = 1; server <= 2; server++) {
                String url = address(server) + "/" + stored.id();
                assertThat(curl(
                                directory,
                                "https://" + url,
                                "--cacert",
                                "ca.crt",
                                "--cert",
                                "client.crt",
                                "--key",
                                "client.key"))
                        .as("replica on server %d", server)
                        .isEqualTo("0 200 100000");
                assertThat(curl(directory, "https://" + url, "--cacert", "ca.crt"))
                        .as("without a certificate")
                        .doesNotStartWith("0 ");
                assertThat(curl(directory, "http://" + url))
                        .as("over plain HTTP")
                        .startsWith("0 400 ");
            }
            String assign = "https://" + address(0) + "/dir/assign";
            assertThat(curl(directory, assign, "--cacert", "ca.crt"))
                    .as("the master does not require client certificates")
                    .startsWith("0 200 ");
            try (KelpClient unauthenticated = KelpClient.connect(plain.withRetryTimeout(Duration.ZERO))) {
                assertThatThrownBy(unauthenticated::settings).isInstanceOf(KelpException.class);
            }

            write(directory, "10.9.8.7");
            List.of(master, first, second).forEach(process -> process.signal(Signal.HUP));
            master.awaitUntil(
                    "the master applies the new white list",
                    TIMEOUT,
                    () -> curl(directory, assign, "--cacert", "ca.crt").startsWith("0 401 "));
            first.awaitUntil(
                    "the volume server applies the new white list",
                    TIMEOUT,
                    () -> curl(
                                    directory,
                                    "https://" + address(1) + ABSENT,
                                    "--cacert",
                                    "ca.crt",
                                    "--cert",
                                    "client.crt",
                                    "--key",
                                    "client.key",
                                    "-X",
                                    "DELETE")
                            .startsWith("0 401 "));
            assertThat(curl(
                            directory,
                            "https://" + address(1) + "/" + stored.id(),
                            "--cacert",
                            "ca.crt",
                            "--cert",
                            "client.crt",
                            "--key",
                            "client.key"))
                    .as("file reads are unrestricted")
                    .isEqualTo("0 200 100000");
            assertThatThrownBy(kelp::settings)
                    .as("gRPC uses the same white list")
                    .hasMessageContaining("white list");
        }
    }

    private static Optional<StoredFile> tryPut(KelpClient kelp, byte[] content) {
        try {
            return Optional.of(kelp.put(NewFile.of(content), Placement.DEFAULT.replicated("001")));
        } catch (KelpException e) {
            return Optional.empty();
        }
    }

    private static void write(TestDirectory directory, String whiteList) throws IOException {
        Files.writeString(directory.resolve("new.toml"), SETTINGS.formatted(whiteList));
        Files.move(
                directory.resolve("new.toml"), directory.resolve("security.toml"), StandardCopyOption.REPLACE_EXISTING);
    }

    private ManagedProcess startVolume(TestDirectory directory, int number) throws IOException {
        return start(
                directory,
                "volume" + number,
                "volume",
                "-port=" + ports.get(number).http(),
                "-dir=data" + number,
                "-mserver=" + address(0),
                "-preStopSeconds=0");
    }

    private static ManagedProcess start(TestDirectory directory, String name, String... arguments) throws IOException {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("-ip=" + HOST);
        ProcessPlan plan = WeedLauncher.plan(name, directory.path(), all);
        if (!isHupIgnored()) return ManagedProcess.start(plan);
        List<String> command = new ArrayList<>(List.of("env", "--default-signal=HUP"));
        command.addAll(plan.command());
        return ManagedProcess.start(new ProcessPlan(name, command, plan.environment(), plan.directory(), plan.log()));
    }

    /** Returns whether SIGHUP is ignored, which all servers inherit if the tests run under nohup. */
    private static boolean isHupIgnored() throws IOException {
        return IGNORED_HUP
                .matcher(Files.readString(Path.of("/proc/self/status")))
                .find();
    }

    private String address(int server) {
        return HOST + ":" + ports.get(server).http();
    }

    /**
     * Runs curl.
     *
     * @return the exit code, the HTTP status and the number of bytes received
     */
    private static String curl(TestDirectory directory, String url, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                "curl", "-s", "--max-time", "30", "-o", "/dev/null", "-w", "%{http_code} %{size_download}", url));
        command.addAll(List.of(arguments));
        Process process =
                new ProcessBuilder(command).directory(directory.path().toFile()).start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        return process.exitValue() + " " + out;
    }
}
