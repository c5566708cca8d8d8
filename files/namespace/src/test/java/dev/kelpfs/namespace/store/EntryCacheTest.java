package dev.kelpfs.namespace.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.namespace.store.DirectoryIds.Row;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that the cache is never staler than the store, whose only row is {@link #stored}. */
class EntryCacheTest {
    private static final Row ROW = new Row(7, "name");

    private final EntryCache cache = new EntryCache();
    private Entry stored;
    private int reads;

    private Entry find() throws IOException {
        return cache.find(ROW, row -> {
            reads++;
            return stored;
        });
    }

    private static Entry entry(int size) {
        return Entry.newBuilder()
                .setName("name")
                .setContent(ByteString.copyFrom(new byte[size]))
                .build();
    }

    @Test
    void readsOnceUntilTheRowIsWritten() throws IOException {
        assertThat(find()).isNull();
        assertThat(find()).isNull();
        assertThat(reads).isOne();

        cache.beginWrite(List.of(ROW));
        stored = entry(1);
        assertThat(find()).as("reads go to the store during a write").isEqualTo(entry(1));
        assertThat(cache.findNow(ROW)).isNull();
        cache.endWrite(Map.of(ROW, entry(1)));
        assertThat(find()).isEqualTo(entry(1));
        assertThat(cache.findNow(ROW)).isEqualTo(entry(1));
        assertThat(reads).as("the written entry is cached").isEqualTo(2);

        cache.beginWrite(List.of(ROW));
        stored = null;
        cache.endWrite(Map.of(ROW, EntryCache.UNKNOWN));
        assertThat(cache.findNow(ROW)).isNull();
        assertThat(find()).isNull();
        assertThat(reads).isEqualTo(3);
    }

    @Test
    void doesNotCacheLargeEntries() throws IOException {
        stored = entry(100_000);
        assertThat(find()).isEqualTo(stored);
        assertThat(find()).isEqualTo(stored);
        assertThat(reads).isEqualTo(2);
    }

    @Test
    void doesNotCacheFailures() throws IOException {
        assertThatThrownBy(() -> cache.find(ROW, row -> {
                    throw new IOException("disk unavailable");
                }))
                .hasMessage("disk unavailable");
        stored = entry(1);
        assertThat(find()).isEqualTo(stored);
    }
}
