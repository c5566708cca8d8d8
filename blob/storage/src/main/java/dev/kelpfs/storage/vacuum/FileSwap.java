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
 * Swaps in a vacuum's files, ordering the steps so that a crash at any point leaves either the old or the new files
 * (docs/protocol/disk-format.md, Vacuum, Interrupted vacuum). The rules are:
 *
 * <ul>
 *   <li>the {@code .cpc} marker is created only after the new files and their directory entries are durable;
 *   <li>nothing is renamed before the marker is durable;
 *   <li>the marker is deleted only after the renames are durable, and new files are created only after its deletion is
 *       durable;
 *   <li>{@code .cpd} and {@code .cpx} are never deleted while the marker may exist.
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
     * Deletes the files left by an earlier vacuum. A leftover commit marker is safe to delete: its renames must have
     * completed, because a partially swapped volume cannot be vacuumed until the server restarts.
     */
    void removeLeftovers() throws IOException {
        if (disk.exists(files.compactionCommit())) {
            syncDirectories();
            disk.delete(files.compactionCommit());
        }
        disk.syncDirectory(files.dataDirectory());
        removeNewFiles();
    }

    /** Deletes the compacted files. The commit marker must not exist. */
    void removeNewFiles() throws IOException {
        disk.delete(files.compactedDat());
        disk.delete(files.compactedIdx());
    }

    /** Syncs the data directory and the index directory. */
    void syncDirectories() throws IOException {
        disk.syncDirectory(files.dataDirectory());
        if (!files.indexDirectory().equals(files.dataDirectory())) disk.syncDirectory(files.indexDirectory());
    }

    /**
     * Replaces the old files with the new ones, which must be durable. The caller must hold the write lock. Afterwards
     * the volume uses and owns the new files.
     *
     * @throws IncompleteSwapException if only some files were replaced, in which case the volume becomes read-only
     * @throws IOException on a disk error that left everything unchanged
     */
    void install(CompactedFiles newFiles) throws IOException {
        try {
            disk.open(files.compactionCommit(), Open.CREATE).close();
            disk.syncDirectory(files.dataDirectory());
            disk.rename(files.compactedDat(), files.dat());
        } catch (IOException e) {
            removeMarker(e);
            throw e;
        }
        // Point of no return: the volume continues with the already open new files, even if a rename fails.
        IOException failure = null;
        try {
            disk.syncDirectory(files.dataDirectory());
            disk.rename(files.compactedIdx(), files.idx());
        } catch (IOException e) {
            failure = e;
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
        } catch (IOException e) {
            e.addSuppressed(cause);
            throw incompleteSwap("may or may not be replaced on the next start", e);
        }
    }

    private IncompleteSwapException incompleteSwap(String problem, IOException cause) {
        String message = files.dat() + " " + problem + ", because of a disk error during vacuum (" + cause.getMessage()
                + "); restart the server on a healthy disk to complete or roll back the vacuum";
        rewrite.markHalfSwapped(message);
        return new IncompleteSwapException(message, cause);
    }

    /** Makes the renames durable, then deletes the marker and the caches derived from the old index. */
    void finish() {
        try {
            syncDirectories();
            for (Path cache : files.indexCaches()) disk.deleteTree(cache);
            disk.delete(files.compactionCommit());
            disk.syncDirectory(files.dataDirectory());
        } catch (IOException e) {
            LOG.warn(
                    "{}: post-vacuum cleanup failed and will be retried on the next start: {}",
                    files.dat(),
                    e.getMessage());
        }
    }

    /**
     * Thrown when a disk error interrupts the replacement of a volume's files. The files must be left untouched so that
     * recovery can run on the next server start.
     */
    static final class IncompleteSwapException extends IOException {
        private static final long serialVersionUID = 1L;

        IncompleteSwapException(String message, IOException cause) {
            super(message, cause);
        }
    }
}
