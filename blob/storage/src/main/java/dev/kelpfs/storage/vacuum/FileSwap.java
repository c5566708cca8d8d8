package dev.kelpfs.storage.vacuum;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.volume.VolumeRewrite;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The names of the files of a vacuum, and the order in which they change so that a crash at any point leaves the old files or
 * the new ones (docs/protocol/disk-format.md, Vacuum, Interrupted vacuum). The rules:
 *
 * <ul>
 *   <li>the marker {@code .cpc} is created only when the new files, content and names, are durable;
 *   <li>nothing is renamed before the marker is durable;
 *   <li>the marker is removed only when the renames are durable, and new files are begun only when its removal is;
 *   <li>{@code .cpd} and {@code .cpx} are never removed while the marker may exist.
 * </ul>
 */
final class FileSwap {
    private static final Logger LOG = LoggerFactory.getLogger(FileSwap.class);

    private final VolumeRewrite rewrite;
    private final Disk disk;
    private final VolumeFiles files;

    FileSwap(VolumeRewrite rewrite) {
        this.rewrite = rewrite;
        this.disk = rewrite.disk();
        this.files = rewrite.files();
    }

    /**
     * Removes what an earlier vacuum of this volume left. A marker that still exists is of one whose files were all renamed: a volume
     * with only some of them takes no vacuum before the next start.
     */
    void removeLeftovers() throws IOException {
        if (disk.exists(files.compactionCommit())) {
            syncNames();
            disk.delete(files.compactionCommit());
        }
        disk.syncDirectory(files.dataDirectory());
        removeNewFiles();
    }

    /** Removes the new files, which have no marker. */
    void removeNewFiles() throws IOException {
        disk.delete(files.compactedDat());
        disk.delete(files.compactedIdx());
    }

    /** Makes the names in both directories durable. */
    void syncNames() throws IOException {
        disk.syncDirectory(files.dataDirectory());
        if (!files.indexDirectory().equals(files.dataDirectory())) disk.syncDirectory(files.indexDirectory());
    }

    /**
     * Replaces the old files by the new ones, which must be durable. Call it under the write lock. Afterwards the
     * volume uses the new files and owns them.
     *
     * @throws IncompleteSwapException if only some of the files were replaced; the volume takes no writes then
     * @throws IOException if the disk failed and nothing has changed
     */
    void install(CompactedFiles newFiles) throws IOException {
        try {
            disk.open(files.compactionCommit(), Open.CREATE).close();
            disk.syncDirectory(files.dataDirectory());
            disk.rename(files.compactedDat(), files.dat());
        } catch (IOException failed) {
            removeMarker(failed);
            throw failed;
        }
        // From here on this cannot be undone. The volume goes on with the new files, which are open, even if a rename fails.
        IOException failure = null;
        try {
            disk.syncDirectory(files.dataDirectory());
            disk.rename(files.compactedIdx(), files.idx());
        } catch (IOException failed) {
            failure = failed;
        }
        if (failure == null) newFiles.reopenAsVolume();
        newFiles.handOver();
        rewrite.replace(newFiles.dat(), newFiles.idx(), newFiles.index(), newFiles.ends());
        if (failure != null) throw incompleteSwap("was replaced but its index file was not", failure);
    }

    private void removeMarker(IOException cause) throws IncompleteSwapException {
        try {
            disk.delete(files.compactionCommit());
            disk.syncDirectory(files.dataDirectory());
        } catch (IOException failed) {
            failed.addSuppressed(cause);
            throw incompleteSwap("may or may not be replaced on the next start", failed);
        }
    }

    private IncompleteSwapException incompleteSwap(String problem, IOException cause) {
        String message = files.dat() + " " + problem + ", because of a disk error during vacuum (" + cause.getMessage() + "); restart the server on a healthy disk to complete or roll back the vacuum";
        rewrite.halfDone(message);
        return new IncompleteSwapException(message, cause);
    }

    /** Makes the new names durable and removes the marker and the caches that were derived from the old index. */
    void finish() {
        try {
            syncNames();
            for (Path cache : files.indexCaches()) disk.deleteTree(cache);
            disk.delete(files.compactionCommit());
            disk.syncDirectory(files.dataDirectory());
        } catch (IOException failed) {
            LOG.warn("{}: post-vacuum cleanup failed and will be retried on the next start: {}", files.dat(), failed.getMessage());
        }
    }
}
