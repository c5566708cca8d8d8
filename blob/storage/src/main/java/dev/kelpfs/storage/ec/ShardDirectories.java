package dev.kelpfs.storage.ec;

import dev.kelpfs.storage.files.VolumeName;
import java.io.IOException;
import java.nio.file.Path;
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

    private final List<EcDirectory> directories;
    private final EcFileSearch search;

    ShardDirectories(List<EcDirectory> directories, EcFileSearch search) {

        this.directories = directories;
        this.search = search;
    }

    /** Like {@link #spread}, but returns the files for each shard number. */
    Map<Integer, EcFiles> places(VolumeName name, Path main, int shardBits) throws IOException {
        EcDirectory first = directories.stream()
                .filter(directory -> directory.data().equals(main))
                .findFirst()
                .orElseThrow();
        Map<Integer, EcFiles> places = new HashMap<>();
        spread(name, first, shardBits).forEach((directory, bits) -> {
            for (int number : ShardBits.numbers(bits)) places.put(number, directory.files(name));
        });
        return places;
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
        long minFreeBytes = Math.max(0, search.freeBytes(main)) / MIN_SPACE_DIVISOR;
        for (EcDirectory directory : directories) {
            boolean isEligible = directory.equals(main)
                    || (directory.diskType().equals(main.diskType()) && search.freeBytes(directory) >= minFreeBytes);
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
