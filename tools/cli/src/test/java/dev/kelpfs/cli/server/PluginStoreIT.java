package dev.kelpfs.cli.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.cli.command.ConfigurationKeys;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationDirectory;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.ConfigurationLoader;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.filer.FilerKeys;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.namespace.store.external.DatabaseConfig;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.database.FilerStoreContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests the template from docs/filer-stores.md, Custom stores: compiles its single source file, installs it in
 * {@code plugins}, and selects it in {@code filer.toml}.
 */
class PluginStoreIT extends FilerStoreContract {
    private static final Path TEMPLATE =
            Path.of("").toAbsolutePath().getParent().getParent().resolve("files/filer-store/template");
    private static final TextFileReader FILES =
            file -> Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();

    private static TestDirectory directory;
    private static int databases;
    private final String database = "names" + ++databases + ".db";

    @BeforeAll
    static void build() throws Exception {
        directory = TestDirectory.create("plugin");
        Path classes = Files.createDirectory(directory.resolve("classes"));
        Path source = TEMPLATE.resolve("src/main/java/com/example/filerstore/JdbcStore.java");
        int code = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "-proc:none",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-d",
                        classes.toString(),
                        source.toString());
        assertThat(code).isZero();
        Path plugins = Files.createDirectory(directory.resolve("plugins"));
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(plugins.resolve("filer-store.jar")))) {
            add(classes, jar);
            add(TEMPLATE.resolve("src/main/resources"), jar);
        }
        Path driver = Path.of(Class.forName("org.sqlite.JDBC")
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Files.createSymbolicLink(plugins.resolve("sqlite-jdbc.jar"), driver);
    }

    private static void add(Path root, JarOutputStream jar) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                jar.putNextEntry(new JarEntry(root.relativize(file).toString()));
                Files.copy(file, jar);
            }
        }
    }

    @AfterAll
    static void delete() {
        directory.close();
    }

    @Override
    protected FilerStore open() throws Exception {
        String url = "jdbc:sqlite:" + directory.resolve(database) + "?journal_mode=WAL&busy_timeout=5000";
        return choice(directory.path(), "[plugin.jdbc]\nenabled = true\nurl = \"" + url + "\"\n")
                .open();
    }

    /** Selects the store the way {@code weed filer} does. */
    private static DatabaseConfig choice(Path place, String settings) throws IOException, ConfigurationException {
        Files.writeString(place.resolve("filer.toml"), settings);
        Configuration configuration = new ConfigurationLoader(
                        new ConfigurationDirectory(List.of(place)), FILES, Map.of(), ConfigurationKeys.ALL)
                .loadStrict(List.of("filer"), Configuration.of(Map.of()));
        assertThat(configuration.warnings()).isEmpty();
        return StoreLibraries.choice(FilerKeys.database(configuration).orElseThrow(), configuration, FILES);
    }

    /** A plugin's classes and library versions are isolated from Kelp's. */
    @Test
    void pluginSeesOnlyPublicApi() throws Exception {
        ClassLoader drivers =
                choice(directory.path(), "[plugin.jdbc]\nenabled = true\n").drivers();
        assertThat(drivers.loadClass("org.sqlite.JDBC")).isNotEqualTo(Class.forName("org.sqlite.JDBC"));
        assertThat(drivers.loadClass(FilerStore.class.getName())).isEqualTo(FilerStore.class);
        assertThatThrownBy(() -> drivers.loadClass(DatabaseConfig.class.getName()))
                .isInstanceOf(ClassNotFoundException.class);
    }

    @Test
    void rejectsWorldWritablePluginDirectory() throws Exception {
        Path place = Files.createDirectories(directory.resolve("shared"));
        Path plugins = Files.createDirectory(place.resolve("plugins"));
        Files.setPosixFilePermissions(plugins, PosixFilePermissions.fromString("rwxrwxrwx"));
        assertThatThrownBy(() -> choice(place, "[plugin.jdbc]\nenabled = true\n"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(plugins + " is world-writable");
    }

    @Test
    void reportsWhereMissingPluginIsExpected() throws Exception {
        DatabaseConfig other = choice(directory.path(), "[plugin.other]\nenabled = true\n");
        assertThatThrownBy(other::open)
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("plugins", "[plugin.other]");
        Path empty = Files.createDirectories(directory.resolve("empty"));
        assertThatThrownBy(() -> choice(empty, "[plugin.jdbc]\nenabled = true\n"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(empty.resolve("plugins").toString());
    }
}
