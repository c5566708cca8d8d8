package dev.kelpfs.storage.ec;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.storage.files.VolumeName;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses data directories for shards, so that the loss of a disk loses as few shards of a volume as possible.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Coding a volume.
 */
final class ShardDirectories {
    /** A disk whose free space is less than that of the main one divided by this number gets no shards. */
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
     * Distributes new shards evenly over the disks, taking existing shards into account.
     *
     * @param main where the index of the volume is, or will be; others need a disk of the same type
     * @return the shards of each directory as bits, in the order of the directories
     */
    Map<EcDirectory, Integer> spread(VolumeName name, EcDirectory main, int shardBits) throws IOException {
        Map<EcDirectory, Integer> counts = new LinkedHashMap<>();
        long room = disk.space(main.data()).freeBytes() / MIN_SPACE_DIVISOR;
        for (EcDirectory directory : directories) {
            boolean suits = directory.equals(main)
                    || (directory.diskType().equals(main.diskType()) && disk.space(directory.data()).freeBytes() >= room);
            if (suits) counts.put(directory, 0);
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
                    .orElseThrow().getKey();
            counts.merge(next, 1, Integer::sum);
            chosen.merge(next, 1 << number, (some, more) -> some | more);
        }
        return chosen;
    }
}
