package dev.kelpfs.storage.ec;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A reference-counted open shard file, closed once it is unmounted and all reads have finished. Thread-safe. */
final class ShardFile {
    private static final Logger LOG = LoggerFactory.getLogger(ShardFile.class);

    private final int number;
    private final Path path;
    private final DiskFile file;
    private final long bytes;
    private final EcDirectory directory;

    /** True if the file was unlinked while open, so its data will be lost when the process exits. */
    private volatile boolean vanished;

    /** Number of in-flight reads, plus one while mounted; 0 once closed. */
    private final AtomicInteger refCount = new AtomicInteger(1);

    private ShardFile(int number, Path path, DiskFile file, long bytes, EcDirectory directory) {
        this.number = number;
        this.path = path;
        this.file = file;
        this.bytes = bytes;
        this.directory = directory;
    }

    static ShardFile open(Disk disk, EcFiles files, int number, EcDirectory directory) throws IOException {
        Path path = files.shard(number);
        DiskFile file = disk.open(path, Open.READ);
        boolean opened = false;
        try {
            ShardFile shard = new ShardFile(number, path, file, file.size(), directory);
            opened = true;
            return shard;
        } finally {
            if (!opened) file.close();
        }
    }

    int number() {
        return number;
    }

    Path path() {
        return path;
    }

    long bytes() {
        return bytes;
    }

    /** Returns the shard's directory. */
    EcDirectory directory() {
        return directory;
    }

    boolean hasVanished() {
        return vanished;
    }

    /**
     * Checks that the file still exists.
     *
     * @return true if the file has disappeared since the last check
     */
    boolean checkPresence(Disk disk) {
        if (vanished || disk.exists(path)) return false;
        vanished = true;
        LOG.error("{} has disappeared; the masters will rebuild it from other shards", path);
        return true;
    }

    /** Acquires a reference, or returns false if the file is already closed. */
    boolean acquire() {
        int now = refCount.get();
        while (now > 0) {
            int seen = refCount.compareAndExchange(now, now + 1);
            if (seen == now) return true;
            now = seen;
        }
        return false;
    }

    void release() {
        if (refCount.decrementAndGet() > 0) return;
        try {
            file.close();
        } catch (IOException e) {
            LOG.warn("failed to close {}: {}", path, e.getMessage());
        }
    }

    /**
     * Fills the buffer; may block. Call {@link #acquire} first.
     *
     * @throws IOException on a disk error or a premature end of file
     */
    void read(ByteBuffer target, long offset) throws IOException {
        long start = offset - target.position();
        while (target.hasRemaining()) {
            if (file.read(target, start + target.position()) < 0) throw unexpectedEof(start + target.position());
        }
    }

    /** Fills the buffer without waiting for the disk. Returns false if the data is not fully in memory. */
    boolean readNow(ByteBuffer target, long offset) throws IOException {
        long start = offset - target.position();
        while (target.hasRemaining()) {
            int got = file.readNow(target, start + target.position());
            if (got == DiskFile.END_OF_FILE) throw unexpectedEof(start + target.position());
            if (got <= 0) return false;
        }
        return true;
    }

    private IOException unexpectedEof(long at) {
        return new IOException("unexpected end of " + path + ": size is " + bytes + ", read at " + at);
    }
}
