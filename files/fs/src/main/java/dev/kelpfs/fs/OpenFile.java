package dev.kelpfs.fs;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.chunks.WriteSpec.Place;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.Rejection;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.WriteAttributes;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.fs.DirtySegments.Segment;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.kelp.ContentPiece;
import dev.kelpfs.wire.kelp.EntryModification;
import dev.kelpfs.wire.kelp.EntryModificationOrBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The content of an open file. Writes are buffered, uploaded in the background as chunks fill, and become visible to
 * other clients in one atomic {@link #commit}. The filer lays them over whatever the file holds by then, and moves
 * appends to its end. A failed commit keeps the changes, so it can be retried.
 *
 * <p>The caller decides when to commit and when to {@link #refresh}, and knows the file's path. Not thread-safe, except
 * for {@link #hasChanges} and a {@link Read}.
 *
 * <p>Source: docs/design/files.md, Open files.
 */
public final class OpenFile {
    /** Writes up to this size are sent inline with the commit, which saves the requests to a volume server. */
    public static final int MAX_INLINE_BYTES = 256 << 10;

    /** Chunks up to this size are never compressed. */
    private static final int INCOMPRESSIBLE_BYTES = 1 << 10;

    /** The number of writes that are sent inline at most, because the filer stores them one after the other. */
    public static final int MAX_INLINE_PIECES = 32;

    private static final int MAX_UNCOMMITTED_CHUNKS = 256;

    /**
     * How files are written.
     *
     * @param data the chunk size, placement and compression of new data
     * @param maxUploads how many full chunks of one file may be in flight before a writer blocks
     * @param threads runs uploads and read-ahead, which block on the network
     * @param clock supplies modification times
     */
    public record Settings(WriteSpec data, int maxUploads, Executor threads, InstantSource clock) {
        /** Returns how much data the filer can store for a commit, in the way that {@code data} specifies. */
        int maxInlineBytes() {
            boolean hasPlacement = !data.ttl().orElse(Ttl.NONE).equals(Ttl.NONE)
                    || !data.place().equals(new Place("", data.place().replication(), "", "", "", ""));
            if (hasPlacement) return 0;
            return data.mime().equals(WriteSpec.NOT_COMPRESSED) ? MAX_INLINE_BYTES : INCOMPRESSIBLE_BYTES;
        }
    }

    private final FileApi files;
    private final Settings settings;
    private final Supplier<EntryPath> path;
    private final StoredBytes bytes;
    private final ReadAhead reads;
    private final DirtySegments dirty;

    /** Data that has left {@link #dirty}, and is therefore older. */
    private final Uploads uploads;

    /** The entry as stored on the filer. */
    private volatile Entry entry;

    private long size;

    /** The uncommitted changes without their data, or null if there are none. */
    private volatile EntryModification.@Nullable Builder pending;

    /** The entry with the pending truncation and uploaded chunks applied; null if it must be recomputed. */
    private @Nullable Entry preview;

    /** The number of uploaded chunks in {@link #preview}. */
    private int previewedChunks;

    /** The length of the run from offset 0 that all uncommitted writes form; -1 if they do not. */
    private long overwrittenBytes;

    private ByteString writer = ByteString.EMPTY;
    /** Identifies the unfinished version that this file has created or committed; empty if there is none. */
    private volatile ByteString draft;

    private long lease;

    /** Whether a failed commit may have taken effect, so that the entry may reference the uploaded chunks. */
    private boolean isInDoubt;

    /** Decides the outcome of that commit; empty if nothing can. */
    private Optional<FilerException.Doubt> doubt = Optional.empty();

    /**
     * Opens a file.
     *
     * @param path returns the file's current path, whose rules apply to new data; must not block
     * @param entry the file's {@linkplain FileApi#readable readable} entry
     * @param readMemory the memory for read-ahead
     */
    public OpenFile(FileApi files, Settings settings, Supplier<EntryPath> path, Entry entry, BlockPool readMemory) {
        this.files = files;
        this.settings =
                new Settings(settings.data.within(entry), settings.maxUploads, settings.threads, settings.clock);
        this.path = path;
        this.entry = entry;
        this.draft = WriteAttributes.draftOf(entry);
        this.size = EntryContent.size(entry);
        this.dirty = new DirtySegments(settings.data.chunkBytes());
        this.uploads = new Uploads(files, this.settings, path);
        this.bytes = new StoredBytes(files, path, this::stored);
        this.reads = new ReadAhead(bytes::read, files::beforeBlocking, settings.threads, readMemory);
    }

    /** Makes every commit fail with PRECONDITION_FAILED unless the file's {@link ModifiedEntry#WRITER_KEY} is this id. */
    public void requireWriter(ByteString id) {
        writer = id;
    }

    /** Makes the next commits fail with PRECONDITION_FAILED if this {@linkplain FileLocks#lease lease} is lost; 0 for none. */
    public void requireLease(long id) {
        lease = id;
    }

    /** Makes the pending changes fail with PRECONDITION_FAILED if another client changes the data first. */
    public void requireUnchanged() {
        if (pending != null) pending.setContentDigest(ModifiedEntry.contentDigest(entry));
    }

    /** Returns the length in bytes, including uncommitted changes. */
    public long size() {
        return size;
    }

    /** Returns the entry as last seen on the filer. */
    public Entry stored() {
        return entry;
    }

    /** Returns the entry with the uncommitted size and attributes, and without data if there are changes. */
    public Entry attributes() {
        if (pending == null) return entry;
        Entry.Builder changed = entry.toBuilder().clearChunks().clearContent().clearRemoteEntry();
        ModifiedEntry.setAttributes(changed, pending);
        changed.getAttributesBuilder().setFileSize(size);
        return changed.build();
    }

    /** Returns whether there are uncommitted changes. Thread-safe. */
    public boolean hasChanges() {
        return pending != null;
    }

    /** Returns whether a commit would leave nothing of the old content. */
    public boolean replacesContent() {
        return pending != null && ModifiedEntry.dropsContent(pending);
    }

    /**
     * Returns whether the changes are those of an upload: they replace the content, create it other than by appending,
     * or overwrite it sequentially from the start, as clients do that truncate last.
     */
    public boolean isWholeFile() {
        return replacesContent()
                || overwrittenBytes > 0
                || (pending != null && pending.hasCreated() && !pending.hasAppendedAt());
    }

    /** Returns whether a commit has failed without a response, and may have taken effect. */
    public boolean isInDoubt() {
        return isInDoubt;
    }

    /** Returns the means to learn the outcome of that commit, if there are any. */
    public Optional<FilerException.Doubt> doubt() {
        return doubt;
    }

    /** Returns the memory held by data that is not uploaded yet, in bytes. */
    public long bufferedBytes() {
        return dirty.memoryBytes() + uploads.bytesInFlight();
    }

    /** Returns whether so many chunks are uncommitted that a writer that need not be atomic should commit. */
    public boolean isCommitDue() {
        return uploads.count() >= MAX_UNCOMMITTED_CHUNKS;
    }

    /** Adopts a newer entry of the same file, unless there are uncommitted changes. */
    public void refresh(Entry current) {
        if (pending != null) return;
        // Keep the read-ahead data if it is still valid.
        if (!current.getChunksList().equals(entry.getChunksList())
                || !current.getContent().equals(entry.getContent())) preview = null;
        entry = current;
        size = EntryContent.size(current);
    }

    /**
     * Returns the entry with all data that has been uploaded; buffered data is missing from it. Its chunks lie on top of
     * any inline content, which the filer moves into a chunk during the commit.
     */
    public Entry uploaded() {
        List<FileChunk> chunks = uploads.stored();
        if (preview == null || previewedChunks != chunks.size()) {
            EntryModification.Builder change = pending;
            boolean isChanged = change != null && (change.hasCutTo() || !chunks.isEmpty());
            preview = isChanged ? preview(Objects.requireNonNull(change), chunks) : entry;
            previewedChunks = chunks.size();
        }
        return preview;
    }

    private Entry preview(EntryModification.Builder change, List<FileChunk> chunks) {
        ByteString inline = entry.getContent();
        if (change.hasCutTo() && change.getCutTo() < inline.size())
            inline = inline.substring(0, (int) change.getCutTo());
        return ModifiedEntry.of(entry, change, chunks).toBuilder()
                .setContent(inline)
                .build();
    }

    /** Prepares a read of up to {@code maxBytes} bytes, which ends at the end of the file. Never blocks. */
    public Read read(long offset, int maxBytes) {
        int count = (int) Math.max(0, Math.min(size - offset, maxBytes));
        // In this order, because an upload that has just finished must be in one of the two.
        List<Segment> buffered = uploads.inFlight();
        Entry stored = uploaded();
        buffered.addAll(dirty.between(offset, offset + count));
        buffered.removeIf(part -> part.start >= offset + count || part.end() <= offset);
        return new Read(stored, buffered, offset, count);
    }

    /** A prepared read. It may run concurrently with anything else on the file, so no lock need be held for it. */
    public final class Read {
        private final long fileSize = size;
        private final Entry stored;
        private final List<Segment> buffered;
        private final long offset;
        private final int count;

        private Read(Entry stored, List<Segment> buffered, long offset, int count) {
            this.stored = stored;
            this.buffered = buffered;
            this.offset = offset;
            this.count = count;
        }

        /** Sends the bytes, without copying them if they have been read ahead. */
        public void sendTo(ReadSink to) throws IOException {
            if (count == 0) return;
            if (buffered.isEmpty()) reads.read(stored, fileSize, offset, count, to);
            else copyTo(to.reserve(count));
        }

        /**
         * Copies the bytes and advances the buffer's position.
         *
         * @return their number; 0 at the end of the file
         */
        public int copyTo(ByteBuffer to) throws IOException {
            ByteBuffer part = to.slice(to.position(), count);
            if (buffered.stream().noneMatch(each -> each.start <= offset && each.end() >= offset + count))
                reads.read(stored, fileSize, offset, count, new CopyingSink(part));
            for (Segment segment : buffered) segment.copyTo(part, offset);
            to.position(to.position() + count);
            return count;
        }
    }

    /**
     * Returns whether the pending changes should be committed before the next one. One commit cannot hold both appends
     * and other changes to the data; if they are mixed, the appends stay at their offsets.
     *
     * @param appends whether the next change is an append
     */
    public boolean needsCommitBefore(boolean appends) {
        return pending != null && (appends ? hasFixedData(pending) && !pending.hasCreated() : pending.hasAppendedAt());
    }

    private boolean hasFixedData(EntryModification.Builder change) {
        return !change.hasAppendedAt()
                && (change.hasCutTo() || change.getLeastSize() > 0 || dirty.count() > 0 || uploads.count() > 0);
    }

    /**
     * Buffers a write, blocking while too many uploads are in flight. The caller bounds the memory: it keeps single
     * writes small, and calls {@link #spill} when {@link #bufferedBytes} is high.
     *
     * @throws IOException also if an earlier upload has failed; the write then has no effect
     */
    public void write(long offset, ByteBuffer data) throws IOException {
        prepareWrite();
        pending().clearAppendedAt();
        overwrittenBytes = offset > overwrittenBytes ? -1 : Math.max(overwrittenBytes, offset + data.remaining());
        buffer(offset, data);
    }

    /** Like {@link #write}, but at the end of the file as it is when the data is committed. */
    public void append(ByteBuffer data) throws IOException {
        prepareWrite();
        EntryModification.Builder change = pending();
        if (!change.hasAppendedAt() && !hasFixedData(change)) change.setAppendedAt(size);
        overwrittenBytes = -1;
        buffer(size, data);
    }

    /** Learns whether the last commit took effect before anything builds on it, since an append must not be repeated. */
    private void settle() throws IOException {
        if (doubt.isPresent() && doubt.get().isResolvable()) {
            files.beforeBlocking();
            doubt.get().resolve().ifPresent(outcome -> committed(outcome.getEntry()));
            isInDoubt = false;
        }
        doubt = Optional.empty();
        if (!isInDoubt || pending == null || !pending.hasAppendedAt()) return;
        // Without a receipt, only a file that has not grown shows that the append is missing.
        long appendedAt = pending.getAppendedAt();
        if (files.find(path.get())
                .filter(now -> EntryContent.size(now) == appendedAt)
                .isEmpty())
            throw new IOException("an append to " + entry.getName() + " may have taken effect and cannot be repeated");
        isInDoubt = false;
    }

    private void prepareWrite() throws IOException {
        settle();
        uploads.awaitCapacity();
        fetchRemoteContent();
    }

    private void buffer(long offset, ByteBuffer data) {
        if (data.hasRemaining()) size = Math.max(size, offset + data.remaining());
        dirty.write(offset, data);
        touch();
        uploads.start(dirty.takeFull());
    }

    /** Caches remote content in the cluster, because only there can it be changed in part. */
    private void fetchRemoteContent() throws IOException {
        if (replacesContent() || !EntryContent.isRemoteOnly(entry)) return;
        entry = files.readable(path.get(), entry);
        size = EntryContent.size(entry);
        preview = null;
    }

    private void touch() {
        long now = EpochNanos.now(settings.clock);
        pending().setModifiedNs(now).setChangedNs(now);
    }

    private EntryModification.Builder pending() {
        EntryModification.Builder change = pending;
        if (change == null) pending = change = EntryModification.newBuilder();
        return change;
    }

    /** Truncates the file, or extends it with zeros. */
    public void resize(long bytes) throws IOException {
        settle();
        if (bytes > 0) fetchRemoteContent();
        if (bytes < size) {
            List<FileChunk> unused = uploads.truncate(bytes);
            dirty.truncate(bytes);
            EntryModification.Builder change = pending();
            change.setCutTo(change.hasCutTo() ? Math.min(change.getCutTo(), bytes) : bytes);
            discardQuietly(unused);
        }
        pending().clearAppendedAt().setLeastSize(bytes);
        overwrittenBytes = Math.min(overwrittenBytes, bytes);
        size = bytes;
        preview = null;
        touch();
    }

    /**
     * Empties the file, and makes the next commit apply to any file that has its path by then.
     *
     * @param ifMissing the attributes with which the commit creates the file if there is none
     */
    public void replace(FuseAttributes ifMissing) throws IOException {
        resize(0);
        pending().setCutTo(0).setCreated(ifMissing);
    }

    /** Makes the next commit create the file, or apply to the one that another client has created at its path. */
    public void createIfMissing(FuseAttributes attributes) throws IOException {
        settle();
        pending().setCreated(attributes);
    }

    /**
     * Stages changes to the attributes, or the id of the next attempt to commit.
     *
     * @return all staged attributes
     */
    public EntryModificationOrBuilder change(Consumer<EntryModification.Builder> attributes) throws IOException {
        settle();
        attributes.accept(pending());
        return pending();
    }

    /** Frees memory by uploading all buffered data, without committing it. */
    public void spill() throws IOException {
        files.beforeBlocking();
        uploads.start(dirty.takeAll());
        uploads.awaitAll();
    }

    /**
     * Makes the changes visible to other clients.
     *
     * @param at the file's path
     * @param durable whether this and all earlier commits must survive a power loss
     * @return false if the file now also holds another client's changes that this one had not seen
     * @throws FilerException NOT_FOUND if the path no longer refers to this file
     */
    public boolean commit(EntryPath at, boolean durable) throws IOException {
        return (pending == null && !durable)
                || send(at, EntryModification.newBuilder().setDurable(durable).setStaysOpen(true));
    }

    /**
     * Like {@link #commit}, when the file is closed: in a bucket, all commits since the last close become one version and one event.
     */
    public boolean finish(EntryPath at) throws IOException {
        try {
            return !isUnfinished() || send(at, EntryModification.newBuilder());
        } catch (FilerException e) {
            if (pending != null || e.reason() != FilerException.Reason.NOT_FOUND) throw e;
            // Whoever deleted or replaced the file has finished its draft.
            draft = ByteString.EMPTY;
            return true;
        }
    }

    /** Returns whether {@link #finish} has anything to do. Thread-safe. */
    public boolean isUnfinished() {
        return pending != null || !draft.isEmpty();
    }

    /** Like {@link #finish}, for a whole file: write-once rules start to apply, and its exclusive writer leaves. */
    public void complete(EntryPath at, boolean durable) throws IOException {
        send(at, EntryModification.newBuilder().setDurable(durable).setComplete(true));
    }

    private boolean send(EntryPath at, EntryModification.Builder options) throws IOException {
        settle();
        if (pending != null && pending.hasId()) {
            options.setId(pending.getId());
            pending.clearId();
        }
        if (lease != 0) options.getIdBuilder().setLease(lease);
        List<FileChunk> merged = storeMerged(at);
        if (!merged.isEmpty()) {
            EntryModification.Builder change = changes().clearPieces().addAllChunks(merged);
            if (!replacesContent()) change.setContentDigest(ModifiedEntry.contentDigest(entry));
            try {
                return modify(at, change.mergeFrom(options.build()));
            } catch (FilerException e) {
                if (e.changedNothing()) discardQuietly(merged);
                if (!e.changedNothing() || e.reason() != FilerException.Reason.PRECONDITION_FAILED) throw e;
            }
        }
        if (uploads.bytesInFlight() > 0
                || dirty.bytes() > settings.maxInlineBytes()
                || dirty.count() > MAX_INLINE_PIECES) spill();
        return modify(at, changes().mergeFrom(options.build()));
    }

    private List<FileChunk> storeMerged(EntryPath at) throws IOException {
        ScatteredWrites scattered = new ScatteredWrites(dirty, settings);
        if (!scattered.isWorthMerging()) return List.of();
        files.beforeBlocking();
        uploads.awaitAll();
        return scattered.store(files, at, bytes, uploaded());
    }

    private boolean modify(EntryPath at, EntryModification.Builder change) throws IOException {
        Entry current;
        try {
            current = files.modify(at, change);
        } catch (IOException e) {
            doubt = e instanceof FilerException failure ? failure.doubt() : Optional.empty();
            isInDoubt |= !(e instanceof Rejection rejection && rejection.changedNothing());
            throw e;
        }
        boolean isAsWritten = EntryContent.size(current) == size
                && hasOnlyKnownChunks(current.getChunksList(), change.getChunksCount() + change.getPiecesCount());
        committed(current);
        return isAsWritten;
    }

    private void committed(Entry current) {
        draft = WriteAttributes.draftOf(current);
        reset(current);
    }

    private void reset(Entry current) {
        entry = current;
        size = EntryContent.size(current);
        uploads.takeAll();
        dirty.takeAll();
        overwrittenBytes = 0;
        preview = null;
        isInDoubt = false;
        doubt = Optional.empty();
        pending = null;
    }

    /** Returns whether all chunks but the last {@code added} were known before. */
    private boolean hasOnlyKnownChunks(List<FileChunk> now, int added) {
        Iterator<FileChunk> known = entry.getChunksList().iterator();
        for (FileChunk chunk : now.subList(0, Math.max(0, now.size() - added))) {
            do {
                if (!known.hasNext()) return false;
            } while (!known.next().getFileId().equals(chunk.getFileId()));
        }
        return true;
    }

    /** Returns the uncommitted changes as one modification, with all data that is not uploaded yet as pieces. */
    public EntryModification.Builder changes() {
        EntryModification.Builder change = pending == null ? EntryModification.newBuilder() : pending.clone();
        if (!change.hasCreated()) change.setInode(entry.getAttributes().getInode());
        List<Segment> buffered = uploads.inFlight();
        buffered.addAll(dirty.all());
        for (Segment segment : buffered) {
            change.addPieces(ContentPiece.newBuilder()
                    .setOffset(segment.start)
                    .setReplication(settings.data.place().replication())
                    .setModifiedTsNs(EpochNanos.now(settings.clock))
                    .setContent(UnsafeByteOperations.unsafeWrap(segment.content, 0, segment.length)));
        }
        return change.setWriter(writer).setDraft(draft).addAllChunks(uploads.stored());
    }

    /**
     * Commits a {@linkplain #isWholeFile whole file} to another file, which is created if
     * necessary. This file stays as it was, and must be closed.
     */
    public void completeAs(EntryPath other) throws IOException {
        if (!isWholeFile()) throw new IllegalStateException("part of the content belongs to " + path.get());
        if (overwrittenBytes > 0) resize(overwrittenBytes);
        pending()
                .setCutTo(0)
                .setCreated(entry.getAttributes().toBuilder().clearInode().clearCrtime());
        complete(other, false);
    }

    /** Frees the read-ahead memory, and {@linkplain #discardChanges discards} the uncommitted changes. */
    public void close() {
        reads.clear();
        discardChanges();
    }

    /** Drops the uncommitted changes and deletes their data. The file stays usable. */
    public void discardChanges() {
        if (pending == null) return;
        discardQuietly(uploads.takeAll());
        reset(entry);
    }

    /** Drops the uncommitted changes but keeps their data, for a caller that has saved the {@link #changes}. */
    public void forgetChanges() {
        reset(entry);
    }

    private void discardQuietly(List<FileChunk> unused) {
        try {
            if (!unused.isEmpty() && !isInDoubt) files.discard(unused);
        } catch (IOException e) {
            // The chunks remain as garbage, which costs only disk space.
        }
    }
}
