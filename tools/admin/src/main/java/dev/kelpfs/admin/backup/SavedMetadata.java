package dev.kelpfs.admin.backup;

import com.google.protobuf.ByteString;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.admin.files.MetadataFile;
import dev.kelpfs.core.FileId;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.volume.copy.VolumeBackup;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FullEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The filer metadata in a cluster backup. New metadata is staged next to the previous backup's, and replaces it once
 * the backup is complete. Not thread-safe.
 */
public final class SavedMetadata {
    /** SeaweedFS filers keep their change log here. It is not backed up, because it contains no user files. */
    private static final String SYSTEM_LOG = "/topics/.system/log";

    private static final int MAX_LOST = 100;
    /** Maximum number of missing paths to buffer before checking the change log for renames. */
    private static final int MAX_MISSING_PATHS = 1_000_000;
    /**
     * Maximum number of rounds for resolving renames during a backup. The limit can be high because later rounds take
     * only a few milliseconds each.
     */
    private static final int MAX_ROUNDS = 1000;
    /** Maximum number of lookups for a renamed file, which can be renamed again while it is being looked up. */
    private static final int MAX_LOOKUPS = 5;

    private final Disk disk;
    private final Path directory;
    private final VolumeBackup volumes;
    /** Start time of the metadata scan. The staged metadata reflects all changes before this time. */
    private long startNanos;

    /**
     * Creates an instance.
     *
     * @param volumes the saved volumes
     */
    SavedMetadata(Disk disk, Path directory, VolumeBackup volumes) {
        this.disk = disk;
        this.directory = directory;
        this.volumes = volumes;
    }

    private Path committedFile() {
        return directory.resolve("names.meta.gz");
    }

    private Path stagedFile() {
        return directory.resolve("names-new.meta.gz");
    }

    /**
     * Returns the temporary file for entries that were renamed during the scan. It exists only until they are merged.
     */
    private Path movedFile() {
        return directory.resolve("names-moved.meta.gz");
    }

    boolean exists() {
        return disk.exists(committedFile());
    }

    /**
     * Returns a fingerprint of the saved metadata: the file length, plus the checksum and length in the gzip trailer
     * (RFC 1952).
     */
    ByteString digest() throws IOException {
        requireExists();
        return digest(committedFile());
    }

    /** Returns the fingerprint that the staged metadata will have. */
    ByteString stagedDigest() throws IOException {
        return digest(stagedFile());
    }

