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
import dev.kelpfs.mount.kernel.ReadAnswer;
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
 * A file that programs have open, once for all of them. What they write stays here until the file is closed or synced; then the filer gets
 * all of it in one change. So others see the old content or the new one. Safe for all threads.
 */
public final class OpenInode {
    /** So much goes along with the change of the entry, which saves the requests to a volume server. */
    private static final int MOST_PIECE_BYTES = 256 << 10;
    /** Chunks of a file that are on their way; a program that writes faster waits. For more, the heap of {@code weed mount} would grow. */
    private static final int MOST_UPLOADS = 5;

    private final MountContext mount;
    private final Inode node;
    private final ReentrantLock lock = new ReentrantLock();
    private final ReadAhead reads;
    private final DirtySegments dirty;
    /** Older than {@code dirty}, in the order in which they were written. */
    private final Deque<SegmentUpload> uploads = new ArrayDeque<>();
    /** Chunks that are stored, and that the filer does not know yet. */
    private final List<FileChunk> added = new ArrayList<>();
    private final Set<VolumeId> unsynced = new HashSet<>();
    /** As the filer has it. */
    private Entry entry;
    /** What differs from it, apart from the data; null if nothing does, and there is no new data either. */
    private volatile EntryModification.@Nullable Builder pending;
    /** {@code entry} with the chunks of {@code added}; null if that is to be computed. */
    private @Nullable Entry stored;
    private final WriteMemory memory;
    /** As counted in the memory; guarded by the lock. */
    private volatile long heldBytes;
    private long size;
    /** Its chunks at the filer, if that has deleted its last name and left them to this mount. */
    private List<FileChunk> orphaned = List.of();
    /** Whether a program was told that all changes so far could not be stored. */
    private boolean isReported;
    private boolean isLocked;
    /** What the log says of it. */
    private @Nullable KnownNode recorded;

    OpenInode(MountContext mount, Inode node, Entry entry, BlockMemory readMemory, WriteMemory memory) {
        this.mount = mount;
        this.node = node;
        this.entry = entry;
        this.memory = memory;
        this.size = mount.attributes().of(entry).size();
        this.dirty = new DirtySegments(mount.chunkBytes());
        this.reads = new ReadAhead(mount.remote()::read, mount.threads(), readMemory);
    }

