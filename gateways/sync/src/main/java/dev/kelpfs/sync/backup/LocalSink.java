package dev.kelpfs.sync.backup;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.disk.DeviceErrorException;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.DiskFullException;
import dev.kelpfs.remote.RemoteStorage.Content;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/**
 * Stores plain files in a local directory, preserving their timestamps and permissions. The backup ID is encoded in the
 * name of an empty marker file, so that a backup on another disk or machine is never mistaken for this one.
 */
public final class LocalSink implements Sink {
    /** Name prefix of temporary files. Leftovers from a crashed process can safely be removed. */
    private static final String TEMP_PREFIX = ".seaweedfs-tmp-";

    private static final String ID_PREFIX = ".kelp-backup-";
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int OTHERS_WRITE = 0002;

    private final Disk disk;
    private final Path root;
    private final AtomicLong counter = new AtomicLong();

    /**
     * Creates a sink.
     *
     * @param root the backup directory, created along with the first file
     */
    public LocalSink(Disk disk, Path root) {
        this.disk = disk;
        this.root = root;
    }

    @Override
    public String name() {
        return "local";
    }

    @Override
    public String directory() {
        return root.toString();
    }

    /** Returns whether a path is a backup's ID marker, which a restored backup can contain. */
    static boolean isId(String path) {
        return path.startsWith(ID_PREFIX);
    }

    @Override
    public String id(boolean isExpected, RandomGenerator random) throws IOException {
        List<String> names = disk.exists(root) ? disk.list(root) : List.of();
        for (String name : names) {
            if (isId(name)) return name.substring(ID_PREFIX.length());
        }
        if (isExpected && names.isEmpty()) {
            throw new IOException(root + " is empty, but the filer has a record of a backup there;"
                    + " check that its disk is mounted. If this is a different directory or the backup was deleted,"
                    + " add -initialSnapshot to copy all files");
        }
        String id = HexFormat.of().toHexDigits(random.nextLong());
        disk.createDirectories(root);
        disk.open(root.resolve(ID_PREFIX + id), Open.CREATE_NEW).close();
        disk.syncDirectory(root);
        return id;
    }

    @Override
    public boolean has(String path, Entry entry) throws IOException {
        Path file = root.resolve(path);
        return disk.exists(file)
                && !disk.isDirectory(file)
                && disk.size(file) == EntryContent.storedSize(entry)
                && disk.modifiedEpochSeconds(file) == entry.getAttributes().getMtime();
    }

    @Override
    public void put(String path, Entry entry, Content content) throws IOException {
        Path target = root.resolve(path);
        Path directory = target.getParent();
        if (directory == null) throw new IOException("\"" + target + "\" is not a file path");
        if (disk.isDirectory(target))
            throw new IOException(target + " is a directory and cannot be replaced by a file");
        disk.createDirectories(directory);
        Path temporary = directory.resolve(TEMP_PREFIX + counter.incrementAndGet());
        disk.delete(temporary);
        boolean isComplete = false;
        try {
            try (DiskFile file = disk.open(temporary, Open.CREATE_NEW);
                    InputStream in = content.open(0, EntryContent.storedSize(entry))) {
                // Set the permissions first, so that the content is never readable by anyone who cannot read the
                // original.
                disk.setPermissions(temporary, permissions(entry, 0600));
                copy(in, file);
                file.sync();
            }
            disk.setModified(temporary, entry.getAttributes().getMtime());
            disk.rename(temporary, target);
            disk.syncDirectory(directory);
            isComplete = true;
        } finally {
            if (!isComplete) disk.delete(temporary);
        }
    }

    private static void copy(InputStream content, DiskFile file) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        long written = 0;
        for (int read = content.readNBytes(buffer, 0, buffer.length);
                read > 0;
                read = content.readNBytes(buffer, 0, buffer.length)) {
            file.write(ByteBuffer.wrap(buffer, 0, read), written);
            written += read;
        }
    }

    /**
     * Returns the permissions for a backed-up file or directory.
     *
     * @param ownerBits the owner permissions to add, so that this process can later update or restore it
     */
    private static int permissions(Entry entry, int ownerBits) {
        return (entry.getAttributes().getFileMode() & 0777) | ownerBits;
    }

    @Override
    public void createDirectory(String path, Entry entry) throws IOException {
        Path directory = root.resolve(path);
        disk.createDirectories(directory);
        // Never make the directory world-writable: another user could plant a symlink and redirect this process's
        // writes.
        disk.setPermissions(directory, permissions(entry, 0700) & ~OTHERS_WRITE);
    }

    @Override
    public void delete(String path, boolean isDirectory) throws IOException {
        Path target = root.resolve(path);
        if (disk.isDirectory(target) != isDirectory) return;
        if (!isDirectory || disk.list(target).isEmpty()) disk.delete(target);
    }

    @Override
    public boolean isOutage(IOException failure) {
        return failure instanceof DiskFullException || failure instanceof DeviceErrorException;
    }

    @Override
    public void close() {
        // Nothing is kept open between calls.
    }
}
