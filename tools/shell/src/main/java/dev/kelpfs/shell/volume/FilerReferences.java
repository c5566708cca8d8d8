package dev.kelpfs.shell.volume;

import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.repair.orphan.ReferencedFiles;
import dev.kelpfs.shell.fs.ChangedEntries;
import dev.kelpfs.shell.fs.EntryWalk;
import dev.kelpfs.shell.progress.Progress;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;

/** Collects the ids of all chunks that are referenced by entries of a filer. */
final class FilerReferences {
    private final FilerClient filer;
    private final ReferencedFiles references;
    private final Progress progress;
    private long files;

    /** @param progress counts the chunks */
    FilerReferences(FilerClient filer, ReferencedFiles references, Progress progress) {
        this.filer = filer;
        this.references = references;
        this.progress = progress;
    }

    /**
     * Reads all entries, and then the changes since the start: so an entry is not missed that was moved to a directory
     * that had been read already.
     *
     * @return how many files there are
     * @throws IOException also if the list of chunks of some file cannot be read, because its data would look like orphans
     */
    long collect() throws IOException {
        long start = filer.latestChangeNanos();
        if (start == 0) {
            throw new IOException("this filer does not report its latest change timestamp, which volume.fsck requires");
        }
        new EntryWalk(filer).below("/", (directory, entry) -> add(entry));
        ChangedEntries.visit(filer, start, (directory, entry) -> add(entry));
        return files;
    }

    private void add(Entry entry) throws IOException {
        if (!entry.getIsDirectory()) files++;
        filer.data().visitChunks(entry, chunk -> {
            ChunkIds.of(chunk).ifPresent(id -> references.add(id.volume(), id.key()));
            progress.add(1, 0);
        });
    }
}
