package dev.kelpfs.storage;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.storage.files.Tombstones;
import dev.kelpfs.storage.files.VolumeName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The names of the volumes that have files in a data directory.
 *
 * <p>Source: docs/protocol/disk-format.md, Volume files, Opening a volume. SeaweedFS looks for {@code .idx} and
 * {@code .vif} only in the data directory, so it misses a volume that has lost its info file and keeps its index in
 * another directory.
 *
 * @param names volumes with an index, an info file, or vacuum or erasure coding files
 * @param dataOnly volumes that have only a data file, larger than a superblock; these are not opened
 * @param plain base names of volumes that consist of exactly a data, an index and an info file in the same directory
 * @param erasureCoded volumes with shards and no data file
 */
record DirectoryScan(
        List<VolumeName> names, List<VolumeName> dataOnly, Set<String> plain, Set<VolumeName> erasureCoded) {
    private static final Pattern SHARD = Pattern.compile("\\.ec(x|[0-9]{2})");
    private static final Pattern SUFFIX = Pattern.compile("\\.(idx|vif|note|cpc|cpd|cpx|cpv|ecx|ec[0-9]{2})");
    private static final int SUPERBLOCK_BYTES = 8;
    private static final Set<String> PLAIN = Set.of(".dat", ".idx", ".vif");

    static DirectoryScan of(Disk disk, Path dataDirectory, Path indexDirectory) throws IOException {
        Set<String> bases = new TreeSet<>();
        Set<String> data = new TreeSet<>();
        Map<String, Set<String>> suffixes = new HashMap<>();
        for (String file : disk.list(dataDirectory)) {
            int dot = Math.max(0, file.lastIndexOf('.'));
            String suffix = file.substring(dot);
            if (suffix.equals(Tombstones.SUFFIX)) continue;
            suffixes.computeIfAbsent(file.substring(0, dot), _ -> new HashSet<>())
                    .add(suffix);
            if (SUFFIX.matcher(suffix).matches()) bases.add(file.substring(0, dot));
            if (suffix.equals(".dat")) data.add(file.substring(0, dot));
        }
        data.removeAll(bases);
        if (!indexDirectory.equals(dataDirectory) && !data.isEmpty()) {
            Set<String> indexes = new HashSet<>(disk.list(indexDirectory));
            data.stream().filter(base -> indexes.contains(base + ".idx")).forEach(bases::add);
            data.removeAll(bases);
        }
        // A data file that holds at most a superblock is left over from an interrupted creation.
        for (String base : List.copyOf(data)) {
            if (disk.size(dataDirectory.resolve(base + ".dat")) <= SUPERBLOCK_BYTES) data.remove(base);
        }
        List<String> erasureCoded = suffixes.entrySet().stream()
                .filter(found -> !found.getValue().contains(".dat")
                        && found.getValue().stream().anyMatch(SHARD.asMatchPredicate()))
                .map(Map.Entry::getKey)
                .toList();
        if (!indexDirectory.equals(dataDirectory)) suffixes.clear();
        suffixes.values().removeIf(found -> !found.equals(PLAIN));
        return new DirectoryScan(
                parsed(bases), parsed(data), Set.copyOf(suffixes.keySet()), Set.copyOf(parsed(erasureCoded)));
    }

    private static List<VolumeName> parsed(Collection<String> bases) {
        return bases.stream().map(VolumeName::parse).flatMap(Optional::stream).toList();
    }
}
