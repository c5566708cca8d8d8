package dev.kelpfs.compaction;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.actions.BinPackRewriteFilePlanner;
import org.apache.iceberg.actions.RewriteFileGroup;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.io.CloseableIterable;

/** Restricts Iceberg's bin packing to the files that the gateway can rewrite. Not thread-safe. */
final class CompactionPlanner extends BinPackRewriteFilePlanner {
    /** Keeps one table from delaying the maintenance of the others; the next run continues. */
    private static final int MAX_FILES_PER_RUN = 10_000;

    private static final int MAX_DELETE_FILES = 5;
    /** An estimate of the heap that a deleted row takes. */
    private static final int DELETED_ROW_BYTES = 200;

    private final long memoryBytes;
    private final Predicate<String> isOwn;

    private CompactionPlanner(Table table, Snapshot snapshot, long memoryBytes, Predicate<String> isOwn) {
        super(table, Expressions.alwaysTrue(), snapshot.snapshotId(), true);
        this.memoryBytes = memoryBytes;
        this.isOwn = isOwn;
    }

    /**
     * Returns the groups of files to rewrite, each within one partition.
     *
     * @param memoryBytes the memory for reading one file
     */
    static List<RewriteFileGroup> plan(
            Table table, Snapshot snapshot, long targetBytes, long memoryBytes, Predicate<String> isOwn)
            throws IOException {
        CompactionPlanner planner = new CompactionPlanner(table, snapshot, memoryBytes, isOwn);
        planner.init(Map.of(
                TARGET_FILE_SIZE_BYTES, Long.toString(targetBytes),
                MAX_FILE_GROUP_SIZE_BYTES, Long.toString(8 * targetBytes),
                MAX_FILES_TO_REWRITE, Integer.toString(MAX_FILES_PER_RUN),
                DELETE_FILE_THRESHOLD, Integer.toString(MAX_DELETE_FILES)));
        List<RewriteFileGroup> groups = new ArrayList<>();
        try (CloseableIterable<RewriteFileGroup> planned = planner.plan().groups()) {
            planned.forEach(groups::add);
        }
        return groups;
    }

    @Override
    protected Iterable<FileScanTask> filterFiles(Iterable<FileScanTask> tasks) {
        return CloseableIterable.filter(CloseableIterable.withNoopClose(super.filterFiles(tasks)), this::canRewrite);
    }

    /** A file of an older partition spec stays, because an equality delete in its partition would miss rows that have moved. */
    private boolean canRewrite(FileScanTask task) {
        DataFile file = task.file();
        return file.format() == FileFormat.PARQUET
                && file.specId() == table().spec().specId()
                && isOwn.test(file.location())
                && task.deletes().stream()
                        .allMatch(each -> each.format() != FileFormat.ORC && isOwn.test(each.location()))
                && largestRowGroup(file)
                                + task.deletes().stream()
                                        .mapToLong(CompactionPlanner::memoryOf)
                                        .sum()
                        <= memoryBytes;
    }

    private static long memoryOf(DeleteFile deletes) {
        return deletes.format() == FileFormat.PUFFIN
                ? deletes.contentSizeInBytes()
                : deletes.recordCount() * DELETED_ROW_BYTES;
    }

    /** Parquet reads a whole row group into memory. */
    private static long largestRowGroup(DataFile file) {
        long largest = 0;
        long start = 0;
        for (long offset : file.splitOffsets() == null ? List.<Long>of() : file.splitOffsets()) {
            largest = Math.max(largest, offset - start);
            start = offset;
        }
        return Math.max(largest, file.fileSizeInBytes() - start);
    }
}
