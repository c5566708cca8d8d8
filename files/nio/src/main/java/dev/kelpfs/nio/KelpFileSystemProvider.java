package dev.kelpfs.nio;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.wire.filer.FuseAttributes;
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
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.LinkOption;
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
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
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
 * them. The connection is opened on first use and stays open until the JVM exits or the file system is closed. Thread-safe.
 */
public final class KelpFileSystemProvider extends FileSystemProvider {
    static final String SCHEME = "kelp";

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
        return open.computeIfAbsent(filer(uri), filer -> KelpFileSystem.connect(this, filer));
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
        KelpPath file = KelpPath.of(path);
        boolean isContradictory = options.contains(StandardOpenOption.APPEND)
                && (options.contains(StandardOpenOption.READ)
                        || options.contains(StandardOpenOption.TRUNCATE_EXISTING));
        if (isContradictory && !file.session().isTransfer())
            throw new IllegalArgumentException("APPEND cannot be combined with READ or TRUNCATE_EXISTING");
        return file.session().open(file.entryPath(), options, mode(file, -1, attributes));
    }

    /** Returns the requested permissions of a new entry. Transfer clients also send attributes that they set again later. */
    private static int mode(KelpPath path, int defaultMode, FileAttribute<?>... attributes) {
        int mode = defaultMode;
        for (FileAttribute<?> attribute : attributes) {
            if (attribute.name().endsWith("permissions")) mode = KelpFileAttributes.mode((Set<?>) attribute.value());
            else if (!path.session().isTransfer())
                throw new UnsupportedByFilersException("expected posix:permissions, got " + attribute.name());
        }
        return mode;
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(Path path, DirectoryStream.Filter<? super Path> filter)
            throws IOException {
        return new EntryStream(KelpPath.of(path), filter);
    }

    @Override
    public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
        KelpPath directory = KelpPath.of(path);
        int mode = mode(directory, directory.session().isTransfer() ? 0755 : 0770, attributes);
        directory.session().create(directory.entryPath(), EntryMode.DIRECTORY | mode, "");
    }

    @Override
    public void createSymbolicLink(Path link, Path target, FileAttribute<?>... attributes) throws IOException {
        KelpPath path = KelpPath.of(link);
        path.session()
                .create(
                        path.entryPath(),
                        EntryMode.SYMLINK | mode(path, 0777, attributes),
                        KelpPath.of(target).toString());
    }

    @Override
    public void createLink(Path link, Path existing) throws IOException {
        if (!link.getFileSystem().equals(existing.getFileSystem()))
            throw new FileSystemException(
                    link.toString(), existing.toString(), "source and target are on different filers");
        KelpPath path = KelpPath.of(link);
        path.session().createHardLink(path.entryPath(), KelpPath.of(existing).entryPath());
    }

    @Override
    public Path readSymbolicLink(Path link) throws IOException {
        String target =
                KelpPath.of(link).attributes(false).entry().getAttributes().getSymlinkTarget();
        if (target.isEmpty()) throw new NotLinkException(link.toString());
        return link.getFileSystem().getPath(target);
    }

    @Override
    public void delete(Path path) throws IOException {
        KelpPath.of(path).session().delete(KelpPath.of(path).entryPath());
    }

    @Override
    public void copy(Path source, Path target, CopyOption... options) throws IOException {
        KelpPath from = KelpPath.of(source);
        KelpPath to = KelpPath.of(target);
        List<CopyOption> requested = List.of(options);
        if (requested.contains(StandardCopyOption.ATOMIC_MOVE))
            throw new UnsupportedByFilersException("ATOMIC_MOVE is not a valid copy option");
        KelpFileAttributes attributes = from.attributes(KelpPath.followsLinks(options));
        if (from.toRealPath(KelpPath.followsLinks(options) ? new LinkOption[0] : LinkOption.values())
                .equals(to.toAbsolutePath().normalize())) return;
        boolean replaces = requested.contains(StandardCopyOption.REPLACE_EXISTING);
        Optional<KelpFileAttributes> old = to.session().find(to.entryPath()).map(KelpFileAttributes::new);
        if (old.isPresent() && !replaces) throw new FileAlreadyExistsException(target.toString());
        // A file replaces a file atomically; in all other cases the target must be deleted first.
        if (old.isPresent() && !(attributes.isRegularFile() && old.get().isRegularFile())) deleteIfExists(to);
        FuseAttributes stored = attributes.entry().getAttributes();
        if (attributes.isRegularFile()) from.session().copy(from.entryPath(), to.session(), to.entryPath(), replaces);
        else to.session().create(to.entryPath(), stored.getFileMode(), stored.getSymlinkTarget());
        if (requested.contains(StandardCopyOption.COPY_ATTRIBUTES))
            new AttributeView("posix", to, false)
                    .setTimes(attributes.lastModifiedTime(), attributes.lastAccessTime(), null);
    }

    /**
     * Moves an entry. The move is atomic, even for a non-empty directory, unless that is a large one in a versioned bucket. Across filers or a bucket boundary, only files
     * and empty directories can be moved.
     */
    @Override
    public void move(Path source, Path target, CopyOption... options) throws IOException {
        KelpPath from = KelpPath.of(source);
        KelpPath to = KelpPath.of(target);
        List<CopyOption> requested = List.of(options);
        boolean replaces = requested.contains(StandardCopyOption.REPLACE_EXISTING)
                || requested.contains(StandardCopyOption.ATOMIC_MOVE);
        if (from.getFileSystem() == to.getFileSystem()) {
            try {
                from.session().rename(from.entryPath(), to.entryPath(), replaces);
                return;
            } catch (AtomicMoveNotSupportedException e) {
                if (requested.contains(StandardCopyOption.ATOMIC_MOVE)) throw e;
            }
        }
        if (requested.contains(StandardCopyOption.ATOMIC_MOVE))
            throw new AtomicMoveNotSupportedException(
                    source.toString(), target.toString(), "source and target are on different filers");
        if (from.attributes(false).isDirectory()
                && from.session().list(from.entryPath()).next().isPresent())
            throw new DirectoryNotEmptyException(source.toString());
        List<CopyOption> copying = new ArrayList<>(requested);
        copying.addAll(List.of(StandardCopyOption.COPY_ATTRIBUTES, LinkOption.NOFOLLOW_LINKS));
        copy(source, target, copying.toArray(new CopyOption[0]));
        delete(source);
    }

    @Override
    public boolean isSameFile(Path first, Path second) throws IOException {
        return first.equals(second)
                || (first.getFileSystem().equals(second.getFileSystem())
                        && first.toRealPath().equals(second.toRealPath()));
    }

    @Override
    public boolean isHidden(Path path) {
        Path name = path.getFileName();
        return name != null && name.toString().startsWith(".");
    }

    @Override
    public FileStore getFileStore(Path path) throws IOException {
        KelpPath file = KelpPath.of(path);
        file.attributes(true);
        return new ClusterStore(file.getFileSystem());
    }

    /**
     * Checks that the path exists and, for EXECUTE, that any execute bit is set. The filer checks other permissions
     * when a change is requested.
     */
    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        KelpFileAttributes attributes = KelpPath.of(path).attributes(true);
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
        return name.isEmpty()
                ? null
                : type.cast(new AttributeView(name, KelpPath.of(path), KelpPath.followsLinks(options)));
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
            throws IOException {
        if (type == BasicFileAttributes.class || type == PosixFileAttributes.class) {
            return type.cast(KelpPath.of(path).attributes(KelpPath.followsLinks(options)));
        }
        throw new UnsupportedByFilersException("only basic and posix attributes are supported, got " + type.getName());
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String requested, LinkOption... options) throws IOException {
        Map<String, Object> values =
                KelpPath.of(path).attributes(KelpPath.followsLinks(options)).byName(view(requested));
        List<String> names =
                List.of(requested.substring(requested.indexOf(':') + 1).split(","));
        if (names.contains("*")) return values;
        if (!values.keySet().containsAll(names))
            throw new IllegalArgumentException("expected some of " + values.keySet() + ", got " + names);
        values.keySet().retainAll(names);
        return values;
    }

    @Override
    public void setAttribute(Path path, String name, Object value, LinkOption... options) throws IOException {
        new AttributeView(view(name), KelpPath.of(path), KelpPath.followsLinks(options))
                .set(name.substring(name.indexOf(':') + 1), value);
    }

    private static String view(String attribute) {
        String view = attribute.contains(":") ? attribute.substring(0, attribute.indexOf(':')) : "basic";
        if (Set.of("basic", "owner", "posix").contains(view)) return view;
        throw new UnsupportedByFilersException("only the basic, owner and posix views are supported, got " + view);
    }
}
