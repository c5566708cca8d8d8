package dev.kelpfs.compaction;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.PartitionKey;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.data.GenericFileWriterFactory;
import org.apache.iceberg.data.GenericRecord;
import org.apache.iceberg.data.IcebergGenerics;
import org.apache.iceberg.data.Record;
import org.apache.iceberg.encryption.EncryptedOutputFile;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.io.DataWriter;
import org.apache.iceberg.io.OutputFileFactory;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/** Writes and reads the rows of test tables, as an engine would. */
public final class Rows {
    public static final Schema SCHEMA = new Schema(
            Types.NestedField.required(1, "id", Types.LongType.get()),
            Types.NestedField.optional(2, "region", Types.StringType.get()));

    private Rows() {}

    static Record row(long id, String region) {
        return GenericRecord.create(SCHEMA).copy("id", id, "region", region);
    }

    static @Nullable PartitionKey partition(Table table, String region) {
        if (table.spec().isUnpartitioned()) return null;
        PartitionKey key = new PartitionKey(table.spec(), SCHEMA);
        key.partition(row(0, region));
        return key;
    }

    static EncryptedOutputFile newFile(Table table) {
        return OutputFileFactory.builderFor(table, 0, 0)
                .format(FileFormat.PARQUET)
                .build()
                .newOutputFile();
    }

    /** Commits one file with the ids from {@code first} up to {@code end}, exclusive. */
    public static DataFile append(Table table, String region, long first, long end) throws IOException {
        DataWriter<Record> writer = new GenericFileWriterFactory.Builder(table)
                .dataSchema(SCHEMA)
                .build()
                .newDataWriter(newFile(table), table.spec(), partition(table, region));
        try (writer) {
            for (long id = first; id < end; id++) writer.write(row(id, region));
        }
        table.newFastAppend().appendFile(writer.toDataFile()).commit();
        return writer.toDataFile();
    }

    /** Commits five files of four rows each. */
    public static List<DataFile> appendFive(Table table, String region, long first) throws IOException {
        List<DataFile> files = new ArrayList<>();
        for (long id = first; id < first + 20; id += 4) files.add(append(table, region, id, id + 4));
        return files;
    }

    /** Returns the current rows, sorted. */
    public static List<String> of(Table table) throws IOException {
        table.refresh();
        return of(table, table.schema());
    }

    static List<String> of(Table table, Schema columns) throws IOException {
        List<String> rows = new ArrayList<>();
        try (CloseableIterable<Record> found =
                IcebergGenerics.read(table).project(columns).build()) {
            found.forEach(row -> rows.add(columns.columns().stream()
                    .map(column -> row.getField(column.name()))
                    .toList()
                    .toString()));
        }
        return rows.stream().sorted().toList();
    }

    /** Returns the URLs of the current data files. */
    public static List<String> files(Table table) throws IOException {
        table.refresh();
        List<String> urls = new ArrayList<>();
        try (CloseableIterable<FileScanTask> tasks = table.newScan().planFiles()) {
            tasks.forEach(task -> urls.add(task.file().location()));
        }
        return urls;
    }
}
