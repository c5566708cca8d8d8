package dev.kelpfs.disk.real;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.DiskLock;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.DiskSpace;
import dev.kelpfs.disk.real.NativeFile.NowaitReadSupport;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The local file system. Immutable, except for cached file system capabilities. Use one instance per process. */
public final class RealDisk implements Disk {
    /** Unix file mode bits. */
    private static final int FILE_TYPE = 0xf000;

    private static final int SOCKET = 0xc000;

    private final boolean nativeCalls;
    /**
     * Non-blocking read support by device number, so that such reads are not retried on a file system that rejected
     * them.
     */
    private final ConcurrentMap<Object, NowaitReadSupport> readNowByDevice = new ConcurrentHashMap<>();

    private RealDisk(boolean nativeCalls) {
        this.nativeCalls = nativeCalls;
    }

    /** Returns the best implementation for this platform: native calls on 64-bit Linux, channels elsewhere. */
    public static RealDisk create() {
        return new RealDisk(NativeCalls.available());
    }

    /**
     * Returns a disk that uses only channels, as on platforms without native calls. It does not support non-blocking
     * reads.
     */
    public static RealDisk portable() {
        return new RealDisk(false);
    }

    /** Returns whether files are accessed through native calls. */
    public boolean usesNativeCalls() {
        return nativeCalls;
    }

    @Override
    public DiskFile open(Path path, Open mode) throws IOException {
        if (!nativeCalls) return ChannelFile.open(path, mode);
        NativeFile file = NativeFile.open(path, mode, () -> readNowOf(path));
        if (mode == Open.READ && Files.isDirectory(path)) { // the kernel allows opening a directory for reading
            file.close();
            throw new FileSystemException(path.toString(), null, "is a directory, expected a file");
        }
        return file;
    }

    private NowaitReadSupport readNowOf(Path path) {
        Path existing = Files.exists(path) ? path : path.toAbsolutePath().getParent();
        Object device;
        try {
            device = Files.getAttribute(existing == null ? path : existing, "unix:dev");
        } catch (UnsupportedOperationException | IllegalArgumentException | IOException e) {
            device = "unknown";
        }
        return readNowByDevice.computeIfAbsent(device, _ -> new NowaitReadSupport(NativeCalls.hasReadNow()));
    }

    @Override
    public boolean exists(Path path) {
        return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
    }

    /** Returns the device and inode, where available. */
    @Override
    public Optional<Object> identity(Path path) {
        try {
            Object key = Files.readAttributes(path, BasicFileAttributes.class).fileKey();
            return Optional.of(key == null ? path : key);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<Object> device(Path path) {
        try {
            return Optional.of(Files.getAttribute(path, "unix:dev"));
        } catch (IOException | UnsupportedOperationException e) {
            return Optional.empty();
        }
    }

    @Override
    public boolean isDirectory(Path path) {
        return Files.isDirectory(path);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        if (Files.isDirectory(directory)) return;
        for (Path at = directory.toAbsolutePath(); at != null; at = at.getParent()) {
            if (Files.exists(at) && !Files.isDirectory(at)) {
                throw new FileAlreadyExistsException(at.toString(), null, "exists and is not a directory");
            }
        }
        Files.createDirectories(directory);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        if (Files.isDirectory(to))
            throw new FileAlreadyExistsException(to.toString(), null, "exists and is a directory");
        try {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        } catch (AtomicMoveNotSupportedException e) {
            throw new IOException(
                    "cannot atomically rename " + from + " to " + to + ": they are on different file systems", e);
        }
    }

    @Override
    public void delete(Path path) throws IOException {
        Files.deleteIfExists(path);
    }

    @Override
    public void deleteTree(Path path) throws IOException {
        // Links are removed, not followed.
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            for (String name : list(path)) deleteTree(path.resolve(name));
        }
        delete(path);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            if (Files.exists(directory)) throw new NotDirectoryException(directory.toString());
            throw new NoSuchFileException(directory.toString());
        }
        if (nativeCalls) {
            NativeFile.syncDirectory(directory);
        } else {
            ChannelFile.syncDirectory(directory);
        }
    }

    @Override
    public DiskSpace space(Path path) throws IOException {
        if (!Files.exists(path)) throw new NoSuchFileException(path.toString());
        // Use java.io.File, because java.nio.file.FileStore searches the mount table, which is incomplete in some
        // containers.
        File file = path.toFile();
        return new DiskSpace(file.getTotalSpace(), file.getUsableSpace());
    }

    @Override
    public long size(Path path) throws IOException {
        return Files.size(path);
    }

    @Override
    public long modifiedEpochSeconds(Path path) throws IOException {
        return Files.getLastModifiedTime(path).to(TimeUnit.SECONDS);
    }

    @Override
    public void setModified(Path path, long epochSeconds) throws IOException {
        Files.setLastModifiedTime(path, FileTime.from(epochSeconds, TimeUnit.SECONDS));
    }

    @Override
    public boolean isWritable(Path path) {
        return Files.isWritable(path);
    }

    @Override
    public Optional<String> fingerprint(Path path) throws IOException {
        if (!path.getFileSystem().supportedFileAttributeViews().contains("unix")) return Optional.empty();
        Map<String, Object> file = Files.readAttributes(path, "unix:ino,creationTime");
        return Optional.of(file.get("ino") + " " + file.get("creationTime"));
    }

    @Override
    public void createPrivateDirectory(Path directory) throws IOException {
        boolean isNew = !Files.exists(directory);
        createDirectories(directory);
        PosixFileAttributeView view = Files.getFileAttributeView(directory, PosixFileAttributeView.class);
        if (isNew && view != null) view.setPermissions(PosixFilePermissions.fromString("rwx------"));
    }

    @Override
    public void setPermissions(Path path, int mode) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(path, PosixFileAttributeView.class);
        if (view == null) return;
        // The enum constants are in bit order, starting with owner read.
        view.setPermissions(Arrays.stream(PosixFilePermission.values())
                .filter(each -> (mode & 0400 >> each.ordinal()) != 0)
                .collect(Collectors.toSet()));
    }

    @Override
    public boolean isSocket(Path path) {
        try {
            return ((int) Files.getAttribute(path, "unix:mode", LinkOption.NOFOLLOW_LINKS) & FILE_TYPE) == SOCKET;
        } catch (UnsupportedOperationException | IllegalArgumentException | IOException e) {
            return false;
        }
    }

    @Override
    public DiskLock lock(Path path, String owner) throws IOException {
        if (Files.isDirectory(path))
            throw new FileAlreadyExistsException(path.toString(), null, "exists and is a directory");
        return RealLock.acquire(path, owner);
    }
}
