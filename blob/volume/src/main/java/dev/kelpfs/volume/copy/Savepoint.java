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
 * An earlier state of the copies of volumes, to which they can return. Updates extend the files of a copy or replace all of them. So the
 * lengths that the files had are enough, and the replaced files, which are moved here. For one thread, which blocks.
 *
 * <p>The directory {@code .kelp-savepoint} has the replaced files, and a file {@code state}. Its first line is the label of the savepoint.
 * Then there is one line for each volume: length of the data file, length of the index, and name, separated by spaces.
 */
final class Savepoint {
    static final String DIRECTORY = ".kelp-savepoint";

    /** What a copy was then. */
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

    /** @param copies the directory of the store */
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

    /** What the state belongs to; empty if there is none. */
    String label() {
        return label;
    }

    /** Remembers the present state of all copies instead of an earlier one. @param newLabel one line, not empty */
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

    /** Forgets the earlier state. */
    void release() throws IOException {
        // Without this file the others mean nothing, also after a crash.
        disk.delete(state());
        if (disk.isDirectory(directory)) disk.syncDirectory(directory);
        disk.deleteTree(directory);
        volumes.clear();
        label = "";
    }

    /** Takes the files of a copy that will be replaced, if the earlier state needs them. @return whether it has taken them */
    boolean keep(VolumeId id) throws IOException {
        Past past = volumes.get(id);
        if (past == null) return false;
        VolumeFiles kept = kept(past);
        VolumeFiles files = place(past);
        if (disk.exists(kept.dat()) || !disk.exists(files.dat())) return false;
        store.unmount(id);
        // The data file moves last, and first on its way back. So all are here if it is here.
        moveOthers(files, kept);
        syncDirectories();
        disk.rename(files.dat(), kept.dat());
        syncDirectories();
        return true;
    }

    /** Gives back what {@link #keep} took, and mounts it. */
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

    /** After a kill in the middle of {@link #keep} or {@link #putBack}. */
    private void finishMoves() throws IOException {
        for (Past past : volumes.values()) {
            if (!disk.exists(kept(past).dat()) && others(kept(past)).stream().anyMatch(disk::exists)) putBack(past.name.id());
        }
    }

    /** Returns to the earlier state. Volumes that came later stay as they are. */
    void rollBack() throws IOException {
        for (Past past : volumes.values()) {
            VolumeFiles files = place(past);
            VolumeId id = past.name.id();
            if (disk.exists(kept(past).dat())) {
                store.delete(id, false);
                // After a power loss, the mark of a removal would take along what is put back.
                syncDirectories();
                putBack(id);
            }
            store.unmount(id);
            if (!truncate(files.dat(), past.datBytes)) throw new IOException(files.dat() + " is shorter than it was at the savepoint");
            // A crash may have damaged the index. Without one, the store makes it from the data.
            if (!truncate(files.idx(), past.idxBytes)) disk.delete(files.idx());
            store.mount(id);
            if (store.volume(id).isEmpty()) throw new IOException("cannot roll back the copy of volume " + id + " to the savepoint");
        }
        release();
    }

    /** @return false if the file is shorter */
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

    /** All files but that with the data. */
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
