package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.storage.MountResult;
import dev.kelpfs.storage.volume.DeleteResult;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Generates volumes with a very large number of 16-byte files. The storage engine writes one volume and the others are
 * cloned from its files, which is ten times faster than writing each one. Every third file in the first volume is
 * deleted. Files are numbered from 0 across all volumes.
 *
 * @param files number of files, including deleted ones
 */
record ManyFiles(Path directory, long files) {
    public static final int VOLUMES = 8;
    private static final int DATA_BYTES = 16;
    private static final int DELETE_ONE_IN = 3;

    /** Rounds {@code files} down to a multiple of {@link #VOLUMES}. */
    public ManyFiles {
        files = files / VOLUMES * VOLUMES;
    }

    public long perVolume() {
        return files / VOLUMES;
    }

    public FileId id(long number) {
        return new FileId(
                volume((int) (number / perVolume())), new NeedleKey(1 + number % perVolume()), OpenedStore.COOKIE);
    }

    public boolean isDeleted(long number) {
        return number < perVolume() && number % DELETE_ONE_IN == 0;
    }

    /** Returns the content that {@link #fill} stores for this file number. */
    public byte[] content(long number) {
        long inVolume = number % perVolume();
        return ByteBuffer.allocate(DATA_BYTES)
                .putLong(inVolume)
                .putLong(~inVolume)
                .array();
    }

    /**
     * Creates and syncs all volumes.
     *
     * @return the engine's appends per second
     */
    public double fill(Ticker ticker) throws IOException {
        try (OpenedStore store = OpenedStore.open(RealDisk.create(), directory, ticker)) {
            long start = ticker.nanos();
            append(store.create(VOLUMES));
            double rate = perVolume() / (ticker.since(start).toNanos() / 1e9);
            // Unmount before copying the files; this also frees the volume's index memory.
            store.store().unmount(volume(VOLUMES - 1));
            for (int i = 0; i < VOLUMES - 1; i++) {
                for (String extension : new String[] {".dat", ".idx", ".vif"}) {
                    Files.copy(directory.resolve(VOLUMES + extension), directory.resolve(1 + i + extension));
                }
            }
            MountResult first = store.store().mount(volume(0));
            if (!(first instanceof MountResult.Mounted(Volume mounted)))
                throw new IOException("failed to mount the copied volume: " + first);
            delete(mounted);
            store.store().unmount(volume(0));
            return rate;
        }
    }

    private static VolumeId volume(int index) {
        return new VolumeId(1 + index);
    }

    private void append(Volume volume) throws IOException {
        ByteBuffer data = ByteBuffer.allocateDirect(DATA_BYTES);
        for (long number = 0; number < perVolume(); number++) {
            OpenedStore.append(volume, 1 + number, data.putLong(0, number).putLong(Long.BYTES, ~number));
        }
    }

    private void delete(Volume volume) throws IOException {
        for (long number = 0; number < perVolume(); number += DELETE_ONE_IN) {
            NeedleKey key = new NeedleKey(1 + number);
            DeleteResult deleted = volume.tryDelete(key, Optional.empty());
            if (deleted instanceof DeleteResult.Busy)
                deleted = volume.delete(key, Optional.empty(), Durability.PROCESS_DEATH);
            if (!(deleted instanceof DeleteResult.Deleted))
                throw new IOException("benchmark delete failed: " + deleted);
        }
    }
}
