package dev.kelpfs.disk.real;

import dev.kelpfs.disk.Disk.DiskLock;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFullException;
import dev.kelpfs.disk.LockHeldException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * An OS lock on a file that is kept open. While the lock is held, this process must not open the file again, because
 * closing any descriptor for a file releases all of the process's POSIX locks on it. In-process holders are therefore
 * detected by file identity before the file is opened.
 */
final class RealLock implements DiskLock {
    private static final int MAX_OWNER_BYTES = 4096;

    /** Holder descriptions by file key, shared by all disk instances in the process. */
    private static final ConcurrentMap<Object, String> HELD_LOCKS = new ConcurrentHashMap<>();

    private final Object key;
    private final ChannelFile file;
    private final AtomicBoolean closed = new AtomicBoolean();

    private RealLock(Object key, ChannelFile file) {
        this.key = key;
        this.file = file;
    }

    // Synchronized because creating the file opens and closes it, which would release a POSIX lock that another thread
    // has just acquired.
    static synchronized RealLock acquire(Path path, String owner) throws IOException {
        Object key = keyOf(path);
        String holder = HELD_LOCKS.putIfAbsent(key, owner);
        if (holder != null) throw new LockHeldException(path, holder);
        ChannelFile file = null;
        try {
            file = ChannelFile.open(path, Open.CREATE);
            if (!file.tryLock()) throw new LockHeldException(path, holderOf(file));
            writeOwner(file, owner);
            return new RealLock(key, file);
        } catch (IOException | RuntimeException e) {
            try {
                if (file != null) file.close();
            } finally {
                HELD_LOCKS.remove(key);
            }
            throw e;
        }
    }

    private static void writeOwner(ChannelFile file, String owner) throws IOException {
        byte[] text = (owner + "\n").getBytes(StandardCharsets.UTF_8);
        try {
            file.truncate(0);
            file.write(ByteBuffer.wrap(text, 0, Math.min(text.length, MAX_OWNER_BYTES)), 0);
        } catch (DiskFullException e) {
            // The lock holds without the description, and a server on a full disk must still start.
        }
    }

    /** Returns the file's identity, which is the same through every link to it. Creates the file if it is missing. */
    private static Object keyOf(Path path) throws IOException {
        try {
            Files.createFile(path, ChannelFile.ownerOnly(path));
        } catch (FileAlreadyExistsException e) {
            // The file already exists, so no descriptor was opened.
        }
        Object key = Files.readAttributes(path, BasicFileAttributes.class).fileKey();
        return key == null ? path.toRealPath() : key;
    }

    private static String holderOf(ChannelFile file) throws IOException {
        ByteBuffer text = ByteBuffer.allocate(MAX_OWNER_BYTES);
        file.read(text, 0);
        return StandardCharsets.UTF_8.decode(text.flip()).toString().strip();
    }

    @Override
    public void close() throws IOException {
        if (!closed.compareAndSet(false, true)) return;
        try {
            file.close();
        } finally {
            HELD_LOCKS.remove(key);
        }
    }
}
