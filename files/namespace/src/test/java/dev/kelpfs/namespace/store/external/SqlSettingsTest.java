package dev.kelpfs.namespace.store.external;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.filerstore.StoreSettings;
import dev.kelpfs.filerstore.sql.SqlStoreProvider;
import dev.kelpfs.testkit.tls.TestAuthority;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests the database keys that SeaweedFS's {@code weed scaffold} generates. */
class SqlSettingsTest {
    @Test
    void parsesDsn() {
        Map<String, String> keys = Map.of(
                "dsn",
                "root:p@ss:word@tcp(127.0.0.1:1)/names?collation=utf8mb4_bin",
                "hostname",
                "unused",
                "upsertQuery",
                "INSERT INTO `%s` (`dirhash`,`name`,`directory`,`meta`) VALUES (?,?,?,?)");
        assertThatThrownBy(() -> new SqlStoreProvider().open(StoreSettings.of("mysql", keys)))
                .hasMessageContaining("cannot connect to MySQL at 127.0.0.1:1, database names");
        assertThatThrownBy(() -> new SqlStoreProvider()
                        .open(StoreSettings.of("mysql", Map.of("dsn", "root:secret@unix(/run/my.sock)/n"))))
                .hasMessageContaining("tcp(host:3306)")
                .hasMessageNotContaining("secret");
    }

    /** The test certificate is valid for 127.0.0.1, but not for 127.0.0.2. Only Linux has both addresses by default. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void redisTlsVerifiesTheHostname() throws Exception {
        assertThat(redisSendsCommandsOverTls("127.0.0.1")).isTrue();
        assertThat(redisSendsCommandsOverTls("127.0.0.2")).isFalse();
    }

    private static boolean redisSendsCommandsOverTls(String host) throws Exception {
        TestAuthority authority = TestAuthority.named("test CA");
        AtomicBoolean receivedCommand = new AtomicBoolean();
        try (ServerSocket server = serverContext(authority.issue("redis"))
                .getServerSocketFactory()
                .createServerSocket(0, 0, InetAddress.getByName(host))) {
            Thread.ofVirtual().start(() -> {
                while (!server.isClosed()) {
                    try (Socket client = server.accept()) {
                        if (client.getInputStream().read() >= 0) receivedCommand.set(true);
                    } catch (IOException expected) {
                        // The client aborted the handshake, or the test closed the server.
                    }
                }
            });
            Configuration configuration = Configuration.of(Map.of(
                    Configuration.variable("redis2.address"),
                    host + ":" + server.getLocalPort(),
                    Configuration.variable("redis2.enable_tls"),
                    "true",
                    Configuration.variable("redis2.ca_cert_path"),
                    "ca.crt"));
            StoreSettings settings =
                    new StoreSettings("redis2", configuration, file -> Optional.of(authority.certificate()));
            // Fails in both cases, because the server never responds.
            assertThatThrownBy(() -> Databases.open(Databases.choice(settings))).isInstanceOf(IOException.class);
        }
        return receivedCommand.get();
    }

    private static SSLContext serverContext(TestAuthority.Issued issued) throws Exception {
        Certificate certificate = CertificateFactory.getInstance("X.509")
                .generateCertificate(
                        new ByteArrayInputStream(issued.certificate().getBytes(StandardCharsets.US_ASCII)));
        char[] password = "test".toCharArray();
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, null);
        keys.setKeyEntry("server", issued.pair().getPrivate(), password, new Certificate[] {certificate});
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context;
    }
}
