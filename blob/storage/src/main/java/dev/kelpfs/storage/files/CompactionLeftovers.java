package dev.kelpfs.storage.files;

import dev.kelpfs.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes or rolls back a vacuum interrupted by a crash (docs/protocol/disk-format.md, Interrupted vacuum). If the
 * commit marker exists, the new files replace the old ones; otherwise they are deleted.
 */
public final class CompactionLeftovers {
    private static final Logger LOG = LoggerFactory.getLogger(CompactionLeftovers.class);

    private CompactionLeftovers() {}

    /** Restores the volume's files to their pre-vacuum or post-vacuum state. Call before opening them. */
    public static void recover(Disk disk, VolumeFiles files) throws IOException {
        if (disk.exists(files.tierCommit())) completeTierChange(disk, files);
        boolean committed = disk.exists(files.compactionCommit());
        if (completeOrRemove(disk, files))
            LOG.info("{}: interrupted vacuum was {}", files.dat(), committed ? "completed" : "rolled back");
    }

    /**
     * Completes a committed vacuum or removes the files of an uncommitted one.
     *
     * @return false if there was nothing to do
     */
    static boolean completeOrRemove(Disk disk, VolumeFiles files) throws IOException {
        boolean committed = disk.exists(files.compactionCommit());
        boolean newDat = disk.exists(files.compactedDat());
        boolean newIdx = disk.exists(files.compactedIdx());
        if (!committed && !newDat && !newIdx) return false;
        if (committed) {
            // Both new files are complete. Redo any rename that did not happen or did not survive the crash.
            if (newDat) disk.rename(files.compactedDat(), files.dat());
            syncBoth(disk, files);
            if (newIdx) disk.rename(files.compactedIdx(), files.idx());
        }
        syncBoth(disk, files);
        for (Path cache : files.indexCaches()) disk.deleteTree(cache);
        for (Path leftover : List.of(files.compactedDat(), files.compactedIdx(), files.compactionCommit()))
            disk.delete(leftover);
        syncBoth(disk, files);
        return true;
    }

    /** Installs a new index and info file, and a new data file if there is one. The old data file is deleted in any case. */
    static void completeTierChange(Disk disk, VolumeFiles files) throws IOException {
        if (disk.exists(files.compactedIdx())) {
            disk.delete(files.dat());
            for (Path cache : files.indexCaches()) disk.deleteTree(cache);
            syncBoth(disk, files);
            disk.rename(files.compactedIdx(), files.idx());
        }
        syncBoth(disk, files);
        if (disk.exists(files.compactedDat())) disk.rename(files.compactedDat(), files.dat());
        syncBoth(disk, files);
        disk.rename(files.tierCommit(), files.vif());
        syncBoth(disk, files);
    }

    private static void syncBoth(Disk disk, VolumeFiles files) throws IOException {
        disk.syncDirectory(files.dataDirectory());
        if (!files.indexDirectory().equals(files.dataDirectory())) disk.syncDirectory(files.indexDirectory());
    }
}
