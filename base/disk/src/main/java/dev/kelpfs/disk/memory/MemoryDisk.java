package dev.kelpfs.disk.memory;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.DiskLock;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.DiskSpace;
import dev.kelpfs.disk.LockHeldException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A fixed-capacity disk held on the heap. The root directory always exists. */
public final class MemoryDisk implements Disk {
    private final InstantSource clock;
    private final MemorySpace space;

    // The namespace is guarded by this; each file's content has its own lock.
    @GuardedBy("this")
    private final Map<Path, MemoryContent> files = new TreeMap<>();

    @GuardedBy("this")
    private final Set<Path> directories = new HashSet<>();

    @GuardedBy("this")
    private final Map<Path, String> locks = new HashMap<>();

    /**
     * Creates an empty disk.
     *
     * @param capacityBytes maximum total size of all files; writes beyond it throw
     *     {@link dev.kelpfs.disk.DiskFullException}
     */
    public MemoryDisk(InstantSource clock, long capacityBytes) {
        this.clock = clock;
        this.space = new MemorySpace(capacityBytes);
    }

    /** Creates a 1 GiB disk whose clock is fixed at the epoch. */
    public MemoryDisk() {
        this(InstantSource.fixed(Instant.EPOCH), 1L << 30);
    }

    /**
     * Creates a disk with the given files.
     *
     * @param contents file contents by absolute path, whose parents must be in {@code directories}; the arrays are not
     *     copied and must not be modified afterwards
     */
    public static MemoryDisk of(
            InstantSource clock, long capacityBytes, Set<Path> directories, Map<Path, byte[]> contents)
            throws IOException {
        MemoryDisk disk = new MemoryDisk(clock, capacityBytes);
        for (Path directory : directories) disk.createDirectories(directory);
        for (Map.Entry<Path, byte[]> each : contents.entrySet()) {
            Path name = clean(each.getKey());
            synchronized (disk) {
                disk.checkParent(name);
                disk.space.allocate(name, each.getValue().length);
                disk.files.put(name, new MemoryContent(name, each.getValue(), disk.space, clock));
            }
        }
        return disk;
    }

    @Override
    public DiskFile open(Path path, Open mode) throws IOException {
        Path name = clean(path);
        synchronized (this) {
            if (directoryExists(name)) throw directoryAt(path, mode);
            MemoryContent content = files.get(name);
            switch (mode) {
                case READ, READ_WRITE -> {
                    if (content == null) throw new NoSuchFileException(path.toString());
                }
                case CREATE -> {
                    if (content == null) content = create(name);
                }
                case CREATE_NEW -> {
                    if (content != null) throw new FileAlreadyExistsException(path.toString());
                    content = create(name);
                }
            }
            return new MemoryFile(path, Objects.requireNonNull(content), mode != Open.READ);
        }
    }

    private static IOException directoryAt(Path path, Open mode) {
        return switch (mode) {
            case READ, READ_WRITE -> new FileSystemException(path.toString(), null, "is a directory, expected a file");
            case CREATE, CREATE_NEW ->
                new FileAlreadyExistsException(path.toString(), null, "exists and is a directory");
        };
    }

    @GuardedBy("this")
    private MemoryContent create(Path name) throws NoSuchFileException {
        checkParent(name);
        MemoryContent content = new MemoryContent(name, space, clock);
        files.put(name, content);
        return content;
    }

    @GuardedBy("this")
    private void checkParent(Path name) throws NoSuchFileException {
        Path parent = name.getParent();
        if (parent != null && !directoryExists(parent)) throw new NoSuchFileException(name.toString());
    }

    @Override
    public synchronized boolean exists(Path path) {
        Path name = clean(path);
        return files.containsKey(name) || directoryExists(name);
    }

    @Override
    public synchronized Optional<Object> identity(Path path) {
        return Optional.ofNullable(files.get(clean(path)));
    }

    @Override
    public synchronized boolean isDirectory(Path path) {
        return directoryExists(clean(path));
    }

    @Override
    public synchronized List<String> list(Path directory) throws IOException {
        Path parent = clean(directory);
        if (files.containsKey(parent)) throw new NotDirectoryException(directory.toString());
        if (!directoryExists(parent)) throw new NoSuchFileException(directory.toString());
        List<String> names = new ArrayList<>();
        for (Path file : files.keySet()) {
            if (parent.equals(file.getParent())) names.add(file.getFileName().toString());
        }
        for (Path inner : directories) {
            if (parent.equals(inner.getParent())) names.add(inner.getFileName().toString());
        }
        names.sort(null);
        return List.copyOf(names);
    }

