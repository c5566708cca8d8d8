package dev.kelpfs.sftp.tree;

import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.spi.FileSystemProvider;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Delegates {@code java.nio.file} operations to a session's files. */
final class TreeProvider extends FileSystemProvider {
    private static SessionFiles files(Path path) {
        return ((TreePath) path).getFileSystem().files();
    }

    static boolean follows(LinkOption... options) {
        return !Arrays.asList(options).contains(LinkOption.NOFOLLOW_LINKS);
    }

    private static int mode(FileAttribute<?>... attributes) {
        for (FileAttribute<?> attribute : attributes) {
            if (attribute.name().endsWith("permissions"))
                return TreeAttributes.bits(AttributeChange.permissions(attribute.value()));
        }
        return -1;
    }

    @Override
    public String getScheme() {
        return "sftp";
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
        throw new FileSystemNotFoundException("file systems are created per session");
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        throw new FileSystemNotFoundException("session file systems have no URI");
    }

    @Override
    public Path getPath(URI uri) {
        throw new FileSystemNotFoundException("session file systems have no URI");
    }

    @Override
    public SeekableByteChannel newByteChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes) throws IOException {
        return files(path).open(((TreePath) path).entryPath(), options, mode(attributes));
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(Path directory, DirectoryStream.Filter<? super Path> filter)
            throws IOException {
        TreePath parent = (TreePath) directory;
        List<Entry> entries = files(directory).list(parent.entryPath());
        return new DirectoryStream<>() {
            @Override
            public Iterator<Path> iterator() {
                return entries.stream()
                        .map(entry -> (Path) parent.getFileSystem().listed(parent, entry))
                        .filter(path -> {
                            try {
                                return filter.accept(path);
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        })
                        .iterator();
            }

            @Override
            public void close() {
                // Nothing to release; the listing is in memory.
            }
        };
    }

    @Override
    public void createDirectory(Path directory, FileAttribute<?>... attributes) throws IOException {
        files(directory).createDirectory(((TreePath) directory).entryPath(), mode(attributes));
    }

    @Override
    public void createSymbolicLink(Path link, Path target, FileAttribute<?>... attributes) throws IOException {
        files(link).createSymlink(((TreePath) link).entryPath(), target.toString());
    }

    @Override
    public void createLink(Path link, Path existing) throws IOException {
        files(link).createHardLink(((TreePath) link).entryPath(), ((TreePath) existing).entryPath());
    }

    @Override
    public Path readSymbolicLink(Path link) throws IOException {
        return link.getFileSystem().getPath(files(link).linkTarget(((TreePath) link).entryPath()));
    }

    @Override
    public void delete(Path path) throws IOException {
        files(path).delete(((TreePath) path).entryPath());
    }

    /** Copies a single file. If the source is a directory, creates an empty directory instead. */
    @Override
    public void copy(Path source, Path target, CopyOption... options) throws IOException {
        if (attributes(source, true).isDirectory()) {
            createDirectory(target);
            return;
        }
        boolean replaces = Arrays.asList(options).contains(StandardCopyOption.REPLACE_EXISTING);
        OpenOption how = replaces ? StandardOpenOption.TRUNCATE_EXISTING : StandardOpenOption.CREATE_NEW;
        try (InputStream in = newInputStream(source);
                OutputStream out = newOutputStream(target, StandardOpenOption.WRITE, StandardOpenOption.CREATE, how)) {
            in.transferTo(out);
        }
    }

    @Override
    public void move(Path source, Path target, CopyOption... options) throws IOException {
        boolean replaces = Arrays.asList(options).contains(StandardCopyOption.REPLACE_EXISTING);
        files(source).rename(((TreePath) source).entryPath(), ((TreePath) target).entryPath(), replaces);
    }

    @Override
    public boolean isSameFile(Path path, Path other) {
        return ((TreePath) path).entryPath().equals(((TreePath) other).entryPath());
    }

    @Override
    public boolean isHidden(Path path) {
        return path.getFileName() != null && path.getFileName().toString().startsWith(".");
    }

    @Override
    public FileStore getFileStore(Path path) throws IOException {
        throw new FileSystemException(path.toString(), null, "file store information is not available for a cluster");
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        attributes(path, true);
    }

    static TreeAttributes attributes(Path path, boolean followsLinks) throws IOException {
        TreePath tree = (TreePath) path;
        boolean isKnown = tree.listed()
                .filter(entry -> !followsLinks || !SymbolicLinks.isLink(entry))
                .isPresent();
        return new TreeAttributes(
                isKnown ? tree.listed().orElseThrow() : files(path).attributes(tree.entryPath(), followsLinks));
    }

    @Override
    public <V extends FileAttributeView> @Nullable V getFileAttributeView(
            Path path, Class<V> type, LinkOption... options) {
        TreeAttributeView view = new TreeAttributeView((TreePath) path, follows(options));
        return type.isInstance(view) ? type.cast(view) : null;
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
            throws IOException {
        return type.cast(attributes(path, follows(options)));
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String names, LinkOption... options) throws IOException {
        return attributes(path, follows(options)).byName();
    }

    @Override
    public void setAttribute(Path path, String attribute, Object value, LinkOption... options) throws IOException {
        String name = attribute.substring(attribute.indexOf(':') + 1);
        if (name.equals("size")) files(path).truncate(((TreePath) path).entryPath(), ((Number) value).longValue());
        else new TreeAttributeView((TreePath) path, follows(options)).change(name, value);
    }
}
