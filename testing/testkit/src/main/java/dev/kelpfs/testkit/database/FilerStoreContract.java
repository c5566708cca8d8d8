package dev.kelpfs.testkit.database;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.Row;
import dev.kelpfs.filerstore.RowChange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Contract tests for a {@link FilerStore}. To test a custom store, extend this class. A store that passes can hold a
 * filer's metadata; the tests do not cover its behavior while the database is down.
 */
@Timeout(300)
public abstract class FilerStoreContract {
    /** Edge-case names that databases tend to case-fold, trim, escape or collate differently. */
    public static final List<String> DIFFICULT_NAMES = List.of(
            "a",
            "A",
            "a ",
            " a",
            "a\t",
            "a\n",
            "a.",
            "\u00e1",
            "a\u0301",
            "\u00df",
            "ss",
            "SS",
            "%",
            "_",
            "a%",
            "a_b",
            "a*b",
            "[a]",
            "'",
            "\"",
            "\\",
            "\\0",
            "-",
            "+",
            "(a",
            "null",
            "NULL",
            "0",
            "00",
            "1e3",
            "\u0001",
            "\u007f",
            "\u0130",
            "i",
            "I",
            "\uFF5E",
            "\uD83D\uDE00",
            "\uD83D\uDE01",
            "\u4e2d\u6587",
            "x".repeat(255),
            "\u4e2d".repeat(85));

    private static final int LARGE_BYTES = 2 << 20;
    private static final int READERS = 4;

    private FilerStore store;

    /**
     * Opens the database under test. Called once before each test, on an empty database. Some tests close the store and
     * call this again, after which all written data must still be present.
     */
    protected abstract FilerStore open() throws Exception;

    @BeforeEach
    final void openStore() throws Exception {
        store = open();
    }

    @AfterEach
    final void closeStore() throws IOException {
        if (store != null) store.close();
    }

    @Test
    void distinguishesDifficultNames() throws IOException {
        List<RowChange> puts = new ArrayList<>();
        for (String name : DIFFICULT_NAMES) {
            puts.add(put("/n", name, name));
            puts.add(put("/" + name, "in", name));
        }
        store.write(puts);
        List<String> ordered = new ArrayList<>(DIFFICULT_NAMES);
        ordered.sort((one, other) -> Arrays.compareUnsigned(one.getBytes(UTF_8), other.getBytes(UTF_8)));
        assertEquals(ordered, names("/n", "", false, 1000));
        for (String name : DIFFICULT_NAMES) {
            assertEquals(Optional.of(name), text("/n", name));
            assertEquals(Optional.of(name), text("/" + name, "in"));
            assertEquals(List.of("in"), names("/" + name, "", false, 10));
            int at = ordered.indexOf(name);
            assertEquals(ordered.subList(at, ordered.size()), names("/n", name, true, 1000), "from " + name);
            assertEquals(ordered.subList(at + 1, ordered.size()), names("/n", name, false, 1000), "after " + name);
        }
        store.write(List.of(new RowChange.Delete("/n", "a ")));
        ordered.remove("a ");
        assertEquals(ordered, names("/n", "", false, 1000));
    }

    @Test
    void listsPages() throws IOException {
        List<RowChange> puts = new ArrayList<>();
        List<String> all = new ArrayList<>();
        for (int i = 0; i < 3000; i++) {
            all.add("f%04d".formatted(i));
            puts.add(put("/big", all.getLast(), "v" + i));
        }
        puts.add(put("/big/f0001", "below", ""));
        puts.add(put("/bigger", "beside", ""));
        store.write(puts);
        assertEquals(all, names("/big", "", false, 5000));
        assertEquals(all.subList(0, 1), names("/big", "", true, 1));
        assertEquals(all.subList(100, 300), names("/big", "f0099", false, 200));
        assertEquals(all.subList(100, 300), names("/big", "f0099x", true, 200), "from a name that does not exist");
        assertEquals(all.subList(2999, 3000), names("/big", "f2999", true, 200));
        assertEquals(List.of(), names("/big", "f2999", false, 200));
        assertEquals(List.of(), names("/none", "", false, 200));
        assertEquals(
                "v7", new String(store.list("/big", "f0007", true, 1).getFirst().value(), UTF_8));
    }

    @Test
    void lastWriteWins() throws IOException {
        store.write(List.of(put("/", "a", "1"), put("/a", "b", "1"), put("kelp.events", "1", "1")));
        store.write(List.of(put("/", "a", "2"), new RowChange.Delete("/a", "b"), new RowChange.Delete("/a", "none")));
        store.write(List.of());
        assertEquals(Optional.of("2"), text("/", "a"));
        assertEquals(Optional.empty(), text("/a", "b"));
        assertEquals(Optional.of("1"), text("kelp.events", "1"));
        assertEquals(List.of("a"), names("/", "", false, 10));
        assertEquals(List.of(), names("/a", "", false, 10));
    }

    @Test
    void clearsOneDirectory() throws IOException {
        store.write(List.of(
                put("/d", "a", ""), put("/d", "b", ""), put("/d/a", "c", ""), put("/dd", "a", ""), put("/", "d", "")));
        store.write(List.of(new RowChange.Clear("/d"), put("/e", "a", ""), new RowChange.Clear("/none")));
        assertEquals(List.of(), names("/d", "", false, 10));
        assertEquals(Optional.empty(), text("/d", "a"));
        assertEquals(List.of("c"), names("/d/a", "", false, 10));
        assertEquals(List.of("a"), names("/dd", "", false, 10));
        assertEquals(List.of("a"), names("/e", "", false, 10));
        assertEquals(Optional.of(""), text("/", "d"));
    }

