package dev.kelpfs.namespace.store.external;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.StoreChange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.LongConsumer;

/** Read-only access to the metadata in a SeaweedFS filer's embedded store. Not thread-safe. */
public final class LevelDbMetadata implements AutoCloseable {
    private static final int BATCH_SIZE = 1000;
    private static final byte[] SIGNATURE = "filer.store.id".getBytes(US_ASCII);

    private final LevelDbRows rows;

    private LevelDbMetadata(LevelDbRows rows) {
        this.rows = rows;
    }

    /**
     * Opens the store directory of a stopped filer.
     *
     * @param work an empty directory for a temporary copy
     * @param progress called periodically
     * @throws IOException if the directory contains no such store or it cannot be read
     */
    public static LevelDbMetadata open(Path directory, Path work, Disk disk, Runnable progress) throws IOException {
        return new LevelDbMetadata(LevelDbRows.open(directory, work, disk, progress));
    }

    /**
     * Copies all entries, the shared state of hard links, and the store's signature.
     *
     * @param progress periodically receives the number of entries copied
     * @return the number of entries copied
     */
    public long copyTo(EntryStore store, LongConsumer progress) throws IOException {
        DatabaseEntries entries = new DatabaseEntries(rows);
        List<StoreChange> changes = new ArrayList<>();
        addValue(SIGNATURE, changes);
        Deque<EntryPath> directories = new ArrayDeque<>(List.of(EntryPath.ROOT));
        long[] copied = new long[1];
        while (!directories.isEmpty()) {
            EntryPath directory = directories.pop();
            IOException[] failure = new IOException[1];
            entries.list(directory, NameRange.ALL, entry -> {
                EntryPath path = directory.child(entry.getName());
                changes.add(new StoreChange.Put(path, entry));
                if (EntryMode.isDirectory(entry)) directories.push(path);
                copied[0]++;
                try {
                    if (!entry.getHardLinkId().isEmpty())
                        addValue(entry.getHardLinkId().toByteArray(), changes);
                    if (changes.size() >= BATCH_SIZE) write(changes, store);
                } catch (IOException e) {
                    failure[0] = e;
                }
                return failure[0] == null;
            });
            if (failure[0] != null) throw failure[0];
            rows.markRead(directory.toString());
            progress.accept(copied[0]);
        }
        write(changes, store);
        return copied[0];
    }

    /**
     * Returns the number of orphaned entries that {@link #copyTo} skipped. Their parent directory has no entry, so
     * their path cannot be determined.
     */
    public long countLost() throws IOException {
        return rows.countUnread();
    }

    private void addValue(byte[] key, List<StoreChange> changes) throws IOException {
        rows.value(key)
                .ifPresent(value ->
                        changes.add(new StoreChange.PutValue(ByteString.copyFrom(key), ByteString.copyFrom(value))));
    }

    private static void write(List<StoreChange> changes, EntryStore store) throws IOException {
        store.apply(List.copyOf(changes));
        changes.clear();
    }

    @Override
    public void close() {
        rows.close();
    }
}
