package dev.kelpfs.sftp.tree;

import dev.kelpfs.sftp.tree.FileHandles.Handle;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.NonReadableChannelException;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.SeekableByteChannel;
import java.util.NavigableMap;

/** An open file in a session. */
public final class TreeChannel implements SeekableByteChannel {
    private final Handle handle;
    private final boolean reads;
    private final boolean writes;
    private final boolean appends;
    private long position;
    private boolean isComplete = true;
    private boolean isOpen = true;

    TreeChannel(Handle handle, boolean reads, boolean writes, boolean appends) {
        this.handle = handle;
        this.reads = reads;
        this.writes = writes;
        this.appends = appends;
    }

    @Override
    public synchronized int read(ByteBuffer target) throws IOException {
        requireOpen();
        if (!reads) throw new NonReadableChannelException();
        if (!target.hasRemaining()) return 0;
        byte[] bytes = target.hasArray() ? target.array() : new byte[target.remaining()];
        int from = target.hasArray() ? target.arrayOffset() + target.position() : 0;
        int count = 0;
        // Fill the whole buffer, because clients treat a short read as the end of the file.
        while (count < target.remaining()) {
            int got = handle.file().read(bytes, from + count, target.remaining() - count, position + count);
            if (got < 0) break;
            count += got;
        }
        if (count == 0) return -1;
        if (target.hasArray()) target.position(target.position() + count);
        else target.put(bytes, 0, count);
        position += count;
        return count;
    }

    @Override
    public synchronized int write(ByteBuffer source) throws IOException {
        requireOpen();
        if (!writes) throw new NonWritableChannelException();
        int count = source.remaining();
        byte[] bytes = new byte[count];
        source.get(bytes);
        if (appends) position = handle.file().size();
        handle.file().write(bytes, 0, count, position);
        position += count;
        return count;
    }

    private void requireOpen() throws ClosedChannelException {
        if (!isOpen) throw new ClosedChannelException();
    }

    @Override
    public synchronized long position() {
        return position;
    }

    @Override
    public synchronized TreeChannel position(long changed) {
        position = changed;
        return this;
    }

    @Override
    public long size() {
        return handle.file().size();
    }

    /** Truncates the file. Never extends it, as the interface specifies. */
    @Override
    public synchronized TreeChannel truncate(long bytes) throws IOException {
        if (bytes < size()) resize(bytes);
        position = Math.min(position, bytes);
        return this;
    }

    /** Truncates the file or extends it with zeros. */
    void resize(long bytes) throws IOException {
        if (!writes) throw new NonWritableChannelException();
        handle.file().truncate(bytes);
    }

    /**
     * Changes an attribute of the open file, even if it has been renamed.
     *
     * @param name the attribute name used by the SSH library
     */
    public void change(String name, Object value) throws IOException {
        if (!writes) throw new NonWritableChannelException();
        if (name.equals("size")) resize(((Number) value).longValue());
        else handle.file().change(AttributeChange.of(name, value));
    }

    /** Returns the open file's attributes, keyed by the SSH library's names. */
    public NavigableMap<String, Object> attributes() {
        return new TreeAttributes(handle.file().entry()).byName();
    }

    public boolean isWritable() {
        return writes;
    }

    /** Uploads the written data to the volume servers and makes it visible to other clients. */
    public void sync() throws IOException {
        if (writes) handle.commit();
    }

    /** Marks the upload as incomplete, so that it does not replace an existing file. */
    public synchronized void interrupt() {
        isComplete = false;
    }

    @Override
    public synchronized boolean isOpen() {
        return isOpen;
    }

    @Override
    public synchronized void close() throws IOException {
        if (!isOpen) return;
        isOpen = false;
        handle.close(isComplete);
    }
}
