package dev.kelpfs.storage.files;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFullException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Deletes a volume's files (docs/protocol/disk-format.md, Removing a volume). */
public final class VolumeRemoval {
    private VolumeRemoval() {}

    /**
     * Deletes all files of a regular volume, durably deleting the data file first. A crash midway leaves either the
     * {@code .note} marker, so that the next start resumes the removal, or an index without data, which is never
     * mounted. Either way, a deleted volume cannot reappear. The volume info file is kept if shards in the same
     * directory share it.
     */
    public static void removeAll(Disk disk, VolumeFiles files) throws IOException {
        mark(disk, files);
        disk.delete(files.dat());
        disk.syncDirectory(files.dataDirectory());
        List<Path> paths = new ArrayList<>();
        for (VolumeFiles location : List.of(files, files.indexBesideData())) {
            paths.add(location.idx());
            paths.add(location.compactedIdx());
            paths.addAll(location.indexCaches());
        }
        if (hasShards(disk, files)) {
            VolumeInfo info = VolumeInfoFile.read(disk, files.vif()).orElse(VolumeInfo.NONE);
            // Clear the read-only flag, so that the volume is writable if it is later decoded from its shards.
            if (info.readOnly())
                VolumeInfoFile.write(disk, files.vif(), info.withReadOnly(false, false, info.expireAtEpochSeconds()));
        } else {
            paths.add(files.vif());
        }
        paths.addAll(List.of(
                files.compactedDat(),
                files.compactionCommit(),
                files.tierCommit(),
                files.pendingUpload(),
                files.tombstones(),
                files.stagedTombstones()));
        paths.addAll(leftovers(disk, files));
        for (Path path : paths) disk.deleteTree(path);
        disk.syncDirectory(files.dataDirectory());
        if (!files.indexDirectory().equals(files.dataDirectory())) disk.syncDirectory(files.indexDirectory());
        disk.delete(files.note());
    }

    private static boolean hasShards(Disk disk, VolumeFiles files) throws IOException {
        String shard = files.name() + ".ec";
        return disk.list(files.dataDirectory()).stream()
                .anyMatch(file -> file.startsWith(shard) && !file.endsWith(".tmp"));
    }

    private static void mark(Disk disk, VolumeFiles files) throws IOException {
        if (disk.exists(files.note())
                || (!disk.exists(files.idx())
                        && !disk.exists(files.indexBesideData().idx()))) return;
        try {
            disk.open(files.note(), Open.CREATE).close();
        } catch (DiskFullException e) {
            // Proceed without the marker, since volumes are often deleted to free a full disk. After a crash, the index
            // file must then be deleted manually.
            return;
        }
        disk.syncDirectory(files.dataDirectory());
    }

    /** Returns the volume's leftover files: data file tails saved by repairs, and temporary files left by a crash. */
    private static List<Path> leftovers(Disk disk, VolumeFiles files) throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path directory : new TreeSet<>(List.of(files.dataDirectory(), files.indexDirectory()))) {
            for (String name : disk.list(directory)) {
                boolean torn = name.startsWith(files.name() + VolumeFiles.TORN_SUFFIX);
                boolean staged = name.equals(files.name() + ".idx.tmp") || name.equals(files.name() + ".vif.tmp");
                if (torn || staged) found.add(directory.resolve(name));
            }
        }
        return found;
    }
}
