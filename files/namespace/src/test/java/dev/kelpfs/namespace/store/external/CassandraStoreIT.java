package dev.kelpfs.namespace.store.external;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.Row;
import com.google.protobuf.ByteString;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.entry.EntryCodec;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.filerstore.StoreSettings;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.database.CassandraServer;
import dev.kelpfs.testkit.database.DatabaseServer;
import dev.kelpfs.testkit.database.FilerStoreContract;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class CassandraStoreIT extends DatabaseStoreContract {
    private static TestDirectory directory;
    private static CassandraServer server;
    private static int keyspaces;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        directory = TestDirectory.create("cassandra");
        server = CassandraServer.start(directory.path());
    }

    @AfterAll
    static void stop() {
        if (server != null) server.close();
        directory.close();
    }

    @Override
    DatabaseServer server() {
        return server;
    }

    @Override
    DatabaseConfig emptyDatabase() {
        String keyspace = "place" + ++keyspaces;
        try (CqlSession session = session()) {
            session.execute("CREATE KEYSPACE " + keyspace
                    + " WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
        }
        return choice(keyspace);
    }

    private static DatabaseConfig choice(String keyspace) {
        return Databases.choice("cassandra2", Map.of("hosts", server.address(), "keyspace", keyspace));
    }

    private static CqlSession session() {
        String[] address = server.address().split(":");
        return CqlSession.builder()
                .addContactPoint(new InetSocketAddress(address[0], Integer.parseInt(address[1])))
                .withLocalDatacenter("datacenter1")
                .withConfigLoader(DriverConfigLoader.programmaticBuilder()
                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofSeconds(30))
                        .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 0)
                        .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 0)
                        .build())
                .build();
    }

    /** Tests the older layout, which has no directory hashes. */
    @Nested
    class ByDirectory extends FilerStoreContract {
        private DatabaseConfig place;

        @Override
        protected FilerStore open() throws Exception {
            if (place == null) {
                emptyDatabase();
                place = Databases.choice(
                        "cassandra",
                        Map.of("hosts", server.address(), "keyspace", "place" + keyspaces, "localDC", "datacenter1"));
            }
            return place.open();
        }
    }

    /** Checks the row layout. Source: docs/protocol/filer.md, Stored entries. */
    @Test
    void layoutMatchesSeaweed() throws IOException {
        put("/a/f", 1);
        store().apply(List.of(
                new StoreChange.PutValue(ByteString.copyFromUtf8("filer.store.id"), ByteString.copyFromUtf8("v"))));
        try (CqlSession session = session()) {
            String table = "place" + keyspaces + ".filemeta";
            // The hash is the first eight bytes of the directory's MD5.
            Row entry = session.execute(
                            "SELECT * FROM " + table + " WHERE dirhash = 448519926783584983 AND directory = '/a'")
                    .one();
            assertThat(entry).isNotNull();
            assertThat(entry.getString("name")).isEqualTo("f");
            assertThat(entry.getByteBuffer("meta")).isEqualTo(ByteBuffer.wrap(EntryCodec.encode(entry("f", 1))));
            Row value = session.execute("SELECT * FROM " + table
                            + " WHERE dirhash = 4601878101704541054 AND directory = 'ZmlsZXIuc3Q='")
                    .one();
            assertThat(value).isNotNull();
            assertThat(value.getString("name")).isEqualTo("b3JlLmlk");
        }
    }

    /** Cassandra accepts rows of up to 16 MiB by default. */
    @Test
    void recoversAfterOversizedEntry() throws IOException {
        put("/a/f", 1);
        Entry large = entry("f", 2).toBuilder()
                .setContent(ByteString.copyFrom(new byte[20 << 20]))
                .build();
        assertThatThrownBy(() -> store().apply(List.of(new StoreChange.Put(path("/a/f"), large))))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(server.address());
        assertThat(store().find(path("/a/f"))).contains(entry("f", 1));
        put("/a/g", 1);
        assertThat(store().find(path("/a/g"))).contains(entry("g", 1));
    }

    /** A single partition for all names would be too large. Source: docs/protocol/filer.md, Stored entries. */
    @Test
    void usesPartitionPerNameInSuperLargeDirectories() throws IOException {
        emptyDatabase();
        DatabaseConfig place = Databases.choice(
                "cassandra2",
                Map.of("hosts", server.address(), "keyspace", "place" + keyspaces, "superLargeDirectories", "/a"));
        try (ExternalStore large = Databases.open(place);
                CqlSession session = session()) {
            large.apply(List.of(
                    new StoreChange.Put(path("/a/f"), entry("f", 1)),
                    new StoreChange.Put(path("/b/f"), entry("f", 2))));
            assertThat(large.find(path("/a/f"))).contains(entry("f", 1));
            assertThat(large.find(path("/b/f"))).contains(entry("f", 2));
            // The key is a prefix of the directory's MD5, followed by the name.
            List<Row> rows = session.execute("SELECT name FROM place" + keyspaces
                            + ".filemeta WHERE directory = '0639f' ALLOW FILTERING")
                    .all();
            assertThat(rows).extracting(row -> row.getString("name")).containsExactly("");
            assertThatThrownBy(() -> large.list(path("/a"), NameRange.ALL, entry -> true))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("superLargeDirectories");
        }
    }

    @Test
    void supportsTls() throws IOException {
        emptyDatabase();
        StoreSettings settings = StoreSettings.of(
                "cassandra2",
                Map.of(
                        "hosts",
                        server.address(),
                        "keyspace",
                        "place" + keyspaces,
                        "ssl_ca_path",
                        CassandraServer.authority(directory.path()).toString()));
        TextFileReader files = file -> Optional.of(Files.readString(file));
        try (FilerStore store = Databases.choice(new StoreSettings("cassandra2", settings.configuration(), files))
                .open()) {
            store.write(List.of(new RowChange.Put("/a", "f", new byte[] {1}, 0)));
            assertThat(store.find("/a", "f")).isPresent();
        }
    }

    @Test
    void explainsHowToCreateMissingKeyspace() {
        assertThatThrownBy(() -> Databases.open(choice("none")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("CREATE KEYSPACE none");
    }
}
