package dev.kelpfs.storage.volume;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.TierObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;

/**
 * A read-only data file in a remote tier. Every read is one request, except for the superblock, which is in memory.
 * Thread-safe.
 */
record TierFile(RemoteTier tier, TierObject object, ByteBuffer superblock) implements DiskFile {
    @Override
    public int read(ByteBuffer target, long offset) throws IOException {
        if (offset >= object.bytes()) return END_OF_FILE;
        int bytes = (int) Math.min(target.remaining(), object.bytes() - offset);
        ByteBuffer range = target.slice(target.position(), bytes);
        if (offset + bytes <= superblock.limit()) range.put(superblock.slice((int) offset, bytes));
        else if (bytes > 0) tier.read(object, range, offset);
        target.position(target.position() + bytes);
        return bytes;
    }

    @Override
    public int readNow(ByteBuffer target, long offset) {
        return WOULD_BLOCK;
    }

    @Override
    public long size() {
        return object.bytes();
    }

    @Override
    public void write(ByteBuffer[] sources, long offset) {
        throw new NonWritableChannelException();
    }

    @Override
    public void truncate(long size) {
        throw new NonWritableChannelException();
    }

    @Override
    public void sync() {}

    @Override
    public void close() {}
}
