package dev.kelpfs.storage.ec;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.storage.files.VolumeName;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses data directories for shards so that a disk failure loses as few of a volume's shards as possible.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Encoding a volume.
 */
final class ShardDirectories {
    /** A disk is only eligible for shards if it has at least half as much free space as the main disk. */
    private static final int MIN_SPACE_DIVISOR = 2;

    private final Disk disk;
    private final List<EcDirectory> directories;
    private final EcFileSearch search;

    ShardDirectories(Disk disk, List<EcDirectory> directories, EcFileSearch search) {
        this.disk = disk;
        this.directories = directories;
        this.search = search;
    }

    /**
     * Distributes new shards evenly across the disks, taking existing shards into account.
     *
     * @param main the directory that holds or will hold the volume's index; only directories of the same disk type are
     *     used
     * @return a shard bit mask for each directory, in directory order
     */
    Map<EcDirectory, Integer> spread(VolumeName name, EcDirectory main, int shardBits) throws IOException {
        Map<EcDirectory, Integer> counts = new LinkedHashMap<>();
        long minFreeBytes = disk.space(main.data()).freeBytes() / MIN_SPACE_DIVISOR;
        for (EcDirectory directory : directories) {
            boolean isEligible = directory.equals(main)
                    || (directory.diskType().equals(main.diskType())
                            && disk.space(directory.data()).freeBytes() >= minFreeBytes);
            if (isEligible) counts.put(directory, 0);
        }
        for (EcFileSearch.Found found : search.shards(name, ~shardBits)) {
            counts.computeIfPresent(found.directory(), (_, count) -> count + 1);
        }
        Map<EcDirectory, Integer> chosen = new HashMap<>();
        for (int number : ShardBits.numbers(shardBits)) {
            EcDirectory next = counts.entrySet().stream()
                    .min(Map.Entry.<EcDirectory, Integer>comparingByValue()
                            .thenComparing(entry -> !entry.getKey().equals(main))
                            .thenComparingInt(entry -> entry.getKey().diskId()))
                    .orElseThrow()
                    .getKey();
            counts.merge(next, 1, Integer::sum);
            chosen.merge(next, 1 << number, (some, more) -> some | more);
        }
        return chosen;
    }
}
