package dev.kelpfs.filesystem.open;

import com.google.protobuf.Descriptors.FieldDescriptor;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.VisibleChunks;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Rejection;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.ContentAttributes;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A file opened for random-access reads and writes. Writes are staged and become the file's content atomically on
 * {@link #commit}; until then, other clients see the old content. Thread-safe.
 *
 * <p>If another client modified the file in the meantime, {@code commit} overlays the written ranges on that client's
 * version.
 */
public final class OpenFile {
    private final FileTree files;
    private final InstantSource clock;
    private final PieceStore pieces;
    private EntryPath path;
    /** The entry as of open or the last commit. A new file has no chunks. */
    private Entry base;
    /** Offset at which the old content was truncated, or {@code Long.MAX_VALUE} if it was not truncated. */
    private long truncatedAt;
    /** Newly written chunks that have not been committed to the entry yet. */
    private List<FileChunk> written = List.of();

    private long size;
    private long newest;
    private boolean isChanged;
    /**
     * The attributes as of open or the last commit. A commit writes only the fields that differ from these, which
     * preserves concurrent changes to the others.
     */
    private FuseAttributes originalAttributes;
    /** The size to which the file was extended by a truncate, or 0 if it was not extended. */
    private long minSize;
    /** Whether a commit failed without a response, in which case the filer may have applied it. */
    private boolean isOutcomeUnknown;

    private @Nullable BlockReader reader;

    private OpenFile(FileTree files, InstantSource clock, EntryPath path, Entry base, boolean isNew) {
        this.files = files;
        this.clock = clock;
        this.pieces = new PieceStore(files);
        this.path = path;
        this.isChanged = isNew;
        this.truncatedAt = isNew ? 0 : Long.MAX_VALUE;
        this.base = base;
        this.originalAttributes = isNew ? FuseAttributes.getDefaultInstance() : base.getAttributes();
        this.size = EntryContent.size(base);
    }

    /** Opens an existing file, first fetching its content if it is in remote storage. */
    public static OpenFile existing(FileTree files, InstantSource clock, EntryPath path, Entry entry)
            throws IOException {
        return new OpenFile(files, clock, path, files.fetch(path, entry), false);
    }

    /**
     * Opens a new file, which does not exist until it is committed.
     *
     * @param attributes its mode and owner
     */
    public static OpenFile create(FileTree files, InstantSource clock, EntryPath path, FuseAttributes attributes) {
        return new OpenFile(
                files,
                clock,
                path,
                Entry.newBuilder()
                        .setName(path.name())
                        .setAttributes(attributes)
                        .build(),
                true);
    }

    public synchronized EntryPath path() {
        return path;
    }

    /** Updates the path after the file or an ancestor directory was renamed. */
    public synchronized void moved(EntryPath to) {
        path = to;
    }

    public synchronized long size() {
        return size;
    }

    /** Returns whether this file has no local changes and is up to date with the given entry. */
    public synchronized boolean isUpToDate(Entry now) {
        return !isChanged && now.equals(base);
    }

    /** Refreshes this file from the filer's current entry, unless there are local changes. */
    public synchronized void refresh(Entry now) throws IOException {
        if (isChanged || now.equals(base)) return;
        committed(files.fetch(path, now));
    }

    /** Returns whether a commit failed without a response, in which case the filer may have applied it. */
    public synchronized boolean isOutcomeUnknown() {
        return isOutcomeUnknown;
    }

    /** Returns whether there are uncommitted changes. */
    public synchronized boolean isChanged() {
        return isChanged;
    }

    /**
     * Returns whether the file is new or was truncated to zero, so that none of the old content remains. In that case,
     * an interrupted upload leaves a partial file.
     */
    public synchronized boolean isEntirelyNew() {
        return truncatedAt == 0;
    }

    /** Returns the entry as it would be after a commit, without its data. */
    public synchronized Entry entry() {
        Entry.Builder entry = base.toBuilder().clearChunks().clearContent();
        entry.getAttributesBuilder().setFileSize(size);
        return entry.build();
    }

    /** Changes attributes such as the mode and timestamps. A later write updates the timestamps again. */
    public synchronized void change(UnaryOperator<FuseAttributes.Builder> change) {
        base = base.toBuilder()
                .setAttributes(change.apply(base.getAttributes().toBuilder()))
                .build();
        isChanged = true;
    }

    /**
     * Reads from the given offset.
     *
     * @return the number of bytes read, or -1 at end of file
     */
    public synchronized int read(byte[] to, int from, int count, long offset) throws IOException {
        if (offset >= size) return -1;
        collect();
        if (!base.getContent().isEmpty() && written.isEmpty()) {
            int copied = (int) Math.min(count, Math.min(size, base.getContent().size()) - offset);
            if (copied > 0) {
                base.getContent().substring((int) offset, (int) offset + copied).copyTo(to, from);
                return copied;
            }
        }
        BlockReader blockReader = reader;
        if (blockReader == null) {
            blockReader = new BlockReader(files, content(base), size);
            reader = blockReader;
        }
        return blockReader.read(to, from, count, offset);
    }

    public synchronized void write(byte[] data, int from, int count, long offset) throws IOException {
        if (count == 0) return;
        convertInlineToChunk();
        pieces.write(path, data, from, count, offset, this::nextTime);
        size = Math.max(size, offset + count);
        touch();
    }

    /** Truncates the file or extends it with zeros. */
    public synchronized void truncate(long bytes) throws IOException {
        // Truncating to zero marks the file as new, even if it is already empty.
        if (bytes == size && bytes > 0) return;
        if (bytes > 0) convertInlineToChunk();
        // When truncating to zero, buffered writes can be dropped instead of flushed.
        if (bytes == 0) pieces.discard();
        else collect();
        if (bytes <= size) {
            truncatedAt = Math.min(truncatedAt, bytes);
            List<FileChunk> kept = ChunkTruncation.at(written, bytes);
            discardUnused(written, kept);
            written = kept;
        }
        minSize = bytes > size ? bytes : Math.min(minSize, bytes);
        size = bytes;
        touch();
    }

    /** Converts inline content into a chunk, so that writes only ever overlay chunks. */
    private void convertInlineToChunk() throws IOException {
        if (base.getContent().isEmpty() || truncatedAt == 0) return;
        byte[] content = base.getContent().toByteArray();
        truncatedAt = 0;
        pieces.write(path, content, 0, (int) Math.min(size, content.length), 0, this::nextTime);
    }

    private void touch() {
        Instant now = clock.instant();
        base = base.toBuilder()
                .setAttributes(base.getAttributes().toBuilder()
                        .setMtime(now.getEpochSecond())
                        .setMtimeNs(now.getNano())
                        .setCtime(now.getEpochSecond())
                        .setCtimeNs(now.getNano()))
                .build();
        isChanged = true;
        reader = null;
    }

    private long nextTime() {
        Instant now = clock.instant();
        if (newest == 0)
            newest = base.getChunksList().stream()
                    .mapToLong(FileChunk::getModifiedTsNs)
                    .max()
                    .orElse(0);
        newest = Math.max(newest + 1, EpochNanos.of(now));
        return newest;
    }

    /** Waits until all written data is stored. */
    private void collect() throws IOException {
        if (pieces.isEmpty()) return;
        List<FileChunk> all = new ArrayList<>(written);
        all.addAll(pieces.take(path, this::nextTime));
        List<FileChunk> hidden = VisibleChunks.hidden(all);
        if (!hidden.isEmpty() && !isOutcomeUnknown) files.discard(hidden);
        all.removeAll(hidden);
        written = List.copyOf(all);
        reader = null;
    }

    /** Returns the remaining old chunks overlaid with the written ones. */
    private List<FileChunk> content(Entry old) throws IOException {
        List<FileChunk> all = new ArrayList<>(ChunkTruncation.at(old.getChunksList(), truncatedAt));
        all.addAll(written);
        return all;
    }

    private void discardUnused(List<FileChunk> before, List<FileChunk> after) throws IOException {
        List<Optional<FileId>> used = after.stream().map(ChunkIds::of).toList();
        List<FileChunk> unused = before.stream()
                .filter(chunk -> !used.contains(ChunkIds.of(chunk)))
                .toList();
        if (!unused.isEmpty() && !isOutcomeUnknown) files.discard(unused);
    }

    /**
     * Commits the written data as the file's content.
     *
     * @throws FilerException NOT_FOUND if the file was deleted in the meantime and some of its old content is needed,
     *     in which case nothing is changed
     */
    public synchronized void commit() throws IOException {
        if (!isChanged) return;
        collect();
        committed(put(path));
    }

    private void committed(Entry now) {
        base = now;
        originalAttributes = now.getAttributes();
        isChanged = false;
        isOutcomeUnknown = false;
        truncatedAt = Long.MAX_VALUE;
        written = List.of();
        size = EntryContent.size(now);
        minSize = 0;
        newest = 0;
        reader = null;
    }

    private boolean hasNewContent(Entry below) {
        return !written.isEmpty() || truncatedAt != Long.MAX_VALUE || minSize > EntryContent.size(below);
    }

    /**
     * Merges the locally changed attributes into the current ones, preserving changes that other clients made after the
     * file was opened.
     */
    private FuseAttributes attributes(FuseAttributes now) {
        FuseAttributes.Builder merged = now.toBuilder();
        for (FieldDescriptor field : FuseAttributes.getDescriptor().getFields()) {
            Object changed = base.getAttributes().getField(field);
            if (!changed.equals(originalAttributes.getField(field))) merged.setField(field, changed);
        }
        return merged.build();
    }

    private Entry put(EntryPath target) throws IOException {
        try {
            return tryPut(target);
        } catch (IOException e) {
            isOutcomeUnknown |= !(e instanceof Rejection rejection && rejection.changedNothing());
            throw e;
        }
    }

    private Entry tryPut(EntryPath target) throws IOException {
        return files.change(List.of(target), changes -> {
            Optional<Entry> current = changes.find(target);
            if (current.filter(EntryMode::isDirectory).isPresent()) {
                throw new FilerException(Reason.IS_DIRECTORY, target + " is a directory");
            }
            if (current.isEmpty() && !isEntirelyNew())
                throw new FilerException(Reason.NOT_FOUND, target + " was deleted while it was open");
            Entry below = current.orElse(base);
            Entry.Builder entry =
                    below.toBuilder().setName(target.name()).setAttributes(attributes(below.getAttributes()));
            if (hasNewContent(below)) {
                if (!below.getContent().isEmpty() && truncatedAt != 0) {
                    throw new FilerException(Reason.BUSY, target + " was replaced while it was open");
                }
                ContentAttributes.remove(entry)
                        .clearChunks()
                        .clearContent()
                        .clearRemoteEntry()
                        .addAllChunks(content(below));
                long untruncatedSize =
                        Math.max(Math.max(minSize, EntryContent.size(below)), EntryContent.extent(written));
                entry.getAttributesBuilder()
                        .clearMd5()
                        .setFileSize(truncatedAt == Long.MAX_VALUE ? untruncatedSize : size);
            }
            Entry updated = entry.build();
            changes.put(target, updated);
            return updated;
        });
    }

    /**
     * Commits the data of an interrupted upload under a different path and resets this file's pending changes.
     *
     * @throws IllegalStateException if the file still includes old content, whose chunks belong to the original entry
     */
    public synchronized void commitAs(EntryPath other) throws IOException {
        if (!isEntirelyNew()) throw new IllegalStateException("part of the content belongs to " + path);
        collect();
        // The other file must not become a hard link to this one.
        Entry.Builder another = base.toBuilder().clearHardLinkId().clearHardLinkCounter();
        another.getAttributesBuilder().clearInode();
        base = another.build();
        put(other);
        written = List.of();
        isChanged = false;
    }

    /**
     * Discards uncommitted changes and deletes their chunks, unless a commit with an unknown outcome may reference
     * them.
     */
    public synchronized void discard() throws IOException {
        pieces.discard();
        if (!written.isEmpty() && !isOutcomeUnknown) files.discard(written);
        written = List.of();
        isChanged = false;
    }
}
