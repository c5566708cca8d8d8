package dev.kelpfs.compaction;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.MetadataColumns;
import org.apache.iceberg.MetricsConfig;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.StructLike;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.TableUtil;
import org.apache.iceberg.actions.RewriteFileGroup;
import org.apache.iceberg.data.GenericDataUtil;
import org.apache.iceberg.data.GenericDeleteFilter;
import org.apache.iceberg.data.Record;
import org.apache.iceberg.encryption.EncryptedOutputFile;
import org.apache.iceberg.formats.FormatModelRegistry;
import org.apache.iceberg.formats.ReadBuilder;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.io.DataWriter;
import org.apache.iceberg.io.OutputFileFactory;
import org.apache.iceberg.mapping.NameMappingParser;
import org.apache.iceberg.util.DataFileSet;
import org.apache.iceberg.util.PartitionUtil;
import org.apache.iceberg.util.PropertyUtil;
import org.jspecify.annotations.Nullable;

/** Copies the live rows of data files into new ones, with the schema and partition spec that the table has when this is created. Not thread-safe. */
final class FileRewriter {
    private final Table table;
    private final PartitionSpec spec;
    private final Schema schema;
    private final MetricsConfig metrics;
    private final Map<String, String> properties = new HashMap<>();

    /**
     * Creates a rewriter.
     *
     * @param maxRowGroupBytes limits the memory for writing
     */
    FileRewriter(Table table, long maxRowGroupBytes) {
        this.table = table;
        this.spec = table.spec();
        // From format version 3, a row keeps its id and the sequence number of its last change.
        this.schema = TableUtil.supportsRowLineage(table)
                ? MetadataColumns.schemaWithRowLineage(table.schema())
                : table.schema();
        this.metrics = MetricsConfig.forTable(table);
        // The other properties would become Hadoop settings, which can name classes to run.
        table.properties().forEach((name, value) -> {
            if (name.startsWith("write.parquet.")) properties.put(name, value);
        });
        long rowGroupBytes = PropertyUtil.propertyAsLong(
                properties,
                TableProperties.PARQUET_ROW_GROUP_SIZE_BYTES,
                TableProperties.PARQUET_ROW_GROUP_SIZE_BYTES_DEFAULT);
        properties.put(
                TableProperties.PARQUET_ROW_GROUP_SIZE_BYTES, Long.toString(Math.min(rowGroupBytes, maxRowGroupBytes)));
    }

    /** Returns the new files of a group. */
    Set<DataFile> rewrite(RewriteFileGroup group) throws IOException {
        Output output = new Output(group.fileScanTasks().getFirst().partition(), group.maxOutputFileSize());
        try (output) {
            for (FileScanTask task : group.fileScanTasks()) copy(task, output);
        }
        return output.files;
    }

    private void copy(FileScanTask task, Output output) throws IOException {
        GenericDeleteFilter deletes = new GenericDeleteFilter(table.io(), task, table.schema(), schema);
        ReadBuilder<Record, ?> reader = FormatModelRegistry.readBuilder(
                FileFormat.PARQUET, Record.class, table.io().newInputFile(task.file()));
        reader.project(deletes.requiredSchema())
                .idToConstant(PartitionUtil.constantsMap(task, GenericDataUtil::internalToGeneric));
        // Imported files have no field ids.
        String mapping = table.properties().get(TableProperties.DEFAULT_NAME_MAPPING);
        if (mapping != null) reader.withNameMapping(NameMappingParser.fromJson(mapping));
        AtomicLong read = new AtomicLong();
        try (CloseableIterable<Record> live = deletes.filter(CloseableIterable.transform(reader.build(), row -> {
            read.incrementAndGet();
            return row;
        }))) {
            for (Record row : live) {
                if (Thread.currentThread().isInterrupted())
                    throw new InterruptedIOException("interrupted during compaction");
                output.write(row);
            }
        }
        if (read.get() != task.file().recordCount()) {
            throw new IOException("expected " + task.file().recordCount() + " rows in "
                    + task.file().location() + ", got " + read);
        }
    }

    /** The new files of one partition. */
    private final class Output implements Closeable {
        private static final int ROWS_PER_SIZE_CHECK = 1000;

        private final OutputFileFactory names = OutputFileFactory.builderFor(table, 0, 0)
                .format(FileFormat.PARQUET)
                .build();
        private final Set<DataFile> files = DataFileSet.create();
        private final StructLike partition;
        private final long maxBytes;
        private @Nullable DataWriter<Record> writer;
        private long rows;

        Output(StructLike partition, long maxBytes) {
            this.partition = partition;
            this.maxBytes = maxBytes;
        }

        void write(Record row) throws IOException {
            if (writer == null) writer = open();
            writer.write(row);
            if (++rows % ROWS_PER_SIZE_CHECK == 0 && writer.length() >= maxBytes) close();
        }

        private DataWriter<Record> open() throws IOException {
            EncryptedOutputFile file =
                    spec.isPartitioned() ? names.newOutputFile(spec, partition) : names.newOutputFile();
            return FormatModelRegistry.<Record, Schema>dataWriteBuilder(FileFormat.PARQUET, Record.class, file)
                    .schema(schema)
                    .spec(spec)
                    .partition(spec.fields().isEmpty() ? null : partition)
                    .metricsConfig(metrics)
                    .setAll(properties)
                    .build();
        }

        /** Completes the current file, if any. */
        @Override
        public void close() throws IOException {
            DataWriter<Record> current = writer;
            if (current == null) return;
            writer = null;
            current.close();
            files.add(current.toDataFile());
        }
    }
}
