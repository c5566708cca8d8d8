package dev.kelpfs.namespace.store.external;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filerstore.Row;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.EntryStoreContract;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the contract against two databases, where the second holds everything under {@code /a}. */
class PathDatabasesTest extends EntryStoreContract {
    private static final int MAX_ATOMIC_CHANGES = 1000;

    private final MemoryRows main = new MemoryRows(MAX_ATOMIC_CHANGES);
    private final MemoryRows other = new MemoryRows(1);
    private final MemoryRows.Connection connection = other.connect(Long.MAX_VALUE);
    private EntryStore store;

    @BeforeEach
    void open() throws IOException {
        store = open(connection);
    }

    private EntryStore open(MemoryRows.Connection below) throws IOException {
        // Freeze time, because a database that is slow to fail is skipped for a few seconds.
        Ticker frozen = () -> 0;
        return new ExternalStore(
                new PathDatabases(main.connect(Long.MAX_VALUE), Map.of("/a", below)), InstantSource.system(), frozen);
    }

    @Override
    protected EntryStore store() {
        return store;
    }

    @Test
    void cachedEntriesNeedNoDatabaseAndFollowEveryChange() throws IOException {
        assertThat(store.findCached(path("/bucket"))).isEmpty();
        put("/bucket", 1);
        put("/bucket", 2);
        Optional<Entry> current = store.find(path("/bucket"));
        assertThat(store.findCached(path("/bucket"))).isPresent().isEqualTo(current);

        main.connect(Long.MAX_VALUE).write(List.of(new RowChange.Delete("/", "bucket")));
        assertThat(store.find(path("/bucket"))).isEmpty();
        assertThat(store.findCached(path("/bucket"))).isEqualTo(current);

        store.apply(List.of(new StoreChange.Delete(path("/bucket"))));
        assertThat(store.findCached(path("/bucket"))).isEmpty();
    }

    @Test
    void outageFailsOnlyChangesUnderItsPath() throws IOException {
        connection.breakAfter(0);
        assertThatThrownBy(() -> put("/a/f", 1)).isInstanceOf(IOException.class).hasMessageContaining("unavailable");
        put("/b", 7);
        assertThat(store.find(path("/b"))).isPresent();
    }

    /** Whichever row the database fails at, other changes proceed, and this one is applied completely or not at all. */
    @Test
    void outageMidChangeDoesNotBlockOthers() throws IOException {
        for (String directory : List.of("/a", "/d", "/a/d")) put(directory, 7);
        for (String file : List.of("/a/d/f", "/a/d/g")) put(file, 1);
        assertThat(connection.list("/", "", false, 10))
                .extracting(Row::name)
                .as("paths are relative to the directory")
                .containsExactly("d");
        int rows = 0;
        for (; !tryMove(rows); rows++) {
            put("/b" + rows, 7);
            assertContents(List.of("f", "g"), List.of());
            connection.repair();
            // Alternate between continuing with this filer and with a restarted one.
            if (rows % 2 == 0) store = open(connection);
            put("/a/c", rows + 1);
            assertThat(connection.list("/d", "", false, 10))
                    .extracting(Row::name)
                    .containsExactly("f", "g");
            assertContents(List.of("f", "g"), List.of());
        }
        assertThat(rows).isGreaterThanOrEqualTo(3);
        assertContents(List.of(), List.of("f", "g"));
        assertThat(connection.list("/d", "", false, 10)).isEmpty();
    }

    /**
     * Attempts the move and returns whether it completed.
     *
     * @param rows the number of rows after which the second database becomes unavailable
     */
    private boolean tryMove(int rows) {
        connection.breakAfter(rows);
        try {
            store.apply(List.of(new StoreChange.Move(path("/a/d"), path("/d/e"))));
            return true;
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("unavailable");
            return false;
        }
    }

    private void assertContents(List<String> old, List<String> moved) throws IOException {
        assertThat(names("/a/d", NameRange.ALL)).isEqualTo(old);
        assertThat(names("/d/e", NameRange.ALL)).isEqualTo(moved);
    }

    @Test
    void rejectedChangeDoesNotAffectOthers() throws IOException {
        put("/a/f", 1);
        other.limitValues(2);
        assertThatThrownBy(() -> put("/a/f", 2)).isInstanceOf(IOException.class).hasMessageContaining("row too large");
        assertThat(store.find(path("/a/f"))).contains(entry("f", 1));
        put("/b", 7);
        store.apply(List.of(new StoreChange.Delete(path("/a/f"))));
        assertThat(store.find(path("/a/f")))
                .as("deletes succeed on a full database")
                .isEmpty();
    }
}
