package dev.kelpfs.nio;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.ProviderMismatchException;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A slash-separated, Unix-style filer path. Relative paths resolve against the root. Immutable. */
final class KelpPath implements Path {
    private final KelpFileSystem fileSystem;
    private final boolean isAbsolute;
    /** Path components: an empty list for the root, and a single empty string for the empty path. */
    private final List<String> names;

    /** The entry from the listing that returned this path, which saves a lookup. */
    private final @Nullable Entry listed;

    private KelpPath(KelpFileSystem fileSystem, boolean isAbsolute, List<String> names, @Nullable Entry listed) {
        this.listed = listed;
        this.fileSystem = fileSystem;
        this.isAbsolute = isAbsolute;
        this.names = !isAbsolute && names.isEmpty() ? List.of("") : List.copyOf(names);
    }

    /**
     * Parses a path.
     *
     * @throws InvalidPathException if it contains a NUL character
     */
    static KelpPath of(KelpFileSystem fileSystem, String text) {
        if (text.indexOf('\0') >= 0) throw new InvalidPathException(text, "NUL character not allowed");
        List<String> names =
                Arrays.stream(text.split("/")).filter(name -> !name.isEmpty()).toList();
        return new KelpPath(fileSystem, text.startsWith("/"), names, null);
    }

    /**
     * Casts a path to {@code KelpPath}.
     *
     * @throws ProviderMismatchException if it belongs to another provider
     */
    static KelpPath of(Path path) {
        if (path instanceof KelpPath asKelpPath) return asKelpPath;
        throw new ProviderMismatchException(path + " is not a filer path");
    }

    /** Returns the path on the filer. */
    EntryPath entryPath() {
        return session().at(toAbsolutePath().normalize().toString());
    }

    FileSession session() {
        return fileSystem.session();
    }

    /** Returns the path of an entry in this directory. Only a transfer's path keeps the attributes, as it is short-lived. */
    KelpPath child(Entry entry) {
        KelpPath child = resolve(with(false, List.of(entry.getName())));
        return session().isTransfer() ? new KelpPath(fileSystem, isAbsolute, child.names, entry) : child;
    }

    KelpFileAttributes attributes(boolean followsLinks) throws IOException {
        if (listed != null && !(followsLinks && SymbolicLinks.isLink(listed))) return new KelpFileAttributes(listed);
        return new KelpFileAttributes(session().attributes(entryPath(), followsLinks));
    }

    static boolean followsLinks(Object[] options) {
        return !Arrays.asList(options).contains(LinkOption.NOFOLLOW_LINKS);
    }

    private KelpPath with(boolean absolute, List<String> others) {
        return new KelpPath(fileSystem, absolute, others, null);
    }

    private boolean isEmpty() {
        return !isAbsolute && names.get(0).isEmpty();
    }

    @Override
    public KelpFileSystem getFileSystem() {
        return fileSystem;
    }

    @Override
    public boolean isAbsolute() {
        return isAbsolute;
    }

    @Override
    public @Nullable KelpPath getRoot() {
        return isAbsolute ? with(true, List.of()) : null;
    }

    @Override
    public @Nullable KelpPath getFileName() {
        return names.isEmpty() ? null : with(false, names.subList(names.size() - 1, names.size()));
    }

    @Override
    public @Nullable KelpPath getParent() {
        if (names.size() > 1) return with(isAbsolute, names.subList(0, names.size() - 1));
        return names.isEmpty() ? null : getRoot();
    }

    @Override
    public int getNameCount() {
        return names.size();
    }

    @Override
    public KelpPath getName(int index) {
        return subpath(index, index + 1);
    }

    @Override
    public KelpPath subpath(int begin, int end) {
        if (begin < 0 || end > names.size() || begin >= end) {
            throw new IllegalArgumentException("invalid subpath of " + this + ": from " + begin + " to " + end);
        }
        return with(false, names.subList(begin, end));
    }