    /** Work on the file while nobody else changes it. */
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
        if (dirty.isEmpty() && uploads.isEmpty() && heldBytes == 0) return;
        long now = dirty.bytes();
        for (SegmentUpload upload : uploads) now += upload.segment.length;
        memory.add(now - heldBytes);
        heldBytes = now;
    }

    /** Bytes that only this process has. */
    long heldBytes() {
        return heldBytes;
    }

    /** Takes all data to the volume servers, to free its memory. The filer gets it later. */
    void unload() throws IOException {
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

    /** Enters it in the log, if another process could go on with it: all of it is stored, and it has a name. Called now and then. */
    void record() throws IOException {
        if (!lock.tryLock()) return;
        try {
            Optional<KnownNode> known = pending == null && !isLocked ? mount.nodes().known(node) : Optional.empty();
            if (known.isEmpty() || known.get().isSamePlace(recorded)) return;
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
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** A program has locked it, and must learn of the loss of the lock if this process is killed. */
    public void lock() throws IOException {
        locked(() -> {
            isLocked = true;
            dropRecord();
            return node;
        });
    }

    /** Whether nothing was changed since a program was told that it could not be stored. */
    boolean isReported() throws IOException {
        return locked(() -> isReported);
    }

    /** Whether something is here that the filer has not got. Attributes of the node are right then. Never waits. */
    public boolean hasChanges() {
        return pending != null;
    }

    /**
     * Takes the state at the filer, also for the attributes of the node, unless something was changed here.
     *
     * @param mark from before the filer was asked
     * @return how long the attributes can be used
     */
    public long refresh(Entry current, FileAttributes seen, Freshness.Mark mark) throws IOException {
        return locked(() -> {
            if (pending != null) return 0L;
            if (!mount.freshness().isChangedSince(node, mark)) replaceEntry(current, seen);
            return mount.freshness().accept(node, seen, mark);
        });
    }

    /**
     * Takes what the filer has answered to a change of the entry. What is only here stays.
     *
     * @param mark from before the change
     * @return how long the attributes can be used
     */
    public long acceptChange(Entry current, FileAttributes seen, Freshness.Mark mark) throws IOException {
        return locked(() -> {
            if (pending != null) {
                show(seen);
                return 0L;
            }
            // After two changes at once the next look at the file asks the filer.
            if (!mount.freshness().isChangedSince(node, mark)) replaceEntry(current, seen);
            return mount.freshness().acceptChange(node, seen, mark);
        });
    }

    private void replaceEntry(Entry current, FileAttributes seen) {
        // What was read ahead stays if it is still right.
        if (!current.getChunksList().equals(entry.getChunksList()) || !current.getContent().equals(entry.getContent())) stored = null;
        entry = current;
        size = seen.size();
    }

    /** Reads up to the end of the file. @param wanted most bytes */
    public void read(long offset, int wanted, ReadAnswer to) throws IOException {
        record Source(Entry stored, long size, int count, List<Segment> inMemory) {}
        Source source = locked(() -> {
            int count = Math.clamp(size - offset, 0, wanted);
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
        boolean isInMemory = source.inMemory.stream().anyMatch(each -> each.start <= offset && each.end() >= offset + source.count);
        if (!isInMemory) reads.read(source.stored, source.size, offset, source.count, new CopiedAnswer(part));
        for (Segment segment : source.inMemory) segment.copyTo(part, offset);
    }

    private Entry stored() {
        takeStoredUploads();
        Entry known = stored;
        if (known != null) return known;
        long cut = pending != null && pending.hasCutTo() ? pending.getCutTo() : Long.MAX_VALUE;
        Entry computed = cut == Long.MAX_VALUE && added.isEmpty() ? entry : ChangedChunks.apply(entry, cut, added);
        stored = computed;
        return computed;
    }

    private void takeStoredUploads() {
        while (!uploads.isEmpty() && uploads.element().isStored()) {
            try {
                add(uploads.element().await());
                uploads.remove();
            } catch (IOException impossible) {
                throw new IllegalStateException(impossible);
            }
        }
    }

    private void add(FileChunk chunk) {
        added.add(chunk);
        ChunkIds.of(chunk).ifPresent(id -> unsynced.add(id.volume()));
        stored = null;
    }

    /**
     * Takes bytes of a program.
     *
     * @param appends whether they go to the end of the file, wherever that is when the filer gets them
     */
    public void write(long offset, ByteBuffer data, boolean appends, boolean losesPrivileges) throws IOException {
        int count = data.remaining();
        locked(() -> {
            takeStoredUploads();
            if (uploads.size() >= MOST_UPLOADS) {
                MustWaitException.check();
                uploads.element().await();
                takeStoredUploads();
            }
            for (SegmentUpload upload : uploads) {
                // It is tried again when the file is closed. Until then the program is told, as many do not look at errors of close.
                if (upload.hasFailed()) upload.await();
            }
            boolean wasAppending = pending != null && pending.hasAppendedAt();
            boolean hasOtherData = pending != null && !wasAppending && (pending.hasCutTo() || hasNewData());
            if ((wasAppending && !appends) || (appends && hasOtherData) ) commit(false);
            takeContentOut();
            long at = appends ? size : offset;
            EntryModification.Builder change = pending();
            if (appends && !change.hasAppendedAt()) change.setAppendedAt(size);
            dirty.write(at, data);
            size = Math.max(size, at + count);
            long now = mount.now();
            change.setModifiedNs(now).setChangedNs(now);
            if (losesPrivileges) dropPrivileges(change);
            show();
            List<Segment> full = dirty.takeFull();
            if (!full.isEmpty()) upload(full, false);
            return count;
        });
    }

    /** Small files have their content inside the entry, and a part of that cannot be changed. The filer moves it to a chunk. */
    private void takeContentOut() throws IOException {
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
        int left = FileModes.withoutPrivileges(mode);
        if (left != mode) change.setFileMode(FileModes.toEntry(left));
    }

    /** Shows the kernel the state here. */
    private void show() {
        show(node.attributes());
    }

    /** @param seen what the filer has, or had, apart from what was changed here */
    private void show(FileAttributes seen) {
        EntryModification.Builder change = pending();
        mount.freshness().setUnstored(node, mount.attributes().changed(seen, change, size));
    }

    /** Changes attributes with the next content that the filer gets. */
    public void change(Consumer<EntryModification.Builder> attributes) throws IOException {
        locked(() -> {
            EntryModification.Builder change = pending();
            attributes.accept(change);
            show();
            return change;
        });
    }

    /** Makes the file shorter or longer. */
    public void resize(long changed, boolean losesPrivileges) throws IOException {
        locked(() -> {
            if (pending != null && pending.hasAppendedAt()) commit(false);
            if (changed != 0) takeContentOut();
            // Data that was uploaded already cannot be cut any more, but the entry can.
            if (changed < size && (!uploads.isEmpty() || !added.isEmpty())) commit(false);
            EntryModification.Builder change = pending();
            if (changed < size) {
                dirty.cut(changed);
                change.setCutTo(change.hasCutTo() ? Math.min(change.getCutTo(), changed) : changed).clearLeastSize();
                if (changed == 0) entry = entry.toBuilder().clearContent().build();
            }
            change.setLeastSize(changed);
            size = changed;
            stored = null;
            long now = mount.now();
            change.setModifiedNs(now).setChangedNs(now);
            if (losesPrivileges) dropPrivileges(change);
            show();
            return changed;
        });
    }

    /**
     * Gives the filer what was written.
     *
     * @param durable whether it must survive a loss of power
     * @throws IOException if the cluster does not have it; it stays here then, and the next call tries again
     */
    public void commit(boolean durable) throws IOException {
        locked(() -> {
            if (pending == null && !durable) return false;
            MustWaitException.check();
            mount.renames().readLock().lock();
            try {
                Optional<String> path = mount.nodes().path(node);
                // A file without a name lives as long as it is open.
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
        boolean isSmall = uploads.isEmpty() && dirty.bytes() <= MOST_PIECE_BYTES && mount.remote().followsRules();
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
                .setPath(path).setInode(entry.getAttributes().getInode()).setDurable(durable).addAllChunks(added);
        for (Segment segment : dirty.all()) addPiece(segment, change, durable);
        Freshness.Mark mark = mount.freshness().mark();
        Entry current = mount.remote().modify(change);
        if (!durable) current.getChunksList().forEach(chunk -> ChunkIds.of(chunk).ifPresent(id -> unsynced.add(id.volume())));
        FileAttributes seen = mount.attributes().of(current);
        int ours = change.getChunksCount() + change.getPiecesCount();
        boolean isAsWritten = seen.size() == size && isWithin(current.getChunksList(), ours, entry.getChunksList());
        node.setContentStamp(isAsWritten ? ContentStamp.of(current) : 0);
        // Others have written, too, and programs may have read it here without that.
        if (!isAsWritten) mount.contentReplaced().accept(node);
        mount.freshness().acceptChange(node, seen, mark);
        entry = current;
        size = seen.size();
        added.clear();
        dirty.clear();
        pending = null;
        stored = null;
    }

    /** Whether all chunks before the last ones were there before. If not, others have written, too. */
    private static boolean isWithin(List<FileChunk> now, int added, List<FileChunk> before) {
        int at = 0;
        for (FileChunk chunk : now.subList(0, Math.max(0, now.size() - added))) {
            while (at < before.size() && !before.get(at).getFileId().equals(chunk.getFileId())) at++;
            if (at++ == before.size()) return false;
        }
        return true;
    }

    private void upload(List<Segment> segments, boolean synced) throws IOException {
        String path = mount.nodes().path(node).orElse("/");
        for (Segment segment : segments) uploads.add(SegmentUpload.start(path, segment, synced, mount.remote(), mount.threads()));
    }

    /** What the filer has not got, as one change with all its data. @param path of the file */
    EntryModification unstored(String path) throws IOException {
        return locked(() -> {
            takeStoredUploads();
            EntryModification.Builder change = (pending == null ? EntryModification.newBuilder() : pending.clone())
                    .setPath(path).setInode(entry.getAttributes().getInode()).addAllChunks(added);
            for (SegmentUpload upload : uploads) addPiece(upload.segment, change, false);
            for (Segment segment : dirty.all()) addPiece(segment, change, false);
            return change.build();
        });
    }

    /** Stamp of the content at the filer that the changes here are based on. */
    long storedStamp() throws IOException {
        return locked(() -> ContentStamp.of(entry));
    }

    private void addPiece(Segment segment, EntryModification.Builder change, boolean durable) {
        change.addPieces(ContentPiece.newBuilder().setOffset(segment.start).setSynced(durable).setModifiedTsNs(mount.now())
                .setContent(UnsafeByteOperations.unsafeWrap(segment.content, 0, segment.length)));
    }

    /** Where data and holes are. @return -1 if there is none behind the offset */
    public long seek(long offset, boolean data) throws IOException {
        if (hasChanges()) commit(false);
        return locked(() -> {
            if (offset >= size) throw new ErrnoException(Errno.ENXIO, "offset is past the end of the file");
            return SparseParts.next(stored(), size, offset, data);
        });
    }

    /** Gives another object of the same file what this one has from the filer. */
    void passTo(OpenInode other) throws IOException {
        Freshness.Mark mark = mount.freshness().mark();
        Entry known = locked(() -> entry);
        other.refresh(known, mount.attributes().of(known), mark);
    }

    /** It has lost its last name, and the filer has left its data to this mount, until the last program closes it. */
    void orphan(List<FileChunk> chunks) throws IOException {
        locked(() -> orphaned = chunks);
    }

    /** Called when no program has it open any more. @return chunks that no entry has; each only once */
    List<FileChunk> close() throws IOException {
        reads.clear();
        return locked(() -> {
            dropRecord();
            if (pending == null && orphaned.isEmpty()) return List.of();
            List<FileChunk> unneeded = new ArrayList<>(orphaned);
            while (!uploads.isEmpty()) {
                SegmentUpload upload = uploads.remove();
                if (!upload.hasFailed()) unneeded.add(upload.await());
            }
            unneeded.addAll(added);
            added.clear();
            orphaned = List.of();
            return unneeded;
        });
    }
}
