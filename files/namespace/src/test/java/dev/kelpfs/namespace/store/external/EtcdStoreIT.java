package dev.kelpfs.namespace.store.external;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.entry.EntryCodec;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.database.DatabaseServer;
import dev.kelpfs.testkit.database.EtcdServer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class EtcdStoreIT extends DatabaseStoreContract {
    private static TestDirectory directory;
    private static EtcdServer server;
    private static int prefixes;
    private String prefix = "";

    @BeforeAll
    static void start() throws InterruptedException {
        directory = TestDirectory.create("etcd");
        server = EtcdServer.start(directory.path());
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
        prefix = "p" + ++prefixes + ".";
        return choice(prefix);
    }

    private static DatabaseConfig choice(String prefix) {
        return Databases.choice("etcd", Map.of("servers", server.address(), "key_prefix", prefix));
    }

    @Override
    boolean removesExpiredEntries() {
        return false;
    }

    /** Checks the key layout. Source: docs/protocol/filer.md, Stored entries. */
    @Test
    void layoutMatchesSeaweed() throws IOException {
        put("/a/f", 1);
        // Bypass the key prefix to see the raw keys.
        try (FilerStore raw = choice("p").open()) {
            String key = prefix.substring(1) + "/a\0f";
            assertThat(raw.value(key.getBytes(UTF_8)))
                    .hasValueSatisfying(value -> assertThat(value).isEqualTo(EntryCodec.encode(entry("f", 1))));
        }
    }

    /** The old filer is fenced: its transactions have no effect, including those already in flight. */
    @Test
    void stopsWritingWhenFenced() throws IOException {
        put("/a/f", 1);
        byte[] writer = (prefix.substring(1) + "kelp.writer").getBytes(UTF_8);
        try (FilerStore another = choice(prefix).open();
                FilerStore raw = choice("p").open()) {
            byte[] before = raw.value(writer).orElseThrow();
            another.write(List.of(new RowChange.Delete("/none", "x")));
            for (int attempt = 0; attempt < 3; attempt++) {
                assertThatThrownBy(() -> put("/a/g", 1))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining("another filer");
            }
            raw.write(List.of(new RowChange.PutValue(writer, before)));
        }
        put("/a/h", 1);
        assertThat(names("/a", NameRange.ALL)).containsExactly("f", "h");
    }
}
