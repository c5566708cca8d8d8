package dev.kelpfs.namespace.store.external;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryCodec;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.database.DatabaseServer;
import dev.kelpfs.testkit.database.FilerStoreContract;
import dev.kelpfs.testkit.database.RedisServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

class RedisStoreIT extends DatabaseStoreContract {
    private static TestDirectory directory;
    private static RedisServer server;
    private static int prefixes;
    private String prefix = "";

    @BeforeAll
    static void start() throws InterruptedException {
        directory = TestDirectory.create("redis");
        server = RedisServer.start(directory.path());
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
        prefix = "p" + ++prefixes + ":";
        return Databases.choice("redis2", Map.of("address", server.address(), "keyPrefix", prefix));
    }

    /** Tests the older layout, which does not order names. */
    @Nested
    class PlainSets extends FilerStoreContract {
        private final String place = "old" + ++prefixes + ":";

        @Override
        protected FilerStore open() throws Exception {
            return Databases.choice("redis", Map.of("address", server.address(), "keyPrefix", place))
                    .open();
        }
    }

    /** Checks the key layout. Source: docs/protocol/filer.md, Stored entries. */
    @Test
    void layoutMatchesSeaweed() throws IOException {
        put("/a", 7);
        put("/a/f", 1);
        try (Jedis redis = redis()) {
            assertThat(redis.get((prefix + "/a/f").getBytes(StandardCharsets.UTF_8)))
                    .isEqualTo(EntryCodec.encode(entry("f", 1)));
            assertThat(redis.zrange(prefix + "/a\0", 0, -1)).containsExactly("f");
            assertThat(redis.zrange(prefix + "/\0", 0, -1)).containsExactly("a");
            assertThat(redis.zscore(prefix + "/a\0", "f")).isZero();
        }
    }

    /** A sorted set of all names would not fit in one server's memory. */
    @Test
    void storesSuperLargeDirectoriesWithoutListing() throws IOException {
        DatabaseConfig place = Databases.choice(
                "redis2",
                Map.of(
                        "address",
                        server.address(),
                        "keyPrefix",
                        "large" + prefix,
                        "superLargeDirectories",
                        "/a/users"));
        try (ExternalStore large = Databases.open(place);
                Jedis redis = redis()) {
            large.apply(List.of(
                    new StoreChange.Put(path("/a/users"), entry("users", 7)),
                    new StoreChange.Put(path("/a/users/u1"), entry("u1", 7)),
                    new StoreChange.Put(path("/a/users/u1/f"), entry("f", 1))));
            assertThat(large.find(path("/a/users/u1"))).contains(entry("u1", 7));
            assertThat(redis.exists("large" + prefix + "/a/users\0")).isFalse();
            assertThat(redis.zrange("large" + prefix + "/a/users/u1\0", 0, -1)).containsExactly("f");
            assertThatThrownBy(() -> large.list(path("/a/users"), NameRange.ALL, entry -> true))
                    .as("an empty listing would be wrong")
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("superLargeDirectories");
            assertThatThrownBy(() -> large.requireListableTree(path("/a")))
                    .as("a recursive delete would be only partial")
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("superLargeDirectories");
            large.requireListableTree(path("/a/users/u1"));
            assertThatThrownBy(() -> large.apply(List.of(new StoreChange.Move(path("/a/users"), path("/a/people")))))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("superLargeDirectories");
            assertThatThrownBy(() -> large.requireListableTree(path("/a")))
                    .as("a recursive delete would be only partial")
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("superLargeDirectories");
            // Add enough entries that they would be moved in the background.
            List<StoreChange> many = new ArrayList<>(List.of(new StoreChange.Put(path("/a"), entry("a", 7))));
            for (int i = 0; i < 1100; i++) many.add(new StoreChange.Put(path("/a/f" + i), entry("f" + i, 100)));
            large.apply(many);
            assertThatThrownBy(() -> large.apply(List.of(new StoreChange.Move(path("/a"), path("/b")))))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("superLargeDirectories");
            large.apply(List.of(new StoreChange.Delete(path("/a/users/u1"))));
            assertThat(large.find(path("/a/users/u1"))).isEmpty();
        }
    }

    /** The server discards the fenced filer's transactions, including those already in flight. */
    @Test
    void stopsWritingWhenFenced() throws IOException {
        put("/a/f", 1);
        try (Jedis redis = redis()) {
            redis.set(prefix + "kelp.filer", "another");
        }
        assertThatThrownBy(() -> put("/a/g", 1)).isInstanceOf(IOException.class).hasMessageContaining("another filer");
        assertThat(store().find(path("/a/g"))).isEmpty();
        try (Jedis redis = redis()) {
            redis.del(prefix + "kelp.filer");
        }
        put("/a/h", 1);
        assertThat(names("/a", NameRange.ALL)).containsExactly("f", "h");
    }

    @Test
    void deletesSucceedOnFullServer() throws IOException {
        put("/a/f", 1);
        try (Jedis redis = redis()) {
            redis.configSet("maxmemory", "1");
            assertThatThrownBy(() -> put("/a/g", 1))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("raise its maxmemory");
            store().apply(List.of(
                    new StoreChange.Delete(path("/a/f")),
                    new StoreChange.Append(Journal.EVENTS, 5, ByteString.copyFromUtf8("deleted"))));
            assertThat(names("/a", NameRange.ALL)).isEmpty();
            assertThat(store().lastNumber(Journal.EVENTS)).isEqualTo(5);
            // A filer can start too, unless the eviction policy could drop files.
            DatabaseConfig place =
                    Databases.choice("redis2", Map.of("address", server.address(), "keyPrefix", "full" + prefix));
            Databases.open(place).close();
            redis.configSet("maxmemory-policy", "allkeys-lru");
            assertThatThrownBy(() -> Databases.open(place))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("noeviction");
        } finally {
            try (Jedis redis = redis()) {
                redis.configSet("maxmemory-policy", "noeviction");
                redis.configSet("maxmemory", "0");
            }
        }
    }

    @Test
    void reportsThatWritesAreNotSynced() throws Exception {
        try (FilerStore rows = Databases.choice("redis2", Map.of("address", server.address()))
                        .open();
                Jedis redis = redis()) {
            assertThat(rows.durabilityProblem()).isEmpty();
            redis.configSet("appendfsync", "everysec");
            try {
                assertThat(rows.durabilityProblem()).get().asString().contains("appendfsync is everysec");
            } finally {
                redis.configSet("appendfsync", "always");
            }
        }
    }

    private static Jedis redis() {
        return new Jedis(HostAndPort.from(server.address()));
    }
}
