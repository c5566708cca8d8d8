package dev.kelpfs.cli.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.cli.FakeWorld;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.tls.TestAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests that SIGHUP applies new settings, and changes nothing if they are invalid. */
class ConfigurationReloaderTest {
    private static final String FILE = "./security.toml";

    private final FakeWorld world = new FakeWorld();
    private final List<String> applied = new ArrayList<>();
    private final List<String> reloaded = new ArrayList<>();

    private ServerConfiguration read() throws StartException {
        return read(Set.of("volume"));
    }

    private ServerConfiguration read(Set<String> roles) throws StartException {
        FlagValues global = FlagValues.defaults(
                FlagTable.global(List.of(Flag.text("config_dir", "", "directory to search first"))));
        Invocation invocation = new Invocation(
                VolumeCommand.COMMAND,
                global,
                FlagValues.defaults(VolumeCommand.COMMAND.flags()),
                List.of(),
                world.context());
        return ServerConfiguration.read(invocation, List.of("volume"), roles);
    }

    /** Registers a fake server that records the white lists it receives. */
    private void add(ConfigurationReloader reload, String name) {
        reload.add(security -> applied.add(name + security.whiteList()), () -> reloaded.add(name));
    }

    private void file(String text) {
        world.textFiles.put(FILE, text);
    }

    @Test
    void appliesValidSettingsToAllServersAndInvalidToNone() throws Exception {
        file("");
        try (ConfigurationReloader reload = new ConfigurationReloader(read(), "10.0.0.1", Ticker.system())) {
            add(reload, "a");
            add(reload, "b");

            file("[guard]\nwhite_list = \"10.0.0.2\"");
            reload.run();
            assertThat(applied).containsExactly("a[10.0.0.1, 10.0.0.2]", "b[10.0.0.1, 10.0.0.2]");

            applied.clear();
            file("[guard");
            reload.run();
            file("[jwt.signing]\nexpires_after_seconds = \"soon\"");
            reload.run();
            world.textFiles.clear();
            reload.run();
            assertThat(applied).isEmpty();
            assertThat(reloaded)
                    .as("reload hooks run even if the settings are invalid")
                    .hasSize(8);
        }
    }

    @Test
    void serverAddedAfterReloadGetsNewSettings() throws Exception {
        try (ConfigurationReloader reload = new ConfigurationReloader(read(), "10.0.0.1", Ticker.system())) {
            file("[guard]\nwhite_list = \"10.0.0.2\"");
            reload.run();
            add(reload, "late");
            assertThat(applied).containsExactly("late[10.0.0.1, 10.0.0.2]");
        }
    }

    @Test
    void reloadsCertificatesAutomatically() throws Exception {
        TestAuthority authority = TestAuthority.named("kelp test");
        world.environment.put("WEED_TLS_CERT_REFRESH_INTERVAL", "10ms");
        file("[https.volume]\ncert = \"v.crt\"\nkey = \"v.key\"\n");
        store(authority.issue("before"));
        ServerConfiguration configuration = read();
        var identity =
                configuration.tls("volume").http().orElseThrow().identity().orElseThrow();
        assertThat(identity).hasToString("CN=before");
        try (ConfigurationReloader reload = new ConfigurationReloader(configuration, "", Ticker.system())) {
            store(authority.issue("after"));
            Await.until(
                    "the new certificate is served",
                    Duration.ofSeconds(60),
                    () -> identity.toString().equals("CN=after"));
            reload.run();
        }
    }

    private void store(TestAuthority.Issued issued) {
        world.textFiles.put("v.key", issued.key());
        world.textFiles.put("v.crt", issued.certificate());
    }

    /** Regression test: the page had no sections for the filer and S3, so they served plaintext gRPC. */
    @Test
    void documentedConfigEncryptsEveryPort() throws Exception {
        String page = Files.readString(
                Path.of("").toAbsolutePath().getParent().getParent().resolve("docs/security.md"));
        file(page.lines()
                .filter(line -> line.matches(" {4}(\\[|\\w+ = ).*"))
                .map(String::strip)
                .collect(Collectors.joining("\n")));
        TestAuthority authority = TestAuthority.named("kelp test");
        world.textFiles.put("/etc/kelp/ca.crt", authority.certificate());
        for (String name : List.of("master", "volume", "filer", "s3", "client")) {
            TestAuthority.Issued issued = authority.issue(name);
            world.textFiles.put("/etc/kelp/" + name + ".crt", issued.certificate());
            world.textFiles.put("/etc/kelp/" + name + ".key", issued.key());
        }
        Set<String> roles = Set.of("master", "volume", "filer", "s3");
        ServerConfiguration configuration = read(roles);
        for (String role : roles) {
            assertThat(configuration.tls(role).grpc())
                    .as("gRPC port of %s", role)
                    .isPresent();
            assertThat(configuration.tls(role).outgoingGrpc())
                    .as("outgoing calls of %s", role)
                    .isPresent();
            if (!role.equals("s3"))
                assertThat(configuration.tls(role).http())
                        .as("HTTP port of %s", role)
                        .isPresent();
        }
        assertThat(configuration.tls().client().grpc()).as("tools").isPresent();
        assertThat(read(Set.of("webdav")).tls("webdav").outgoingGrpc())
                .as("outgoing calls of webdav")
                .isPresent();
    }

    @Test
    void invalidSettingsFailStartup() {
        assertRejected("[https.volume]\ncert = \"v.crt\"\nkey = \"v.key\"\n", "v.crt", "does not exist", "line 2");
        assertRejected("[https.volume]\nkey = \"v.key\"\n", "https.volume.cert is not");
        assertRejected("[tls]\nmin_version = \"SSL 2\"\n", "SSL 2");
        assertRejected("[guard", "not valid TOML");
        world.environment.put("WEED_TLS_CERT_REFRESH_INTERVAL", "often");
        assertRejected("", "WEED_TLS_CERT_REFRESH_INTERVAL", "often");
    }

    private void assertRejected(String text, String... expected) {
        file(text);
        assertThatThrownBy(this::read).isInstanceOf(StartException.class).hasMessageContainingAll(expected);
    }
}
