package dev.kelpfs.namespace.store.external;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.EntryStoreContract;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.database.DatabaseServer;
import dev.kelpfs.testkit.database.FilerStoreContract;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Contract tests for every external database, run against a real server. */
@Timeout(300)
abstract class DatabaseStoreContract extends EntryStoreContract {
    private DatabaseConfig choice;
    private ExternalStore store;

    abstract DatabaseServer server();

    /** Returns settings for a fresh, empty database or key prefix. */
    abstract DatabaseConfig emptyDatabase() throws Exception;

    /** Returns whether the database removes expired entries itself. If not, the filer does. */
    boolean removesExpiredEntries() {
        return true;
    }

    @BeforeEach
    void open() throws Exception {
        choice = emptyDatabase();
        store = Databases.open(choice);
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    /** Runs the row-level contract against the database itself. */
    @Nested
    class Rows extends FilerStoreContract {
        private DatabaseConfig database;

        @Override
        protected FilerStore open() throws Exception {
            if (database == null) database = emptyDatabase();
            return database.open();
        }
    }

    @Override
    protected EntryStore store() {
        return store;
    }

    @Override
    protected int rounds() {
        return 50;
    }

    @Test
    void dataSurvivesFilerRestart() throws IOException {
        writeSampleData();
        store.close();
        store = Databases.open(choice);
        assertSampleData();
    }

    /** Two filers would overwrite each other's changes. */
    @Test
    void rejectsSecondFiler() throws IOException {
        assertThatThrownBy(() -> Databases.open(choice))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("another filer");
        put("/a/f", 1);
        assertThat(names("/a", NameRange.ALL)).containsExactly("f");
    }

    @Test
    void recoversAfterServerIsKilled() throws Exception {
        writeSampleData();
        server().killAndStart();
        Await.until("the store responds again", Duration.ofSeconds(60), () -> {
            put("/a/again", 1);
            return true;
        });
        assertSampleData();
        assertThat(names("/a", NameRange.ALL)).containsExactly("again", "b");
    }

    private void writeSampleData() throws IOException {
        put("/a", 7);
        put("/a/b", 7);
        store.apply(List.of(
                new StoreChange.Put(path("/a/b/f"), entry("f", 1)),
                new StoreChange.PutValue(ByteString.copyFromUtf8("key"), ByteString.copyFromUtf8("v")),
                new StoreChange.Append(Journal.EVENTS, 3, ByteString.copyFromUtf8("e"))));
        store.sync();
    }

    private void assertSampleData() throws IOException {
        assertThat(store.find(path("/a/b/f"))).contains(entry("f", 1));
        assertThat(store.value(ByteString.copyFromUtf8("key"))).contains(ByteString.copyFromUtf8("v"));
        assertThat(store.lastNumber(Journal.EVENTS)).isEqualTo(3);
    }

    /** The server stays down until the test restarts it, so this is the last test to use this database. */
    @Test
    void errorsIdentifyUnreachableServer() throws Exception {
        put("/a/f", 1);
        server().kill();
        try {
            String address = server().address();
            assertThatThrownBy(() -> put("/a/g", 1))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(address);
            assertThatThrownBy(() -> store.find(path("/a/f")))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(address);
            assertThatThrownBy(() -> Databases.open(choice))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(address);
        } finally {
            server().killAndStart();
        }
        Await.until(
                "the store responds again",
                Duration.ofSeconds(60),
                () -> store.find(path("/a/f")).isPresent());
        // A failed change is applied either completely or not at all, and the next one succeeds.
        put("/a/h", 1);
        assertThat(names("/a", NameRange.startingWith("h"))).containsExactly("h");
    }

    /** Detecting this takes 30 seconds, so the test runs only from files/namespace/real-databases. */
    @Test
    @EnabledIfSystemProperty(named = "kelp.cassandra", matches = ".+")
    void errorsIdentifyUnresponsiveServer() throws Exception {
        put("/a/f", 1);
        server().pause(true);
        try {
            String address = server().address();
            assertThatThrownBy(() -> put("/a/g", 1))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(address);
            assertThatThrownBy(() -> store.find(path("/a/f")))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(address);
        } finally {
            server().pause(false);
        }
        Await.until("the store accepts writes again", Duration.ofSeconds(60), () -> {
            put("/a/h", 1);
            return true;
        });
        // The change that got no response was applied either completely or not at all.
        assertThat(names("/a", NameRange.ALL)).contains("f", "h");
    }

    @Test
    void dropsExpiredEntries() throws Exception {
        long now = InstantSource.system().instant().getEpochSecond();
        Entry second = entry("second", 1).toBuilder()
                .setAttributes(FuseAttributes.newBuilder().setCrtime(now).setTtlSec(1))
                .build();
        store.apply(List.of(
                new StoreChange.Put(path("/t/second"), second),
                new StoreChange.Put(path("/t/stays"), entry("stays", 1))));
        if (!removesExpiredEntries()) {
            assertThat(names("/t", NameRange.ALL)).containsExactly("second", "stays");
            return;
        }
        Await.until(
                "the database removes the expired entry",
                Duration.ofSeconds(60),
                () -> store.find(path("/t/second")).isEmpty());
        assertThat(names("/t", NameRange.ALL)).containsExactly("stays");
    }
}
