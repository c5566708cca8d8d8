package dev.kelpfs.disk;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A file that forwards calls to a delegate; subclasses override individual methods. Zero-copy {@link #send} is
 * disabled, so that subclasses can intercept every read.
 */
public class ForwardingFile implements DiskFile {
    private final DiskFile delegate;

    public ForwardingFile(DiskFile delegate) {
        this.delegate = delegate;
    }

    @Override
    public int read(ByteBuffer target, long offset) throws IOException {
        return delegate.read(target, offset);
    }

    @Override
    public int readNow(ByteBuffer target, long offset) throws IOException {
        return delegate.readNow(target, offset);
    }

    @Override
    public void write(ByteBuffer[] sources, long offset) throws IOException {
        delegate.write(sources, offset);
    }

    @Override
    public long size() throws IOException {
        return delegate.size();
    }

    @Override
    public void reserve(long bytes) throws IOException {
        delegate.reserve(bytes);
    }

    @Override
    public void truncate(long size) throws IOException {
        delegate.truncate(size);
    }

    @Override
    public void sync() throws IOException {
        delegate.sync();
    }

    @Override
    public void close() throws IOException {
        delegate.close();
    }
}
