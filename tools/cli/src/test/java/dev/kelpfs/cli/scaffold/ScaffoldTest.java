package dev.kelpfs.cli.scaffold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.cli.FakeWorld;
import dev.kelpfs.cli.command.ConfigurationKeys;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.console.ProviderLogin;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationDirectory;
import dev.kelpfs.core.config.ConfigurationLoader;
import dev.kelpfs.core.config.KnownKey;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filer.FilerKeys;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScaffoldTest {
    private final FakeWorld world = new FakeWorld();

    private static Configuration load(String name, String text) {
        ConfigurationDirectory place = ConfigurationDirectory.of("/c", Optional.empty());
        return new ConfigurationLoader(
                        place,
                        file -> file.equals(Path.of("/c/" + name + ".toml")) ? Optional.of(text) : Optional.empty(),
                        Map.of(),
                        ConfigurationKeys.ALL)
                .load(List.of(name));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "filer",
                "notification",
                "replication",
                "security",
                "master",
                "volume",
                "shell",
                "credential",
                "admin"
            })
    void everySampleLoadsWithoutWarnings(String name) {
        assertThat(world.run("scaffold", "-config=" + name)).isEqualTo(ExitCode.OK);
        assertThat(world.out()).startsWith("# " + name + ".toml: ");
        assertThat(load(name, world.out()).warnings()).isEmpty();
        String uncommented = world.out().replaceAll("(?m)^#(?=\\[|[a-zA-Z_.]+ = )", "");
        boolean isComplete = !uncommented.contains("\"\"\"");
        Configuration all = load(name, isComplete ? uncommented : world.out());
        assertThat(all.warnings()).as("with the commented-out settings enabled").isEmpty();
        assertThat(all.keysInFiles())
                .as("samples must contain only supported keys")
                .allMatch(ScaffoldTest::isRead);
    }

    private static boolean isRead(String key) {
        return ConfigurationKeys.ALL.list().stream()
                .anyMatch(known -> known.status() == KnownKey.Status.READ
                        && key.matches(
                                "(?i)" + known.pattern().replace(".", "\\.").replace("*", "[^.]+")));
    }

    @Test
    void samplesMatchServerDefaults() throws Exception {
        Configuration master = load("master", ScaffoldCommand.sample("master"));
        assertThat(master.integer("master.volume_growth.copy_1", 0)).isEqualTo(7);
        assertThat(master.number("master.volume_growth.threshold", 0)).isEqualTo(0.9);
        Configuration filer = load("filer", ScaffoldCommand.sample("filer"));
        assertThat(filer.flag("leveldb2.enabled", false)).isTrue();
        assertThat(filer.flag("mysql.enabled", true)).isFalse();
    }

    @Test
    void incompleteLoginFailsStartup() throws Exception {
        assertThat(ProviderLogin.all(load("security", ScaffoldCommand.sample("security")), file -> Optional.empty()))
                .isEmpty();
        String login = "[console.login.staff]\nissuer = \"https://id.example.com\"\n";
        assertThatThrownBy(() -> ProviderLogin.all(load("security", login), file -> Optional.empty()))
                .hasMessageContaining("console.login.staff.client_id is missing");
        assertThat(ProviderLogin.all(load("security", login + "client_id = \"kelp\""), file -> Optional.empty()))
                .extracting(ProviderLogin::title)
                .containsExactly("staff");
    }

    /** Falling back to another store would make the filer appear empty. */
    @Test
    void unsupportedDatabaseFailsStartup() {
        for (String section : List.of("hbase", "tikv")) {
            assertThatThrownBy(() -> FilerKeys.database(load("filer", "[" + section + "]\nenabled = true")))
                    .hasMessageContainingAll(section + ".enabled", "[cassandra2]");
        }
        assertThatThrownBy(() -> FilerKeys.database(load("filer", "[mongodb]\nenabled = true")))
                .hasMessageContaining("[postgres2]");
    }

    @Test
    void pathSpecificStoreRequiresDefaultDatabase() throws Exception {
        String archive = "[redis2.archive]\nlocation = \"/archive/\"\nenabled = ";
        Configuration both = load("filer", "[cassandra2]\nenabled = true\n" + archive + "true");
        assertThat(FilerKeys.database(both)).contains("cassandra2");
        assertThat(FilerKeys.databasesForPaths(both)).isEqualTo(Map.of(EntryPath.parse("/archive"), "redis2.archive"));
        assertThat(FilerKeys.databasesForPaths(load("filer", archive + "false")))
                .isEmpty();
        assertThatThrownBy(() -> FilerKeys.database(load("filer", archive + "true")))
                .hasMessageContaining("[redis2.archive]");
        String below = "\n[redis2.old]\nlocation = \"/archive/old/\"\nenabled = true";
        assertThatThrownBy(() -> FilerKeys.databasesForPaths(load("filer", archive + "true" + below)))
                .hasMessageContaining("/archive/old");
        Configuration withoutSlash = load("filer", archive.replace("/archive/", "/archive") + "true");
        assertThat(FilerKeys.databasesForPaths(withoutSlash)).containsOnlyKeys(EntryPath.parse("/archive"));
        Configuration root = load("filer", archive.replace("/archive/", "/") + "true");
        assertThatThrownBy(() -> FilerKeys.databasesForPaths(root)).hasMessageContaining("other than the root");
    }

    @Test
    void writesFileButNeverOverwrites(@TempDir Path directory) throws Exception {
        Path place = directory.resolve("etc/kelp");
        assertThat(world.run("scaffold", "-config=security", "-output=" + place))
                .isEqualTo(ExitCode.OK);
        assertThat(place.resolve("security.toml")).content().isEqualTo(ScaffoldCommand.sample("security"));
        assertThat(world.err()).as("reports the output path").contains("wrote " + place.resolve("security.toml"));
        Files.writeString(place.resolve("security.toml"), "mine");
        assertThat(world.run("scaffold", "-config=security", "-output=" + place))
                .isEqualTo(ExitCode.FAILED);
        assertThat(place.resolve("security.toml")).content().isEqualTo("mine");
        assertThat(world.err()).contains("already exists");
    }

    @Test
    void reportsWhyFileCannotBeWritten(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("file"), "mine");
        assertThat(world.run("scaffold", "-config=security", "-output=" + file)).isEqualTo(ExitCode.FAILED);
        assertThat(world.err()).contains("weed scaffold: " + file + ": file exists");
        assertThat(file).content().isEqualTo("mine");
        // A dangling symlink is not a directory, and no directory can be created in its place.
        Path link = Files.createSymbolicLink(directory.resolve("link"), directory.resolve("gone"));
        assertThat(world.run("scaffold", "-config=security", "-output=" + link)).isEqualTo(ExitCode.FAILED);
        assertThat(world.err()).contains("weed scaffold: " + link + ": ");
    }

    @Test
    void unknownConfigListsValidNames() {
        assertThat(world.run("scaffold", "-config=../x")).isEqualTo(ExitCode.USAGE);
        assertThat(world.err()).contains("need a valid -config option: one of filer, notification");
    }
}
