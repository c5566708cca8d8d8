package dev.kelpfs.compaction;

import dev.kelpfs.core.MemoryBudget;
import dev.kelpfs.iceberg.table.Compactor;
import java.io.IOException;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.actions.RewriteDataFilesCommitManager;
import org.apache.iceberg.actions.RewriteFileGroup;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.ValidationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts Parquet files. Iceberg plans the groups of files, applies delete files and validates the commits. Thread-safe.
 *
 * <p>Source: docs/design/tables.md, Compaction.
 */
public final class ParquetCompactor implements Compactor {
    private static final Logger LOG = LoggerFactory.getLogger(ParquetCompactor.class);
    /** Bounds the work that a conflict wastes, without adding a snapshot for every partition. */
    private static final int GROUPS_PER_COMMIT = 20;

    private final long memoryBytes;

    /** Called by {@link java.util.ServiceLoader}. */
    public ParquetCompactor() {
        this(MemoryBudget.COMPACTION.bytes());
    }

    ParquetCompactor(long memoryBytes) {
        this.memoryBytes = memoryBytes;
    }

    @Override
    public void compact(Table table, long targetBytes, Predicate<String> isOwn) throws IOException {
        Snapshot start = table.currentSnapshot();
        if (start == null) return;
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        // Iceberg and Hadoop look up their file formats and codecs there.
        thread.setContextClassLoader(ParquetCompactor.class.getClassLoader());
        try {
            FileRewriter rewriter = new FileRewriter(table, memoryBytes / 4);
            RewriteDataFilesCommitManager commits = new RewriteDataFilesCommitManager(table, start.snapshotId());
            Iterator<RewriteFileGroup> groups = CompactionPlanner.plan(
                            table, start, targetBytes, memoryBytes / 2, isOwn)
                    .iterator();
            while (groups.hasNext()) commit(table, commits, rewriteSome(groups, rewriter, commits));
        } finally {
            thread.setContextClassLoader(previous);
        }
    }

    private static Set<RewriteFileGroup> rewriteSome(
            Iterator<RewriteFileGroup> groups, FileRewriter rewriter, RewriteDataFilesCommitManager commits)
            throws IOException {
        Set<RewriteFileGroup> rewritten = new HashSet<>();
        try {
            while (groups.hasNext() && rewritten.size() < GROUPS_PER_COMMIT) {
                RewriteFileGroup group = groups.next();
                group.setOutputFiles(rewriter.rewrite(group));
                rewritten.add(group);
            }
            return rewritten;
        } catch (IOException | RuntimeException e) {
            rewritten.forEach(commits::abortFileGroup);
            throw e;
        }
    }

    private static void commit(Table table, RewriteDataFilesCommitManager commits, Set<RewriteFileGroup> groups) {
        try {
            commits.commitFileGroups(groups);
            LOG.info(
                    "compacted {} files of {} into {}",
                    groups.stream().mapToInt(RewriteFileGroup::inputFileNum).sum(),
                    table.name(),
                    groups.stream().mapToInt(group -> group.addedFiles().size()).sum());
        } catch (ValidationException | CommitFailedException e) {
            groups.forEach(commits::abortFileGroup);
            LOG.info("discarded a compaction of {} in favor of a concurrent commit: {}", table.name(), e.getMessage());
        }
    }
}
