package dev.kelpfs.core.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ConfigurationTest {
    private static final Path BROKEN = Path.of("broken");
    private static final KnownKeys KEYS = new KnownKeys(List.of(
            KnownKey.read("jwt.signing", "key"),
            KnownKey.rejected(Set.of("filer", "s3"), "jwt.filer_signing", "key"),
            KnownKey.ignored(Set.of("filer"), "cors.allowed_origins", "values"),
            KnownKey.read("access", "ui"),
            KnownKey.read("guard", "white_list"),
            KnownKey.read("grpc.volume", "allowed_commonNames"),
            KnownKey.rejected(Set.of("filer"), "grpc.filer", "cert"),
            KnownKey.rejected(Set.of("filer"), "https.filer", "key"),
            KnownKey.read("master.volume_growth", "copy_1", "copy_2"),
            KnownKey.ignored(Set.of("volume"), "volume.disk.io", "probe", "timeout", "min.samples", "recovery.coef"),
            KnownKey.read("maintenance.erasure_coding", "preferred_tags"),
            KnownKey.read("mysql", "*", "*.*"),
            KnownKey.read("mysql", "password")));

    private static Configuration load(Map<String, String> files, Map<String, String> environment, String... names) {
        return new ConfigurationLoader(
                        ConfigurationDirectory.of("/given", Optional.of(Path.of("/home/kim"))),
                        reader(files),
                        environment,
                        KEYS)
                .load(List.of(names));
    }

    private static TextFileReader reader(Map<String, String> files) {
        return file -> {
            String text = files.get(file.toString());
            if (BROKEN.toString().equals(text)) throw new IOException("permission denied");
            return Optional.ofNullable(text);
        };
    }

    @Test
    void searchesDirectoriesInOrder() {
        assertThat(ConfigurationDirectory.of("/given", Optional.of(Path.of("/home/kim")))
                        .directories())
                .containsExactly(
                        Path.of("/given"),
                        Path.of("."),
                        Path.of("/home/kim/.seaweedfs"),
                        Path.of("/usr/local/etc/seaweedfs"),
                        Path.of("/etc/seaweedfs"));
        assertThat(ConfigurationDirectory.of("", Optional.empty()).directories())
                .startsWith(Path.of("."))
                .hasSize(3);
    }

    @Test
    void usesOnlyFirstMatchingFile() {
        Configuration configuration = load(
                Map.of(
                        "./master.toml",
                        "[master.volume_growth]\ncopy_1 = 3\n",
                        "/etc/seaweedfs/master.toml",
                        "[master.volume_growth]\ncopy_1 = 9\ncopy_2 = 9\n"),
                Map.of(),
                "master");
        assertThat(configuration.text("master.volume_growth.copy_1")).contains("3");
        assertThat(configuration.text("master.volume_growth.copy_2")).isEmpty();
        assertThat(configuration.origin("master.volume_growth.copy_1")).isEqualTo("./master.toml line 2");
    }

    @Test
    void mergesFilesIntoOneKeySpace() {
        Configuration configuration = load(
                Map.of(
                        "/given/security.toml",
                        "[access]\nui = true\n",
                        "/given/master.toml",
                        "[jwt.signing]\nkey = \"secret\"\n[access]\nui = false\n"),
                Map.of(),
                "security",
                "master");
        assertThat(configuration.text("jwt.signing.key")).contains("secret");
        assertThat(configuration.text("access.ui")).contains("false");
    }

    @Test
    void keysAreCaseInsensitive() {
        Configuration configuration = load(
                Map.of("/given/security.toml", "[grpc.volume]\nALLOWED_commonnames = \"a,b\"\n"), Map.of(), "security");
        assertThat(configuration.text("grpc.volume.allowed_commonNames")).contains("a,b");
        assertThat(configuration.warnings()).isEmpty();
    }

    @Test
    void environmentOverridesOrReplacesFile() {
        Map<String, String> environment =
                Map.of("WEED_GRPC_VOLUME_ALLOWED_COMMONNAMES", "x", "WEED_MASTER_VOLUME_GROWTH_COPY_1", "");
        Configuration configuration =
                load(Map.of("/given/master.toml", "[master.volume_growth]\ncopy_1 = 3\n"), environment, "master");
        assertThat(configuration.text("grpc.volume.allowed_commonNames")).contains("x");
        assertThat(configuration.origin("grpc.volume.allowed_commonNames"))
                .isEqualTo("the variable WEED_GRPC_VOLUME_ALLOWED_COMMONNAMES");
        assertThat(configuration.text("master.volume_growth.copy_1"))
                .as("an empty variable counts as unset")
                .contains("3");
    }

    @Test
    void readsEveryTypeFromFileAndVariable() throws ConfigurationException {
        String file = """
                [volume.disk.io]
                probe = true
                timeout = "2s"
                min.samples = 10
                recovery.coef = 0.5
                [maintenance.erasure_coding]
                preferred_tags = ["fast", "ssd"]
                """;
        Configuration fromFile = load(Map.of("/given/volume.toml", file), Map.of(), "volume");
        Configuration fromVariables = Configuration.of(Map.of(
                "WEED_VOLUME_DISK_IO_PROBE",
                "T",
                "WEED_VOLUME_DISK_IO_TIMEOUT",
                "2s",
                "WEED_VOLUME_DISK_IO_MIN_SAMPLES",
                "10",
                "WEED_VOLUME_DISK_IO_RECOVERY_COEF",
                "0.5",
                "WEED_MAINTENANCE_ERASURE_CODING_PREFERRED_TAGS",
                "fast,ssd"));
        for (Configuration configuration : List.of(fromFile, fromVariables)) {
            assertThat(configuration.flag("volume.disk.io.probe", false)).isTrue();
            assertThat(configuration.duration("volume.disk.io.timeout", Duration.ZERO))
                    .isEqualTo(Duration.ofSeconds(2));
            assertThat(configuration.integer("volume.disk.io.min.samples", 0)).isEqualTo(10);
            assertThat(configuration.number("volume.disk.io.recovery.coef", 0)).isEqualTo(0.5);
            assertThat(configuration.stringList("maintenance.erasure_coding.preferred_tags"))
                    .containsExactly("fast", "ssd");
            assertThat(configuration.integer("volume.disk.io.max.stat.failures", 5))
                    .isEqualTo(5);
        }
    }

    @Test
    void typeErrorReportsOrigin() {
        Configuration configuration =
                load(Map.of("/given/master.toml", "[master.volume_growth]\ncopy_1 = \"many\"\n"), Map.of(), "master");
        assertThatThrownBy(() -> configuration.integer("master.volume_growth.copy_1", 7))
                .isInstanceOf(ConfigurationException.class)
                .hasMessage(
                        "master.volume_growth.copy_1 must be an integer, got \"many\" from /given/master.toml line 2");
        assertThatThrownBy(
                        () -> Configuration.of(Map.of("WEED_ACCESS_UI", "yes")).flag("access.ui", false))
                .hasMessage("access.ui must be true or false, got \"yes\" from the variable WEED_ACCESS_UI");
    }

    @Test
    void warnsOfUnknownKeyWithSuggestion() {
        Configuration configuration = load(
                Map.of("/given/security.toml", "[jwt.singing]\nkey = \"secret\"\n\n[zebra]\nstripes = 3\n"),
                Map.of(),
                "security");
        assertThat(configuration.warnings())
                .containsExactlyInAnyOrder(
                        "/given/security.toml line 2: unknown key jwt.singing.key; did you mean jwt.signing.key?",
                        "/given/security.toml line 5: unknown key zebra.stripes; it has no effect");
    }

    @Test
    void skipsUnusableFileWithWarning() {
        Configuration configuration = load(
                Map.of(
                        "/given/security.toml",
                        "[jwt\nkey = ",
                        "/given/master.toml",
                        BROKEN.toString(),
                        "./volume.toml",
                        "[volume.disk.io]\nprobe = true\n"),
                Map.of(),
                "security",
                "master",
                "volume");
        assertThat(configuration.warnings()).hasSize(2);
        assertThat(configuration.warnings().get(0)).contains("/given/security.toml", "line 1", "skipping");
        assertThat(configuration.warnings().get(1)).contains("/given/master.toml", "permission denied", "skipping");
        assertThat(configuration.text("volume.disk.io.probe")).contains("true");
    }

    @Test
    void matchesWildcardKeys() {
        assertThat(KEYS.find("MySQL.hostname")).map(KnownKey::pattern).contains("mysql.*");
        assertThat(KEYS.find("mysql.pool.size")).map(KnownKey::pattern).contains("mysql.*.*");
        assertThat(KEYS.find("mysql.password"))
                .as("an exact match takes precedence")
                .map(KnownKey::pattern)
                .contains("mysql.password");
        assertThat(KEYS.find("mysql.a.b.c")).isEmpty();
    }

    @Test
    void reportsUnsupportedSettingsPerComponent() {
        Configuration configuration = load(
                Map.of(
                        "/given/security.toml",
                        "[jwt.signing]\nkey = \"secret\"\n[jwt.filer_signing]\nkey = \"other\"\n"
                                + "[grpc.filer]\ncert = \"/a.pem\"\n[https.filer]\nkey = \"\"\n"),
                Map.of("WEED_CORS_ALLOWED_ORIGINS_VALUES", "example.com"),
                "security");
        assertThat(UnsupportedSetting.in(configuration, KEYS, Set.of("volume"))).isEmpty();
        assertThat(UnsupportedSetting.in(configuration, KEYS, Set.of("filer")))
                .containsExactly(
                        new UnsupportedSetting("jwt.filer_signing.key", "/given/security.toml line 4", true),
                        new UnsupportedSetting(
                                "cors.allowed_origins.values", "the variable WEED_CORS_ALLOWED_ORIGINS_VALUES", false),
                        new UnsupportedSetting("grpc.filer.cert", "/given/security.toml line 6", true));
    }

    @Test
    void strictLoadRejectsBrokenOrRemovedFile() throws Exception {
        Map<String, String> files =
                new HashMap<>(Map.of("/given/security.toml", "[guard]\nwhite_list = \"10.0.0.1\"\n"));
        ConfigurationLoader loader = new ConfigurationLoader(
                new ConfigurationDirectory(List.of(Path.of("/given"))), reader(files), Map.of(), KEYS);
        List<String> names = List.of("security", "master");
        Configuration atStart = loader.loadStrict(names, Configuration.of(Map.of()));
        assertThat(atStart.text("guard.white_list")).contains("10.0.0.1");

        files.put("/given/security.toml", "[guard]\nwhite_list = \"10.0.0.2\"\n");
        assertThat(loader.loadStrict(names, atStart).text("guard.white_list")).contains("10.0.0.2");
        files.put("/given/security.toml", "[guard\n");
        assertThatThrownBy(() -> loader.loadStrict(names, atStart)).hasMessageContaining("not valid TOML");
        files.remove("/given/security.toml");
        assertThatThrownBy(() -> loader.loadStrict(names, atStart))
                .hasMessageContaining("security.toml no longer exists");
    }
}