    @Test
    void storesValuesByKey() throws IOException {
        List<byte[]> keys =
                List.of("filer.store.id".getBytes(UTF_8), "filer.store.ie".getBytes(UTF_8), new byte[] {1}, new byte[] {
                    0, (byte) 0xff, 1, 2, 3, 4, 5, 6, 7, (byte) 0x80, 0
                });
        List<RowChange> puts = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            assertTrue(store.value(keys.get(i)).isEmpty());
            puts.add(new RowChange.PutValue(keys.get(i), new byte[] {(byte) i, -1}));
        }
        store.write(puts);
        for (int i = 0; i < keys.size(); i++) {
            assertArrayEquals(
                    new byte[] {(byte) i, -1}, store.value(keys.get(i)).orElseThrow());
        }
        store.write(List.of(new RowChange.PutValue(keys.get(0), new byte[0])));
        assertTrue(store.value(keys.get(0)).isEmpty());
        assertTrue(store.value(keys.get(1)).isPresent());
    }

    @Test
    void storesLargeValuesAndLongTtls() throws IOException {
        byte[] large = new byte[LARGE_BYTES];
        new Random(1).nextBytes(large);
        store.write(List.of(
                new RowChange.Put("/l", "large", large, 0),
                new RowChange.Put("/l", "hour", new byte[] {1}, 3600),
                new RowChange.Put("/l", "longest", new byte[0], Integer.MAX_VALUE)));
        assertArrayEquals(large, store.find("/l", "large").orElseThrow());
        assertEquals(List.of("hour", "large", "longest"), names("/l", "", false, 10));
        assertArrayEquals(large, store.list("/l", "large", true, 1).getFirst().value());
    }

    @Test
    void persistsAcrossReopen() throws Exception {
        store.write(List.of(put("/a", "f", "1"), new RowChange.PutValue(new byte[] {7, 7}, new byte[] {1})));
        store.sync();
        store.close();
        store = open();
        assertEquals(Optional.of("1"), text("/a", "f"));
        assertEquals(List.of("f"), names("/a", "", false, 10));
        assertArrayEquals(new byte[] {1}, store.value(new byte[] {7, 7}).orElseThrow());
    }

    /**
     * Writes two rows in one batch while readers read them one after the other. The second read must never return an
     * older value than the first.
     */
    @Test
    void writesAreAtomicUnderConcurrentReads() throws Exception {
        assertTrue(store.maxAtomicChanges() >= 1);
        boolean isAtomic = store.maxAtomicChanges() >= 2;
        store.write(List.of(put("/c", "z", "0"), put("/c", "a", "0")));
        AtomicBoolean done = new AtomicBoolean();
        try (ExecutorService threads = Executors.newFixedThreadPool(READERS)) {
            List<Future<?>> readers = new ArrayList<>();
            for (int i = 0; i < READERS; i++) {
                readers.add(threads.submit(() -> {
                    while (!done.get()) {
                        int first = Integer.parseInt(text("/c", "z").orElseThrow());
                        int second = Integer.parseInt(text("/c", "a").orElseThrow());
                        assertTrue(!isAtomic || second >= first, "row a was " + second + " after row z was " + first);
                        assertEquals(2, names("/c", "", false, 10).size());
                    }
                    return null;
                }));
            }
            try {
                for (int i = 1; i <= 200; i++) {
                    store.write(List.of(put("/c", "z", "" + i), put("/c", "a", "" + i)));
                    assertEquals(Optional.of("" + i), text("/c", "a"), "a read sees the preceding write");
                }
            } finally {
                done.set(true);
            }
            for (Future<?> reader : readers) reader.get();
        }
    }

    private static RowChange put(String directory, String name, String value) {
        return new RowChange.Put(directory, name, value.getBytes(UTF_8), 0);
    }

    private Optional<String> text(String directory, String name) throws IOException {
        return store.find(directory, name).map(value -> new String(value, UTF_8));
    }

    private List<String> names(String directory, String from, boolean inclusive, int limit) throws IOException {
        return store.list(directory, from, inclusive, limit).stream()
                .map(Row::name)
                .toList();
    }

    /** A store that claims to fence may reject or ignore the late writes. */
    @Test
    void delayedWritesOfADeposedFilerChangeNothing() throws Exception {
        long token = 1_800_000_000_000_000L;
        try (FilerStore old = open();
                FilerStore successor = open()) {
            if (!old.fencesDelayedWrites()) return;
            old.write(List.of(fencedRow("replaced", 1), fencedRow("deleted", 1)), token);
            successor.write(List.of(fencedRow("replaced", 2), new RowChange.Delete("/fenced", "deleted")), token + 100);

            for (RowChange late : List.of(
                    fencedRow("replaced", 3), fencedRow("deleted", 3), new RowChange.Delete("/fenced", "replaced"))) {
                try {
                    old.write(List.of(late), token + 10);
                } catch (IOException e) {
                    assertTrue(String.valueOf(e.getMessage()).contains("fenced"), e.getMessage());
                }
            }

            List<Row> rows = successor.list("/fenced", "", true, 10);
            assertEquals(List.of("replaced"), rows.stream().map(Row::name).toList());
            assertArrayEquals(new byte[] {2}, rows.get(0).value());
        }
    }

    private static RowChange fencedRow(String name, int value) {
        return new RowChange.Put("/fenced", name, new byte[] {(byte) value}, 0);
    }
}
