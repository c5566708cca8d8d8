package dev.kelpfs.storage.ec;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.ec.StripeLayout.Range;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;

/**
 * Presents an erasure-coded volume's shards as a virtual data file, so that records can be read with the same code as
 * for regular volumes. Reads within one local shard do not block if the data is in memory.
 */
public final class StripedFile implements DiskFile {
    private final EcVolume volume;
    private final ShardSource source;

    /**
     * Creates the view.
     *
     * @param source reads shards, including local ones
     */
    public StripedFile(EcVolume volume, ShardSource source) {
        this.volume = volume;
        this.source = source;
    }

    @Override
    public int read(ByteBuffer target, long offset) throws IOException {
        int length = (int) Math.min(target.remaining(), size() - offset);
        if (length <= 0) return target.hasRemaining() ? END_OF_FILE : 0;
        int limit = target.limit();
        try {
            for (Range range : volume.layout().ranges(offset, length)) {
                target.limit(target.position() + (int) range.bytes());
                source.read(range.shard(), range.offset(), target);
            }
        } finally {
            target.limit(limit);
        }
        return length;
    }

    @Override
    public int readNow(ByteBuffer target, long offset) throws IOException {
        int length = (int) Math.min(target.remaining(), size() - offset);
        if (length <= 0) return target.hasRemaining() ? END_OF_FILE : 0;
        Range range = volume.layout().ranges(offset, length).getFirst();
        int limit = target.limit();
        int start = target.position();
        try {
            target.limit(start + (int) range.bytes());
            volume.readShardNow(range.shard(), range.offset(), target);
        } finally {
            target.limit(limit);
        }
        return target.position() == start ? WOULD_BLOCK : target.position() - start;
    }

    /** Returns the data file's length, including padding if the real length is unknown. */
    @Override
    public long size() {
        return volume.layout().datBytes();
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
    public void sync() {
        // Nothing to sync: the file is read-only.
    }

    @Override
    public void close() {
        // Nothing to close: the volume owns the shards.
    }
}
