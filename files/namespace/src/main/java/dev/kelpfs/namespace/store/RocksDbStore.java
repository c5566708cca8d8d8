package dev.kelpfs.namespace.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.entry.EntryCodec;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.store.DirectoryIds.Row;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The filer's embedded store: a RocksDB database in one directory. Entries are keyed by their directory's id, so
 * renaming a directory moves only two rows regardless of how many files are below it.
 *
 * <pre>
 * column family   key                                    value
 * entries         directory id u64, name                 Entry without its name
 * directories     directory id u64, name                 id u64 of the directory of that name; written with its first child
 *                 0 u64                                  the next free id u64
 * default         key of the value                       the value
 * events …        number u64                             the record; one family for each journal
 * </pre>
 * Numbers are big-endian; the root has id 1.
 */
public final class RocksDbStore implements EntryStore {
    private static final long CLOSE_POLL_NANOS = 100_000;

    private static final int COPY_BUFFER_BYTES = 1 << 20;

    // Replaced by a restore, while the store is closed.
    private RocksDbFiles files;
    private DirectoryIds ids;
    private EntryCache cache = new EntryCache();

    private final WriteOptions buffered = new WriteOptions();
    /** Write-locked while a directory is moved, so that no reader sees it at both paths. */
    private final StampedLock moves = new StampedLock();
    /** Number of calls currently using native memory. {@link #close} waits for them. */
    private final LongAdder calls = new LongAdder();

    private volatile boolean closed;

    private RocksDbStore(RocksDbFiles files) throws RocksDBException {
        this.files = files;
        this.ids = new DirectoryIds(files.db, files.directories);
    }

    /**
     * Opens the store in a directory, creating the directory if necessary. Its parent must exist.
     *
     * @throws IOException if another process is using the store or its files cannot be read
     */
    public static RocksDbStore open(Path directory) throws IOException {
        try {
            return new RocksDbStore(RocksDbFiles.open(directory));
        } catch (RocksDBException e) {
            throw new IOException("cannot open the filer store in " + directory + ": " + e.getMessage(), e);
        }
    }

    @Override
    public Optional<Entry> find(EntryPath path) throws IOException {
        return whileOpen(() -> {
            long stamp = moves.tryOptimisticRead();
            if (stamp != 0) {
                Optional<Entry> found = get(path);
                if (moves.validate(stamp)) return found;
            }
            stamp = moves.readLock();
            try {
                return get(path);
            } finally {
                moves.unlockRead(stamp);
            }
        });
    }

    @Override
    public Optional<Entry> findNow(EntryPath path) throws IOException {
        return whileOpen(() -> {
            long stamp = moves.tryOptimisticRead();
            long parent = ids.findNow(path.parent());
            if (stamp == 0 || parent == DirectoryIds.NONE) return Optional.empty();
            @Nullable Entry known = cache.findNow(new Row(parent, path.name()));
            return known == null || !moves.validate(stamp) ? Optional.empty() : Optional.of(known);
        });
    }

    private Optional<Entry> get(EntryPath path) throws RocksDBException, IOException {
        long parent = ids.find(path.parent());
        if (parent == DirectoryIds.NONE) return Optional.empty();
        return Optional.ofNullable(cache.find(new Row(parent, path.name()), this::read));
    }

