package dev.kelpfs.namespace.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.testkit.database.FilerStoreContract;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FileId;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/**
 * Contract tests for every entry store. To test a new store, extend this class and supply an empty instance for each
 * test.
 */
public abstract class EntryStoreContract {
    private static final List<String> NAMES = FilerStoreContract.DIFFICULT_NAMES;

    protected abstract EntryStore store();

    /** Returns the iteration count for operations that are slow in some stores. */
    protected int rounds() {
        return 500;
    }

    @Test
    void keepsUnusualNamesDistinct() throws IOException {
        List<StoreChange> puts = new ArrayList<>();
        for (int i = 0; i < NAMES.size(); i++)
            puts.add(new StoreChange.Put(path("/n").child(NAMES.get(i)), entry(NAMES.get(i), 100 + i)));
        store().apply(puts);
        List<String> ordered = new ArrayList<>(NAMES);
        ordered.sort((one, other) -> Arrays.compareUnsigned(one.getBytes(UTF_8), other.getBytes(UTF_8)));
        assertThat(names("/n", NameRange.ALL)).containsExactlyElementsOf(ordered);
        for (int i = 0; i < NAMES.size(); i++) {
            String name = NAMES.get(i);
            assertThat(store().find(path("/n").child(name))).as(name).contains(entry(name, 100 + i));
            assertThat(names("/n", new NameRange(name, true, name)).getFirst()).isEqualTo(name);
            assertThat(names("/n", NameRange.after(name)))
                    .as("after " + name)
                    .containsExactlyElementsOf(ordered.subList(ordered.indexOf(name) + 1, ordered.size()));
        }
        store().apply(List.of(new StoreChange.Delete(path("/n").child("a "))));
        ordered.remove("a ");
        assertThat(names("/n", NameRange.ALL)).containsExactlyElementsOf(ordered);
    }

    @Test
    void listsLargeDirectoriesInPages() throws IOException {
        List<StoreChange> puts = new ArrayList<>();
        List<String> all = new ArrayList<>();
        for (int i = 0; i < 5000; i++) {
            String name = "f%05d".formatted(i);
            all.add(name);
            puts.add(new StoreChange.Put(path("/big").child(name), entry(name, i + 100)));
        }
        store().apply(puts);
        assertThat(names("/big", NameRange.ALL)).isEqualTo(all);
        assertThat(names("/big", NameRange.startingWith("f012"))).isEqualTo(all.subList(1200, 1300));
        assertThat(names("/big", new NameRange("f01250", false, "f012"))).isEqualTo(all.subList(1251, 1300));
    }

    @Test
    void storesLargeEntries() throws IOException {
        Entry.Builder chunked = entry("chunked", 1).toBuilder();
        for (int i = 0; i < 10_000; i++) {
            chunked.addChunks(FileChunk.newBuilder()
                    .setFid(FileId.newBuilder()
                            .setVolumeId(i % 7)
                            .setFileKey(i * 7919L)
                            .setCookie(i * 31))
                    .setOffset(i * 4L << 20)
                    .setSize(4 << 20)
                    .setETag("1B2M2Y8AsgTpgAmY7PhCfg=="));
        }
        byte[] random = new byte[1 << 20];
        new Random(1).nextBytes(random);
        Entry content = entry("content", 1).toBuilder()
                .setContent(ByteString.copyFrom(random))
                .build();
        store().apply(List.of(
                new StoreChange.Put(path("/l/chunked"), chunked.build()),
                new StoreChange.Put(path("/l/content"), content)));
        assertThat(store().find(path("/l/chunked"))).contains(chunked.build());
        assertThat(store().find(path("/l/content"))).contains(content);
        assertThat(names("/l", NameRange.ALL)).containsExactly("chunked", "content");
    }

    /** A database may purge expired entries, but must not purge any early. */
    @Test
    void keepsUnexpiredEntries() throws IOException {
        long now = InstantSource.system().instant().getEpochSecond();
        Entry hour = entry("hour", 1).toBuilder()
                .setAttributes(FuseAttributes.newBuilder()
                        .setCrtime(now)
                        .setTtlSec(3600)
                        .setFileSize(1))
                .build();
        Entry longest = entry("longest", 1).toBuilder()
                .setAttributes(FuseAttributes.newBuilder()
                        .setCrtime(now)
                        .setTtlSec(Integer.MAX_VALUE)
                        .setFileSize(1))
                .build();
        store().apply(List.of(
                new StoreChange.Put(path("/t/hour"), hour), new StoreChange.Put(path("/t/longest"), longest)));
        assertThat(store().find(path("/t/hour"))).contains(hour);
        assertThat(store().find(path("/t/longest"))).contains(longest);
    }