    @Override
    public boolean startsWith(Path other) {
        return isComparable(other)
                && asKelpPath(other).names.size() <= names.size()
                && names.subList(0, asKelpPath(other).names.size()).equals(asKelpPath(other).names)
                && (isAbsolute || isEmpty() == asKelpPath(other).isEmpty());
    }

    @Override
    public boolean endsWith(Path other) {
        if (!(other instanceof KelpPath path) || path.fileSystem != fileSystem || path.isEmpty() != isEmpty())
            return false;
        if (path.isAbsolute) return equals(path);
        int begin = names.size() - path.names.size();
        return begin >= 0 && names.subList(begin, names.size()).equals(path.names);
    }

    private boolean isComparable(Path other) {
        return other instanceof KelpPath path && path.fileSystem == fileSystem && path.isAbsolute == isAbsolute;
    }

    private static KelpPath asKelpPath(Path path) {
        return (KelpPath) path;
    }

    @Override
    public KelpPath normalize() {
        Deque<String> kept = new ArrayDeque<>();
        for (String name : names) {
            if (name.equals(".")) continue;
            boolean isParent = name.equals("..");
            if (isParent && !kept.isEmpty() && !kept.getLast().equals("..")) {
                kept.removeLast();
            } else if (!isParent || !isAbsolute) {
                kept.addLast(name);
            }
        }
        return with(isAbsolute, List.copyOf(kept));
    }

    @Override
    public KelpPath resolve(Path other) {
        KelpPath path = of(other);
        if (path.isAbsolute || isEmpty()) return path;
        return path.isEmpty() ? this : with(isAbsolute, joined(names, path.names));
    }

    private static List<String> joined(List<String> first, List<String> second) {
        List<String> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }

    @Override
    public KelpPath relativize(Path other) {
        KelpPath path = of(other);
        if (path.isAbsolute != isAbsolute) {
            throw new IllegalArgumentException(this + " and " + other + " must both be absolute or both be relative");
        }
        List<String> from = isEmpty() ? List.of() : names;
        List<String> to = path.isEmpty() ? List.of() : path.names;
        int common = 0;
        while (common < from.size() && common < to.size() && from.get(common).equals(to.get(common))) common++;
        if (from.subList(common, from.size()).contains("..")) {
            throw new IllegalArgumentException(
                    "cannot compute a relative path from " + this + " to " + other + ": the base contains ..");
        }
        List<String> up = Collections.nCopies(from.size() - common, "..");
        return with(false, joined(up, to.subList(common, to.size())));
    }

    @Override
    public URI toUri() {
        try {
            return new URI(
                    KelpFileSystemProvider.SCHEME,
                    fileSystem.filer(),
                    toAbsolutePath().toString(),
                    null,
                    null);
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public KelpPath toAbsolutePath() {
        if (isAbsolute) return this;
        return with(true, isEmpty() ? List.of() : names);
    }

    @Override
    public KelpPath toRealPath(LinkOption... options) throws IOException {
        return of(fileSystem, session().realPath(entryPath(), followsLinks(options)));
    }

    @Override
    public WatchKey register(WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers)
            throws IOException {
        if (watcher instanceof ChangeWatcher asKelpPath) return asKelpPath.register(this, events);
        throw new ProviderMismatchException(
                "the watch service belongs to another file system; use one from this path's file system");
    }

    /** Compares component by component, so that a directory sorts directly before its contents. */
    @Override
    public int compareTo(Path other) {
        KelpPath path = of(other);
        int order = Boolean.compare(path.isAbsolute, isAbsolute);
        for (int i = 0; order == 0 && i < Math.min(names.size(), path.names.size()); i++)
            order = names.get(i).compareTo(path.names.get(i));
        return order != 0 ? order : Integer.compare(names.size(), path.names.size());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KelpPath path
                && path.fileSystem == fileSystem
                && path.isAbsolute == isAbsolute
                && path.names.equals(names);
    }

    @Override
    public int hashCode() {
        return names.hashCode() * 2 + (isAbsolute ? 1 : 0);
    }

    @Override
    public String toString() {
        return (isAbsolute ? "/" : "") + String.join("/", names);
    }
}
