package dev.kelpfs.namespace.store.leveldb;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.CodedInputStream;
import dev.kelpfs.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A LevelDB manifest, which lists the database's tables and the oldest log that has not been flushed to a table.
 * {@code CURRENT} holds the name of the manifest file, whose records ({@link LogRecords}) are replayed to get the
 * current state. A record is a sequence of fields, each a tag followed by the data shown below. Numbers are varints,
 * and byte strings are length-prefixed.
 *
 * <pre>
 * 1   comparator name                  5   level, key: compaction pointer
 * 2   number of the first log          6   level, number of a deleted table
 * 3   next file number                 7   level, number, size, first and last key of a new table
 * 4   last sequence number             9   number of the previous log
 * </pre>
 * Source: https://github.com/google/leveldb/blob/main/doc/impl.md and its db/version_edit.cc.
 */
final class TableList {
    private static final String COMPARATOR = "leveldb.BytewiseComparator";
    private static final int MAX_NAME_BYTES = 100;

    private final Map<Long, Table> tables = new HashMap<>();
    private long firstLog;
    private long previousLog;

    /**
     * A table in the manifest.
     *
     * @param first its smallest key
     */
    record Table(int level, long number, RowKey first) {}

    private TableList() {}

    static TableList read(Path directory, Disk disk) throws IOException {
        TableList list = new TableList();
        LogRecords.read(directory.resolve(current(directory.resolve("CURRENT"), disk)), disk, list::add);
        return list;
    }

    private static String current(Path path, Disk disk) throws IOException {
        return US_ASCII.decode(disk.read(path, MAX_NAME_BYTES)).toString().strip();
    }

    private void add(CodedInputStream record) throws IOException {
        while (!record.isAtEnd()) {
            int field = record.readRawVarint32();
            switch (field) {
                case 1 -> requireComparator(new String(record.readByteArray(), US_ASCII));
                case 2 -> firstLog = record.readRawVarint64();
                case 3, 4 -> record.readRawVarint64();
                case 5 -> {
                    record.readRawVarint32();
                    record.readByteArray();
                }
                case 6 -> {
                    record.readRawVarint32();
                    tables.remove(record.readRawVarint64());
                }
                case 7 -> {
                    int level = record.readRawVarint32();
                    long number = record.readRawVarint64();
                    record.readRawVarint64();
                    tables.put(number, new Table(level, number, RowKey.decode(record.readByteArray())));
                    record.readByteArray();
                }
                case 9 -> previousLog = record.readRawVarint64();
                default -> throw new IOException("unknown field " + field);
            }
        }
    }

    private static void requireComparator(String order) throws IOException {
        if (!order.equals(COMPARATOR)) throw new IOException("expected comparator " + COMPARATOR + ", got " + order);
    }

    /**
     * Returns the tables from oldest to newest. Lower levels hold newer data, and within level 0, higher-numbered
     * tables are newer.
     */
    List<Table> oldestFirst() {
        List<Table> sorted = new ArrayList<>(tables.values());
        sorted.sort(Comparator.comparingInt(Table::level)
                .reversed()
                .thenComparing((a, b) -> a.level == 0 ? Long.compare(a.number, b.number) : b.first.compareTo(a.first)));
        return sorted;
    }

    /** Returns whether a log contains changes that are not in any table. */
    boolean isNeeded(long log) {
        return log >= firstLog || log == previousLog;
    }
}