    @Test
    void lastChangeInBatchWins() throws IOException {
        ByteString key = ByteString.copyFromUtf8("k");
        store().apply(List.of(
                new StoreChange.Put(path("/s/f"), entry("f", 1)), new StoreChange.Delete(path("/s/f")),
                new StoreChange.Delete(path("/s/g")), new StoreChange.Put(path("/s/g"), entry("g", 2)),
                new StoreChange.PutValue(key, ByteString.copyFromUtf8("1")),
                        new StoreChange.PutValue(key, ByteString.copyFromUtf8("2"))));
        assertThat(names("/s", NameRange.ALL)).containsExactly("g");
        assertThat(store().value(key)).contains(ByteString.copyFromUtf8("2"));
    }

    @Test
    void storesLatestEntryState() throws IOException {
        put("/a/f", 1);
        put("/a/f", 2);
        assertThat(store().find(path("/a/f"))).contains(entry("f", 2));

        store().apply(List.of(new StoreChange.Delete(path("/a/f")), new StoreChange.Delete(path("/none/f"))));
        assertThat(store().find(path("/a/f"))).isEmpty();
        assertThat(store().find(path("/a"))).as("a directory that has no entry").isEmpty();
    }

    @Test
    void listsNamesInByteOrder() throws IOException {
        for (String name : List.of("b", "ba", "bb", "a", "B", "c", "é", "\uD83D\uDE00", "\uFF5E")) put("/d/" + name, 1);
        put("/d/b/below", 1);
        put("/da", 1);
        assertThat(names("/d", NameRange.ALL))
                .containsExactly("B", "a", "b", "ba", "bb", "c", "é", "\uFF5E", "\uD83D\uDE00");
        assertThat(names("/d", NameRange.startingWith("b"))).containsExactly("b", "ba", "bb");
        assertThat(names("/d", NameRange.after("b"))).containsExactly("ba", "bb", "c", "é", "\uFF5E", "\uD83D\uDE00");
        assertThat(names("/d", new NameRange("b", true, "b"))).containsExactly("b", "ba", "bb");
        assertThat(names("/d", new NameRange("aa", true, "b")))
                .as("a start before the prefix")
                .containsExactly("b", "ba", "bb");
        assertThat(names("/d", new NameRange("c", false, "b")))
                .as("a start after the prefix")
                .isEmpty();
        assertThat(names("/none", NameRange.ALL)).isEmpty();
        assertThat(names("/", NameRange.ALL)).containsExactly("da");
    }

    @Test
    void stopsListingWhenVisitorReturnsFalse() throws IOException {
        for (int i = 0; i < 5; i++) put("/d/" + i, 1);
        List<String> seen = new ArrayList<>();
        store().list(path("/d"), NameRange.ALL, entry -> {
            seen.add(entry.getName());
            return seen.size() < 2;
        });
        assertThat(seen).containsExactly("0", "1");
    }

    @Test
    void movesDirectoryWithDescendants() throws IOException {
        put("/a/d", 7);
        put("/a/d/f", 1);
        put("/a/d/s", 7);
        put("/a/d/s/g", 2);
        put("/a/da/f", 3);
        store().apply(List.of(new StoreChange.Move(path("/a/d"), path("/x/y/e"))));

        assertThat(store().find(path("/a/d"))).isEmpty();
        assertThat(store().find(path("/a/d/f"))).isEmpty();
        assertThat(names("/a/d", NameRange.ALL)).isEmpty();
        assertThat(store().find(path("/a/da/f"))).contains(entry("f", 3));
        assertThat(store().find(path("/x/y/e"))).contains(entry("e", 7));
        assertThat(store().find(path("/x/y/e/f"))).contains(entry("f", 1));
        assertThat(store().find(path("/x/y/e/s/g"))).contains(entry("g", 2));

        put("/a/d/f", 4);
        assertThat(store().find(path("/x/y/e/f")))
                .as("a new directory at the old path is independent")
                .contains(entry("f", 1));
    }

