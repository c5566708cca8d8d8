package dev.kelpfs.filesystem.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Durability;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.namespace.store.RocksDbStore;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestDirectories.class)
class SyncingStoreTest {
    private static final EntryPath FILE = EntryPath.parse("/a/file");
    private static final EntryPath OTHER = EntryPath.parse("/b/other");
    private static final ByteString KEY = ByteString.copyFromUtf8("key");
    private static final FileId FIRST = FileId.parse("1,01637037d6");
    private static final FileId SECOND = FileId.parse("2,02637037d6");

    private final Set<FileId> lost = new HashSet<>();
    private final Set<VolumeId> failing = new HashSet<>();
    private final List<VolumeId> synced = new ArrayList<>();

    private UndoLog undoLog(EntryStore store) {
        return new UndoLog(store, Optional.of(new UndoLog.Volumes() {
            @Override
            public void sync(VolumeId volume) throws IOException {
                if (failing.remove(volume)) throw new IOException("injected");
                synced.add(volume);
            }

            @Override
            public boolean hasLost(FileId chunk) {
                return lost.contains(chunk);
            }
        }));
    }

    private static StoreChange put(EntryPath path, String content) {
        return new StoreChange.Put(
                path,
                Entry.newBuilder().setContent(ByteString.copyFromUtf8(content)).build());
    }

    private static Optional<String> content(EntryStore store, EntryPath path) throws IOException {
        return store.find(path).map(entry -> entry.getContent().toStringUtf8());
    }

    @Test
    void recoveryRevertsFromTheFirstWriteWithLostData(TestDirectory directory) throws IOException {
        try (EntryStore store = RocksDbStore.open(directory.resolve("store"))) {
            UndoLog undo = undoLog(store);
            undo.add(FIRST);
            undo.apply(List.of(put(FILE, "kept"), new StoreChange.Append(Journal.EVENTS, 1, KEY)));
            undo.add(SECOND);
            undo.apply(List.of(put(FILE, "lost"), new StoreChange.Append(Journal.DELETIONS, 2, KEY)));
            undo.apply(List.of(
                    new StoreChange.Delete(FILE),
                    put(OTHER, "later"),
                    new StoreChange.PutValue(KEY, KEY),
                    new StoreChange.Append(Journal.EVENTS, 3, KEY)));
            assertThat(synced).isEmpty();
        }
        lost.add(SECOND);
        try (EntryStore store = RocksDbStore.open(directory.resolve("store"))) {
            undoLog(store).recover();
            assertThat(content(store, FILE)).hasValue("kept");
            assertThat(store.find(OTHER)).isEmpty();
            assertThat(store.value(KEY)).isEmpty();
            assertThat(store.lastNumber(Journal.EVENTS)).isOne();
            assertThat(store.lastNumber(Journal.DELETIONS)).isZero();
            assertThat(store.lastNumber(Journal.UNDO)).isZero();
            assertThat(synced).containsExactly(FIRST.volume());
        }
    }

    @Test
    void checkpointKeepsTheRecordsOfLaterWrites() throws IOException {
        MemoryStore store = new MemoryStore();
        UndoLog undo = undoLog(store);
        undo.add(FIRST);
        undo.apply(List.of(put(FILE, "synced")));
        UndoLog.Checkpoint checkpoint = undo.checkpoint();
        undo.add(SECOND);
        undo.apply(List.of(put(FILE, "lost")));
        undo.syncData(checkpoint);
        undo.drop(checkpoint);
        undo.apply(List.of(put(FILE, "later")));

        lost.addAll(List.of(FIRST, SECOND));
        undoLog(store).recover();
        assertThat(content(store, FILE)).hasValue("synced");
    }

    @Test
    void failedDataSyncRevertsItsWritesAndRejectsLaterOnes() throws IOException {
        MemoryStore store = new MemoryStore();
        UndoLog undo = undoLog(store);
        undo.add(FIRST);
        undo.apply(List.of(put(FILE, "kept")));
        undo.add(SECOND);
        undo.apply(List.of(put(FILE, "in doubt"), new StoreChange.Append(Journal.DELETIONS, 1, KEY)));
        failing.add(SECOND.volume());

        // The second sync succeeds, as it does in Linux.
        for (int attempt = 0; attempt < 2; attempt++)
            assertThatIOException().isThrownBy(undo::flush).withMessageContaining("volume 2: injected");
        assertThatIOException().isThrownBy(() -> undo.apply(List.of(put(OTHER, "rejected"))));
        assertThat(content(store, FILE)).hasValue("kept");
        assertThat(store.find(OTHER)).isEmpty();
        assertThat(store.lastNumber(Journal.DELETIONS)).isZero();
    }

    @Test
    void recoveryRevertsWritesWhoseDataItCannotSync() throws IOException {
        MemoryStore store = new MemoryStore();
        UndoLog before = undoLog(store);
        before.add(FIRST);
        before.apply(List.of(put(FILE, "in doubt")));
        failing.add(FIRST.volume());

        UndoLog undo = undoLog(store);
        undo.recover();
        undo.apply(List.of(put(OTHER, "accepted")));
        assertThat(store.find(FILE)).isEmpty();
    }

    @Test
    void renameSyncsTheDataFirst() throws IOException {
        MemoryStore store = new MemoryStore();
        UndoLog undo = undoLog(store);
        undo.add(FIRST);
        undo.apply(List.of(put(FILE, "moved")));
        undo.apply(List.of(new StoreChange.Move(FILE, OTHER)));
        assertThat(synced).containsExactly(FIRST.volume());
        assertThat(store.lastNumber(Journal.UNDO)).isZero();
    }

    @Test
    void dataIsSyncedFirstOnceTheStoreIsDurableOnApply() throws IOException {
        AtomicBoolean isDurable = new AtomicBoolean();
        MemoryStore store = new MemoryStore() {
            @Override
            public boolean isDurableOnApply() {
                return isDurable.get();
            }
        };
        UndoLog undo = undoLog(store);
        undo.add(FIRST);
        undo.apply(List.of(put(FILE, "one")));
        undo.add(SECOND);
        isDurable.set(true);
        undo.apply(List.of(put(FILE, "two")));
        assertThat(synced).containsExactlyInAnyOrder(FIRST.volume(), SECOND.volume());
        assertThat(store.lastNumber(Journal.UNDO)).isZero();
    }

    @Test
    void failedSyncIsNotRetried() throws IOException {
        AtomicBoolean fails = new AtomicBoolean(true);
        MemoryStore disk = new MemoryStore() {
            @Override
            public void sync() {
                if (fails.getAndSet(false)) throw new IllegalStateException("injected");
            }
        };
        SyncingStore store = SyncingStore.open(disk, Durability.DURABLE, Optional.empty(), Ticker.system());
        assertThatIOException().isThrownBy(() -> store.apply(List.of(put(FILE, "unknown"))));
        assertThatIOException().isThrownBy(() -> store.apply(List.of(put(OTHER, "rejected"))));
        assertThat(store.find(OTHER)).isEmpty();
        assertThatIOException().isThrownBy(store::close);
    }

    @Test
    void forwardsEveryMethodOfTheStore() throws NoSuchMethodException {
        for (Method method : EntryStore.class.getMethods()) {
            assertThat(SyncingStore.class
                            .getMethod(method.getName(), method.getParameterTypes())
                            .getDeclaringClass())
                    .as(method.getName())
                    .isEqualTo(SyncingStore.class);
        }
    }
}
