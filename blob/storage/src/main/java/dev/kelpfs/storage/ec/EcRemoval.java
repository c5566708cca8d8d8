package dev.kelpfs.storage.ec;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.storage.files.VolumeName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Deletes shard files from all of a server's directories.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Shards.
 */
final class EcRemoval {
    private static final List<String> SMALL_FILE_SUFFIXES = List.of(".ecj.", ".ecsum.", ".vif.");

    private final Disk disk;
    private final List<EcDirectory> directories;

    EcRemoval(Disk disk, List<EcDirectory> directories) {
        this.disk = disk;
        this.directories = directories;
    }

    void remove(VolumeName name, int shardBits) throws IOException {
        boolean shardsRemain = false;
        List<EcFiles> reachable = new ArrayList<>();
        for (EcDirectory directory : directories) {
            if (!EcFileSearch.list(disk, directory.data()).isEmpty()) reachable.add(directory.files(name));
        }
        for (EcFiles files : reachable) shardsRemain |= removeShards(files, shardBits);
        // Remaining shards on other disks may still use this directory's index and journal.
        if (shardsRemain) return;
        for (EcFiles files : reachable) removeAuxiliaryFiles(files);
    }

    /**
     * Deletes the given shards from one directory.
     *
     * @return whether the directory still has shards
     */
    private boolean removeShards(EcFiles files, int shardBits) throws IOException {
        boolean shardsRemain = false;
        boolean removed = false;
        for (String file : disk.list(files.data())) {
            int number = shardOf(files.name(), file);
            if (number < 0) continue;
            if (!ShardBits.has(shardBits, number)) {
                shardsRemain |= !file.endsWith(EcFiles.STAGED);
                continue;
            }
            disk.delete(files.data().resolve(file));
            removed = true;
        }
        if (!shardsRemain) disk.delete(files.ecsum());
        if (removed) disk.syncDirectory(files.data());
        return shardsRemain;
    }

    /** Returns the shard number of a final or temporary file, or -1 if it is not a shard of this volume. */
    private static int shardOf(VolumeName name, String file) {
        String finalName =
                file.endsWith(EcFiles.STAGED) ? file.substring(0, file.length() - EcFiles.STAGED.length()) : file;
        int dot = finalName.lastIndexOf('.');
        if (dot < 0 || !finalName.substring(0, dot).equals(name.toString())) return -1;
        return EcFiles.shardNumber(finalName.substring(dot)).orElse(-1);
    }

    /** Returns whether a file is left over from a crash while receiving a journal or another small file. */
    private static boolean isReceiveLeftover(VolumeName name, String file) {
        return file.endsWith(EcFiles.STAGED)
                && SMALL_FILE_SUFFIXES.stream().anyMatch(suffix -> file.startsWith(name + suffix));
    }

    private void removeAuxiliaryFiles(EcFiles files) throws IOException {
        for (Path index : files.indexes()) {
            disk.delete(index);
            disk.delete(EcFiles.staged(index));
        }
        for (Path journal : files.journals()) disk.delete(journal);
        for (String file : disk.list(files.data())) {
            if (isReceiveLeftover(files.name(), file)) disk.delete(files.data().resolve(file));
        }
        boolean plain = disk.exists(files.data().resolve(files.name() + ".dat"));
        if (!plain) disk.delete(files.vif());
        disk.syncDirectory(files.data());
        if (!files.data().equals(files.index())) disk.syncDirectory(files.index());
    }
}