    @Test
    void moveReplacesEmptyDirectory() throws IOException {
        put("/a", 7);
        put("/b", 7);
        put("/a/f", 1);
        put("/b/g", 2);
        store().apply(List.of(new StoreChange.Delete(path("/b/g"))));
        store().apply(List.of(new StoreChange.Delete(path("/b")), new StoreChange.Move(path("/a"), path("/b"))));
        assertThat(names("/b", NameRange.ALL)).containsExactly("f");
        assertThat(names("/a", NameRange.ALL)).isEmpty();
    }

    @Test
    void storesValues() throws IOException {
        ByteString key = ByteString.copyFrom(new byte[] {0, (byte) 0xff, 1});
        assertThat(store().value(key)).isEmpty();
        store().apply(List.of(new StoreChange.PutValue(key, ByteString.copyFromUtf8("v"))));
        assertThat(store().value(key)).contains(ByteString.copyFromUtf8("v"));
        store().apply(List.of(new StoreChange.PutValue(key, ByteString.EMPTY)));
        assertThat(store().value(key)).isEmpty();
    }

    @Test
    void ordersJournalsByRecordNumber() throws IOException {
        assertThat(store().lastNumber(Journal.EVENTS)).isZero();
        for (long number : new long[] {300, 5, 1L << 40, 6}) append(Journal.EVENTS, number);
        append(Journal.MOVES, 9);
        assertThat(numbers(Journal.EVENTS, 0)).containsExactly(5L, 6L, 300L, 1L << 40);
        assertThat(numbers(Journal.EVENTS, 6)).containsExactly(300L, 1L << 40);
        assertThat(store().lastNumber(Journal.EVENTS)).isEqualTo(1L << 40);

        store().apply(List.of(new StoreChange.Remove(Journal.EVENTS, 6, 300)));
        assertThat(numbers(Journal.EVENTS, 0)).containsExactly(5L, 1L << 40);
        assertThat(numbers(Journal.MOVES, 0)).containsExactly(9L);
    }

    /** A file that is moved back and forth is always at exactly one of the two paths. */
    @Test
    void moveIsAtomic() throws Exception {
        put("/a", 7);
        put("/a/d", 7);
        put("/a/d/f", 1);
        AtomicBoolean done = new AtomicBoolean();
        Callable<Integer> reader = () -> {
            int reads = 0;
            while (!done.get() || reads == 0) {
                // If it is found at neither path, it was moved back between the two lookups.
                boolean seen = false;
                for (int tries = 0; tries < 1000 && !seen; tries++) {
                    seen = store().find(path("/a/d/f")).isPresent()
                            || store().find(path("/b/d/f")).isPresent();
                }
                assertThat(seen).isTrue();
                reads++;
            }
            return reads;
        };
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            List<Future<Integer>> readers = List.of(threads.submit(reader), threads.submit(reader));
            try {
                for (int i = 0; i < rounds(); i++) {
                    store().apply(List.of(new StoreChange.Move(path("/a"), path("/b"))));
                    assertThat(store().find(path("/a/d/f"))).isEmpty();
                    store().apply(List.of(new StoreChange.Move(path("/b"), path("/a"))));
                    assertThat(store().find(path("/b/d/f"))).isEmpty();
                }
            } finally {
                done.set(true);
            }
            for (Future<Integer> each : readers) assertThat(each.get()).isPositive();
        }
    }

    protected final void put(String path, long size) throws IOException {
        store().apply(List.of(new StoreChange.Put(path(path), entry(path(path).name(), size))));
    }

    private void append(Journal journal, long number) throws IOException {
        store().apply(List.of(new StoreChange.Append(journal, number, ByteString.copyFromUtf8("r" + number))));
    }

    private List<Long> numbers(Journal journal, long after) throws IOException {
        List<Long> numbers = new ArrayList<>();
        store().read(journal, after, record -> {
            assertThat(record.bytes().toStringUtf8()).isEqualTo("r" + record.number());
            return numbers.add(record.number());
        });
        return numbers;
    }

    protected final List<String> names(String directory, NameRange range) throws IOException {
        List<String> names = new ArrayList<>();
        store().list(path(directory), range, entry -> names.add(entry.getName()));
        return names;
    }

    protected static EntryPath path(String text) {
        return EntryPath.parse(text);
    }

    protected static Entry entry(String name, long size) {
        boolean directory = size == 7;
        return Entry.newBuilder()
                .setName(name)
                .setIsDirectory(directory)
                .setAttributes(
                        FuseAttributes.newBuilder().setFileSize(size).setFileMode(directory ? EntryMode.DIRECTORY : 0))
                .build();
    }
}
