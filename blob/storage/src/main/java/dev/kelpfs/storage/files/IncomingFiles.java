package dev.kelpfs.storage.files;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A volume's files while they are being received from another server. They are staged in a subdirectory, where they are
 * never mounted, and then replace the old files atomically using the vacuum commit protocol: after a crash, either the
 * old or the new files are present. Incomplete files are removed on the next start. Not thread-safe.
 */
public final class IncomingFiles {
    private static final String DIRECTORY = ".kelp-incoming";

    private final Disk disk;
    private final VolumeFiles destination;
    private final VolumeFiles staged;

    private IncomingFiles(Disk disk, VolumeFiles destination) {
        this.disk = disk;
        this.destination = destination;
        this.staged = new VolumeFiles(
                destination.name(),
                destination.dataDirectory().resolve(DIRECTORY),
                destination.indexDirectory().resolve(DIRECTORY));
    }

    /**
     * Creates the staging directory.
     *
     * @param target the final location; existing files there stay in use until {@link #install}
     */
    public static IncomingFiles begin(Disk disk, VolumeFiles target) throws IOException {
        IncomingFiles files = new IncomingFiles(disk, target.located(disk));
        disk.createDirectories(files.staged.dataDirectory());
        disk.createDirectories(files.staged.indexDirectory());
        files.remove();
        return files;
    }

    /** Removes crash leftovers from a data or index directory. */
    public static void removeLeftovers(Disk disk, Path directory) throws IOException {
        disk.deleteTree(directory.resolve(DIRECTORY));
    }

    /** Returns the paths to write the new files to. */
    public VolumeFiles staged() {
        return staged;
    }

    /**
     * Replaces the old files, if any, with the new files. All files must be closed, and the new files synced.
     *
     * @throws IOException on a disk error; the next server start completes or rolls back the installation
     */
    public void install() throws IOException {
        CompactionLeftovers.recover(disk, destination);
        // The info file of a tiered volume locates its data, so it must change atomically with the index.
        boolean isTierChange = isTiered(staged) || isTiered(destination);
        if (isTierChange && !disk.exists(staged.vif())) VolumeInfoFile.write(disk, staged.vif(), VolumeInfo.NONE);
        if (!isTierChange && disk.exists(staged.vif())) disk.rename(staged.vif(), destination.vif());
        // Crash-safe: a tombstone file that does not match the data file is ignored.
        disk.delete(destination.tombstones());
        if (disk.exists(staged.tombstones())) disk.rename(staged.tombstones(), destination.tombstones());
        if (!isTierChange || disk.exists(staged.dat())) disk.rename(staged.dat(), destination.compactedDat());
        disk.rename(staged.idx(), destination.compactedIdx());
        disk.syncDirectory(destination.indexDirectory());
        disk.syncDirectory(destination.dataDirectory());
        if (isTierChange) disk.rename(staged.vif(), destination.tierCommit());
        else disk.open(destination.compactionCommit(), Open.CREATE).close();
        disk.syncDirectory(destination.dataDirectory());
        if (isTierChange) CompactionLeftovers.completeTierChange(disk, destination);
        else CompactionLeftovers.completeOrRemove(disk, destination);
    }

    private boolean isTiered(VolumeFiles files) throws IOException {
        try {
            return VolumeInfoFile.read(disk, files.vif())
                    .map(VolumeInfo::tierObject)
                    .isPresent();
        } catch (VolumeInfoFile.CorruptVolumeInfoException e) {
            return false;
        }
    }

    /** Deletes the staged files, if they still exist. */
    public void remove() throws IOException {
        for (Path file : new Path[] {staged.dat(), staged.idx(), staged.vif(), staged.tombstones()}) disk.delete(file);
    }
}
