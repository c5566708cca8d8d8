package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.admin.files.PastChanges;
import dev.kelpfs.admin.files.RecoveryClient;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.repair.orphan.ReferencedFiles;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;

/** Collects the ids of all chunks that a filer's entries reference, or that it holds for restores and snapshots. */
final class FilerReferences {
    private final FilerClient filer;
    private final RecoveryClient recovery;
    private final ReferencedFiles references;
    private final Progress progress;
    private long files;

    /**
     * Creates a collector.
     *
     * @param progress counts the chunks
     */
    FilerReferences(FilerClient filer, RecoveryClient recovery, ReferencedFiles references, Progress progress) {
        this.filer = filer;
        this.recovery = recovery;
        this.references = references;
        this.progress = progress;
    }

    /**
     * Scans all entries, then replays the changes since the scan started, so that an entry moved into an already
     * scanned directory is not missed.
     *
     * @return the number of files
     * @throws IOException on failure, including if a chunk manifest cannot be read, since its chunks would look
     *     orphaned
     */
    long collect() throws IOException {
        long start = filer.latestChangeNanos();
        if (start == 0) {
            throw new IOException("this filer does not report its latest change timestamp, which volume.fsck requires");
        }
        new EntryWalk(filer).below("/", (directory, entry) -> add(entry));
        // Data only leaves the held journal for deletion, or for an entry that the replay then shows.
        recovery.visitHeld(this::add);
        PastChanges.entries(filer, start, (directory, entry) -> add(entry));
        return files;
    }

    private void add(Entry entry) throws IOException {
        if (!entry.getIsDirectory()) files++;
        filer.data().visitChunks(entry, this::add);
    }

    private void add(FileChunk chunk) {
        ChunkIds.of(chunk).ifPresent(id -> references.add(id.volume(), id.key()));
        progress.add(1, 0);
    }
}
