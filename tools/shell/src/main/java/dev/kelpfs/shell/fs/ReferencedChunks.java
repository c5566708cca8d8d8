package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.admin.files.PastChanges;
import dev.kelpfs.admin.files.RecoveryClient;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.repair.orphan.ReferencedFiles;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Tracks the chunks referenced by a filer's files, to prevent two entries from sharing a chunk: deleting either entry
 * would destroy the data of both. Uses about 19 bytes of off-heap memory per chunk. Thread-safe.
 */
final class ReferencedChunks implements AutoCloseable {
    private final FilerClient filer;
    /** Guarded by {@code this}. */
    private final ReferencedFiles chunks;

    /** The chunks of deleted files that the filer still holds. Guarded by {@code this}. */
    private final ReferencedFiles held;

    /**
     * Scans all entries, then replays the change log from the start of the scan (if the filer supports it), so that
     * concurrently moved entries are not missed.
     *
     * @param progress counts the scanned entries
     */
    ReferencedChunks(FilerClient filer, RecoveryClient recovery, RandomGenerator random, Progress progress)
            throws IOException {
        this.filer = filer;
        this.chunks = new ReferencedFiles(random);
        this.held = new ReferencedFiles(random);
        try {
            long start = filer.latestChangeNanos();
            new EntryWalk(filer, progress).below("/", (directory, entry) -> add(entry));
            recovery.visitHeld(chunk -> ChunkIds.of(chunk).ifPresent(id -> held.add(id.volume(), id.key())));
            PastChanges.entries(filer, start, (directory, entry) -> add(entry));
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private synchronized void add(Entry entry) {
        ids(entry).forEach(id -> chunks.add(id.volume(), id.key()));
    }

    /**
     * Returns whether a file at another path references this entry's data. Hard links are exempt: they share data by
     * design, and the filer reference-counts it.
     */
    boolean isUsedByAnotherFile(String directory, Entry entry) throws FilerException {
        if (!entry.getHardLinkId().isEmpty()) return false;
        List<FileId> shared = ids(entry).filter(this::isUsed).toList();
        return !shared.isEmpty()
                && filer.find(EntryWalk.join(directory, entry.getName()))
                        .filter(existing -> ids(existing).toList().containsAll(shared))
                        .isEmpty();
    }

    /** Returns whether an entry's data belongs to a deleted file, and so will be deleted when its window ends. */
    synchronized boolean isHeld(Entry entry) {
        return ids(entry).anyMatch(id -> held.contains(id.volume(), id.key().bits()) && !isUsed(id));
    }

    private synchronized boolean isUsed(FileId id) {
        return chunks.contains(id.volume(), id.key().bits());
    }

    /**
     * Returns the ids of an entry's top-level chunks. Manifests are not expanded, because a manifest's own chunk id is
     * enough to identify the file.
     */
    private static Stream<FileId> ids(Entry entry) {
        return entry.getChunksList().stream().flatMap(chunk -> ChunkIds.of(chunk).stream());
    }

    @Override
    public synchronized void close() {
        chunks.close();
        held.close();
    }
}
