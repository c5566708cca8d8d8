package dev.kelpfs.storage.volume;

import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The steps applied to a few keys of one volume before and during a crash, generated from a seed.
 *
 * @param version the volume's record version
 * @param files the volume's paths; the index may be in a separate directory
 */
record CrashScript(RecordVersion version, VolumeFiles files, List<Step> steps) {
    static final int KEYS = 3;

    /** Number of keys that have content before the script starts. */
    static final int INITIAL_KEYS = 2;

    private static final Map<Layout, Map<Path, byte[]>> INITIAL_FILES = new ConcurrentHashMap<>();

    private record Layout(RecordVersion version, VolumeFiles files) {}

    /** One step of a script. */
    sealed interface Step {
        /**
         * Writes a key.
         *
         * @param raw whether to append it as a raw record from another replica
         */
        record Store(long key, byte[] data, boolean raw, Durability durability) implements Step {
            @Override
            public String toString() {
                return "Store[" + key + ", " + (data.length > 100 ? data.length + " bytes" : Arrays.toString(data))
                        + (raw ? ", raw, " : ", ") + durability + "]";
            }
        }

        record Delete(long key, Durability durability) implements Step {}

        /** Compacts, applies the changes, and commits. */
        record Vacuum(List<Step> changes) implements Step {}

        /** Unmounts and reopens the volume. */
        record Reopen(boolean synced) implements Step {}

        /** Like {@link Reopen}, but the index file is lost in between. */
        record LoseIndex() implements Step {}
    }

    /**
     * Generates a random script.
     *
     * @param changesOnly whether to generate only writes and deletes
     */
    static CrashScript generate(SplittableRandom random, int count, boolean changesOnly) {
        RecordVersion version =
                RecordVersion.of(Math.min(3, random.nextInt(1, 6))).orElseThrow();
        Path index = random.nextInt(4) == 0 ? Path.of("/index") : Volumes.DATA;
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            steps.add(
                    switch (changesOnly ? 9 : random.nextInt(10)) {
                        case 0, 1 -> new Step.Vacuum(changes(random, random.nextInt(3)));
                        case 2 -> new Step.Reopen(random.nextBoolean());
                        case 3 -> new Step.LoseIndex();
                        default -> change(random);
                    });
        }
        return new CrashScript(version, new VolumeFiles(Volumes.FILES.name(), Volumes.DATA, index), List.copyOf(steps));
    }

    private static List<Step> changes(SplittableRandom random, int count) {
        List<Step> changes = new ArrayList<>();
        for (int i = 0; i < count; i++) changes.add(change(random));
        return List.copyOf(changes);
    }

    private static Step change(SplittableRandom random) {
        long key = random.nextInt(1, KEYS + 1);
        Durability durability = random.nextInt(3) == 0 ? Durability.POWER_LOSS : Durability.PROCESS_DEATH;
        if (random.nextInt(3) == 0) return new Step.Delete(key, durability);
        boolean raw = random.nextInt(4) == 0;
        // Identical content is not rewritten, but must still be made durable on request.
        if (random.nextInt(6) == 0) return new Step.Store(key, initialContent(key), raw, durability);
        // In version 1, the torn header of a record with 1 to 3 bytes looks like that of an empty SeaweedFS file.
        byte[] data = new byte[random.nextInt(4) == 0 ? 0 : random.nextInt(4, 60)];
        random.nextBytes(data);
        return new Step.Store(key, data, raw, durability);
    }

    /** Returns the content of a key before the script starts. */
    static byte[] initialContent(long key) {
        return ("content of " + key + " before").getBytes(StandardCharsets.UTF_8);
    }

    /** Returns a disk with the initial volume, which is identical for all scripts with the same version and paths. */
    MemoryDisk disk() throws IOException {
        Layout layout = new Layout(version, files);
        Map<Path, byte[]> known = INITIAL_FILES.get(layout);
        if (known == null) {
            known = createInitialDisk().snapshot();
            INITIAL_FILES.put(layout, known);
        }
        return Volumes.disk(Set.copyOf(List.of(Volumes.DATA, files.indexDirectory())), known);
    }

    private MemoryDisk createInitialDisk() throws IOException {
        MemoryDisk disk = Volumes.disk();
        disk.createDirectories(files.indexDirectory());
        Volumes.createFiles(disk, version);
        if (!files.indexDirectory().equals(Volumes.DATA)) {
            disk.delete(Volumes.FILES.idx());
            Volumes.write(disk, files.idx(), new byte[0]);
        }
        Volume volume = Volumes.open(disk, files);
        for (long key = 1; key <= INITIAL_KEYS; key++) Volumes.put(volume, key, 1, initialContent(key));
        volume.unmount(true);
        return disk;
    }
}
