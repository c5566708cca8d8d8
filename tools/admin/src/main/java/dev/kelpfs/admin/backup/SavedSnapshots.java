package dev.kelpfs.admin.backup;

import com.google.protobuf.ByteString;
import dev.kelpfs.admin.files.MetadataFile;
import dev.kelpfs.admin.files.OutputFile;
import dev.kelpfs.admin.files.RecoveryClient;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.SnapshotPaths;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.wire.filer.FullEntry;
import dev.kelpfs.wire.kelp.DirectorySnapshot;
import dev.kelpfs.wire.kelp.PreservedEntry;
import dev.kelpfs.wire.kelp.RetentionState;
import dev.kelpfs.wire.kelp.SnapshotImport;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;

/**
 * The snapshots and retention settings in a cluster backup. A snapshot is saved as its differences from the saved live
 * entries. The file is gzip-compressed, and holds length-delimited messages: one {@code RetentionState}, and then a
 * {@code SnapshotImport} for each preserved entry. Not thread-safe.
 *
 * <p>Source: docs/design/undelete.md, Backups and key rotation.
 */
final class SavedSnapshots {
    private static final String PREFIX = "snapshots-";

    private final Disk disk;
    private final Path directory;
    private final Path file;

    /**
     * Refers to the snapshots that belong to some saved entries, so that replacing those switches to both atomically.
     *
     * @param digest the fingerprint of the entries
     */
    SavedSnapshots(Disk disk, Path directory, ByteString digest) {
        this.disk = disk;
        this.directory = directory;
        this.file = directory.resolve(PREFIX + HexFormat.of().formatHex(digest.toByteArray()) + ".gz");
    }

    /**
     * Saves the snapshots. The live entries must be final, because whatever changed before they were read must be
     * preserved here.
     *
     * @param before the state before the first volume was saved; later snapshots are left to the next backup
     */
    void save(RetentionState before, RecoveryClient recovery, FilerClient filer, SavedMetadata live)
            throws IOException {
        if (before.getVersion() == 0) return;
        for (RetentionState state = remaining(before, recovery); ; ) {
            try {
                write(state, recovery, filer, live);
                return;
            } catch (IOException e) {
                RetentionState fewer = remaining(state, recovery);
                if (fewer.equals(state)) throw e;
                state = fewer;
            }
        }
    }

    private static RetentionState remaining(RetentionState state, RecoveryClient recovery) throws IOException {
        Set<Long> ids = recovery.status().getState().getSnapshotsList().stream()
                .map(DirectorySnapshot::getId)
                .collect(Collectors.toSet());
        return state.toBuilder()
                .clearSnapshots()
                .addAllSnapshots(state.getSnapshotsList().stream()
                        .filter(each -> ids.contains(each.getId()))
                        .toList())
                .build();
    }

    private void write(RetentionState state, RecoveryClient recovery, FilerClient filer, SavedMetadata live)
            throws IOException {
        // If the entries have not changed, the previous backup has a file of the same name.
        Path staged = file.resolveSibling(file.getFileName() + ".new");
        OutputFile.write(staged, true, plain -> {
            try (OutputStream out = new GZIPOutputStream(new BufferedOutputStream(plain))) {
                state.writeDelimitedTo(out);
                // Newest first, because the filer assumes that a path that a snapshot preserves is in all older ones.
                for (DirectorySnapshot snapshot : state.getSnapshotsList().reversed())
                    recovery.export(snapshot, entry -> write(snapshot, entry, out));
                if (state.getSnapshotsCount() > 0)
                    live.readStaged(record -> writeLink(record, state, filer, out), _ -> false);
            }
        });
        try (DiskFile written = disk.open(staged, Open.READ_WRITE)) {
            written.sync();
        }
        disk.rename(staged, file);
        disk.syncDirectory(directory);
    }

    /** A hard-linked file may have been changed through another path. */
    private static void writeLink(FullEntry record, RetentionState state, FilerClient filer, OutputStream out)
            throws IOException {
        if (record.getEntry().getHardLinkId().isEmpty()) return;
        EntryPath path =
                EntryPath.parseStored(record.getDir()).child(record.getEntry().getName());
        for (DirectorySnapshot snapshot : state.getSnapshotsList()) {
            EntryPath root = EntryPath.parse(snapshot.getPath());
            if (!path.isBelow(root)) continue;
            PreservedEntry.Builder preserved = PreservedEntry.newBuilder().setPath(path.toString());
            filer.find(path.moved(root, root.child(SnapshotPaths.DIRECTORY).child(snapshot.getName()))
                            .toString())
                    .ifPresent(preserved::setEntry);
            write(snapshot, preserved.build(), out);
        }
    }

    private static void write(DirectorySnapshot snapshot, PreservedEntry entry, OutputStream out) throws IOException {
        SnapshotImport.newBuilder()
                .setSnapshot(snapshot)
                .addEntries(entry)
                .build()
                .writeDelimitedTo(out);
    }

    /** Deletes the files that belong to other entries. */
    void deleteOthers() throws IOException {
        for (String name : disk.list(directory)) {
            if (name.startsWith(PREFIX) && !directory.resolve(name).equals(file)) disk.delete(directory.resolve(name));
        }
    }

    /** Returns the settings and the list of snapshots, or empty if the cluster had none. */
    Optional<RetentionState> state() throws IOException {
        if (!disk.exists(file)) return Optional.empty();
        try (InputStream in = MetadataFile.open(file)) {
            return Optional.of(RetentionState.parseDelimitedFrom(in));
        }
    }

    /** Receives the entry that a snapshot preserves. */
    interface EntryVisitor {
        void visit(DirectorySnapshot snapshot, PreservedEntry preserved) throws IOException;
    }

    void read(EntryVisitor visitor) throws IOException {
        if (!disk.exists(file)) return;
        try (InputStream in = MetadataFile.open(file)) {
            RetentionState _ = RetentionState.parseDelimitedFrom(in);
            for (SnapshotImport next; (next = SnapshotImport.parseDelimitedFrom(in)) != null; )
                visitor.visit(next.getSnapshot(), next.getEntries(0));
        }
    }

    static String describe(DirectorySnapshot snapshot, PreservedEntry preserved) {
        return preserved.getPath() + " in snapshot " + snapshot.getName();
    }
}
