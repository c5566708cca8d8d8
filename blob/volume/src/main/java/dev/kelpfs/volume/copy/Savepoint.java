package dev.kelpfs.volume.copy;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.storage.volume.VolumeStats;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A savepoint to which backup copies of volumes can be rolled back. An update either appends to a copy's files or
 * replaces all of them, so the savepoint only needs to record the file lengths and retain replaced files. Not
 * thread-safe; methods block.
 *
 * <p>The {@code .kelp-savepoint} directory holds the replaced files and a {@code state} file. The first line of that
 * file is the savepoint's label, followed by one line per volume with the data file length, index length and name,
 * separated by spaces.
 */
final class Savepoint {
    static final String DIRECTORY = ".kelp-savepoint";

    /** The name and file lengths of a backed-up volume at the time of the savepoint. */
    private record SavedVolume(VolumeName name, long datBytes, long idxBytes) {}

    private final Disk disk;
    private final Store store;
    private final Path storeDirectory;
    private final Path directory;
    private final Map<VolumeId, SavedVolume> volumes = new HashMap<>();
    private String label = "";

    private Savepoint(Disk disk, Store store, Path storeDirectory) {
        this.disk = disk;
        this.store = store;
        this.storeDirectory = storeDirectory;
        this.directory = storeDirectory.resolve(DIRECTORY);
    }

    /**
     * Loads the savepoint, if there is one.
     *
     * @param storeDirectory the store's directory
     */
    static Savepoint open(Disk disk, Store store, Path storeDirectory) throws IOException {
        Savepoint savepoint = new Savepoint(disk, store, storeDirectory);
        savepoint.read();
        if (savepoint.label.isEmpty()) disk.deleteTree(savepoint.directory);
        else savepoint.finishMoves();
        return savepoint;
    }

    private Path state() {
        return directory.resolve("state");
    }

    private void read() throws IOException {
        if (!disk.exists(state())) return;
        String text = StandardCharsets.UTF_8
                .decode(disk.read(state(), Integer.MAX_VALUE))
                .toString();
        List<String> lines = text.lines().toList();
        label = lines.getFirst();
        for (String line : lines.subList(1, lines.size())) {
            String[] fields = line.split(" ", 3);
            VolumeName name = VolumeName.parse(fields[2])
                    .orElseThrow(() -> new IOException("invalid volume line in " + state() + ": " + line));
            volumes.put(name.id(), new SavedVolume(name, Long.parseLong(fields[0]), Long.parseLong(fields[1])));
        }
    }

    /** Returns the savepoint's label, or an empty string if there is no savepoint. */
    String label() {
        return label;
    }

    /**
     * Records the current state of all backed-up volumes, replacing any earlier savepoint.
     *
     * @param newLabel a single, non-empty line
     */
    void set(String newLabel) throws IOException {
        release();
        StringBuilder text = new StringBuilder(newLabel).append('\n');
        for (Volume volume : store.volumes()) {
            VolumeStats stats = volume.stats();
            SavedVolume now = new SavedVolume(volume.files().name(), stats.datBytes(), stats.idxBytes());
            volumes.put(volume.id(), now);
            text.append(now.datBytes)
                    .append(' ')
                    .append(now.idxBytes)
                    .append(' ')
                    .append(now.name)
                    .append('\n');
        }
        disk.createDirectories(directory);
        disk.replace(state(), StandardCharsets.UTF_8.encode(text.toString()));
        label = newLabel;
    }

    /** Discards the savepoint. */
    void release() throws IOException {
        // Delete the state file first: without it the other files are ignored, even after a crash.
        disk.delete(state());
        if (disk.isDirectory(directory)) disk.syncDirectory(directory);
        disk.deleteTree(directory);
        volumes.clear();
        label = "";
    }