    private @Nullable Entry read(Row row) throws IOException {
        try {
            byte @Nullable [] stored = files.db.get(files.entries, row.key());
            return stored == null ? null : EntryCodec.decode(row.name(), stored);
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    @Override
    public void list(EntryPath directory, NameRange range, Predicate<Entry> visitor) throws IOException {
        whileOpen(() -> {
            try (Rows rows = open(directory, range)) {
                for (RocksIterator row = rows.iterator; row.isValid(); row.next()) {
                    byte[] key = row.key();
                    String name = new String(key, Long.BYTES, key.length - Long.BYTES, UTF_8);
                    if (!visitor.test(EntryCodec.decode(name, row.value()))) return true;
                }
                rows.iterator.status();
                return true;
            }
        });
    }

    @Override
    public Optional<ByteString> value(ByteString key) throws IOException {
        return whileOpen(() -> Optional.ofNullable(files.db.get(files.values, key.toByteArray()))
                .map(UnsafeByteOperations::unsafeWrap));
    }

    @Override
    public void read(Journal journal, long after, Predicate<JournalRecord> visitor) throws IOException {
        whileOpen(() -> {
            try (RocksIterator row = files.db.newIterator(files.journal(journal))) {
                for (row.seek(number(after + 1)); row.isValid(); row.next()) {
                    long number = ByteBuffer.wrap(row.key()).getLong();
                    if (!visitor.test(new JournalRecord(number, UnsafeByteOperations.unsafeWrap(row.value()))))
                        return true;
                }
                row.status();
                return true;
            }
        });
    }

    @Override
    public long lastNumber(Journal journal) throws IOException {
        return whileOpen(() -> {
            try (RocksIterator row = files.db.newIterator(files.journal(journal))) {
                row.seekToLast();
                row.status();
                return row.isValid() ? ByteBuffer.wrap(row.key()).getLong() : 0L;
            }
        });
    }

    @Override
    public void apply(List<StoreChange> changes) throws IOException {
        whileOpen(() -> {
            write(changes);
            return true;
        });
    }

    private void write(List<StoreChange> changes) throws RocksDBException {
        try (WriteBatch batch = new WriteBatch()) {
            DirectoryIds.Draft directories = ids.draft(batch);
            List<EntryPath> deleted = new ArrayList<>();
            Map<Row, Entry> rows = new HashMap<>();
            boolean moving = false;
            for (StoreChange change : changes) {
                moving |= change instanceof StoreChange.Move;
                if (change instanceof StoreChange.Delete(EntryPath path)) deleted.add(path);
                write(change, batch, directories, rows);
            }
            long stamp = moving ? moves.writeLock() : 0;
            cache.beginWrite(rows.keySet());
            boolean isWritten = false;
            try {
                files.db.write(buffered, batch);
                directories.written();
                isWritten = true;
            } finally {
                if (!isWritten) rows.replaceAll((row, unsure) -> EntryCache.UNKNOWN);
                cache.endWrite(rows);
                if (moving) moves.unlockWrite(stamp);
            }
            for (EntryPath path : deleted) removeIdIfEmpty(path);
        }
    }

    /**
     * Adds one change to the batch.
     *
     * @param rows receives the changed entry rows with their new state
     */
    private void write(StoreChange change, WriteBatch batch, DirectoryIds.Draft directories, Map<Row, Entry> rows)
            throws RocksDBException {
        switch (change) {
            case StoreChange.Put(EntryPath path, Entry entry) -> {
                Row row = new Row(directories.findOrCreate(path.parent()), path.name());
                rows.put(row, EntryCodec.asRead(path.name(), entry));
                batch.put(files.entries, row.key(), EntryCodec.encode(entry));
            }
            case StoreChange.Delete(EntryPath path) -> {
                Row row = new Row(directories.find(path.parent()), path.name());
                if (row.parent() == DirectoryIds.NONE) return;
                rows.put(row, EntryCache.UNKNOWN);
                batch.delete(files.entries, row.key());
            }
            case StoreChange.Move(EntryPath from, EntryPath to) -> {
                Row old = new Row(directories.find(from.parent()), from.name());
                Row now = new Row(directories.findOrCreate(to.parent()), to.name());
                rows.put(old, EntryCache.UNKNOWN);
                rows.put(now, EntryCache.UNKNOWN);
                byte @Nullable [] stored = files.db.get(files.entries, old.key());
                if (stored != null) batch.put(files.entries, now.key(), stored);
                batch.delete(files.entries, old.key());
                directories.move(from, to);
            }
            case StoreChange.PutValue(ByteString key, ByteString value) -> {
                if (value.isEmpty()) batch.delete(files.values, key.toByteArray());
                else batch.put(files.values, key.toByteArray(), value.toByteArray());
            }
            case StoreChange.Append(Journal journal, long number, ByteString bytes) ->
                batch.put(files.journal(journal), number(number), bytes.toByteArray());
            case StoreChange.Remove(Journal journal, long first, long last) -> {
                if (first == last) batch.delete(files.journal(journal), number(first));
                else batch.deleteRange(files.journal(journal), number(first), number(last + 1));
            }
        }
    }

    /**
     * Removes the id of a deleted directory once it is empty. This is a separate write, since an unused id left by a
     * crash is harmless.
     */
    private void removeIdIfEmpty(EntryPath path) throws RocksDBException {
        long id = ids.find(path);
        if (id != DirectoryIds.NONE && isEmpty(files.entries, id) && isEmpty(files.directories, id)) ids.remove(path);
    }

    private boolean isEmpty(ColumnFamilyHandle family, long directory) throws RocksDBException {
        try (Rows rows = new Rows(family, DirectoryIds.key(directory, ""), end(directory, ""))) {
            rows.iterator.status();
            return !rows.iterator.isValid();
        }
    }

    @Override
    public void sync() throws IOException {
        whileOpen(() -> {
            files.db.flushWal(true);
            return true;
        });
    }

    @Override
    public boolean supportsConcurrentSync() {
        return true;
    }

    @Override
    public void close() throws IOException {
        if (closed) return;
        closeFiles();
        buffered.close();
    }

    private void closeFiles() {
        closed = true;
        while (calls.sum() != 0) LockSupport.parkNanos(CLOSE_POLL_NANOS);
        files.close();
    }

    /** Writes a durable, consistent copy of the store into a new directory, sharing its immutable files by hard links. */
    public void checkpoint(Path directory) throws IOException {
        whileOpen(() -> {
            files.db.flushWal(true);
            try (Checkpoint checkpoint = Checkpoint.create(files.db)) {
                checkpoint.createCheckpoint(directory.toString());
            }
            return true;
        });
    }

    /**
     * Replaces the store's content with a copy of a checkpoint. Calls fail while the directories are swapped. A crash
     * leaves the old content, the new content or an empty store. Must not run concurrently with a write or a close.
     */
    public void restore(Path checkpoint, Disk disk) throws IOException {
        Path directory = files.directory;
        Path incoming = directory.resolveSibling(directory.getFileName() + ".incoming");
        Path outgoing = directory.resolveSibling(directory.getFileName() + ".outgoing");
        disk.deleteTree(incoming);
        disk.deleteTree(outgoing);
        disk.createPrivateDirectory(incoming);
        ByteBuffer buffer = ByteBuffer.allocateDirect(COPY_BUFFER_BYTES);
        for (String name : disk.list(checkpoint)) disk.copy(checkpoint.resolve(name), incoming.resolve(name), buffer);
        disk.syncDirectory(incoming);
        closeFiles();
        disk.rename(directory, outgoing);
        disk.rename(incoming, directory);
        disk.syncDirectory(Objects.requireNonNull(directory.toAbsolutePath().getParent()));
        try {
            files = RocksDbFiles.open(directory);
            ids = new DirectoryIds(files.db, files.directories);
        } catch (RocksDBException e) {
            throw failure(e);
        }
        cache = new EntryCache();
        closed = false;
        disk.deleteTree(outgoing);
    }

    private Rows open(EntryPath directory, NameRange range) throws RocksDBException {
        long stamp = moves.readLock();
        try {
            // A directory without an id has no entries.
            long id = ids.find(directory);
            return new Rows(files.entries, first(id, range), end(id, range.prefix()));
        } finally {
            moves.unlockRead(stamp);
        }
    }

    private static byte[] first(long directory, NameRange range) {
        byte[] first = DirectoryIds.key(directory, range.prefix());
        if (range.from().isEmpty()) return first;
        // No name contains NUL, so this is the first key after the name.
        byte[] start = DirectoryIds.key(directory, range.inclusive() ? range.from() : range.from() + '\0');
        return Arrays.compareUnsigned(start, first) > 0 ? start : first;
    }

    /** Returns a key that sorts after all names with the prefix, by appending a byte that never occurs in UTF-8. */
    private static byte[] end(long directory, String prefix) {
        byte[] key = DirectoryIds.key(directory, prefix);
        byte[] end = Arrays.copyOf(key, key.length + 1);
        end[key.length] = (byte) 0xff;
        return end;
    }

    /** Iterates over a snapshot of a row range. Must be closed. */
    private final class Rows implements AutoCloseable {
        private final Slice end;
        private final ReadOptions options;
        private final RocksIterator iterator;

        Rows(ColumnFamilyHandle family, byte[] first, byte[] end) {
            this.end = new Slice(end);
            this.options = new ReadOptions().setIterateUpperBound(this.end);
            this.iterator = files.db.newIterator(family, options);
            iterator.seek(first);
        }

        @Override
        public void close() {
            iterator.close();
            options.close();
            end.close();
        }
    }

    @FunctionalInterface
    private interface Call<T> {
        T run() throws RocksDBException, IOException;
    }

    /** Runs a call while preventing the store from being closed. */
    private <T> T whileOpen(Call<T> call) throws IOException {
        calls.increment();
        try {
            if (closed) throw new IOException("filer store in " + files.directory + " is closed");
            return call.run();
        } catch (RocksDBException e) {
            throw failure(e);
        } finally {
            calls.decrement();
        }
    }

    private IOException failure(RocksDBException cause) {
        return new IOException("filer store in " + files.directory + " failed: " + cause.getMessage(), cause);
    }

    private static byte[] number(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }
}
