package dev.kelpfs.volume.copy;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.storage.volume.VolumeNumbers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A savepoint to which volume copies can be rolled back. Updates either extend a copy's files or replace all of them,
 * so it is enough to record the file lengths and move replaced files here. Not thread-safe; methods block.
 *
 * <p>The {@code .kelp-savepoint} directory holds the replaced files and a {@code state} file. Its first line is the
 * savepoint's label, followed by one line per volume with the data file length, index length and name, separated by
 * spaces.
 */
final class Savepoint {
    static final String DIRECTORY = ".kelp-savepoint";

    /** A copy's state at the savepoint. */
    private record Past(VolumeName name, long datBytes, long idxBytes) {}

    private final Disk disk;
    private final Store store;
    private final Path copies;
    private final Path directory;
    private final Map<VolumeId, Past> volumes = new HashMap<>();
    private String label = "";

    private Savepoint(Disk disk, Store store, Path copies) {
        this.disk = disk;
        this.store = store;
        this.copies = copies;
        this.directory = copies.resolve(DIRECTORY);
    }

    /**
     * Loads the savepoint, if there is one.
     *
     * @param storeDirectory the store's directory
     */
    static Savepoint open(Disk disk, Store store, Path copies) throws IOException {
        Savepoint savepoint = new Savepoint(disk, store, copies);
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
        String text;
        try (DiskFile file = disk.open(state(), Open.READ)) {
            ByteBuffer content = ByteBuffer.allocate((int) file.size());
            while (content.hasRemaining()) {
                if (file.read(content, content.position()) <= 0) throw new IOException(state() + " was truncated while being read");
            }
            text = new String(content.array(), StandardCharsets.UTF_8);
        }
        List<String> lines = text.lines().toList();
        label = lines.getFirst();
        for (String line : lines.subList(1, lines.size())) {
            String[] fields = line.split(" ", 3);
            VolumeName name = VolumeName.parse(fields[2]).orElseThrow(() -> new IOException("invalid volume line in " + state() + ": " + line));
            volumes.put(name.id(), new Past(name, Long.parseLong(fields[0]), Long.parseLong(fields[1])));
        }
    }

    /** Returns the savepoint's label, or an empty string if there is no savepoint. */
    String label() {
        return label;
    }

    /**
     * Records the current state of all copies, replacing any earlier savepoint.
     *
     * @param newLabel a single, non-empty line
     */
    void set(String newLabel) throws IOException {
        release();
        StringBuilder text = new StringBuilder(newLabel).append('\n');
        for (Volume volume : store.volumes()) {
            VolumeNumbers numbers = volume.numbers();
            Past now = new Past(volume.files().name(), numbers.datBytes(), numbers.idxBytes());
            volumes.put(volume.id(), now);
            text.append(now.datBytes).append(' ').append(now.idxBytes).append(' ').append(now.name).append('\n');
        }
        disk.createDirectories(directory);
        Path staged = directory.resolve("state.new");
        try (DiskFile file = disk.open(staged, Open.CREATE_NEW)) {
            file.write(ByteBuffer.wrap(text.toString().getBytes(StandardCharsets.UTF_8)), 0);
            file.sync();
        }
        disk.rename(staged, state());
        disk.syncDirectory(directory);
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
     * Moves the files of a copy that is about to be replaced into the savepoint, if it needs them.
     *
     * @return whether the files were moved
     */
    boolean keep(VolumeId id) throws IOException {
        Past past = volumes.get(id);
        if (past == null) return false;
        VolumeFiles kept = kept(past);
        VolumeFiles files = place(past);
        if (disk.exists(kept.dat()) || !disk.exists(files.dat())) return false;
        store.unmount(id);
        // The data file is moved in last and moved out first, so its presence implies that all files are here.
        moveOthers(files, kept);
        syncDirectories();
        disk.rename(files.dat(), kept.dat());
        syncDirectories();
        return true;
    }

    /** Restores the files moved by {@link #keep} and mounts the volume. */
    void putBack(VolumeId id) throws IOException {
        Past past = volumes.get(id);
        if (past == null) throw new IllegalArgumentException("volume " + id + " is not in the savepoint");
        store.unmount(id);
        move(kept(past).dat(), place(past).dat());
        syncDirectories();
        moveOthers(kept(past), place(past));
        syncDirectories();
        store.mount(id);
    }

    /** Recovers from a crash in the middle of {@link #keep} or {@link #restore}. */
    private void finishMoves() throws IOException {
        for (Past past : volumes.values()) {
            if (!disk.exists(kept(past).dat()) && others(kept(past)).stream().anyMatch(disk::exists)) putBack(past.name.id());
        }
    }

    /** Rolls back to the savepoint. Volumes added since are left unchanged. */
    void rollBack() throws IOException {
        for (Past past : volumes.values()) {
            VolumeFiles files = place(past);
            VolumeId id = past.name.id();
            if (disk.exists(kept(past).dat())) {
                store.delete(id, false);
                // Otherwise, after a power loss, a surviving removal marker would cause the restored files to be
                // deleted.
                syncDirectories();
                putBack(id);
            }
            store.unmount(id);
            if (!truncate(files.dat(), past.datBytes)) throw new IOException(files.dat() + " is shorter than it was at the savepoint");
            // A crash may have corrupted the index. If it is deleted, the store rebuilds it from the data.
            if (!truncate(files.idx(), past.idxBytes)) disk.delete(files.idx());
            store.mount(id);
            if (store.volume(id).isEmpty()) throw new IOException("cannot roll back the copy of volume " + id + " to the savepoint");
        }
        release();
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

    private VolumeFiles place(Past past) {
        return new VolumeFiles(past.name, copies, copies);
    }

    private VolumeFiles kept(Past past) {
        return new VolumeFiles(past.name, directory, directory);
    }

    /** Returns all of a volume's files except the data file. */
    private static List<Path> others(VolumeFiles files) {
        return List.of(files.idx(), files.vif(), files.tombstones());
    }

    private void moveOthers(VolumeFiles from, VolumeFiles to) throws IOException {
        for (int i = 0; i < others(from).size(); i++) move(others(from).get(i), others(to).get(i));
    }

    private void move(Path from, Path to) throws IOException {
        if (disk.exists(from)) disk.rename(from, to);
    }

    private void syncDirectories() throws IOException {
        disk.syncDirectory(directory);
        disk.syncDirectory(copies);
    }
}