    /**
     * Moves the files of a volume that is about to be replaced into the savepoint directory, if a rollback would need
     * them.
     *
     * @return whether the files were moved
     */
    boolean keep(VolumeId id) throws IOException {
        SavedVolume saved = volumes.get(id);
        if (saved == null) return false;
        VolumeFiles savedFiles = savedFiles(saved);
        VolumeFiles files = liveFiles(saved);
        if (disk.exists(savedFiles.dat()) || !disk.exists(files.dat())) return false;
        store.unmount(id);
        // The data file is moved in last and moved out first, so its presence implies that all files are in the
        // savepoint directory.
        moveAuxiliaryFiles(files, savedFiles);
        syncDirectories();
        disk.rename(files.dat(), savedFiles.dat());
        syncDirectories();
        return true;
    }

    /** Restores the files moved by {@link #keep} and mounts the volume. */
    void restore(VolumeId id) throws IOException {
        SavedVolume saved = volumes.get(id);
        if (saved == null) throw new IllegalArgumentException("volume " + id + " is not in the savepoint");
        store.unmount(id);
        move(savedFiles(saved).dat(), liveFiles(saved).dat());
        syncDirectories();
        moveAuxiliaryFiles(savedFiles(saved), liveFiles(saved));
        syncDirectories();
        store.mount(id);
    }

    /** Recovers from a crash in the middle of {@link #keep} or {@link #restore}. */
    private void finishMoves() throws IOException {
        for (SavedVolume saved : volumes.values()) {
            if (!disk.exists(savedFiles(saved).dat())
                    && auxiliaryFiles(savedFiles(saved)).stream().anyMatch(disk::exists)) restore(saved.name.id());
        }
    }

    /** Rolls back to the savepoint. Volumes added since are left unchanged. */
    void rollBack() throws IOException {
        for (SavedVolume saved : volumes.values()) {
            VolumeFiles files = liveFiles(saved);
            VolumeId id = saved.name.id();
            if (disk.exists(savedFiles(saved).dat())) {
                store.delete(id, false);
                // Make the deletion durable first. Otherwise a removal marker could survive a power loss and cause the
                // restored files to be deleted.
                syncDirectories();
                restore(id);
            }
            truncate(files, saved.datBytes, saved.idxBytes);
        }
        release();
    }

    /** Discards everything that was appended to a volume since its files had the given lengths, and remounts it. */
    void truncate(VolumeFiles files, long datBytes, long idxBytes) throws IOException {
        VolumeId id = files.name().id();
        store.unmount(id);
        if (!truncate(files.dat(), datBytes))
            throw new IOException(files.dat() + " is shorter than it was at the savepoint");
        // An index that is too short was corrupted by a crash. Delete it, so that the store rebuilds it from the data
        // file.
        if (!truncate(files.idx(), idxBytes)) disk.delete(files.idx());
        store.mount(id);
        if (store.volume(id).isEmpty())
            throw new IOException("cannot roll back the copy of volume " + id + " to the savepoint");
    }

    /**
     * Truncates a file to the given length.
     *
     * @return false if the file is shorter
     */
    private boolean truncate(Path path, long bytes) throws IOException {
        try (DiskFile file = disk.open(path, Open.READ_WRITE)) {
            if (file.size() > bytes) {
                file.truncate(bytes);
                file.sync();
            }
            return file.size() == bytes;
        }
    }

    private VolumeFiles liveFiles(SavedVolume saved) {
        return new VolumeFiles(saved.name, storeDirectory, storeDirectory);
    }

    private VolumeFiles savedFiles(SavedVolume saved) {
        return new VolumeFiles(saved.name, directory, directory);
    }

    /** Returns all of a volume's files except the data file. */
    private static List<Path> auxiliaryFiles(VolumeFiles files) {
        return List.of(files.idx(), files.vif(), files.tombstones());
    }

    private void moveAuxiliaryFiles(VolumeFiles from, VolumeFiles to) throws IOException {
        for (int i = 0; i < auxiliaryFiles(from).size(); i++)
            move(auxiliaryFiles(from).get(i), auxiliaryFiles(to).get(i));
    }

    private void move(Path from, Path to) throws IOException {
        if (disk.exists(from)) disk.rename(from, to);
    }

    private void syncDirectories() throws IOException {
        disk.syncDirectory(directory);
        disk.syncDirectory(storeDirectory);
    }
}
