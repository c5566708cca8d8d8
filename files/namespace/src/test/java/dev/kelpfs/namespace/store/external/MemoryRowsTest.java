package dev.kelpfs.namespace.store.external;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.EntryStoreContract;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the contract against a minimal database that writes only one row at a time. */
class MemoryRowsTest extends EntryStoreContract {
    private final MemoryRows rows = new MemoryRows(1);
    private final MemoryRows.Connection connection = rows.connect(Long.MAX_VALUE);
    private EntryStore store;

    @BeforeEach
    void open() throws IOException {
        store = MemoryRows.open(connection);
    }

    @Override
    protected EntryStore store() {
        return store;
    }

    /** The database is temporarily unavailable in the middle of a change. */
    @Test
    void completesChangeAfterOutage() throws IOException {
        put("/a/f", 1);
        connection.breakAfter(2);
        List<StoreChange> changes = List.of(
                new StoreChange.Put(path("/a/g"), entry("g", 1)), new StoreChange.Put(path("/a/h"), entry("h", 1)),
                new StoreChange.Delete(path("/a/f")),
                        new StoreChange.Append(Journal.EVENTS, 5, ByteString.copyFromUtf8("e")));
        assertThatThrownBy(() -> store.apply(changes))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("unavailable");
        assertThat(names("/a", NameRange.ALL)).as("the whole change is visible").containsExactly("g", "h");
        assertThat(events()).as("its events are not visible yet").isEmpty();

        connection.repair();
        put("/a/i", 1);
        assertThat(names("/a", NameRange.ALL)).containsExactly("g", "h", "i");
        assertThat(events()).containsExactly(5L);
        EntryStore another = rows.open();
        another.list(path("/a"), NameRange.ALL, entry -> {
            assertThat(entry.getName()).isNotEqualTo("f");
            return true;
        });
    }

    /**
     * A recorded change is replayed before anything else, so a change that the database rejects must never be recorded.
     */
    @Test
    void rejectsChangeWithOversizedRow() throws IOException {
        put("/a/f", 1);
        put("/a/g", 1);
        rows.limitValues(600_000);
        Entry large = entry("f", 2).toBuilder()
                .setContent(ByteString.copyFrom(new byte[700_000]))
                .build();
        Entry fitting = entry("g", 2).toBuilder()
                .setContent(ByteString.copyFrom(new byte[500_000]))
                .build();
        List<StoreChange> changes = List.of(
                new StoreChange.Put(path("/a/g"), fitting),
                new StoreChange.Put(path("/a/f"), large),
                new StoreChange.Delete(path("/a/h")),
                new StoreChange.Append(Journal.EVENTS, 5, ByteString.copyFromUtf8("e")));
        assertThatThrownBy(() -> store.apply(changes))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("row too large");
        assertThat(store.find(path("/a/f"))).contains(entry("f", 1));
        assertThat(store.find(path("/a/g")))
                .as("a row that the database accepted is rolled back")
                .contains(entry("g", 1));

        store.apply(List.of(
                new StoreChange.Put(path("/a/g"), fitting),
                new StoreChange.Append(Journal.EVENTS, 6, ByteString.copyFromUtf8("e"))));
        assertThat(store.find(path("/a/g"))).contains(fitting);
        assertThat(events()).containsExactly(6L);
        EntryStore another = rows.open();
        assertThat(another.find(path("/a/f"))).contains(entry("f", 1));
        assertThat(another.find(path("/a/g"))).contains(fitting);
    }

    /**
     * The changes of a rejected group are applied one by one. A reader that saw a later event first would never read
     * the earlier one.
     */
    @Test
    void hidesUncommittedEvents() throws IOException {
        rows.limitValues(600_000);
        Entry large = entry("f", 2).toBuilder()
                .setContent(ByteString.copyFrom(new byte[700_000]))
                .build();
        StoreChange first = new StoreChange.Append(Journal.EVENTS, 5, ByteString.copyFromUtf8("e"));
        StoreChange next = new StoreChange.Append(Journal.EVENTS, 6, ByteString.copyFromUtf8("e"));
        assertThatThrownBy(() -> store.apply(List.of(first, next, new StoreChange.Put(path("/a/f"), large))))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("row too large");
        store.apply(List.of(first));
        connection.write(List.of(row("kelp.events/0000000000000000", "0000000000000006")));
        assertThat(events()).containsExactly(5L);
    }

    /** Whichever write the process crashes at, a change with a large row is applied completely or not at all. */
    @Test
    void changeWithLargeRowIsAtomic() throws IOException {
        // Both are large enough that the change record spans several parts.
        Entry old = entry("f", 1).toBuilder()
                .setContent(ByteString.copyFrom(new byte[600_000]))
                .build();
        Entry large = entry("f", 2).toBuilder()
                .setContent(ByteString.copyFrom(new byte[700_000]))
                .build();
        boolean isApplied = false;
        for (int writes = 0; !isApplied; writes++) {
            MemoryRows database = new MemoryRows(1);
            MemoryRows.Connection dying = database.connect(Long.MAX_VALUE);
            EntryStore before = MemoryRows.open(dying);
            before.apply(
                    List.of(new StoreChange.Put(path("/a/f"), old), new StoreChange.Put(path("/a/g"), entry("g", 1))));
            dying.breakAfter(writes);
            try {
                before.apply(List.of(new StoreChange.Put(path("/a/f"), large), new StoreChange.Delete(path("/a/g"))));
                isApplied = true;
            } catch (IOException e) {
                assertThat(e).hasMessageContaining("unavailable");
            }
            EntryStore after = database.open();
            boolean isVisible = after.find(path("/a/f")).equals(Optional.of(large));
            assertThat(after.find(path("/a/f"))).contains(isVisible ? large : old);
            assertThat(after.find(path("/a/g")).isEmpty())
                    .as("the rest of the change, after %d writes", writes)
                    .isEqualTo(isVisible);
            assertThat(isVisible || !isApplied).isTrue();
        }
    }

