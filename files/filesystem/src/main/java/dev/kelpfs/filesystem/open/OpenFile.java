package dev.kelpfs.filesystem.open;

import com.google.protobuf.Descriptors.FieldDescriptor;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.VisibleChunks;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Refusal;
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
 * A file that is read and written at any offset. What is written is stored beside the file, and becomes its content in one step by
 * {@link #commit}; until then others see the old content. Safe for all threads.
 *
 * <p>If others changed the file meanwhile, {@code commit} puts the written parts over their content.
 */
public final class OpenFile {
    private final FileTree files;
    private final InstantSource clock;
    private final PieceStore pieces;
    private EntryPath path;
    /** The file as it was found or committed; a new one has no chunks. */
    private Entry base;
    /** Where the old content ends that is still visible; larger than every file if nothing was cut off. */
    private long cut;
    /** Chunks that no entry has yet. */
    private List<FileChunk> written = List.of();
    private long size;
    private long newest;
    private boolean isChanged;
    /** The attributes as they were found or committed: what equals them belongs to others. */
    private FuseAttributes found;
    /** Where the file ends at least, as it was made longer without data; 0 if it was not. */
    private long leastSize;
    /** Whether the filer may have the written chunks, though no answer came. */
    private boolean isOutcomeUnknown;
    private @Nullable BlockReader reader;

    private OpenFile(FileTree files, InstantSource clock, EntryPath path, Entry base, boolean isNew) {
        this.files = files;
        this.clock = clock;
        this.pieces = new PieceStore(files);
        this.path = path;
        this.isChanged = isNew;
        this.cut = isNew ? 0 : Long.MAX_VALUE;
        this.base = base;
        this.found = isNew ? FuseAttributes.getDefaultInstance() : base.getAttributes();
        this.size = EntryContent.size(base);
    }

    /** Opens a file that exists. Content at a remote storage is fetched first. */
    public static OpenFile existing(FileTree files, InstantSource clock, EntryPath path, Entry entry) throws IOException {
        return new OpenFile(files, clock, path, files.fetch(path, entry), false);
    }

    /** Begins a file that does not exist until it is committed. @param attributes its mode and owner */
    public static OpenFile create(FileTree files, InstantSource clock, EntryPath path, FuseAttributes attributes) {
        return new OpenFile(files, clock, path, Entry.newBuilder().setName(path.name()).setAttributes(attributes).build(), true);
    }

    public synchronized EntryPath path() {
        return path;
    }

    /** Follows a rename of the file, or of a directory above it. */
    public synchronized void moved(EntryPath to) {
        path = to;
    }

    public synchronized long size() {
        return size;
    }

    /** Whether nothing was changed here, and an entry is the one that is open. */
    public synchronized boolean isAt(Entry now) {
        return !isChanged && now.equals(base);
    }

    /** Takes the state at the filer, unless something was changed here. */
    public synchronized void refresh(Entry now) throws IOException {
        if (isChanged || now.equals(base)) return;
        committed(files.fetch(path, now));
    }

    /** Whether the filer may have what was written, because its answer was lost. */
    public synchronized boolean isOutcomeUnknown() {
        return isOutcomeUnknown;
    }

    /** Whether something was written or changed that others do not see yet. */
    public synchronized boolean isChanged() {
        return isChanged;
    }

    /** Whether the file has no old content any more. Then an interrupted upload leaves only a part of the new content. */
    public synchronized boolean isWhollyNew() {
        return cut == 0;
    }

    /** The entry as it would be after a commit, without its data. */
    public synchronized Entry entry() {
        Entry.Builder entry = base.toBuilder().clearChunks().clearContent();
        entry.getAttributesBuilder().setFileSize(size);
        return entry.build();
    }

    /** Changes attributes such as mode and times; a later write changes the time again. */
    public synchronized void change(UnaryOperator<FuseAttributes.Builder> change) {
        base = base.toBuilder().setAttributes(change.apply(base.getAttributes().toBuilder())).build();
        isChanged = true;
    }

    /** @return bytes read; -1 at the end of the file */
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
        BlockReader here = reader;
        if (here == null) {
            here = new BlockReader(files, content(base), size);
            reader = here;
        }
        return here.read(to, from, count, offset);
    }

    public synchronized void write(byte[] data, int from, int count, long offset) throws IOException {
        if (count == 0) return;
        keepInline();
        pieces.write(path, data, from, count, offset, this::nextTime);
        size = Math.max(size, offset + count);
        touch();
    }

    /** Shortens the file, or makes it longer by zeros. */
    public synchronized void truncate(long bytes) throws IOException {
        // An empty file that is emptied counts as new, as does every other one.
        if (bytes == size && bytes > 0) return;
        if (bytes > 0) keepInline();
        // What is cut off need not be stored.
        if (bytes == 0) pieces.discard();
        else collect();
        if (bytes <= size) {
            cut = Math.min(cut, bytes);
            List<FileChunk> kept = ChunkCut.at(written, bytes);
            discardUnused(written, kept);
            written = kept;
        }
        leastSize = bytes > size ? bytes : Math.min(leastSize, bytes);
        size = bytes;
        touch();
    }

    /** Content that is in the entry itself becomes a chunk, so that there is one kind to write over. */
    private void keepInline() throws IOException {
        if (base.getContent().isEmpty() || cut == 0) return;
        byte[] content = base.getContent().toByteArray();
        cut = 0;
        pieces.write(path, content, 0, (int) Math.min(size, content.length), 0, this::nextTime);
    }

    private void touch() {
        Instant now = clock.instant();
        base = base.toBuilder().setAttributes(base.getAttributes().toBuilder()
                .setMtime(now.getEpochSecond()).setMtimeNs(now.getNano()).setCtime(now.getEpochSecond()).setCtimeNs(now.getNano())).build();
        isChanged = true;
        reader = null;
    }

    private long nextTime() {
        Instant now = clock.instant();
        if (newest == 0) newest = base.getChunksList().stream().mapToLong(FileChunk::getModifiedTsNs).max().orElse(0);
        newest = Math.max(newest + 1, EpochNanos.of(now));
        return newest;
    }

    /** Waits until everything that was written is stored. */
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

    /** The remaining old chunks with the written ones over them. */
    private List<FileChunk> content(Entry old) throws IOException {
        List<FileChunk> all = new ArrayList<>(ChunkCut.at(old.getChunksList(), cut));
        all.addAll(written);
        return all;
    }

    private void discardUnused(List<FileChunk> before, List<FileChunk> after) throws IOException {
        List<Optional<FileId>> used = after.stream().map(ChunkIds::of).toList();
        List<FileChunk> unused = before.stream().filter(chunk -> !used.contains(ChunkIds.of(chunk))).toList();
        if (!unused.isEmpty() && !isOutcomeUnknown) files.discard(unused);
    }

    /**
     * Makes what was written the content of the file.
     *
     * @throws FilerException NOT_FOUND if the file was deleted meanwhile, and parts of its old content are needed; nothing is changed then
     */
    public synchronized void commit() throws IOException {
        if (!isChanged) return;
        collect();
        committed(put(path));
    }

    private void committed(Entry now) {
        base = now;
        found = now.getAttributes();
        isChanged = false;
        isOutcomeUnknown = false;
        cut = Long.MAX_VALUE;
        written = List.of();
        size = EntryContent.size(now);
        leastSize = 0;
        newest = 0;
        reader = null;
    }

    private boolean hasNewContent(Entry below) {
        return !written.isEmpty() || cut != Long.MAX_VALUE || leastSize > EntryContent.size(below);
    }

    /** The attributes of now with what was changed here: others may have changed the rest since the file was opened. */
    private FuseAttributes attributes(FuseAttributes now) {
        FuseAttributes.Builder merged = now.toBuilder();
        for (FieldDescriptor field : FuseAttributes.getDescriptor().getFields()) {
            Object changed = base.getAttributes().getField(field);
            if (!changed.equals(found.getField(field))) merged.setField(field, changed);
        }
        return merged.build();
    }

    private Entry put(EntryPath place) throws IOException {
        try {
            return putUnlessRefused(place);
        } catch (IOException failed) {
            isOutcomeUnknown |= !(failed instanceof Refusal refusal && refusal.changedNothing());
            throw failed;
        }
    }

    private Entry putUnlessRefused(EntryPath place) throws IOException {
        return files.change(List.of(place), changes -> {
            Optional<Entry> current = changes.find(place);
            if (current.filter(EntryMode::isDirectory).isPresent()) {
                throw new FilerException(Reason.IS_DIRECTORY, place + " is a directory");
            }
            if (current.isEmpty() && !isWhollyNew()) throw new FilerException(Reason.NOT_FOUND, place + " was deleted while it was open");
            Entry below = current.orElse(base);
            Entry.Builder entry = below.toBuilder().setName(place.name()).setAttributes(attributes(below.getAttributes()));
            if (hasNewContent(below)) {
                if (!below.getContent().isEmpty() && cut != 0) {
                    throw new FilerException(Reason.BUSY, place + " was replaced while it was open");
                }
                ContentAttributes.remove(entry).clearChunks().clearContent().clearRemoteEntry().addAllChunks(content(below));
                long uncut = Math.max(Math.max(leastSize, EntryContent.size(below)), EntryContent.extent(written));
                entry.getAttributesBuilder().clearMd5().setFileSize(cut == Long.MAX_VALUE ? uncut : size);
            }
            Entry whole = entry.build();
            changes.put(place, whole);
            return whole;
        });
    }

    /**
     * Keeps an interrupted upload as another file, and forgets it here.
     *
     * @throws IllegalStateException if the file has old content, which belongs to its own entry
     */
    public synchronized void commitAs(EntryPath other) throws IOException {
        if (!isWhollyNew()) throw new IllegalStateException("part of the content belongs to " + path);
        collect();
        // The other file must not become a further name of this one.
        Entry.Builder another = base.toBuilder().clearHardLinkId().clearHardLinkCounter();
        another.getAttributesBuilder().clearInode();
        base = another.build();
        put(other);
        written = List.of();
        isChanged = false;
    }

    /** Forgets what was not committed. Its data is deleted, unless a file may have it. */
    public synchronized void discard() throws IOException {
        pieces.discard();
        if (!written.isEmpty() && !isOutcomeUnknown) files.discard(written);
        written = List.of();
        isChanged = false;
    }
}
