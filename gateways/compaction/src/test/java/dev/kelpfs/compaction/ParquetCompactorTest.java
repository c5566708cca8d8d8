package dev.kelpfs.compaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.MetadataColumns;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableUtil;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.data.GenericFileWriterFactory;
import org.apache.iceberg.data.Record;
import org.apache.iceberg.deletes.BaseDVFileWriter;
import org.apache.iceberg.deletes.EqualityDeleteWriter;
import org.apache.iceberg.deletes.PositionDelete;
import org.apache.iceberg.deletes.PositionDeleteWriter;
import org.apache.iceberg.inmemory.InMemoryCatalog;
import org.apache.iceberg.io.OutputFileFactory;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ParquetCompactorTest {
    private static final TableIdentifier NAME = TableIdentifier.of("sales", "orders");
    private static final PartitionSpec BY_REGION =
            PartitionSpec.builderFor(Rows.SCHEMA).identity("region").build();
    private static final long TARGET_BYTES = 64 << 20;

    private final InMemoryCatalog catalog = new InMemoryCatalog();

    private Table create(int version, PartitionSpec spec) {
        catalog.initialize("test", Map.of());
        catalog.createNamespace(Namespace.of("sales"));
        return catalog.createTable(NAME, Rows.SCHEMA, spec, Map.of("format-version", Integer.toString(version)));
    }

    private static void compact(Table table) throws IOException {
        new ParquetCompactor().compact(table, TARGET_BYTES, url -> true);
    }

    private static void deleteFirstRow(Table table, DataFile file) throws IOException {
        DeleteFile deletes;
        if (TableUtil.formatVersion(table) == 2) {
            PositionDeleteWriter<Record> writer = new GenericFileWriterFactory.Builder(table)
                    .build()
                    .newPositionDeleteWriter(Rows.newFile(table), table.spec(), file.partition());
            try (writer) {
                writer.write(PositionDelete.<Record>create().set(file.location(), 0));
            }
            deletes = writer.toDeleteFile();
        } else {
            BaseDVFileWriter writer = new BaseDVFileWriter(
                    OutputFileFactory.builderFor(table, 0, 0)
                            .format(FileFormat.PUFFIN)
                            .build(),
                    url -> null);
            try (writer) {
                writer.delete(file.location(), 0, table.spec(), file.partition());
            }
            deletes = writer.result().deleteFiles().getFirst();
        }
        table.newRowDelta().addDeletes(deletes).commit();
    }

    private static void deleteId(Table table, String region, long id) throws IOException {
        EqualityDeleteWriter<Record> writer = new GenericFileWriterFactory.Builder(table)
                .equalityFieldIds(new int[] {1})
                .equalityDeleteRowSchema(Rows.SCHEMA.select("id"))
                .build()
                .newEqualityDeleteWriter(Rows.newFile(table), table.spec(), Rows.partition(table, region));
        try (writer) {
            writer.write(Rows.row(id, region));
        }
        table.newRowDelta().addDeletes(writer.toDeleteFile()).commit();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void mergesEachPartitionAndKeepsItsLiveRows(int version) throws IOException {
        Table table = create(version, BY_REGION);
        List<DataFile> north = Rows.appendFive(table, "north", 0);
        Rows.appendFive(table, "south", 0);
        if (version > 1) {
            deleteFirstRow(table, north.get(1));
            deleteId(table, "south", 9);
        }
        table.updateSchema()
                .renameColumn("id", "number")
                .addColumn("note", Types.StringType.get())
                .commit();
        Schema columns = version == 3 ? MetadataColumns.schemaWithRowLineage(table.schema()) : table.schema();
        List<String> before = Rows.of(table, columns);

        compact(table);

        assertThat(Rows.files(table)).hasSize(2);
        assertThat(Rows.of(table, columns)).hasSize(version == 1 ? 40 : 38).isEqualTo(before);
        long compacted = table.currentSnapshot().snapshotId();
        compact(table);
        assertThat(table.currentSnapshot().snapshotId()).isEqualTo(compacted);
    }

    @Test
    void splitsAFileThatExceedsTheTargetSize() throws IOException {
        Table table = create(2, PartitionSpec.unpartitioned());
        DataFile large = Rows.append(table, "north", 0, 5000);
        List<String> before = Rows.of(table);

        new ParquetCompactor().compact(table, large.fileSizeInBytes() / 2, url -> true);

        assertThat(Rows.files(table)).hasSizeGreaterThan(1);
        assertThat(Rows.of(table)).isEqualTo(before);
    }

    @Test
    void concurrentAppendsAndEqualityDeletesTakeEffect() throws IOException {
        Table table = create(2, BY_REGION);
        Rows.appendFive(table, "north", 0);
        Table stale = catalog.loadTable(NAME);
        Rows.append(table, "north", 20, 22);
        deleteId(table, "north", 3);
        List<String> before = Rows.of(table);

        compact(stale);

        assertThat(Rows.files(table)).hasSize(2);
        assertThat(Rows.of(table)).hasSize(21).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"position delete", "deletion vector", "file removal", "compaction"})
    void yieldsToAConcurrentChangeOfItsFiles(String change) throws IOException {
        Table table = create(change.equals("deletion vector") ? 3 : 2, BY_REGION);
        DataFile first = Rows.appendFive(table, "north", 0).getFirst();
        Table stale = catalog.loadTable(NAME);
        switch (change) {
            case "file removal" -> table.newDelete().deleteFile(first).commit();
            case "compaction" -> compact(table);
            default -> deleteFirstRow(table, first);
        }
        List<String> files = Rows.files(table);
        List<String> rows = Rows.of(table);

        compact(stale);

        assertThat(Rows.files(table)).containsExactlyInAnyOrderElementsOf(files);
        assertThat(Rows.of(table)).isEqualTo(rows);
    }

    @Test
    void leavesFilesThatAreForeignOrTooLargeOrOfAnOlderPartitionSpec() throws IOException {
        Table table = create(2, PartitionSpec.unpartitioned());
        List<DataFile> older = Rows.appendFive(table, "north", 0);
        table.updateSpec().addField("region").commit();
        Rows.appendFive(table, "north", 20);
        String foreign = Rows.append(table, "north", 40, 41).location();
        DataFile large = Rows.append(table, "north", 100, 20_000);
        List<String> before = Rows.of(table);

        new ParquetCompactor(large.fileSizeInBytes()).compact(table, TARGET_BYTES, url -> !url.equals(foreign));

        assertThat(Rows.files(table))
                .hasSize(8)
                .contains(foreign, large.location(), older.getFirst().location());
        assertThat(Rows.of(table)).isEqualTo(before);
    }

    @Test
    void failsIfAFileHasOtherRowsThanItsManifestStates() throws IOException {
        Table table = create(2, PartitionSpec.unpartitioned());
        DataFile first = Rows.appendFive(table, "north", 0).getFirst();
        table.newDelete().deleteFile(first).commit();
        table.newAppend()
                .appendFile(DataFiles.builder(table.spec())
                        .copy(first)
                        .withRecordCount(5)
                        .build())
                .commit();

        assertThatThrownBy(() -> compact(table)).hasMessageContaining("expected 5 rows");

        assertThat(Rows.files(table)).hasSize(5);
    }
}