    private ByteString digest(Path file) throws IOException {
        ByteString end = SavedCluster.read(disk, file, Long.BYTES);
        return end.concat(ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES).putLong(0, disk.size(file))));
    }

    /**
     * Summary of the saved metadata.
     *
     * @param count number of entries
     * @param volumes ids of the volumes that hold their data
     */
    public record Summary(long count, Set<Long> volumes) {}

    /**
     * Stages all of a filer's entries next to the previous backup.
     *
     * @param listener called for each entry
     */
    public Summary save(FilerClient filer, Runnable listener) throws IOException {
        startNanos = filer.latestChangeNanos();
        EntryWalk walk = new EntryWalk(filer);
        MetadataFile.write(
                stagedFile(),
                sink -> walk.below("/", (parent, entry) -> {
                    if (parent.equals(SYSTEM_LOG) || parent.startsWith(SYSTEM_LOG + "/")) return;
                    sink.accept(record(parent, entry));
                    listener.run();
                }));
        // Entries that moved into an already scanned directory are missing, and entries that moved out of one may be
        // duplicated.
        MovedPaths moved = new MovedPaths(filer, startNanos);
        if (moved.next()) resolveRenames(moved, filer, walk);
        long[] count = new long[1];
        Set<Long> used = new TreeSet<>();
        MetadataFile.read(stagedFile(), record -> {
            count[0]++;
            addVolumes(filer, record.getEntry(), used);
        });
        return new Summary(count[0], used);
    }

    /** Updates the staged metadata with the current paths of renamed files. */
    private void resolveRenames(MovedPaths moved, FilerClient filer, EntryWalk walk) throws IOException {
        // Cumulative number of entries found by the end of each round.
        List<Long> ends = new ArrayList<>();
        long[] found = new long[1];
        MetadataFile.write(movedFile(), file -> {
            MetadataFile.Sink sink = record -> {
                file.accept(record);
                found[0]++;
            };
            // Further renames can happen during a round. The next round looks up only those, so the rounds get shorter.
            do {
                if (ends.size() == MAX_ROUNDS) {
                    throw new IOException("files such as " + moved.roots().getFirst()
                            + " are being renamed faster than they can be looked up;"
                            + " keeping the previous backup. Retry when there are fewer renames");
                }
                for (String path : moved.roots()) {
                    Optional<Entry> now = filer.find(path);
                    if (now.isEmpty()) continue;
                    sink.accept(record(EntryName.of(path).directory(), now.get()));
                    if (now.get().getIsDirectory())
                        walk.below(path, (parent, entry) -> sink.accept(record(parent, entry)));
                }
                ends.add(found[0]);
            } while (moved.next());
        });
        MetadataFile.write(stagedFile(), sink -> {
            readStaged(sink, path -> moved.lastRound(path) > 0);
            long[] read = new long[1];
            int[] ended = new int[1];
            MetadataFile.read(movedFile(), record -> {
                while (read[0] == ends.get(ended[0])) ended[0]++;
                read[0]++;
                // Skip entries that were renamed again, because a later round has their current path.
                if (moved.lastRound(EntryWalk.join(
                                record.getDir(), record.getEntry().getName()))
                        <= ended[0] + 1) sink.accept(record);
            });
        });
        disk.delete(movedFile());
    }

    private static FullEntry record(String parent, Entry entry) {
        return FullEntry.newBuilder().setDir(parent).setEntry(entry).build();
    }

    /** Streams the staged entries, except those with excluded paths. */
    void readStaged(MetadataFile.Sink sink, Predicate<String> isExcluded) throws IOException {
        MetadataFile.read(stagedFile(), record -> {
            if (!isExcluded.test(
                    EntryWalk.join(record.getDir(), record.getEntry().getName()))) sink.accept(record);
        });
    }

    /** Adds the ids of the volumes that hold a file's data, including the chunks listed in its chunk manifests. */
    static void addVolumes(FilerClient filer, Entry entry, Set<Long> used) {
        ids(entry).forEach(id -> used.add(id.volume().value()));
        if (entry.getChunksList().stream().noneMatch(FileChunk::getIsChunkManifest)) return;
        try {
            filer.data()
                    .visitChunks(
                            entry,
                            chunk -> ChunkIds.of(chunk)
                                    .ifPresent(id -> used.add(id.volume().value())));
        } catch (IOException e) {
            // The manifest is missing, or its volume is offline. Both cases are detected when the volumes are saved.
        }
    }

    /**
     * Result of comparing the staged metadata with the saved volumes.
     *
     * @param newVolumes volumes that must be saved again, because they hold data for files replaced in the meantime
     * @param lost paths of files whose data is missing from the source cluster; at most 100
     */
    public record Revision(Set<Long> newVolumes, List<String> lost) {
        public Revision() {
            this(new TreeSet<>(), new ArrayList<>());
        }
    }

    /**
     * Updates staged entries whose data was deleted before its volume was saved. Deleted files are dropped, and
     * replaced files get their new chunks, even if they have since been renamed.
     *
     * @param saved volumes that were saved after the metadata
     */
    public Revision revise(FilerClient filer, Set<Long> saved) throws IOException {
        Revision revision = new Revision();
        long[] outdated = new long[1];
        MetadataFile.read(stagedFile(), record -> outdated[0] += isOutdated(record.getEntry(), saved) ? 1 : 0);
        if (outdated[0] == 0) return revision;
        NavigableSet<String> missingPaths = new TreeSet<>();
        NavigableSet<String> moved = new TreeSet<>();
        MetadataFile.write(
                stagedFile(),
                sink -> MetadataFile.read(stagedFile(), record -> {
                    if (!isOutdated(record.getEntry(), saved)) {
                        sink.accept(record);
                        return;
                    }
                    String path =
                            EntryWalk.join(record.getDir(), record.getEntry().getName());
                    Optional<Entry> now = filer.find(path);
                    if (now.isEmpty()) {
                        missingPaths.add(path);
                        if (missingPaths.size() == MAX_MISSING_PATHS) {
                            moved.addAll(MovedPaths.currentPaths(missingPaths, startNanos, filer));
                            missingPaths.clear();
                        }
                        return;
                    }
                    sink.accept(record.toBuilder().setEntry(now.get()).build());
                    if (!ids(now.get()).equals(ids(record.getEntry()))) {
                        addMissingVolumes(now.get(), revision);
                    } else if (revision.lost.size() < MAX_LOST) {
                        revision.lost.add(path);
                    }
                }));
        moved.addAll(MovedPaths.currentPaths(missingPaths, startNanos, filer));
        addMoved(moved, filer, revision);
        return revision;
    }

    private void addMissingVolumes(Entry entry, Revision revision) {
        ids(entry).stream()
                .filter(id -> !volumes.has(id))
                .forEach(id -> revision.newVolumes.add(id.volume().value()));
    }

    /** Stages the files that are now at these paths, following any further renames. */
    private void addMoved(NavigableSet<String> paths, FilerClient filer, Revision revision) throws IOException {
        NavigableSet<String> moved = paths;
        for (int i = 0; !moved.isEmpty(); i++) {
            if (i == MAX_LOOKUPS) throw new IOException("some files keep being renamed, such as " + moved.first());
            NavigableSet<String> present = moved;
            NavigableSet<String> missing = new TreeSet<>();
            MetadataFile.write(stagedFile(), sink -> {
                readStaged(sink, present::contains);
                for (String path : present) {
                    Optional<Entry> now = filer.find(path);
                    if (now.isEmpty()) {
                        missing.add(path);
                        continue;
                    }
                    sink.accept(record(EntryName.of(path).directory(), now.get()));
                    addMissingVolumes(now.get(), revision);
                }
            });
            moved = MovedPaths.currentPaths(missing, startNanos, filer);
        }
    }

    private boolean isOutdated(Entry entry, Set<Long> saved) {
        return ids(entry).stream().anyMatch(id -> saved.contains(id.volume().value()) && !volumes.has(id));
    }

    static List<FileId> ids(Entry entry) {
        return entry.getChunksList().stream()
                .filter(chunk -> chunk.getSize() > 0)
                .flatMap(chunk -> ChunkIds.of(chunk).stream())
                .toList();
    }

    /** Commits the staged metadata. Called after the volumes have been saved. */
    public void complete() throws IOException {
        try (DiskFile file = disk.open(stagedFile(), Open.READ_WRITE)) {
            file.sync();
        }
        disk.rename(stagedFile(), committedFile());
        disk.syncDirectory(directory);
    }

    /** Streams all saved entries, each directory before its contents. */
    public void read(MetadataFile.Sink sink) throws IOException {
        requireExists();
        MetadataFile.read(committedFile(), sink);
    }

    private void requireExists() throws IOException {
        if (!exists())
            throw new IOException(directory + " does not contain a cluster backup: "
                    + committedFile().getFileName() + " is missing");
    }

    /** Returns whether any saved file has data in a volume. */
    boolean hasFiles() throws IOException {
        boolean[] found = new boolean[1];
        if (exists())
            MetadataFile.read(
                    committedFile(),
                    record -> found[0] |= !ids(record.getEntry()).isEmpty());
        return found[0];
    }
}
