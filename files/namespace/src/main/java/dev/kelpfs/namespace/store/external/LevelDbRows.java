package dev.kelpfs.namespace.store.external;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.core.Md5;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.Row;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.namespace.store.leveldb.LevelDb;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The rows in a SeaweedFS filer's embedded LevelDB databases, each in its own directory. They are copied into a single
 * RocksDB database, which supports the directory listings that the import needs.
 *
 * <pre>
 * [leveldb2]   00 to 07          a row's database is the last byte of its directory's MD5, modulo 8
 * [leveldb3]   _main, a bucket   paths in a bucket are relative to it; everything else is in _main
 *
 * LevelDB key  entry: MD5 of the directory (16 bytes) + name; key-value pair: its original key
 * RocksDB key  database number (u32, 0 except for buckets) + LevelDB key
 *              marker of a visited directory: 0xffffffff (u32) + database number (u32) + MD5 of the directory
 * </pre>
 * Source: docs/protocol/filer.md, Stored entries.
 */
final class LevelDbRows implements FilerStore {
    private static final int PARTS = 8;
    private static final String MAIN = "_main";
    private static final String BUCKETS = "/buckets/";
    private static final int BATCH_SIZE = 1000;
    /** Reserved database number for the marker rows of directories that have been read. */
    private static final int READ = -1;

    private static final int PREFIX_BYTES = Integer.BYTES + 16;

    private final Path directory;
    private final Options options = new Options().setCreateIfMissing(true).setInfoLogLevel(InfoLogLevel.WARN_LEVEL);
    private final RocksDB rows;
    /** Database numbers of the buckets that have a dedicated database, by bucket name. */
    private final Map<String, Integer> buckets = new HashMap<>();

    private LevelDbRows(Path directory, Path work) throws RocksDBException {
        this.directory = directory;
        this.rows = RocksDB.open(options, work.toString());
    }

    /**
     * Opens a store and copies its rows.
     *
     * @param work an empty directory for the copy
     * @param progress called periodically
     * @throws IOException if there is no such store or it cannot be read
     */
    static LevelDbRows open(Path directory, Path work, Disk disk, Runnable progress) throws IOException {
        List<String> parts = parts(directory, disk);
        RocksDB.loadLibrary();
        LevelDbRows rows;
        try {
            rows = new LevelDbRows(directory, work);
        } catch (RocksDBException e) {
            throw new IOException("cannot write to " + work + ": " + e.getMessage(), e);
        }
        try {
            for (String part : parts) rows.copy(part, disk, progress);
            return rows;
        } catch (IOException | RuntimeException e) {
            rows.close();
            throw e;
        }
    }

    private static List<String> parts(Path directory, Disk disk) throws IOException {
        List<String> found = disk.list(directory).stream()
                .filter(part -> LevelDb.isIn(directory.resolve(part), disk))
                .toList();
        if (found.contains(MAIN)) return found;
        List<String> numbered = new ArrayList<>();
        for (int i = 0; i < PARTS; i++) numbered.add("%02d".formatted(i));
        if (found.containsAll(numbered)) return numbered;
        throw new IOException(directory + " is not a SeaweedFS filer store: it has neither databases 00 to 07 nor "
                + MAIN + ". By default, the store is in a directory named filerldb2");
    }

