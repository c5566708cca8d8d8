package dev.kelpfs.storage.volume;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.RecordReader;
import dev.kelpfs.storage.files.VolumeFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records how far each mounted volume of a directory has been synced. After a crash, this tells a write that a power
 * loss has discarded from the loss of durable data. Thread-safe.
 *
 * <p>A point is written after each sync of the volume, but is not synced itself, so after a power loss it may be too
 * low. A volume without a point is treated as entirely durable. Write errors are therefore only logged.
 *
 * <p>Source: docs/protocol/disk-format.md, Sync points.
 */
public final class SyncPoints {
    /** The name of the file, which exists only while volumes are mounted, or after a crash. */
    public static final String FILE_NAME = ".kelp-synced";

    private static final Logger LOG = LoggerFactory.getLogger(SyncPoints.class);
    private static final int SLOT_BYTES = 32;
    private static final int MAX_FILE_BYTES = 16 << 20;

    private final Disk disk;
    private final @Nullable Path directory;

    /** Guards all mutable state, including that of the marks. */
    private final ReentrantLock lock = new ReentrantLock();

    private final Map<Integer, Slot> slots = new HashMap<>();

    private final BitSet usedPositions = new BitSet();

    private @Nullable DiskFile file;

    /** True if a volume was added since the last sync. */
    private boolean hasNewSlots;

    private boolean isDirectorySynced;

    /**
     * The durable part of a volume.
     *
     * @param revision the compaction revision of the files
     * @param rows the number of index rows whose records are durable
     * @param datBytes the durable length of the data file
     */
    record Point(int revision, long rows, long datBytes) {}

    private record Slot(int position, Point point) {}

    private SyncPoints(Disk disk, @Nullable Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    /** Returns an instance that records nothing. */
    static SyncPoints none(Disk disk) {
        return new SyncPoints(disk, null);
    }

    /** Loads what a crashed server has left in a data directory. The caller must hold the directory's lock. */
    public static SyncPoints open(Disk disk, Path directory) {
        SyncPoints points = new SyncPoints(disk, directory);
        Path path = directory.resolve(FILE_NAME);
        if (disk.exists(path)) points.update(() -> points.load(path));
        return points;
    }

    private void load(Path path) throws IOException {
        DiskFile content = file();
        ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(content.size(), MAX_FILE_BYTES));
        RecordReader.readFully(content, path, bytes, 0, 0);
        bytes.flip().order(ByteOrder.LITTLE_ENDIAN);
        for (int position = 0; bytes.remaining() >= SLOT_BYTES; position++) {
            int id = bytes.getInt();
            Point point = new Point(bytes.getInt(), bytes.getLong(), bytes.getLong());
            bytes.position((position + 1) * SLOT_BYTES);
            if (id != 0 && point.rows >= 0 && slots.putIfAbsent(id, new Slot(position, point)) == null)
                usedPositions.set(position);
        }
    }

    /** Returns the point of a volume that was not unmounted cleanly, or empty if all of it must be durable. */
    Optional<Point> afterCrash(VolumeFiles files, int revision) {
        lock.lock();
        try {
            Slot slot = isHere(files) ? slots.get(files.name().id().bits()) : null;
            return slot == null || slot.point.revision != revision ? Optional.empty() : Optional.of(slot.point);
        } finally {
            lock.unlock();
        }
    }

    /** Starts tracking a volume that was just opened. Call {@link #sync} before it accepts writes. */
    Mark track(VolumeFiles files, Point end) {
        Mark mark = new Mark(files.name().id().bits(), isHere(files));
        // If only the process has crashed, the later records are still not durable.
        Point last = afterCrash(files, end.revision).orElse(end);
        update(() -> mark.set(
                new Point(end.revision, Math.min(last.rows, end.rows), Math.min(last.datBytes, end.datBytes))));
        return mark;
    }

    /** Returns false for an incoming copy, which is opened elsewhere and may have the id of a mounted volume. */
    private boolean isHere(VolumeFiles files) {
        return files.dataDirectory().equals(directory);
    }

    /** Makes the points of newly tracked volumes durable. */
    public void sync() {
        update(() -> {
            if (!hasNewSlots || directory == null) return;
            file().sync();
            if (!isDirectorySynced) disk.syncDirectory(directory);
            isDirectorySynced = true;
            hasNewSlots = false;
        });
    }

    /** Closes the file, once all volumes are unmounted. */
    public void close() {
        update(this::closeFile);
    }

    /** The point of one mounted volume. */
    final class Mark {
        private final int id;

        private int revision;

        private boolean isTracked;

        private Mark(int id, boolean isTracked) {
            this.id = id;
            this.isTracked = isTracked;
        }

        /** Returns whether the recorded point differs from the end of the volume. */
        boolean isBefore(Point end) {
            lock.lock();
            try {
                Slot slot = isTracked ? slots.get(id) : null;
                return slot != null && !slot.point.equals(end);
            } finally {
                lock.unlock();
            }
        }

        /** Records a sync. Ignores a sync of files that a vacuum has replaced. */
        void advance(Point point) {
            update(() -> {
                if (point.revision == revision) set(point);
            });
        }

        /** Durably records that a vacuum has installed new, synced files. */
        void restart(Point point) {
            update(() -> set(point));
            sync();
        }

        /** Stops tracking a volume that was synced and unmounted, or will be deleted. */
        void remove() {
            update(this::clear);
        }

        private void set(Point point) throws IOException {
            if (!isTracked) return;
            revision = point.revision;
            Slot old = slots.get(id);
            Slot slot = new Slot(old == null ? usedPositions.nextClearBit(0) : old.position, point);
            if (slot.equals(old)) return;
            hasNewSlots |= old == null || old.point.revision != revision;
            slots.put(id, slot);
            usedPositions.set(slot.position);
            write(id, slot);
        }

        private void clear() throws IOException {
            Slot slot = isTracked ? slots.remove(id) : null;
            isTracked = false;
            if (slot == null) return;
            usedPositions.clear(slot.position);
            write(0, slot);
            if (!slots.isEmpty()) return;
            closeFile();
            isDirectorySynced = false;
            disk.delete(path());
            hasNewSlots = false;
        }
    }

    // In little-endian order, a torn write cannot leave a value that is higher than the new one.
    private void write(int id, Slot slot) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(SLOT_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        bytes.putInt(id).putInt(slot.point.revision).putLong(slot.point.rows).putLong(slot.point.datBytes);
        file().write(bytes.clear(), (long) slot.position * SLOT_BYTES);
    }

    private DiskFile file() throws IOException {
        if (file == null) file = disk.open(path(), Disk.Open.CREATE);
        return file;
    }

    private void closeFile() throws IOException {
        DiskFile open = file;
        file = null;
        if (open != null) open.close();
    }

    private Path path() {
        return Objects.requireNonNull(directory).resolve(FILE_NAME);
    }

    private interface Update {
        void run() throws IOException;
    }

    private void update(Update update) {
        lock.lock();
        try {
            update.run();
        } catch (IOException e) {
            LOG.debug("failed to update {}: {}", path(), e.getMessage());
        } finally {
            lock.unlock();
        }
    }
}
