package dev.kelpfs.namespace.store.external;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.BucketPaths;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.wire.filer.Entry;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that a listing requests only as many names from the database as it returns, because every extra row adds cost.
 */
class DatabaseListingTest {
    private static final EntryPath DIRECTORY = EntryPath.parse("/d");

    private final MemoryRows.Connection database = new MemoryRows(1000).connect(Long.MAX_VALUE);

    @Test
    void requestsOnlyExpectedRowCount() throws Exception {
        try (EntryStore store = MemoryRows.open(database)) {
            List<StoreChange> files = new ArrayList<>();
            for (int i = 0; i < 600; i++)
                files.add(new StoreChange.Put(DIRECTORY.child("%04d".formatted(i)), Entry.getDefaultInstance()));
            store.apply(files);
            InstantSource clock = InstantSource.system();
            try (Namespace namespace = Namespace.open(
                    store,
                    ChangeLog.open(store, clock, new Seed(1).random()),
                    clock,
                    new BucketPaths(EntryPath.parse("/buckets")),
                    () -> PathRules.NONE)) {
                assertThat(pages(namespace, 100)).containsExactly(100);
                assertThat(pages(namespace, 500))
                        .as("the first page is small because entries may be large")
                        .containsExactly(256, 244);
            }
        }
    }

    private List<Integer> pages(Namespace namespace, int shown) throws Exception {
        database.pages().clear();
        List<String> seen = new ArrayList<>();
        namespace.list(DIRECTORY, NameRange.after("0009").expecting(shown), entry -> {
            seen.add(entry.getName());
            return seen.size() < shown;
        });
        assertThat(seen).hasSize(shown).startsWith("0010").isSorted();
        return List.copyOf(database.pages());
    }
}
