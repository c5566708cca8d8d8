package dev.kelpfs.nio;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.PosixLockRange;
import dev.kelpfs.wire.kelp.EntryModification;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.FileLockInterruptionException;
import java.nio.channels.NonReadableChannelException;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * An open file. Writes are buffered up to 4 MiB and flushed by {@link #force}, a read, or {@link #close}, which is also
 * when failures surface. Other clients see each flush atomically. Read-ahead grows as long as reads stay sequential.
 * Thread-safe; calls are serialized.
 */
final class KelpFileChannel extends FileChannel {
    private static final int WRITE_BYTES = 4 << 20;
    private static final int INITIAL_READ_BYTES = 64 << 10;
    private static final int MAX_READ_BYTES = 4 << 20;
    private static final int TRANSFER_BYTES = 1 << 20;
    private static final byte[] EMPTY = new byte[0];

    /** Access granted by the open options. */
    record Access(boolean reads, boolean writes, boolean appends, boolean isSynced, boolean deletesOnClose) {}

    private final FilerRequests files;
    private final String path;
    private final Access access;
    private final InstantSource clock;

    private final Set<KelpFileLock> locks = ConcurrentHashMap.newKeySet();

    @GuardedBy("this")
    private Entry entry;

    @GuardedBy("this")
    private long position;
    /**
     * Write buffer. Its first {@link #bufferedBytes} bytes are pending and will be written at file offset
     * {@link #writeOffset}.
     */
    @GuardedBy("this")
    private byte[] writeBuffer = EMPTY;

    @GuardedBy("this")
    private int bufferedBytes;

    @GuardedBy("this")
    private long writeOffset;
    /** Read-ahead buffer, holding the file content that starts at {@link #readOffset}. */
    @GuardedBy("this")
    private byte[] read = EMPTY;

    @GuardedBy("this")
    private long readOffset;

    KelpFileChannel(FilerRequests files, String path, Entry entry, Access access, InstantSource clock) {
        this.files = files;
        this.path = path;
        this.entry = entry;
        this.access = access;
        this.clock = clock;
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
    public synchronized int read(ByteBuffer target, long at) throws IOException {
        requireOpen();
        if (!access.reads) throw new NonReadableChannelException();
        if (at < 0) throw new IllegalArgumentException("negative position " + at);
        if (EntryMode.isDirectory(entry)) throw new IOException(path + " is a directory");
        flush(false);
        if (at >= EntryContent.size(entry)) refresh();
        long size = EntryContent.size(entry);
        if (at >= size) return -1;
        if (!target.hasRemaining()) return 0;
        if (at < readOffset || at >= readOffset + read.length) fetch(at, size, target.remaining());
        int from = (int) (at - readOffset);
        int count = Math.min(target.remaining(), read.length - from);
        target.put(read, from, count);
        return count;
    }

    @GuardedBy("this")
    private void fetch(long at, long size, int requested) throws IOException {
        boolean isSequential = read.length > 0 && at == readOffset + read.length;
        int readAhead = isSequential ? Math.min(MAX_READ_BYTES, read.length * 2) : INITIAL_READ_BYTES;
        int length = (int) Math.min(size - at, Math.max(readAhead, Math.min(requested, MAX_READ_BYTES)));
        entry = files.readable(path, entry);
        read = files.read(entry, at, length);
        readOffset = at;
    }

    /** Reloads the entry to pick up other clients' changes, unless the path now refers to a different file. */
    @GuardedBy("this")
    private void refresh() throws IOException {
        Optional<Entry> now = files.find(path);
        if (now.isPresent()
                && now.get().getAttributes().getInode() == entry.getAttributes().getInode()) take(now.get());
    }

    @GuardedBy("this")
    private void take(Entry now) {
        entry = now;
        read = EMPTY;
    }

    @Override
    public synchronized int write(ByteBuffer source) throws IOException {
        if (access.appends) position = size();
        int count = write(source, position);
        position += count;
        return count;
    }

    @Override
    public synchronized long write(ByteBuffer[] sources, int offset, int length) throws IOException {
        long total = 0;
        for (ByteBuffer source : Arrays.asList(sources).subList(offset, offset + length)) total += write(source);
        return total;
    }

    @Override
    public synchronized int write(ByteBuffer source, long at) throws IOException {
        requireWritable();
        if (at < 0) throw new IllegalArgumentException("negative position " + at);
        int count = source.remaining();
        long next = at;
        while (source.hasRemaining()) {
            if (bufferedBytes > 0 && (next != writeOffset + bufferedBytes || bufferedBytes == WRITE_BYTES))
                flush(false);
            if (bufferedBytes == 0) writeOffset = next;
            int part = Math.min(source.remaining(), WRITE_BYTES - bufferedBytes);
            if (writeBuffer.length < bufferedBytes + part) {
                writeBuffer = Arrays.copyOf(
                        writeBuffer, Math.min(WRITE_BYTES, Math.max(bufferedBytes + part, writeBuffer.length * 2)));
            }
            source.get(writeBuffer, bufferedBytes, part);
            bufferedBytes += part;
            next += part;
        }
        if (access.isSynced) flush(true);
        return count;
    }

    @GuardedBy("this")
    private void flush(boolean synced) throws IOException {
        if (bufferedBytes == 0) return;
        EntryModification.Builder change = modification().setModifiedNs(now()).setDurable(synced);
        // If other clients have appended in the meantime, the filer places this data after theirs.
        if (access.appends) change.setAppendedAt(writeOffset);
        byte[] content = Arrays.copyOf(writeBuffer, bufferedBytes);
        // Clear the buffer first, so that a failed flush is reported once and its stale data is never written later.
        bufferedBytes = 0;
        take(files.write(change, content, writeOffset, synced));
    }

    @GuardedBy("this")
    private EntryModification.Builder modification() {
        return EntryModification.newBuilder()
                .setPath(path)
                .setInode(entry.getAttributes().getInode());
    }

    private long now() {
        Instant now = clock.instant();
        return FilerRequests.nanos(now.getEpochSecond(), now.getNano());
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
    public synchronized long size() throws IOException {
        requireOpen();
        if (bufferedBytes == 0) refresh();
        return Math.max(EntryContent.size(entry), bufferedBytes == 0 ? 0 : writeOffset + bufferedBytes);
    }

    @Override
    public synchronized FileChannel truncate(long size) throws IOException {
        requireWritable();
        if (size < 0) throw new IllegalArgumentException("negative size " + size);
        flush(false);
        if (size < size())
            take(files.modify(modification().setCutTo(size).setModifiedNs(now()).build()));
        position = Math.min(position, size);
        return this;
    }

    /** Flushes the file's content and metadata to disk, so that they survive a power loss. */
    @Override
    public synchronized void force(boolean withAttributes) throws IOException {
        requireOpen();
        flush(true);
        if (!EntryMode.isDirectory(entry)) files.sync(path, entry);
        files.modify(modification().setDurable(true).build());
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
        throw new UnsupportedByFilersException("filer files cannot be memory-mapped; read " + path + " instead");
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

    /** Acquires a lock. Not synchronized, so that reads and writes can proceed while it waits. */
    private @Nullable FileLock take(long at, long size, boolean shared, boolean waits) throws IOException {
        requireOpen();
        if (shared && !access.reads) throw new NonReadableChannelException();
        if (!shared && !access.writes) throw new NonWritableChannelException();
        if (at < 0 || size <= 0)
            throw new IllegalArgumentException("invalid lock range: " + size + " bytes at position " + at);
        try {
            Optional<PosixLockRange> range = files.locks().acquire(path, at, size, shared, waits);
            if (range.isEmpty()) return null;
            KelpFileLock lock = new KelpFileLock(this, at, size, shared, range.get());
            locks.add(lock);
            return lock;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FileLockInterruptionException();
        }
    }

    /** Releases a lock on the filer; called once per lock. Flushes first, so that the next holder sees all writes. */
    void released(KelpFileLock lock, PosixLockRange range) throws IOException {
        locks.remove(lock);
        synchronized (this) {
            flush(false);
        }
        files.locks().release(path, range);
    }

    private void requireOpen() throws IOException {
        if (!isOpen()) throw new ClosedChannelException();
    }

    private void requireWritable() throws IOException {
        requireOpen();
        if (!access.writes) throw new NonWritableChannelException();
    }

    @Override
    protected void implCloseChannel() throws IOException {
        synchronized (this) {
            if (access.deletesOnClose) {
                files.delete(path);
            } else {
                flush(false);
            }
        }
        for (KelpFileLock lock : locks) lock.releaseIfHeld();
    }
}
