package dev.kelpfs.storage.ec;

import dev.kelpfs.disk.DeviceErrorException;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.storage.files.VolumeName;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the files of erasure-coded volumes in the data directories.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Loading shards at startup.
 */
final class EcFileSearch {
    private static final int SUPERBLOCK_BYTES = 8;

    private final Disk disk;
    private final List<EcDirectory> directories;

    EcFileSearch(Disk disk, List<EcDirectory> directories) {
        this.disk = disk;
        this.directories = directories;
    }

    /** A shard file that has not been opened yet. */
    record Found(int number, EcDirectory directory, EcFiles files) {}

    /** Returns the volumes that have at least one shard file or shard index. */
    List<VolumeName> names() throws IOException {
        TreeMap<String, VolumeName> names = new TreeMap<>();
        for (EcDirectory directory : directories) {
            for (String file : list(disk, directory.data())) {
                int dot = Math.max(0, file.lastIndexOf('.'));
                if (!file.endsWith(".ecx")
                        && EcFiles.shardNumber(file.substring(dot)).isEmpty()) continue;
                VolumeName.parse(file.substring(0, dot)).ifPresent(name -> names.put(name.toString(), name));
            }
        }
        return List.copyOf(names.values());
    }

    /**
     * Returns whether a volume's shards are complete. If the regular volume still exists, the encoding may have been
     * interrupted, and only the info file proves that it finished.
     */
    boolean isEncoded(VolumeName name) throws IOException {
        boolean plain = false;
        boolean markedEncoded = false;
        for (EcDirectory directory : directories) {
            EcFiles files = directory.files(name);
            plain |= size(directory.data().resolve(name + ".dat")) > SUPERBLOCK_BYTES;
            markedEncoded |= EcParameters.read(disk, List.of(files.vif())).encodeEpochNanos() != 0;
        }
        return markedEncoded || !plain;
    }

    /**
     * Finds the requested shards on this server, without duplicates. Empty files, which SeaweedFS may leave behind, are
     * ignored.
     */
    List<Found> shards(VolumeName name, int shardBits) throws IOException {
        List<Found> found = new ArrayList<>();
        int seen = 0;
        for (EcDirectory directory : directories) {
            EcFiles files = directory.files(name);
            Set<String> present = Set.copyOf(list(disk, directory.data()));
            for (int number : ShardBits.numbers(shardBits & ~seen)) {
                Path path = files.shard(number);
                if (!present.contains(path.getFileName().toString()) || size(path) == 0) continue;
                found.add(new Found(number, directory, files));
                seen |= 1 << number;
            }
        }
        return found;
    }

    /**
     * Finds the shard index, preferring a non-empty file next to the shards.
     *
     * @throws IOException if there is no index
     */
    Path index(VolumeName name) throws IOException {
        Path empty = null;
        // A disk that was offline may have the index of an earlier encoder run.
        List<EcDirectory> latestFirst = new ArrayList<>();
        for (EcDirectory directory : directories) {
            if (isOfLatestRun(directory.files(name))) latestFirst.add(directory);
        }
        latestFirst.addAll(directories);
        for (EcDirectory directory : latestFirst) {
            for (Path path : directory.files(name).indexes()) {
                long bytes = size(path);
                if (bytes > 0) return path;
                if (bytes == 0 && empty == null) empty = path;
            }
        }
        if (empty == null)
            throw new NoSuchFileException("shard index " + name + ".ecx is missing from all data directories");
        return empty;
    }

    boolean hasIndex(VolumeName name) throws IOException {
        for (EcDirectory directory : directories) {
            for (Path path : directory.files(name).indexes()) {
                if (disk.exists(path)) return true;
            }
        }
        return false;
    }

    /** Returns the parameters of the latest encoder run, from the info files. */
    EcParameters parameters(VolumeName name) throws IOException {
        return parameters(latest(name));
    }

    /** Returns the directory whose info file describes the latest encoder run. */
    EcFiles latest(VolumeName name) throws IOException {
        EcFiles latest = directories.getFirst().files(name);
        for (EcDirectory directory : directories) {
            EcParameters known = parameters(latest);
            EcParameters found = parameters(directory.files(name));
            if (found.encodeEpochNanos() > known.encodeEpochNanos() || (found.datBytes() > 0 && known.datBytes() == 0))
                latest = directory.files(name);
        }
        return latest;
    }

    /** Returns whether a directory's info file is as recent as any other on this server. */
    boolean isOfLatestRun(EcFiles files) throws IOException {
        EcParameters own = parameters(files);
        EcParameters latest = parameters(files.name());
        return own.encodeEpochNanos() == latest.encodeEpochNanos() && own.datBytes() == latest.datBytes();
    }

    /** Returns whether a directory's info file names an encoder run, and another directory's names a later one. */
    boolean isOfEarlierRun(EcFiles files) throws IOException {
        long run = parameters(files).encodeEpochNanos();
        return run != 0 && run < parameters(files.name()).encodeEpochNanos();
    }

    private EcParameters parameters(EcFiles files) throws IOException {
        try {
            return EcParameters.read(disk, List.of(files.vif()));
        } catch (DeviceErrorException e) {
            if (directories.size() == 1) throw e;
            return EcParameters.read(disk, List.of());
        }
    }

    /** Lists a directory. A lost or failed disk counts as empty, so that the other disks remain usable. */
    static List<String> list(Disk disk, Path directory) throws IOException {
        try {
            return disk.list(directory);
        } catch (NoSuchFileException | DeviceErrorException e) {
            return List.of();
        }
    }

    /**
     * Returns the directory for a volume's new shards: the directory that already holds its shards, or else the
     * directory with the most free space.
     */
    EcDirectory directoryForNewShards(VolumeName name) throws IOException {
        EcDirectory best = directories.getFirst();
        long maxFree = -1;
        for (EcDirectory directory : directories) {
            if (disk.exists(directory.files(name).ecx())) return directory;
            long free = freeBytes(directory);
            if (free > maxFree) best = directory;
            maxFree = Math.max(maxFree, free);
        }
        return best;
    }

    /** Returns the free space of a directory, or -1 if its disk is lost or has failed. */
    long freeBytes(EcDirectory directory) throws IOException {
        try {
            return disk.isDirectory(directory.data())
                    ? disk.space(directory.data()).freeBytes()
                    : -1;
        } catch (DeviceErrorException e) {
            return -1;
        }
    }

    /** Returns a file's size, or -1 if it does not exist. */
    private long size(Path path) throws IOException {
        return disk.exists(path) ? disk.size(path) : -1;
    }
}
