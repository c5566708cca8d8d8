package dev.kelpfs.namespace.store.external;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.NameOrder;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.Row;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.filerstore.RowName;
import dev.kelpfs.namespace.store.EntryStore;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * An in-memory database that writes one row at a time. Its connections can be broken to simulate a filer crash at a
 * given write, or a database outage.
 */
public final class MemoryRows {
    private final Map<String, TreeMap<String, byte[]>> directories = new HashMap<>();
    private final Map<ByteBuffer, byte[]> values = new HashMap<>();
    private final Map<RowName, Long> tokens = new HashMap<>();
    private final int maxAtomicChanges;
    private int maxValueBytes = Integer.MAX_VALUE;

    /**
     * Creates an empty database.
     *
     * @param maxAtomicChanges the maximum number of changes that are applied atomically
     */
    public MemoryRows(int maxAtomicChanges) {
        this.maxAtomicChanges = maxAtomicChanges;
    }

    /** Rejects larger values from now on. */
    public synchronized void limitValues(int maxBytes) {
        maxValueBytes = maxBytes;
    }

    /** Returns a connection that breaks at the given one-based write. All earlier writes are applied. */
    public Connection connect(long lastWrite) {
        return new Connection(lastWrite);
    }

    /** Opens the metadata store as a newly started filer would. */
    public EntryStore open() throws IOException {
        return open(connect(Long.MAX_VALUE));
    }

    public static EntryStore open(Connection connection) throws IOException {
        return new ExternalStore(new PathDatabases(connection, Map.of()), InstantSource.system(), Ticker.system());
    }

    /** A connection to the database. */
    public final class Connection implements FilerStore {
        private volatile long lastWrite;
        private volatile long writes;
        private final List<Integer> pages = new CopyOnWriteArrayList<>();
        private final List<String> putDirectories = new ArrayList<>();
        private String yieldingDirectory = "";

        private Connection(long lastWrite) {
            this.lastWrite = lastWrite;
        }

        /** Returns the number of writes, including the one at which the connection broke. */
        public long writes() {
            return writes;
        }

        /** Returns the row limit of each directory listing so far. */
        List<Integer> pages() {
            return pages;
        }

        /**
         * Starts recording the directory of each row that is put, in order. Read the list only while nothing is
         * writing.
         *
         * @param yielding puts in this directory pause briefly to let other threads write first
         */
        List<String> recordDirectories(String yielding) {
            synchronized (MemoryRows.this) {
                putDirectories.clear();
                yieldingDirectory = yielding;
            }
            return putDirectories;
        }

        public boolean isBroken() {
            return writes >= lastWrite;
        }

        /** Breaks the connection after this many more writes. */
        public void breakAfter(long more) {
            lastWrite = writes + more + 1;
        }

        public void repair() {
            lastWrite = Long.MAX_VALUE;
        }

        @Override
        public Optional<byte[]> find(String directory, String name) {
            synchronized (MemoryRows.this) {
                return Optional.ofNullable(names(directory).get(name));
            }
        }

        @Override
        public List<Row> list(String directory, String from, boolean inclusive, int limit) {
            pages.add(limit);
            synchronized (MemoryRows.this) {
                return names(directory).tailMap(from, inclusive).entrySet().stream()
                        .limit(limit)
                        .map(row -> new Row(row.getKey(), row.getValue()))
                        .toList();
            }
        }

        @Override
        public Optional<byte[]> value(byte[] key) {
            synchronized (MemoryRows.this) {
                return Optional.ofNullable(values.get(ByteBuffer.wrap(key)));
            }
        }

        @Override
        public void write(List<RowChange> changes) throws IOException {
            synchronized (MemoryRows.this) {
                if (changes.size() <= maxAtomicChanges) {
                    countWrite();
                    for (RowChange change : changes) write(change);
                    return;
                }
                for (RowChange change : changes) {
                    countWrite();
                    write(change);
                }
            }
        }

        /** Like Cassandra, ignores a put if the row was put with a higher token. */
        @Override
        public void write(List<RowChange> changes, long token) throws IOException {
            synchronized (MemoryRows.this) {
                write(changes.stream()
                        .filter(change -> !(change instanceof RowChange.Put put)
                                || tokens.merge(new RowName(put.directory(), put.name()), token, Math::max) == token)
                        .toList());
            }
        }

        private void countWrite() throws IOException {
            if (writes < lastWrite) writes++;
            if (writes >= lastWrite) throw new IOException("database unavailable since write " + lastWrite);
        }

        private void write(RowChange change) throws IOException {
            switch (change) {
                case RowChange.Put put -> {
                    if (put.value().length > maxValueBytes) {
                        throw new IOException(
                                "row too large: " + put.value().length + " bytes, the limit is " + maxValueBytes);
                    }
                    if (put.directory().equals(yieldingDirectory)) letOthersWrite();
                    names(put.directory()).put(put.name(), put.value());
                    putDirectories.add(put.directory());
                }
                case RowChange.Delete delete -> names(delete.directory()).remove(delete.name());
                case RowChange.Clear clear -> directories.remove(clear.directory());
                case RowChange.PutValue put -> {
                    if (put.value().length == 0) values.remove(ByteBuffer.wrap(put.key()));
                    else values.put(ByteBuffer.wrap(put.key()), put.value());
                }
            }
        }

        private void letOthersWrite() throws IOException {
            try {
                MemoryRows.this.wait(100);
            } catch (InterruptedException e) {
                throw new InterruptedIOException();
            }
        }

        @Override
        public int maxAtomicChanges() {
            return maxAtomicChanges;
        }

        @Override
        public void sync() {}

        @Override
        public void close() {}
    }

    private TreeMap<String, byte[]> names(String directory) {
        return directories.computeIfAbsent(directory, missing -> new TreeMap<>(NameOrder.BY_BYTES));
    }
}
