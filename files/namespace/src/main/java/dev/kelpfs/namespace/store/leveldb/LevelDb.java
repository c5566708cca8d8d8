package dev.kelpfs.namespace.store.leveldb;

import com.google.protobuf.CodedInputStream;
import dev.kelpfs.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Reads an offline LevelDB database, which is a directory of files: sorted tables ({@link TableFile}), a manifest
 * listing them ({@link TableList}), and logs with the latest changes. Source:
 * https://github.com/google/leveldb/blob/main/doc/impl.md
 */
public final class LevelDb {
    private static final int SEQUENCE_AND_COUNT = 12;

    private LevelDb() {}

    /** Receives the replayed puts and deletes. */
    public interface Target {
        void put(byte[] key, byte[] value) throws IOException;

        void delete(byte[] key) throws IOException;
    }

    /** Returns whether a directory contains a LevelDB database. */
    public static boolean isIn(Path directory, Disk disk) {
        return disk.exists(directory.resolve("CURRENT"));
    }

    /**
     * Replays the database's contents as puts and deletes. For each key, the latest change comes last.
     *
     * @throws IOException if a file cannot be read or is corrupt; the message names the file
     */
    public static void read(Path directory, Disk disk, Target target) throws IOException {
        TableList list = TableList.read(directory, disk);
        for (TableList.Table table : list.oldestFirst()) {
            Path path = directory.resolve("%06d.ldb".formatted(table.number()));
            Path older = directory.resolve("%06d.sst".formatted(table.number()));
            TableFile.read(disk.exists(path) ? path : older, disk, latest(target));
        }
        List<String> logs = disk.list(directory).stream()
                .filter(name -> name.matches("[0-9]{6,18}\\.log") && list.isNeeded(number(name)))
                .sorted((a, b) -> Long.compare(number(a), number(b)))
                .toList();
        for (String log : logs) LogRecords.read(directory.resolve(log), disk, record -> apply(record, target));
    }

    private static long number(String log) {
        return Long.parseLong(log.substring(0, log.indexOf('.')));
    }

    /** Wraps the target so that it receives only the newest change for each key in a table, which sorts first. */
    private static TableFile.Rows latest(Target target) {
        byte[][] last = new byte[1][];
        return (key, value) -> {
            if (Arrays.equals(last[0], key.bytes())) return;
            last[0] = key.bytes();
            change(key.kind(), key.bytes(), value, target);
        };
    }

    /**
     * Applies a log record: sequence number u64, change count u32, then for each change its kind u8, the key and, for a
     * put, the value.
     */
    private static void apply(CodedInputStream record, Target target) throws IOException {
        record.skipRawBytes(SEQUENCE_AND_COUNT);
        while (!record.isAtEnd()) {
            int kind = record.readRawByte();
            byte[] key = record.readByteArray();
            change(kind, key, kind == RowKey.PUT ? record.readByteArray() : new byte[0], target);
        }
    }

    private static void change(int kind, byte[] key, byte[] value, Target target) throws IOException {
        switch (kind) {
            case RowKey.PUT -> target.put(key, value);
            case RowKey.DELETED -> target.delete(key);
            default -> throw new IOException("unknown change kind " + kind);
        }
    }
}
