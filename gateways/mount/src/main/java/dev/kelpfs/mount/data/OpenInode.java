package dev.kelpfs.mount.data;

import com.google.protobuf.UnsafeByteOperations;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.mount.data.DirtySegments.Segment;
import dev.kelpfs.mount.filer.FileModes;
import dev.kelpfs.mount.kernel.Errno;
import dev.kelpfs.mount.kernel.ErrnoException;
import dev.kelpfs.mount.kernel.FileAttributes;
import dev.kelpfs.mount.kernel.MustWaitException;
import dev.kelpfs.mount.kernel.ReadResponse;
import dev.kelpfs.mount.tree.Inode;
import dev.kelpfs.mount.tree.KnownNode;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.ContentPiece;
import dev.kelpfs.wire.kelp.EntryModification;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An open file, shared by all processes that have it open. Writes are buffered until close or fsync and then committed
 * to the filer as one change, so other clients see either the old or the new content. Thread-safe.
 */
public final class OpenInode {
    /** Writes up to this size are sent inline with the entry change, which saves the requests to a volume server. */
    private static final int MAX_INLINE_BYTES = 256 << 10;
    /**
     * Maximum concurrent chunk uploads per file; faster writers block. A higher limit would grow the heap of
     * {@code weed mount}.
     */
    private static final int MAX_UPLOADS = 5;

    private final MountContext mount;
    private final Inode node;
    private final ReentrantLock lock = new ReentrantLock();
    private final ReadAhead reads;
    private final DirtySegments dirty;
    /** In-flight uploads in write order. Their data is older than the data in {@code dirty}. */
    private final Deque<SegmentUpload> uploads = new ArrayDeque<>();
    /** Chunks that are uploaded but not yet committed to the filer. */
    private final List<FileChunk> added = new ArrayList<>();

    private final Set<VolumeId> unsynced = new HashSet<>();
    /** The entry as stored on the filer. */
    private Entry entry;
    /** The uncommitted modification, or null if the file has no uncommitted metadata or data changes. */
    private volatile EntryModification.@Nullable Builder pending;
    /** Cached result of applying the chunks in {@code added} to {@code entry}; null if it must be recomputed. */
    private @Nullable Entry stored;

    private final WriteMemory memory;
    /** Bytes charged against the mount's write buffer limit. Guarded by {@code lock}. */
    private volatile long bufferedBytes;

    private long size;
    /** Chunks of an unlinked file, which this mount must delete after the last close. */
    private List<FileChunk> orphaned = List.of();
    /** True if a commit failure was reported to an application and the file has not changed since. */
    private boolean isReported;

    private boolean isLocked;
    /** The file's current record in the node log. */
    private @Nullable KnownNode recorded;

    OpenInode(MountContext mount, Inode node, Entry entry, BlockPool readMemory, WriteMemory memory) {
        this.mount = mount;
        this.node = node;
        this.entry = entry;
        this.memory = memory;
        this.size = mount.attributes().of(entry).size();
        this.dirty = new DirtySegments(mount.chunkBytes());
        this.reads = new ReadAhead(mount.remote()::read, mount.threads(), readMemory);
    }

    /** An operation that runs under the file's lock. */
    @FunctionalInterface
    private interface Step<T> {
        T run() throws IOException;
    }

    private <T> T locked(Step<T> step) throws IOException {
        if (MustWaitException.mayWait()) lock.lock();
        else if (!lock.tryLock()) MustWaitException.check();
        try {
            return step.run();
        } finally {
            countBytes();
            lock.unlock();
        }
    }

    private void countBytes() {
        if (dirty.isEmpty() && uploads.isEmpty() && bufferedBytes == 0) return;
        long now = dirty.bytes();
        for (SegmentUpload upload : uploads) now += upload.segment.length;
        memory.add(now - bufferedBytes);
        bufferedBytes = now;
    }

    /** Returns the number of buffered bytes that have not been uploaded yet. */
    long bufferedBytes() {
        return bufferedBytes;
    }

    /** Uploads all buffered data to the volume servers to free memory, without committing it to the filer. */
    void spill() throws IOException {
        locked(() -> {
            upload(dirty.all(), false);
            dirty.clear();
            awaitUploads(mount.nodes().path(node).orElse("/"), false);
            return true;
        });
    }

    private void awaitUploads(String path, boolean synced) throws IOException {
        for (SegmentUpload upload : uploads) upload.restart(path, synced);
        while (!uploads.isEmpty()) {
            add(uploads.element().await());
            uploads.remove();
        }
    }

