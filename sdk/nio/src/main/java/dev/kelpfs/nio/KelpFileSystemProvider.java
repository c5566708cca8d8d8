package dev.kelpfs.nio;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.EntryModification;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.NotLinkException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.spi.FileSystemProvider;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Exposes a filer's files through {@link java.nio.file.Files}:
 *
 * <pre>{@code
 * Path photos = Path.of(URI.create("kelp://localhost:8888/buckets/photos"));
 * Files.writeString(photos.resolve("note.txt"), "blue");
 * }</pre>
 *
 * <p>The authority is a filer address, {@code host:port} or {@code host:port.grpcPort}, or a comma-separated list of
 * them. The connection is opened on first use and stays open until the JVM exits or the file system is closed. Symbolic
 * links are followed only in the last path component. Thread-safe.
 */
public final class KelpFileSystemProvider extends FileSystemProvider {
    static final String SCHEME = "kelp";
    private static final int MAX_LINKS = 40;
    private static final int FILE_MODE = 0660;
    private static final int DIRECTORY_MODE = 0770;

    /** Open file systems by address. */
    @GuardedBy("this")
    private final Map<String, KelpFileSystem> open = new HashMap<>();

    @Override
    public String getScheme() {
        return SCHEME;
    }

    /**
     * Opens a file system.
     *
     * @param environment must be empty
     */
    @Override
    public synchronized FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
        if (!environment.isEmpty())
            throw new IllegalArgumentException("no environment options are supported, got " + environment.keySet());
        if (open.containsKey(filer(uri))) throw new FileSystemAlreadyExistsException(uri.toString());
        return connect(uri);
    }

    @Override
    public synchronized FileSystem getFileSystem(URI uri) {
        KelpFileSystem known = open.get(filer(uri));
        if (known == null) throw new FileSystemNotFoundException(uri.toString());
        return known;
    }

    @Override
    public Path getPath(URI uri) {
        return connect(uri).getPath(uri.getPath().isEmpty() ? "/" : uri.getPath());
    }

    private synchronized KelpFileSystem connect(URI uri) {
        return open.computeIfAbsent(filer(uri), filer -> {
            FilerClientOptions options = FilerClientOptions.of(ServerAddress.parseList(filer));
            return new KelpFileSystem(this, filer, FilerClient.connect(options), options.clock());
        });
    }

    private static String filer(URI uri) {
        if (SCHEME.equalsIgnoreCase(uri.getScheme()) && uri.getAuthority() != null) return uri.getAuthority();
        throw new IllegalArgumentException("expected a URI such as kelp://localhost:8888/buckets/photos, got " + uri);
    }

    synchronized void forget(KelpFileSystem closed) {
        open.remove(closed.filer(), closed);
    }

    @Override
    public SeekableByteChannel newByteChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes) throws IOException {
        return newFileChannel(path, options, attributes);
    }

    @Override
    public FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        boolean appends = options.contains(StandardOpenOption.APPEND);
        boolean writes = appends || options.contains(StandardOpenOption.WRITE);
        boolean reads = options.contains(StandardOpenOption.READ) || !writes;
        if (appends && (reads || options.contains(StandardOpenOption.TRUNCATE_EXISTING))) {
            throw new IllegalArgumentException("APPEND cannot be combined with READ or TRUNCATE_EXISTING");
        }
        boolean isSynced = options.contains(StandardOpenOption.SYNC) || options.contains(StandardOpenOption.DSYNC);
        KelpPath kelpPath = KelpPath.of(path);
        boolean isNew = writes && options.contains(StandardOpenOption.CREATE_NEW);
        KelpPath target = isNew ? kelpPath : target(kelpPath);
        FilerRequests files = kelpPath.getFileSystem().files();
        Entry entry = isNew
                ? files.create(target.remote(), mode(FILE_MODE, attributes), "")
                : existing(files, target.remote(), writes && options.contains(StandardOpenOption.CREATE), attributes);
        if (writes && EntryMode.isDirectory(entry))
            throw new FileSystemException(path.toString(), null, "is a directory");
        if (writes
                && options.contains(StandardOpenOption.TRUNCATE_EXISTING)
                && new KelpFileAttributes(entry).size() > 0) {
            entry = files.modify(EntryModification.newBuilder()
                    .setPath(target.remote())
                    .setCutTo(0)
                    .build());
        }
        return new KelpFileChannel(
                files,
                target.remote(),
                entry,
                new KelpFileChannel.Access(
                        reads, writes, appends, isSynced, options.contains(StandardOpenOption.DELETE_ON_CLOSE)),
                kelpPath.getFileSystem().clock());
    }

    private static Entry existing(FilerRequests files, String path, boolean creates, FileAttribute<?>... attributes)
            throws IOException {
        Optional<Entry> found = files.find(path);
        if (found.isPresent() || !creates) return found.orElseThrow(() -> new NoSuchFileException(path));
        try {
            return files.create(path, mode(FILE_MODE, attributes), "");
        } catch (FileAlreadyExistsException e) {
            return files.existing(path);
        }
    }

    @SuppressWarnings("unchecked")
    private static int mode(int defaultMode, FileAttribute<?>... attributes) {
        int mode = defaultMode;
        for (FileAttribute<?> attribute : attributes) {
            if (!attribute.name().equals("posix:permissions")) {
                throw new UnsupportedByFilersException("expected posix:permissions, got " + attribute.name());
            }
            mode = KelpFileAttributes.mode((Set<PosixFilePermission>) attribute.value());
        }
        return mode;
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(Path path, DirectoryStream.Filter<? super Path> filter)
            throws IOException {
        KelpPath target = target(KelpPath.of(path));
        FilerRequests files = target.getFileSystem().files();
        if (!EntryMode.isDirectory(files.existing(target.remote()))) throw new NotDirectoryException(path.toString());
        return new EntryStream(files, target.remote(), KelpPath.of(path), filter);
    }

    @Override
    public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
        KelpPath kelpPath = KelpPath.of(path);
        if (kelpPath.remote().equals("/")) throw new FileAlreadyExistsException("/");
        kelpPath.getFileSystem()
                .files()
                .create(kelpPath.remote(), EntryMode.DIRECTORY | mode(DIRECTORY_MODE, attributes), "");
    }

    @Override
    public void createSymbolicLink(Path link, Path target, FileAttribute<?>... attributes) throws IOException {
        KelpPath kelpPath = KelpPath.of(link);
        kelpPath.getFileSystem()
                .files()
                .create(
                        kelpPath.remote(),
                        EntryMode.SYMLINK | mode(0777, attributes),
                        KelpPath.of(target).toString());
    }

    @Override
    public Path readSymbolicLink(Path link) throws IOException {
        KelpPath kelpPath = KelpPath.of(link);
        String target = kelpPath.getFileSystem()
                .files()
                .existing(kelpPath.remote())
                .getAttributes()
                .getSymlinkTarget();
        if (target.isEmpty()) throw new NotLinkException(link.toString());
        return kelpPath.getFileSystem().getPath(target);
    }

    @Override
    public void delete(Path path) throws IOException {
        if (!deleteIfExists(path)) throw new NoSuchFileException(path.toString());
    }

    @Override
    public boolean deleteIfExists(Path path) throws IOException {
        KelpPath kelpPath = KelpPath.of(path);
        return kelpPath.getFileSystem().files().delete(kelpPath.remote());
    }

    @Override
    public void copy(Path source, Path target, CopyOption... options) throws IOException {
        KelpPath from = List.of(options).contains(LinkOption.NOFOLLOW_LINKS)
                ? KelpPath.of(source)
                : target(KelpPath.of(source));
        KelpPath to = KelpPath.of(target);
        if (List.of(options).contains(StandardCopyOption.ATOMIC_MOVE))
            throw new UnsupportedByFilersException("ATOMIC_MOVE is not a valid copy option");
        FilerRequests files = from.getFileSystem().files();
        Entry entry = files.existing(from.remote());
        if (from.getFileSystem() == to.getFileSystem() && from.remote().equals(to.remote())) return;
        boolean replaces = List.of(options).contains(StandardCopyOption.REPLACE_EXISTING);
        Optional<Entry> existingTarget = to.getFileSystem().files().find(to.remote());
        if (existingTarget.isPresent() && !replaces) throw new FileAlreadyExistsException(target.toString());
        KelpFileAttributes attributes = new KelpFileAttributes(entry);
        boolean isFile = attributes.isRegularFile();
        // A file replaces a file atomically; in all other cases the target must be deleted first.
        if (existingTarget.isPresent() && !(isFile && new KelpFileAttributes(existingTarget.get()).isRegularFile()))
            deleteIfExists(to);
        if (isFile) {
            files.copy(from.remote(), entry, to.getFileSystem().files(), to.remote(), replaces);
        } else {
            to.getFileSystem()
                    .files()
                    .create(
                            to.remote(),
                            entry.getAttributes().getFileMode(),
                            entry.getAttributes().getSymlinkTarget());
        }
        if (List.of(options).contains(StandardCopyOption.COPY_ATTRIBUTES)) {
            new AttributeView("posix", to, LinkOption.NOFOLLOW_LINKS)
                    .setTimes(attributes.lastModifiedTime(), attributes.lastAccessTime(), null);
        }
    }

    /**
     * Moves an entry. Within one filer the move is atomic, even for a non-empty directory; across filers, only files
     * and empty directories can be moved.
     */
    @Override
    public void move(Path source, Path target, CopyOption... options) throws IOException {
        KelpPath from = KelpPath.of(source);
        KelpPath to = KelpPath.of(target);
        List<CopyOption> requested = List.of(options);
        boolean replaces = requested.contains(StandardCopyOption.REPLACE_EXISTING)
                || requested.contains(StandardCopyOption.ATOMIC_MOVE);
        if (from.getFileSystem() != to.getFileSystem()) {
            if (requested.contains(StandardCopyOption.ATOMIC_MOVE)) {
                throw new AtomicMoveNotSupportedException(
                        source.toString(), target.toString(), "source and target are on different filers");
            }
            if (!from.getFileSystem().files().list(from.remote(), "", 1).isEmpty())
                throw new DirectoryNotEmptyException(source.toString());
            copy(
                    source,
                    target,
                    replaces
                            ? new CopyOption[] {
                                StandardCopyOption.COPY_ATTRIBUTES,
                                LinkOption.NOFOLLOW_LINKS,
                                StandardCopyOption.REPLACE_EXISTING
                            }
                            : new CopyOption[] {StandardCopyOption.COPY_ATTRIBUTES, LinkOption.NOFOLLOW_LINKS});
            delete(source);
            return;
        }
        if (!from.remote().equals(to.remote())) from.getFileSystem().files().move(from.remote(), to.remote(), replaces);
    }

    @Override
    public boolean isSameFile(Path first, Path second) throws IOException {
        if (first.equals(second)) return true;
        if (!(first instanceof KelpPath a) || !(second instanceof KelpPath b) || a.getFileSystem() != b.getFileSystem())
            return false;
        return realPath(a).equals(realPath(b));
    }

    @Override
    public boolean isHidden(Path path) {
        Path name = path.getFileName();
        return name != null && name.toString().startsWith(".");
    }

    @Override
    public FileStore getFileStore(Path path) throws IOException {
        attributes(KelpPath.of(path));
        return new ClusterStore(KelpPath.of(path).getFileSystem());
    }

    /**
     * Checks that the path exists and, for EXECUTE, that any execute bit is set. The filer checks other permissions
     * when a change is requested.
     */
    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        KelpFileAttributes attributes = attributes(KelpPath.of(path));
        boolean isSearchable = (attributes.entry().getAttributes().getFileMode() & EntryMode.SEARCHABLE) != 0;
        if (List.of(modes).contains(AccessMode.EXECUTE) && !isSearchable)
            throw new AccessDeniedException(path.toString());
    }

    @Override
    public <V extends FileAttributeView> @Nullable V getFileAttributeView(
            Path path, Class<V> type, LinkOption... options) {
        String name = type == BasicFileAttributeView.class
                ? "basic"
                : type == FileOwnerAttributeView.class ? "owner" : type == PosixFileAttributeView.class ? "posix" : "";
        return name.isEmpty() ? null : type.cast(new AttributeView(name, KelpPath.of(path), options));
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
            throws IOException {
        if (type == BasicFileAttributes.class || type == PosixFileAttributes.class) {
            return type.cast(attributes(KelpPath.of(path), options));
        }
        throw new UnsupportedByFilersException("only basic and posix attributes are supported, got " + type.getName());
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String requested, LinkOption... options) throws IOException {
        return NamedAttributes.read(attributes(KelpPath.of(path), options), requested);
    }

    @Override
    public void setAttribute(Path path, String name, Object value, LinkOption... options) throws IOException {
        NamedAttributes.set(new AttributeView("posix", KelpPath.of(path), options), name, value);
    }

    KelpFileAttributes attributes(KelpPath path, LinkOption... options) throws IOException {
        KelpPath target = target(path, options);
        return new KelpFileAttributes(target.getFileSystem().files().existing(target.remote()));
    }

    /** Resolves a path, following symbolic links unless the options forbid it. */
    KelpPath target(KelpPath path, LinkOption... options) throws IOException {
        KelpPath at = path;
        if (Arrays.asList(options).contains(LinkOption.NOFOLLOW_LINKS)) return at;
        for (int i = 0; i < MAX_LINKS; i++) {
            String link = at.getFileSystem()
                    .files()
                    .find(at.remote())
                    .map(entry -> entry.getAttributes().getSymlinkTarget())
                    .orElse("");
            if (link.isEmpty()) return at;
            at = KelpPath.of(
                    at.toAbsolutePath().resolveSibling(at.getFileSystem().getPath(link)));
        }
        throw new FileSystemLoopException(path.toString());
    }

    KelpPath realPath(KelpPath path, LinkOption... options) throws IOException {
        KelpPath real = target(path, options).toAbsolutePath().normalize();
        real.getFileSystem().files().existing(real.remote());
        return real;
    }
}