    @Test
    void cleanShutdownLeavesNoChangeRecord() throws IOException {
        put("/a/f", 1);
        store.close();
        // Another process changes the same database in the meantime.
        EntryStore other = rows.open();
        other.apply(List.of(new StoreChange.Put(path("/a/f"), entry("f", 2))));
        other.close();
        assertThat(rows.open().find(path("/a/f"))).contains(entry("f", 2));
        assertThat(connection.find("kelp.change", "open")).isEmpty();
    }

    /** A SeaweedFS filer took over after a crash, so the record of the last change is stale. */
    @Test
    void doesNotReplayChangeAfterAnotherFilerWrote() throws IOException {
        put("/a/f", 1);
        connection.write(List.of(
                row("/topics/.system/log", "9999-12-31"),
                row("/topics/.system/log/9999-12-31", "23-59.0000abcd"),
                new RowChange.Delete("/a", "f")));
        assertThat(rows.open().find(path("/a/f"))).isEmpty();
    }

    private static RowChange row(String directory, String name) {
        return new RowChange.Put(directory, name, new byte[0], 0);
    }

    /** Readers see all contents at the new path at all times, even after a crash midway. */
    @Test
    void movesLargeDirectoryInBackground() throws Exception {
        List<StoreChange> puts = new ArrayList<>(List.of(new StoreChange.Put(path("/a"), entry("a", 7))));
        List<String> names = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            String name = "d%02d".formatted(i);
            names.add(name);
            puts.add(new StoreChange.Put(path("/a/" + name), entry(name, 7)));
            for (int j = 0; j < 100; j++)
                puts.add(new StoreChange.Put(path("/a/" + name + "/f" + j), entry("f" + j, j + 100)));
        }
        store.apply(puts);
        long before = connection.writes();
        connection.breakAfter(2000);
        store.apply(List.of(new StoreChange.Move(path("/a"), path("/b"))));
        Await.until("the connection breaks", Duration.ofSeconds(60), connection::isBroken);
        assertThat(connection.writes()).isGreaterThan(before);
        assertContents(names);

        // The next process resumes the move.
        store = rows.open();
        assertContents(names);
        store.settle(path("/b"));
        assertContents(names);
        FilerStore raw = rows.connect(Long.MAX_VALUE);
        assertThat(raw.list("/a", "", false, 10)).isEmpty();
        assertThat(raw.list("/b/d29", "", false, 1000)).hasSize(100);
        assertThat(raw.list("kelp.moving", "", false, 10)).isEmpty();
        put("/a", 7);
        assertThat(names("/a", NameRange.ALL)).isEmpty();
    }

    /**
     * A move record written after its move had finished would be replayed on the next start, against a new directory
     * with the old name.
     */
    @Test
    void writesMoveRecordBeforeMovingEntries() throws IOException {
        List<StoreChange> puts = new ArrayList<>(List.of(new StoreChange.Put(path("/a"), entry("a", 7))));
        for (int i = 0; i < 1100; i++) puts.add(new StoreChange.Put(path("/a/f" + i), entry("f" + i, i)));
        store.apply(puts);
        List<String> written = connection.recordDirectories("kelp.moving");
        store.apply(List.of(new StoreChange.Move(path("/a"), path("/b"))));
        store.settle(path("/b"));
        assertThat(written.indexOf("kelp.moving")).isBetween(0, written.indexOf("/b") - 1);
        put("/a", 7);
        put("/a/new", 1);
        store.close();
        store = rows.open();
        store.settle(path("/b"));
        assertThat(names("/a", NameRange.ALL)).containsExactly("new");
    }

    private void assertContents(List<String> directories) throws IOException {
        assertThat(names("/a", NameRange.ALL)).isEmpty();
        assertThat(store.find(path("/a/d05/f7"))).isEmpty();
        assertThat(names("/b", NameRange.ALL)).isEqualTo(directories);
        for (String directory : directories) {
            assertThat(names("/b/" + directory, NameRange.ALL)).hasSize(100).doesNotHaveDuplicates();
            assertThat(store.find(path("/b/" + directory + "/f7"))).contains(entry("f7", 107));
        }
    }

    @Test
    void removesOldRecordsByTheMinute() throws IOException {
        long minute = 60_000_000_000L;
        for (long number = minute - 1; number < 5 * minute; number += minute / 2) {
            store.apply(List.of(new StoreChange.Append(Journal.EVENTS, number, ByteString.copyFromUtf8("e"))));
        }
        store.apply(List.of(new StoreChange.Remove(Journal.EVENTS, 1, 3 * minute)));
        assertThat(events()).first().isEqualTo(3 * minute - 1 + minute / 2);
        assertThat(connection.list("kelp.events", "", false, 100))
                .as("remaining minutes")
                .hasSize(2);
        assertThat(store.lastNumber(Journal.EVENTS)).isEqualTo(5 * minute - 1);
    }

    private List<Long> events() throws IOException {
        List<Long> numbers = new ArrayList<>();
        store.read(Journal.EVENTS, 0, record -> numbers.add(record.number()));
        return numbers;
    }
}
