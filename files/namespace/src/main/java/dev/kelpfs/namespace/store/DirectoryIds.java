package dev.kelpfs.namespace.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.benmanes.caffeine.cache.Cache;
import dev.kelpfs.core.Caches;
import dev.kelpfs.entry.EntryPath;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Resolves a directory path to its id, one component at a time, with a cache. Any thread may read; changes
 * ({@link #draft}, {@link #remove}) must be serialized.
 */
final class DirectoryIds {
    static final long NONE = 0;
    private static final long ROOT = 1;
    private static final long FIRST_FREE = 2;
    /** Maximum number of cached directory ids, at about 150 bytes each. */
    private static final int MAX_CACHED = 100_000;

    private static final byte[] NEXT_ID = key(0, "");

    /** A row key: a parent directory id and a name. */
    record Row(long parent, String name) {
        byte[] key() {
            return DirectoryIds.key(parent, name);
        }
    }

    private final RocksDB db;
    private final ColumnFamilyHandle family;
    private final Cache<Row, Long> cache = Caches.bounded(MAX_CACHED);
    private long nextId;

    DirectoryIds(RocksDB db, ColumnFamilyHandle family) throws RocksDBException {
        this.db = db;
        this.family = family;
        byte @Nullable [] next = db.get(family, NEXT_ID);
        this.nextId = next == null ? FIRST_FREE : ByteBuffer.wrap(next).getLong();
    }

    /** Returns the key for a name in a directory: the 8-byte directory id followed by the name. */
    static byte[] key(long directory, String name) {
        byte[] bytes = name.getBytes(UTF_8);
        return ByteBuffer.allocate(Long.BYTES + bytes.length)
                .putLong(directory)
                .put(bytes)
                .array();
    }

    /** Returns a directory's id, or {@link #NONE} if it never had entries. */
    long find(EntryPath directory) throws RocksDBException {
        return walk(directory, this::find);
    }

    /** Returns a directory's id from the cache only, or {@link #NONE} if it is not cached. */
    long findNow(EntryPath directory) throws RocksDBException {
        return walk(directory, row -> {
            Long known = cache.getIfPresent(row);
            return known == null ? NONE : known;
        });
    }

    /** Removes the id of an empty directory. */
    void remove(EntryPath directory) throws RocksDBException {
        Row row = new Row(find(directory.parent()), directory.name());
        db.delete(family, row.key());
        cache.asMap().remove(row);
    }

    /** Starts collecting the changes for one batch. */
    Draft draft(WriteBatch batch) {
        return new Draft(batch);
    }

    private interface Step {
        long find(Row row) throws RocksDBException;
    }

    private static long walk(EntryPath directory, Step step) throws RocksDBException {
        long id = ROOT;
        String text = directory.toString();
        for (int from = 1; from < text.length() && id != NONE; ) {
            int slash = text.indexOf('/', from);
            int to = slash < 0 ? text.length() : slash;
            id = step.find(new Row(id, text.substring(from, to)));
            from = to + 1;
        }
        return id;
    }

    private long find(Row row) throws RocksDBException {
        Long known = cache.getIfPresent(row);
        if (known != null) return known;
        // Load under the cache key's lock, so that a concurrent change, which invalidates the key after its write,
        // cannot leave a stale id in the cache.
        RocksDBException[] failure = new RocksDBException[1];
        Long loaded = cache.asMap().computeIfAbsent(row, missing -> {
            try {
                byte @Nullable [] id = db.get(family, row.key());
                return id == null ? null : ByteBuffer.wrap(id).getLong();
            } catch (RocksDBException e) {
                failure[0] = e;
                return null;
            }
        });
        if (failure[0] != null) throw failure[0];
        return loaded == null ? NONE : loaded;
    }

    /** One batch's changes to directory ids. Visible to other threads after {@link #written}. */
    final class Draft {
        private final WriteBatch batch;
        private final Map<Row, Long> changed = new HashMap<>();

        private Draft(WriteBatch batch) {
            this.batch = batch;
        }

        long find(EntryPath directory) throws RocksDBException {
            return walk(directory, this::find);
        }

        /** Returns the directory's id, allocating one if necessary. */
        long findOrCreate(EntryPath directory) throws RocksDBException {
            return walk(directory, row -> {
                long id = find(row);
                return id == NONE ? put(row, allocateId()) : id;
            });
        }

        /** Moves a directory's id to its new name, which moves all its contents. */
        void move(EntryPath from, EntryPath to) throws RocksDBException {
            Row old = new Row(find(from.parent()), from.name());
            long id = find(old);
            if (id == NONE) return;
            batch.delete(family, key(old.parent, old.name));
            changed.put(old, NONE);
            put(new Row(findOrCreate(to.parent()), to.name()), id);
        }

        /** Publishes the changes to the id cache. Must be called after the batch is written. */
        void written() {
            changed.forEach((row, id) -> {
                if (id == NONE) cache.asMap().remove(row);
                else cache.asMap().put(row, id);
            });
        }

        private long find(Row row) throws RocksDBException {
            Long id = changed.get(row);
            return id == null ? DirectoryIds.this.find(row) : id;
        }

        private long put(Row row, long id) throws RocksDBException {
            batch.put(
                    family,
                    row.key(),
                    ByteBuffer.allocate(Long.BYTES).putLong(id).array());
            changed.put(row, id);
            return id;
        }

        private long allocateId() throws RocksDBException {
            long id = nextId++;
            batch.put(
                    family,
                    NEXT_ID,
                    ByteBuffer.allocate(Long.BYTES).putLong(nextId).array());
            return id;
        }
    }
}
