package dev.kelpfs.namespace.store;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kelpfs.core.DriverLibraries;
import dev.kelpfs.core.MemoryBudget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The open RocksDB database of one store. Its native memory is bounded regardless of the number of entries. */
final class RocksDbFiles implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RocksDbFiles.class);

    private static final long MAX_WAL_BYTES = 256L << 20;
    private static final int MAX_OPEN_FILES = 512;
    private static final double FILTER_BITS_PER_KEY = 10;
    /** Size of the memtable filter as a fraction of a write buffer. */
    private static final double MEMORY_FILTER_SHARE = 0.02;

    private static final int ARENA_BLOCKS_PER_BUFFER = 64;

    final Path directory;
    final RocksDB db;
    final ColumnFamilyHandle values;
    final ColumnFamilyHandle entries;
    final ColumnFamilyHandle directories;
    private final List<ColumnFamilyHandle> families;
    /** Native option handles, in the order they are closed. */
    private final List<AutoCloseable> settings;

    private RocksDbFiles(Path directory, RocksDB db, List<ColumnFamilyHandle> families, List<AutoCloseable> settings) {
        this.directory = directory;
        this.db = db;
        this.families = families;
        this.settings = settings;
        this.values = families.get(0);
        this.entries = families.get(1);
        this.directories = families.get(2);
    }

    static RocksDbFiles open(Path directory) throws RocksDBException {
        loadLibrary(directory);
        Cache cache = new LRUCache(MemoryBudget.STORE_CACHE.bytes());
        BloomFilter filter = new BloomFilter(FILTER_BITS_PER_KEY);
        long writeBufferBytes = MemoryBudget.STORE_WRITE_BUFFERS.bytes();
        ColumnFamilyOptions family = new ColumnFamilyOptions()
                // Even an empty memtable has a filter and an arena block. At their default sizes, those of all families
                // exceed a small budget, and every write causes a flush.
                .setWriteBufferSize(writeBufferBytes)
                .setArenaBlockSize(writeBufferBytes / ARENA_BLOCKS_PER_BUFFER)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setLevelCompactionDynamicLevelBytes(true)
                // Add a memtable bloom filter, because every create starts with a lookup that misses.
                .setMemtablePrefixBloomSizeRatio(MEMORY_FILTER_SHARE)
                .setMemtableWholeKeyFiltering(true)
                .setTableFormatConfig(new BlockBasedTableConfig()
                        .setBlockCache(cache)
                        .setCacheIndexAndFilterBlocks(true)
                        .setPinL0FilterAndIndexBlocksInCache(true)
                        .setFilterPolicy(filter));
        DBOptions options = new DBOptions()
                .setCreateIfMissing(true)
                .setCreateMissingColumnFamilies(true)
                .setDbWriteBufferSize(writeBufferBytes)
                .setMaxTotalWalSize(MAX_WAL_BYTES)
                .setMaxOpenFiles(MAX_OPEN_FILES)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setKeepLogFileNum(2);
        List<AutoCloseable> settings = List.of(options, family, filter, cache);
        List<ColumnFamilyDescriptor> names = new ArrayList<>();
        names.add(new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, family));
        names.add(new ColumnFamilyDescriptor("entries".getBytes(US_ASCII), family));
        names.add(new ColumnFamilyDescriptor("directories".getBytes(US_ASCII), family));
        for (Journal journal : Journal.values()) {
            names.add(new ColumnFamilyDescriptor(
                    journal.name().toLowerCase(Locale.ROOT).getBytes(US_ASCII), family));
        }
        List<ColumnFamilyHandle> families = new ArrayList<>();
        try {
            RocksDB db = RocksDB.open(options, directory.toString(), names, families);
            return new RocksDbFiles(directory, db, families, settings);
        } catch (RocksDBException e) {
            close(settings);
            throw e;
        }
    }

    /**
     * Loads the RocksDB native library. A Kelp installation ships it as a file. When Kelp is embedded, the library is
     * extracted from its jar into the store directory, because RocksDB would otherwise write 17 MB to the temporary
     * directory and leak it if the process is killed.
     */
    private static void loadLibrary(Path directory) {
        if (directory.toFile().isDirectory()) {
            try {
                NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
            } catch (IOException | UnsatisfiedLinkError e) {
                LOG.warn(
                        "cannot load the RocksDB library from {}; falling back to the temporary directory: {}",
                        directory,
                        e.getMessage());
            }
        }
        try {
            RocksDB.loadLibrary();
        } catch (RuntimeException e) {
            throw new IllegalStateException(
                    "no RocksDB native library is available for this platform; " + DriverLibraries.REMEDY, e);
        }
    }

    ColumnFamilyHandle journal(Journal journal) {
        return families.get(families.size() - Journal.values().length + journal.ordinal());
    }

    /** Closes the database. {@link #db} must not be used afterwards. */
    @Override
    public void close() {
        close(families);
        db.close();
        close(settings);
    }

    private static void close(List<? extends AutoCloseable> handles) {
        for (AutoCloseable handle : handles) {
            try {
                handle.close();
            } catch (Exception e) {
                throw new IllegalStateException("unexpected failure closing a RocksDB handle", e);
            }
        }
    }
}
