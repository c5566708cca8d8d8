package dev.kelpfs.nio;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.fs.FileLocks;
import dev.kelpfs.fs.OpenFile;
import dev.kelpfs.nio.OpenFiles.Shared;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.FileLockInterruptionException;
import java.nio.channels.NonReadableChannelException;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.OverlappingFileLockException;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.OpenOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A channel on an {@link OpenFile}. Writes are committed by {@link #force} and {@link #close}, which is also when
 * failures surface, and an application's at least every 4 MiB. Other clients see each commit atomically. Thread-safe.
 */
public final class KelpFileChannel extends FileChannel {
    /** Buffered bytes at which an application's writes are committed. */
    private static final int COMMIT_BYTES = 4 << 20;

    /** Buffered bytes at which scattered writes are uploaded if nothing commits them: in a transfer or a deleted file. */
    private static final int SPILL_BYTES = 16 << 20;

    private static final int TRANSFER_BYTES = 1 << 20;
    private static final AtomicLong LOCK_OWNERS = new AtomicLong();

    private final FileSession session;
    private final OpenFiles open;
    private final Shared shared;
    private final boolean reads;
    private final boolean writes;
    private final Set<OpenOption> options;
    private volatile boolean isAborted;

    /** Why writes that this channel had accepted were discarded. */
    private volatile @Nullable IOException lostWrites;

    @GuardedBy("this")
    private long position;

    KelpFileChannel(
            FileSession session,
            OpenFiles open,
            Shared shared,
            boolean reads,
            boolean writes,
            Set<? extends OpenOption> options) {
        this.session = session;
        this.open = open;
        this.shared = shared;
        this.reads = reads;
        this.writes = writes;
        this.options = Set.copyOf(options);
    }

    /** Runs an operation under the file's monitor. */
    private <T> T locked(FileSession.Work<T> work) throws IOException {
        synchronized (shared) {
            return session.translated(shared.path(), work);
        }
    }

    @Override
    public synchronized int read(ByteBuffer target) throws IOException {
        int count = read(target, position);
        if (count > 0) position += count;
        return count;
    }

    @Override
    public synchronized long read(ByteBuffer[] targets, int offset, int length) throws IOException {
        long total = 0;
        for (ByteBuffer target : Arrays.asList(targets).subList(offset, offset + length)) {
            int count = target.hasRemaining() ? read(target) : 0;
            if (count < 0) return total == 0 ? -1 : total;
            total += count;
            if (target.hasRemaining()) return total;
        }
        return total;
    }

    @Override
    public int read(ByteBuffer target, long at) throws IOException {
        requireOpen();
        if (!reads) throw new NonReadableChannelException();
        if (at < 0) throw new IllegalArgumentException("negative position " + at);
        if (!target.hasRemaining()) return 0;
        int count = locked(() -> {
                    if (EntryMode.isDirectory(shared.file.stored()))
                        throw new IOException(shared.path() + " is a directory");
                    if (at >= shared.file.size() && !open.isTransfer) shared.refresh();
                    return shared.file.read(at, target.remaining());
                })
                .copyTo(target);
        return count == 0 ? -1 : count;
    }

    @Override
    public synchronized int write(ByteBuffer source) throws IOException {
        boolean appends = options.contains(StandardOpenOption.APPEND);
        int count = source.remaining();
        position = write(source, position, appends);
        return count;
    }

    @Override
    public synchronized long write(ByteBuffer[] sources, int offset, int length) throws IOException {
        long total = 0;
        for (ByteBuffer source : Arrays.asList(sources).subList(offset, offset + length)) total += write(source);
        return total;
    }

    @Override
    public int write(ByteBuffer source, long at) throws IOException {
        if (at < 0) throw new IllegalArgumentException("negative position " + at);
        return (int) (write(source, at, false) - at);
    }

    /** Writes all remaining bytes, and returns the offset after them. */
    private long write(ByteBuffer source, long at, boolean appends) throws IOException {
        requireWritable();
        long end = at + source.remaining();
        return locked(() -> {
            OpenFile file = shared.file;
            requireNoLostWrites();
            try {
                if (file.needsCommitBefore(appends)) shared.commit(false);
                while (source.hasRemaining()) {
                    if (file.bufferedBytes() >= SPILL_BYTES) file.spill();
                    ByteBuffer part = source.slice(source.position(), Math.min(source.remaining(), COMMIT_BYTES));
                    if (appends) file.append(part);
                    else file.write(end - source.remaining(), part);
                    shared.changedBy(this);
                    source.position(source.position() + part.limit());
                    if (!open.isTransfer && file.bufferedBytes() >= COMMIT_BYTES) shared.commit(false);
                }
            } catch (IOException e) {
                if (open.isTransfer) shared.lostWrite = e;
                throw e;
            }
            if (options.contains(StandardOpenOption.SYNC) || options.contains(StandardOpenOption.DSYNC))
                shared.commit(true);
            return appends ? file.size() : end;
        });
    }

    @Override
    public synchronized long position() throws IOException {
        requireOpen();
        return position;
    }

    @Override
    public synchronized FileChannel position(long changed) throws IOException {
        requireOpen();
        if (changed < 0) throw new IllegalArgumentException("negative position " + changed);
        position = changed;
        return this;
    }

    @Override
    public long size() throws IOException {
        requireOpen();
        return locked(() -> {
            if (!open.isTransfer) shared.refresh();
            return shared.file.size();
        });
    }

    @Override
    public synchronized FileChannel truncate(long size) throws IOException {
        requireWritable();
        if (size < 0) throw new IllegalArgumentException("negative size " + size);
        if (size < size()) setAttribute("size", size);
        position = Math.min(position, size);
        return this;
    }

    /** Returns the file's attributes, by their names in the {@code unix} view. */
    public NavigableMap<String, Object> attributes() {
        return new KelpFileAttributes(shared.attributes()).byName("unix");
    }

    /** Sets an attribute, even if the file has been renamed. A larger {@code size} extends it with zeros. */
    public void setAttribute(String name, Object value) throws IOException {
        requireWritable();
        locked(() -> {
            requireNoLostWrites();
            if (!name.equals("size")) {
                AttributeChange attribute = AttributeChange.of(name, value);
                shared.file.change(change -> attribute.apply(shared.attributes(), change));
            } else if (((Number) value).longValue() != shared.file.size()) {
                if (shared.file.needsCommitBefore(false)) shared.commit(false);
                shared.file.resize(((Number) value).longValue());
            }
            if (shared.file.hasChanges()) shared.changedBy(this);
            return open.isTransfer || commit(false);
        });
    }

    public boolean isWritable() {
        return writes;
    }

    /** Commits the file's content and metadata, so that they survive a power loss. */
    @Override
    public void force(boolean withAttributes) throws IOException {
        requireOpen();
        locked(() -> commit(true));
    }

    private boolean commit(boolean durable) throws IOException {
        requireNoLostWrites();
        shared.commit(durable);
        return true;
    }

    /** Makes all further changes and commits through this channel fail. */
    void loseWrites(IOException cause) {
        lostWrites = cause;
    }

    void requireNoLostWrites() throws IOException {
        IOException cause = lostWrites;
        if (cause != null) throw new IOException("earlier writes were discarded after a failed commit", cause);
    }

    @Override
    public long transferTo(long at, long count, WritableByteChannel target) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(count, TRANSFER_BYTES));
        long moved = 0;
        while (moved < count) {
            buffer.clear().limit((int) Math.min(buffer.capacity(), count - moved));
            if (read(buffer, at + moved) <= 0) break;
            int taken = target.write(buffer.flip());
            moved += taken;
            if (buffer.hasRemaining()) break;
        }
        return moved;
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long at, long count) throws IOException {
        if (at > size()) return 0;
        ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(count, TRANSFER_BYTES));
        long moved = 0;
        while (moved < count) {
            buffer.clear().limit((int) Math.min(buffer.capacity(), count - moved));
            if (source.read(buffer) <= 0) break;
            moved += write(buffer.flip(), at + moved);
        }
        return moved;
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long at, long size) {
        throw new UnsupportedByFilersException(
                "filer files cannot be memory-mapped; read " + shared.path() + " instead");
    }

    @Override
    public FileLock lock(long at, long size, boolean shared) throws IOException {
        FileLock taken = take(at, size, shared, true);
        if (taken == null) throw new IllegalStateException("blocking lock call returned no lock");
        return taken;
    }

    @Override
    public @Nullable FileLock tryLock(long at, long size, boolean shared) throws IOException {
        return take(at, size, shared, false);
    }

    /** Acquires a lock. Holds no monitor while it waits, so that reads and writes can proceed. */
    private @Nullable FileLock take(long at, long size, boolean isShared, boolean waits) throws IOException {
        requireOpen();
        if (isShared && !reads) throw new NonReadableChannelException();
        if (!isShared && !writes) throw new NonWritableChannelException();
        if (at < 0 || size <= 0)
            throw new IllegalArgumentException("invalid lock range: " + size + " bytes at position " + at);
        FileLocks<Shared> locks =
                open.locks.orElseThrow(() -> new UnsupportedByFilersException("transfers cannot lock files"));
        KelpFileLock lock = new KelpFileLock(this, at, size, isShared, LOCK_OWNERS.incrementAndGet());
        synchronized (shared) {
            if (shared.heldLocks.stream().anyMatch(other -> other.overlaps(at, size)))
                throw new OverlappingFileLockException();
            shared.heldLocks.add(lock);
        }
        boolean isGranted = false;
        try {
            isGranted = locks.acquire(shared, shared.path().toString(), lock.range, waits);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FileLockInterruptionException();
        } finally {
            if (!isGranted) locked(() -> shared.heldLocks.remove(lock));
        }
        if (!isGranted) return null;
        locked(() -> {
            try {
                // The new holder must see the previous holder's writes, and only a committed file can be refreshed.
                commit(false);
                shared.refresh();
                return true;
            } catch (IOException | RuntimeException e) {
                shared.heldLocks.remove(lock);
                try {
                    locks.release(shared, shared.path().toString(), lock.range);
                } catch (IOException unreleased) {
                    e.addSuppressed(unreleased);
                }
                throw e;
            }
        });
        return lock;
    }

    boolean holds(KelpFileLock lock) {
        synchronized (shared) {
            return shared.heldLocks.contains(lock) && !open.locks.orElseThrow().isLost(shared);
        }
    }

    /** Releases a lock if it is held. Commits first, so that the next holder sees all writes. */
    void release(KelpFileLock lock) throws IOException {
        locked(() -> {
            if (!shared.heldLocks.remove(lock)) return false;
            try {
                requireNoLostWrites();
                shared.commitOrDiscard();
                return true;
            } finally {
                open.locks.orElseThrow().release(shared, shared.path().toString(), lock.range);
            }
        });
    }

    private void requireOpen() throws IOException {
        if (!isOpen()) throw new ClosedChannelException();
    }

    private void requireWritable() throws IOException {
        requireOpen();
        if (!writes) throw new NonWritableChannelException();
    }

    /** Marks an upload as incomplete, so that closing the channel does not replace the old file. */
    public void abort() {
        isAborted = true;
    }

    @Override
    protected void implCloseChannel() throws IOException {
        session.translated(shared.path(), () -> {
            try {
                if (options.contains(StandardOpenOption.DELETE_ON_CLOSE)
                        && !shared.isDeleted()
                        && session.find(shared.path()).isPresent()) session.delete(shared.path());
                for (KelpFileLock lock : locked(() -> List.copyOf(shared.heldLocks))) {
                    if (lock.acquiredBy().equals(this)) release(lock);
                }
            } finally {
                open.release(shared, this, writes && !isAborted);
            }
            return true;
        });
    }
}