    /**
     * Records the file in the node log if a restarted mount process could recover it, that is, if it is fully committed
     * and still linked. Called periodically.
     */
    void record() throws IOException {
        if (!lock.tryLock()) return;
        try {
            Optional<KnownNode> known =
                    pending == null && !isLocked ? mount.nodes().known(node) : Optional.empty();
            if (known.isEmpty() || known.get().hasSameLocation(recorded)) return;
            mount.log().add(List.of(known.get()));
            recorded = known.get();
        } finally {
            lock.unlock();
        }
    }

    private void dropRecord() {
        if (recorded == null) return;
        try {
            mount.log().remove(node.id());
            recorded = null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Marks the file as locked. Locked files are not recovered after a crash, so that the application notices that it
     * lost the lock.
     */
    public void lock() throws IOException {
        locked(() -> {
            isLocked = true;
            dropRecord();
            return node;
        });
    }

    /** Returns whether a commit failure was already reported to an application and the file has not changed since. */
    boolean isReported() throws IOException {
        return locked(() -> isReported);
    }

    /**
     * Returns whether there are uncommitted changes, in which case the node's attributes are authoritative. Never
     * blocks.
     */
    public boolean hasChanges() {
        return pending != null;
    }

    /**
     * Updates the file and the node's attributes from the filer's state, unless there are local changes.
     *
     * @param mark taken before the filer request
     * @return how long the attributes may be cached
     */
    public long refresh(Entry current, FileAttributes seen, Freshness.Mark mark) throws IOException {
        return locked(() -> {
            if (pending != null) return 0L;
            if (!mount.freshness().isChangedSince(node, mark)) replaceEntry(current, seen);
            return mount.freshness().accept(node, seen, mark);
        });
    }

    /**
     * Applies the filer's response to an entry modification, keeping uncommitted changes.
     *
     * @param mark taken before the modification
     * @return how long the attributes may be cached
     */
    public long acceptChange(Entry current, FileAttributes seen, Freshness.Mark mark) throws IOException {
        return locked(() -> {
            if (pending != null) {
                publish(seen);
                return 0L;
            }
            // If another change raced with this one, keep the old entry; the next access refetches it from the filer.
            if (!mount.freshness().isChangedSince(node, mark)) replaceEntry(current, seen);
            return mount.freshness().acceptChange(node, seen, mark);
        });
    }

    private void replaceEntry(Entry current, FileAttributes seen) {
        // Keep the read-ahead data if it is still valid.
        if (!current.getChunksList().equals(entry.getChunksList())
                || !current.getContent().equals(entry.getContent())) stored = null;
        entry = current;
        size = seen.size();
    }

    /**
     * Reads a range, stopping at the end of the file.
     *
     * @param maxBytes the maximum number of bytes to read
     */
    public void read(long offset, int maxBytes, ReadResponse to) throws IOException {
        record Source(Entry stored, long size, int count, List<Segment> inMemory) {}
        Source source = locked(() -> {
            int count = Math.clamp(size - offset, 0, maxBytes);
            List<Segment> parts = new ArrayList<>();
            for (SegmentUpload upload : uploads) parts.add(upload.segment);
            parts.addAll(dirty.between(offset, offset + count));
            parts.removeIf(part -> part.start >= offset + count || part.end() <= offset);
            return new Source(stored(), size, count, parts);
        });
        if (source.count == 0) return;
        if (source.inMemory.isEmpty()) {
            reads.read(source.stored, source.size, offset, source.count, to);
            return;
        }
        ByteBuffer part = to.reserve(source.count);
        boolean isInMemory =
                source.inMemory.stream().anyMatch(each -> each.start <= offset && each.end() >= offset + source.count);
        if (!isInMemory) reads.read(source.stored, source.size, offset, source.count, new CopyingReadResponse(part));
        for (Segment segment : source.inMemory) segment.copyTo(part, offset);
    }

    private Entry stored() {
        collectFinishedUploads();
        Entry known = stored;
        if (known != null) return known;
        long cut = pending != null && pending.hasCutTo() ? pending.getCutTo() : Long.MAX_VALUE;
        Entry computed = cut == Long.MAX_VALUE && added.isEmpty() ? entry : ChangedChunks.apply(entry, cut, added);
        stored = computed;
        return computed;
    }

    private void collectFinishedUploads() {
        while (!uploads.isEmpty() && uploads.element().isStored()) {
            try {
                add(uploads.element().await());
                uploads.remove();
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private void add(FileChunk chunk) {
        added.add(chunk);
        ChunkIds.of(chunk).ifPresent(id -> unsynced.add(id.volume()));
        stored = null;
    }

    /**
     * Buffers a write.
     *
     * @param appends whether to append; the final offset is then determined at commit time
     */
    public void write(long offset, ByteBuffer data, boolean appends, boolean losesPrivileges) throws IOException {
        int count = data.remaining();
        locked(() -> {
            collectFinishedUploads();
            if (uploads.size() >= MAX_UPLOADS) {
                MustWaitException.check();
                uploads.element().await();
                collectFinishedUploads();
            }
            for (SegmentUpload upload : uploads) {
                // The upload is retried on close. Report the failure now, because many applications ignore errors from
                // close.
                if (upload.hasFailed()) upload.await();
            }
            boolean wasAppending = pending != null && pending.hasAppendedAt();
            boolean hasOtherData = pending != null && !wasAppending && (pending.hasCutTo() || hasNewData());
            if ((wasAppending && !appends) || (appends && hasOtherData)) commit(false);
            moveInlineContentToChunk();
            long at = appends ? size : offset;
            EntryModification.Builder change = pending();
            if (appends && !change.hasAppendedAt()) change.setAppendedAt(size);
            dirty.write(at, data);
            size = Math.max(size, at + count);
            long now = mount.now();
            change.setModifiedNs(now).setChangedNs(now);
            if (losesPrivileges) dropPrivileges(change);
            publish();
            List<Segment> full = dirty.takeFull();
            if (!full.isEmpty()) upload(full, false);
            return count;
        });
    }

    /**
     * Asks the filer to move a small file's inline content into a chunk, because inline content cannot be partially
     * modified.
     */
    private void moveInlineContentToChunk() throws IOException {
        if (entry.getContent().isEmpty()) return;
        pending().setLeastSize(size);
        commit(false);
    }

    private boolean hasNewData() {
        return !dirty.isEmpty() || !uploads.isEmpty() || !added.isEmpty();
    }

    private EntryModification.Builder pending() {
        EntryModification.Builder change = pending;
        if (change == null) {
            dropRecord();
            pending = change = EntryModification.newBuilder();
        }
        isReported = false;
        return change;
    }

    private void dropPrivileges(EntryModification.Builder change) {
        int mode = node.attributes().mode();
        int unprivileged = FileModes.withoutPrivileges(mode);
        if (unprivileged != mode) change.setFileMode(FileModes.toEntry(unprivileged));
    }

    /** Applies the uncommitted changes to the attributes that the kernel sees. */
    private void publish() {
        publish(node.attributes());
    }

    /**
     * Like {@link #publish()}, but with explicit base attributes.
     *
     * @param seen the last known filer attributes, without local changes
     */
    private void publish(FileAttributes seen) {
        EntryModification.Builder change = pending();
        mount.freshness().setUncommitted(node, mount.attributes().changed(seen, change, size));
    }

    /** Stages attribute changes for the next commit. */
    public void change(Consumer<EntryModification.Builder> attributes) throws IOException {
        locked(() -> {
            EntryModification.Builder change = pending();
            attributes.accept(change);
            publish();
            return change;
        });
    }

    /** Truncates or extends the file. */
    public void resize(long changed, boolean losesPrivileges) throws IOException {
        locked(() -> {
            if (pending != null && pending.hasAppendedAt()) commit(false);
            if (changed != 0) moveInlineContentToChunk();
            // Uploaded data cannot be truncated in place, so commit it and truncate the entry instead.
            if (changed < size && (!uploads.isEmpty() || !added.isEmpty())) commit(false);
            EntryModification.Builder change = pending();
            if (changed < size) {
                dirty.truncate(changed);
                change.setCutTo(change.hasCutTo() ? Math.min(change.getCutTo(), changed) : changed)
                        .clearLeastSize();
                if (changed == 0) entry = entry.toBuilder().clearContent().build();
            }
            change.setLeastSize(changed);
            size = changed;
            stored = null;
            long now = mount.now();
            change.setModifiedNs(now).setChangedNs(now);
            if (losesPrivileges) dropPrivileges(change);
            publish();
            return changed;
        });
    }

    /**
     * Commits buffered changes to the filer.
     *
     * @param durable whether the changes must survive a power loss
     * @throws IOException if the cluster did not accept them; they stay buffered and the next call retries
     */
    public void commit(boolean durable) throws IOException {
        locked(() -> {
            if (pending == null && !durable) return false;
            MustWaitException.check();
            mount.renames().readLock().lock();
            try {
                Optional<String> path = mount.nodes().path(node);
                // Nothing to commit: an unlinked file is discarded on the last close.
                if (path.isEmpty()) return false;
                isReported = true;
                commit(path.get(), durable);
                isReported = false;
                return true;
            } finally {
                mount.renames().readLock().unlock();
            }
        });
    }

    private void commit(String path, boolean durable) throws IOException {
        boolean isSmall = uploads.isEmpty()
                && dirty.bytes() <= MAX_INLINE_BYTES
                && mount.remote().usesDefaultPlacement();
        if (!isSmall) {
            upload(dirty.all(), durable);
            dirty.clear();
            awaitUploads(path, durable);
        }
        if (durable && !unsynced.isEmpty()) {
            mount.remote().sync(path, unsynced);
            unsynced.clear();
        }
        EntryModification.Builder change = (pending == null ? EntryModification.newBuilder() : pending.clone())
                .setPath(path)
                .setInode(entry.getAttributes().getInode())
                .setDurable(durable)
                .addAllChunks(added);
        for (Segment segment : dirty.all()) addPiece(segment, change, durable);
        Freshness.Mark mark = mount.freshness().mark();
        Entry current = mount.remote().modify(change);
        if (!durable)
            current.getChunksList().forEach(chunk -> ChunkIds.of(chunk).ifPresent(id -> unsynced.add(id.volume())));
        FileAttributes seen = mount.attributes().of(current);
        int addedCount = change.getChunksCount() + change.getPiecesCount();
        boolean isAsWritten =
                seen.size() == size && hasOnlyKnownChunks(current.getChunksList(), addedCount, entry.getChunksList());
        node.setContentStamp(isAsWritten ? ContentStamp.of(current) : 0);
        // Another client wrote to the file concurrently, so the page cache may be missing those writes.
        if (!isAsWritten) mount.contentReplaced().accept(node);
        mount.freshness().acceptChange(node, seen, mark);
        entry = current;
        size = seen.size();
        added.clear();
        dirty.clear();
        pending = null;
        stored = null;
    }

    /**
     * Returns whether the file contains only previously known chunks and those just added. Any other chunk indicates a
     * concurrent write by another client.
     */
    private static boolean hasOnlyKnownChunks(List<FileChunk> now, int added, List<FileChunk> before) {
        int at = 0;
        for (FileChunk chunk : now.subList(0, Math.max(0, now.size() - added))) {
            while (at < before.size() && !before.get(at).getFileId().equals(chunk.getFileId())) at++;
            if (at++ == before.size()) return false;
        }
        return true;
    }

    private void upload(List<Segment> segments, boolean synced) throws IOException {
        String path = mount.nodes().path(node).orElse("/");
        for (Segment segment : segments)
            uploads.add(SegmentUpload.start(path, segment, synced, mount.remote(), mount.threads()));
    }

    /**
     * Returns the uncommitted changes as a single modification, with buffered data inlined.
     *
     * @param path the file's path
     */
    EntryModification uncommittedChanges(String path) throws IOException {
        return locked(() -> {
            collectFinishedUploads();
            EntryModification.Builder change = (pending == null ? EntryModification.newBuilder() : pending.clone())
                    .setPath(path)
                    .setInode(entry.getAttributes().getInode())
                    .addAllChunks(added);
            for (SegmentUpload upload : uploads) addPiece(upload.segment, change, false);
            for (Segment segment : dirty.all()) addPiece(segment, change, false);
            return change.build();
        });
    }

    /** Returns the fingerprint of the filer content that the local changes are based on. */
    long storedStamp() throws IOException {
        return locked(() -> ContentStamp.of(entry));
    }

    private void addPiece(Segment segment, EntryModification.Builder change, boolean durable) {
        change.addPieces(ContentPiece.newBuilder()
                .setOffset(segment.start)
                .setSynced(durable)
                .setModifiedTsNs(mount.now())
                .setContent(UnsafeByteOperations.unsafeWrap(segment.content, 0, segment.length)));
    }

    /**
     * Finds the next data or hole.
     *
     * @return the offset, or -1 if there is none after the given one
     */
    public long seek(long offset, boolean data) throws IOException {
        if (hasChanges()) commit(false);
        return locked(() -> {
            if (offset >= size) throw new ErrnoException(Errno.ENXIO, "offset is past the end of the file");
            return SparseRanges.next(stored(), size, offset, data);
        });
    }

    /** Refreshes another open instance of the same file with this instance's entry. */
    void passTo(OpenInode other) throws IOException {
        Freshness.Mark mark = mount.freshness().mark();
        Entry known = locked(() -> entry);
        other.refresh(known, mount.attributes().of(known), mark);
    }

    /**
     * Takes ownership of an unlinked file's chunks. The filer does not delete them; this mount does so after the last
     * close.
     */
    void orphan(List<FileChunk> chunks) throws IOException {
        locked(() -> orphaned = chunks);
    }

    /**
     * Releases the file's resources after the last close.
     *
     * @return the unreferenced chunks to delete; repeated calls do not return them again
     */
    List<FileChunk> close() throws IOException {
        reads.clear();
        return locked(() -> {
            dropRecord();
            if (pending == null && orphaned.isEmpty()) return List.of();
            List<FileChunk> unreferenced = new ArrayList<>(orphaned);
            while (!uploads.isEmpty()) {
                SegmentUpload upload = uploads.remove();
                if (!upload.hasFailed()) unreferenced.add(upload.await());
            }
            unreferenced.addAll(added);
            added.clear();
            orphaned = List.of();
            return unreferenced;
        });
    }
}
