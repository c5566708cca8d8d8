package dev.kelpfs.mount.filer;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.WriteAttributes;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.fs.FilerFiles;
import dev.kelpfs.mount.kernel.MustWaitException;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The file API, plus the renames and deletions that keep open files alive. Every request throws
 * {@link MustWaitException} on threads that must not block. Thread-safe.
 */
public final class ClusterFiles extends FilerFiles {
    /**
     * Creates a tree.
     *
     * @param signature identifies this mount to the filer as the origin of its changes
     */
    public ClusterFiles(FilerClient filer, int signature) {
        super(filer, List.of(signature));
    }

    @Override
    public void beforeBlocking() {
        MustWaitException.check();
    }

    /**
     * Unlinks a file that is still open.
     *
     * @param isOpen tests whether an entry belongs to the open file
     * @return the entry, if this was its last link; its data is then kept and must be passed to {@link #dropData}
     */
    public Optional<Entry> deleteOpen(EntryPath path, Predicate<Entry> isOpen) throws IOException {
        return change(List.of(path), transaction -> {
            Optional<Entry> last = Optional.of(transaction.require(path))
                    .filter(existing -> ownsData(existing) && isOpen.test(existing));
            if (last.isPresent()) transaction.deleteKeepingData(path);
            else transaction.delete(path);
            return last;
        });
    }

    /**
     * Renames a file over one that is still open. Returns the replaced entry as {@link #deleteOpen} does.
     *
     * @param nowNanos the file's new change time
     * @param isOpen see {@link #deleteOpen}
     */
    public Optional<Entry> renameOverOpen(EntryPath from, EntryPath to, long nowNanos, Predicate<Entry> isOpen)
            throws IOException {
        return change(List.of(from, to), transaction -> {
            Entry file = transaction.require(from);
            Optional<Entry> last = transaction.find(to).filter(existing -> ownsData(existing) && isOpen.test(existing));
            if (last.isPresent()) transaction.deleteKeepingData(to);
            else transaction.delete(to);
            transaction.deleteKeepingData(from);
            transaction.put(to, changed(file, nowNanos));
            return last;
        });
    }

    /**
     * Asks the filer to delete unreferenced chunks. The deletion goes through the filer, which can detect that another
     * filer has relinked the file in the meantime.
     *
     * @param path an unused temporary path, which is never visible to other clients
     */
    public void dropData(EntryPath path, List<FileChunk> chunks) throws IOException {
        if (chunks.isEmpty()) return;
        change(List.of(path), transaction -> {
            transaction.put(path, Entry.newBuilder().addAllChunks(chunks).build());
            transaction.delete(path);
            return path;
        });
    }

    /**
     * Atomically swaps two files.
     *
     * @param nowNanos the new ctime of both files
     */
    public void exchange(EntryPath one, EntryPath other, long nowNanos) throws IOException {
        change(List.of(one, other), transaction -> {
            Entry first = transaction.require(one);
            Entry second = transaction.require(other);
            transaction.deleteKeepingData(one);
            transaction.deleteKeepingData(other);
            transaction.put(one, changed(second, nowNanos));
            transaction.put(other, changed(first, nowNanos));
            return first;
        });
    }

    /** Returns whether the data goes away with the entry: no other link has it, and it does not remain as a version. */
    private static boolean ownsData(Entry file) {
        return file.getHardLinkCounter() <= 1 && !WriteAttributes.isRetained(file);
    }

    private static Entry changed(Entry entry, long nowNanos) {
        return entry.toBuilder()
                .setAttributes(entry.getAttributes().toBuilder()
                        .setCtime(Math.floorDiv(nowNanos, EpochNanos.PER_SECOND))
                        .setCtimeNs((int) Math.floorMod(nowNanos, EpochNanos.PER_SECOND)))
                .build();
    }
}