    @Override
    public synchronized void createDirectories(Path directory) throws IOException {
        for (Path at = clean(directory); at != null; at = at.getParent()) {
            if (files.containsKey(at))
                throw new FileAlreadyExistsException(at.toString(), null, "exists and is not a directory");
        }
        for (Path at = clean(directory); at != null && at.getParent() != null; at = at.getParent()) directories.add(at);
    }

    @Override
    public synchronized void rename(Path from, Path to) throws IOException {
        Path source = clean(from);
        Path target = clean(to);
        MemoryContent content = files.get(source);
        if (content == null) throw new NoSuchFileException(from.toString());
        Path parent = target.getParent();
        if (parent != null && !directoryExists(parent)) throw new NoSuchFileException(to.toString());
        if (directoryExists(target))
            throw new FileAlreadyExistsException(to.toString(), null, "exists and is a directory");
        if (source.equals(target)) return;
        files.remove(source);
        MemoryContent replaced = files.put(target, content);
        if (replaced != null) replaced.unlink();
    }

    @Override
    public synchronized void delete(Path path) throws IOException {
        Path name = clean(path);
        if (directoryExists(name)) {
            if (name.getParent() == null || !list(path).isEmpty())
                throw new DirectoryNotEmptyException(path.toString());
            directories.remove(name);
            return;
        }
        MemoryContent content = files.remove(name);
        if (content != null) content.unlink();
    }

    @Override
    public synchronized void syncDirectory(Path directory) throws IOException {
        Path name = clean(directory);
        if (files.containsKey(name)) throw new NotDirectoryException(directory.toString());
        if (!directoryExists(name)) throw new NoSuchFileException(directory.toString());
    }

    @Override
    public DiskSpace space(Path path) throws IOException {
        if (!exists(path)) throw new NoSuchFileException(path.toString());
        return space.snapshot();
    }

    @Override
    public synchronized long modifiedEpochSeconds(Path path) throws IOException {
        return content(path).modified().getEpochSecond();
    }

    @Override
    public synchronized void setModified(Path path, long epochSeconds) throws IOException {
        content(path).modified(Instant.ofEpochSecond(epochSeconds));
    }

    @Override
    public synchronized boolean isWritable(Path path) {
        return exists(path);
    }

    @Override
    public synchronized DiskLock lock(Path path, String owner) throws IOException {
        Path name = clean(path);
        String holder = locks.get(name);
        if (holder != null) throw new LockHeldException(path, holder);
        try (DiskFile file = open(path, Open.CREATE)) {
            file.truncate(0);
            byte[] text = (owner + "\n").getBytes(StandardCharsets.UTF_8);
            if (text.length <= space.freeBytes()) file.write(ByteBuffer.wrap(text), 0);
        }
        locks.put(name, owner);
        return new MemoryLock(name);
    }

    /** Returns all files and their contents, as they would be after a reboot. */
    public synchronized Map<Path, byte[]> snapshot() {
        Map<Path, byte[]> contents = new TreeMap<>();
        files.forEach((path, content) -> contents.put(path, content.bytes()));
        return contents;
    }

    /** Returns all directories except the root. */
    public synchronized Set<Path> directories() {
        return Set.copyOf(directories);
    }

    @GuardedBy("this")
    private MemoryContent content(Path path) throws NoSuchFileException {
        MemoryContent content = files.get(clean(path));
        if (content == null) throw new NoSuchFileException(path.toString());
        return content;
    }

    @GuardedBy("this")
    private boolean directoryExists(Path name) {
        return name.getParent() == null || directories.contains(name);
    }

    private static Path clean(Path path) {
        // Fast path: tests open millions of files, and nearly all paths are already normalized.
        return path.isAbsolute() && !path.toString().contains("/.")
                ? path
                : path.toAbsolutePath().normalize();
    }

    private final class MemoryLock implements DiskLock {
        private final Path name;

        @GuardedBy("MemoryDisk.this")
        private boolean held = true; // guarded by the disk's lock

        private MemoryLock(Path name) {
            this.name = name;
        }

        @Override
        public void close() {
            synchronized (MemoryDisk.this) {
                if (held) locks.remove(name);
                held = false;
            }
        }
    }
}
