package dev.kelpfs.namespace.store.external;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.filerstore.StoreSettings;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.database.SqlServer;
import dev.kelpfs.testkit.tls.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class MariaDbStoreIT extends SqlStoreContract {
    private static TestDirectory directory;
    private static SqlServer server;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        directory = TestDirectory.create("mariadb");
        TestAuthority authority = TestAuthority.named("authority");
        Files.writeString(directory.resolve("authority.crt"), authority.certificate());
        Files.writeString(
                directory.resolve("other.crt"), TestAuthority.named("other").certificate());
        authority.issue("localhost").writeTo(directory.path(), "server");
        server = SqlServer.mariadb(
                directory.path(),
                "--ssl-cert=" + directory.resolve("server.crt"),
                "--ssl-key=" + directory.resolve("server.key"));
    }

    @AfterAll
    static void stop() {
        if (server != null) server.close();
        directory.close();
    }

    @Override
    SqlServer sql() {
        return server;
    }

    @Test
    void verifiesServerCertificateAgainstCa() throws Exception {
        StoreSettings settings = server.emptyDatabase();
        try (FilerStore store =
                encrypted(settings, directory.resolve("authority.crt")).open()) {
            store.write(List.of(new RowChange.Put("/a", "f", new byte[] {1}, 0)));
            assertThat(store.find("/a", "f")).isPresent();
        }
        assertThatThrownBy(encrypted(settings, directory.resolve("other.crt"))::open)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("certificate");
    }

    private static DatabaseConfig encrypted(StoreSettings settings, Path authority) {
        return Databases.choice(
                "mysql2",
                Map.of(
                        "hostname",
                        "localhost",
                        "port",
                        settings.text("port", ""),
                        "username",
                        settings.text("username", ""),
                        "database",
                        settings.text("database", ""),
                        "enable_tls",
                        "true",
                        "ca_crt",
                        authority.toString()));
    }
}
