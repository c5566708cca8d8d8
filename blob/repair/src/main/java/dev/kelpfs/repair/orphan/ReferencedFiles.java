package dev.kelpfs.repair.orphan;

import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.NeedleIndex;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The set of file ids that are still referenced, grouped by volume. Uses about 19 bytes of off-heap memory per file.
 * Not thread-safe.
 */
public final class ReferencedFiles implements AutoCloseable {
    private static final long PRESENT = IndexEntry.of(8, 1);

    private final Map<VolumeId, NeedleIndex> byVolume = new HashMap<>();
    private final Optional<RandomGenerator> seedsForNewVolumes;

    /** Creates a set that tracks all volumes. */
    public ReferencedFiles(RandomGenerator random) {
        seedsForNewVolumes = Optional.of(random);
    }

    /**
     * Creates a set that tracks only the given volumes.
     *
     * @param volumes files in other volumes are ignored
     */
    public ReferencedFiles(Collection<VolumeId> volumes, RandomGenerator random) {
        seedsForNewVolumes = Optional.empty();
        for (VolumeId volume : volumes) byVolume.put(volume, new NeedleIndex(random.nextLong()));
    }

    public void add(VolumeId volume, NeedleKey key) {
        seedsForNewVolumes.ifPresent(
                random -> byVolume.computeIfAbsent(volume, _ -> new NeedleIndex(random.nextLong())));
        NeedleIndex keys = byVolume.get(volume);
        if (keys != null) keys.put(key.bits(), PRESENT);
    }

    public boolean contains(VolumeId volume, long keyBits) {
        NeedleIndex keys = byVolume.get(volume);
        return keys != null && keys.find(keyBits) != IndexEntry.ABSENT;
    }

    @Override
    public void close() {
        byVolume.values().forEach(NeedleIndex::close);
    }
}