    private void copy(String part, Disk disk, Runnable progress) throws IOException {
        boolean isBucket = !part.equals(MAIN) && disk.exists(directory.resolve(MAIN));
        if (isBucket) buckets.put(part, buckets.size() + 1);
        int number = buckets.getOrDefault(part, 0);
        try (WriteOptions fast = new WriteOptions().setDisableWAL(true);
                WriteBatch batch = new WriteBatch()) {
            LevelDb.read(directory.resolve(part), disk, new LevelDb.Target() {
                @Override
                public void put(byte[] key, byte[] value) throws IOException {
                    change(() -> batch.put(numbered(number, key), value));
                }

                @Override
                public void delete(byte[] key) throws IOException {
                    change(() -> batch.delete(numbered(number, key)));
                }

                private void change(Change change) throws IOException {
                    try {
                        change.apply();
                        if (batch.count() < BATCH_SIZE) return;
                        rows.write(fast, batch);
                        batch.clear();
                        progress.run();
                    } catch (RocksDBException e) {
                        throw failure(e);
                    }
                }
            });
            rows.write(fast, batch);
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    private interface Change {
        void apply() throws RocksDBException;
    }

    private static byte[] numbered(int number, byte[] key) {
        return ByteBuffer.allocate(Integer.BYTES + key.length)
                .putInt(number)
                .put(key)
                .array();
    }

    /** Returns the key prefix of a directory's rows. */
    private byte[] prefix(String path) {
        if (path.startsWith(BUCKETS)) {
            int end = path.indexOf('/', BUCKETS.length());
            Integer bucket =
                    buckets.get(end < 0 ? path.substring(BUCKETS.length()) : path.substring(BUCKETS.length(), end));
            if (bucket != null) return numbered(bucket, hash(end < 0 ? "/" : path.substring(end)));
        }
        return numbered(0, hash(path));
    }

    private static byte[] key(byte[] prefix, String name) {
        byte[] text = name.getBytes(UTF_8);
        return ByteBuffer.allocate(prefix.length + text.length)
                .put(prefix)
                .put(text)
                .array();
    }

    private static byte[] hash(String path) {
        return Md5.of(path.getBytes(UTF_8));
    }

    @Override
    public Optional<byte[]> find(String parent, String name) throws IOException {
        return get(key(prefix(parent), name));
    }

    @Override
    public Optional<byte[]> value(byte[] key) throws IOException {
        return get(numbered(0, key));
    }

    private Optional<byte[]> get(byte[] key) throws IOException {
        try {
            return Optional.ofNullable(rows.get(key));
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    @Override
    public List<Row> list(String parent, String from, boolean inclusive, int limit) throws IOException {
        byte[] prefix = prefix(parent);
        byte[] first = key(prefix, from);
        List<Row> page = new ArrayList<>();
        try (RocksIterator found = rows.newIterator()) {
            for (found.seek(first); found.isValid() && page.size() < limit; found.next()) {
                byte[] key = found.key();
                if (key.length < prefix.length || !Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length))
                    return page;
                if (!inclusive && Arrays.equals(key, first)) continue;
                page.add(new Row(new String(key, prefix.length, key.length - prefix.length, UTF_8), found.value()));
            }
            found.status();
            return page;
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    /** Marks a directory's rows as read. */
    void markRead(String directory) throws IOException {
        try (WriteOptions fast = new WriteOptions().setDisableWAL(true)) {
            rows.put(fast, numbered(READ, prefix(directory)), new byte[0]);
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    /** Returns the number of entries in directories that have not been read. */
    long countUnread() throws IOException {
        long count = 0;
        byte[] prefix = {};
        boolean isRead = false;
        try (RocksIterator found = rows.newIterator()) {
            for (found.seekToFirst();
                    found.isValid() && ByteBuffer.wrap(found.key()).getInt() != READ;
                    found.next()) {
                byte[] key = found.key();
                if (key.length <= PREFIX_BYTES) continue;
                if (!Arrays.equals(key, 0, PREFIX_BYTES, prefix, 0, prefix.length)) {
                    prefix = Arrays.copyOf(key, PREFIX_BYTES);
                    isRead = rows.get(numbered(READ, prefix)) != null;
                }
                if (!isRead && isEntry(Arrays.copyOfRange(key, Integer.BYTES, key.length), found.value())) count++;
            }
            found.status();
            return count;
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    /**
     * Distinguishes entries from key-value pairs. The shared state of a hard link is also an entry, keyed by the link
     * id.
     */
    private static boolean isEntry(byte[] key, byte[] value) {
        try {
            Entry entry = RowValue.decode("", value);
            return entry.getAttributes().getFileMode() != 0
                    && !Arrays.equals(entry.getHardLinkId().toByteArray(), key);
        } catch (IOException e) {
            return false;
        }
    }

    private IOException failure(RocksDBException failed) {
        return new IOException("cannot copy the metadata in " + directory + ": " + failed.getMessage(), failed);
    }

    @Override
    public void write(List<RowChange> changes) {
        throw new IllegalStateException("the SeaweedFS store is read-only");
    }

    @Override
    public int maxAtomicChanges() {
        return 1;
    }

    @Override
    public void sync() {}

    @Override
    public void close() {
        rows.close();
        options.close();
    }
}
