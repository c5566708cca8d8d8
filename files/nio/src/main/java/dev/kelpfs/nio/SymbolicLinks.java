package dev.kelpfs.nio;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.util.Optional;

/** Resolves symbolic links. Targets are interpreted relative to the user's home directory, so no link can escape it. */
record SymbolicLinks(EntryPath home, Lookup lookup) {
    private static final int MAX_LINKS = 40;

    /** Finds an entry without following links. */
    @FunctionalInterface
    interface Lookup {
        Optional<Entry> find(EntryPath path) throws IOException;
    }

    static boolean isLink(Entry entry) {
        return (entry.getAttributes().getFileMode() & EntryMode.SYMLINK) != 0;
    }

    /**
     * The result of resolving a path.
     *
     * @param path the path with all links resolved; nonexistent components are kept as they are
     * @param hasDirectory whether the parent directory exists
     */
    record ResolvedPath(EntryPath path, Optional<Entry> entry, boolean hasDirectory) {}

    /**
     * Resolves a path.
     *
     * @param followsLast whether to follow a link in the last component too
     */
    ResolvedPath resolve(EntryPath path, boolean followsLast) throws IOException {
        EntryPath at = path;
        for (int followed = 0; followed < MAX_LINKS; followed++) {
            Optional<Entry> entry = lookup.find(at);
            if (entry.isPresent() && !(followsLast && isLink(entry.get()))) return new ResolvedPath(at, entry, true);
            if (entry.isPresent()) {
                at = target(at, entry.get());
                continue;
            }
            if (at.parent().equals(home)
                    || lookup.find(at.parent()).filter(EntryMode::isDirectory).isPresent()) {
                return new ResolvedPath(at, Optional.empty(), true);
            }
            Optional<EntryPath> other = resolveAncestorLink(at);
            if (other.isEmpty()) return new ResolvedPath(at, Optional.empty(), false);
            at = other.get();
        }
        throw new FileSystemLoopException(path.toString());
    }

    /** Resolves the first ancestor directory that is a link; returns empty if there is none. */
    private Optional<EntryPath> resolveAncestorLink(EntryPath path) throws IOException {
        for (EntryPath directory : path.parent().stepsFrom(home)) {
            Optional<Entry> entry = lookup.find(directory);
            if (entry.isEmpty()) return Optional.empty();
            if (isLink(entry.get())) return Optional.of(path.moved(directory, target(directory, entry.get())));
        }
        return Optional.empty();
    }

    private EntryPath target(EntryPath link, Entry entry) {
        String target = entry.getAttributes().getSymlinkTarget();
        EntryPath at = target.startsWith("/") ? home : link.parent();
        for (String name : target.split("/")) {
            if (name.isEmpty() || name.equals(".")) continue;
            if (!name.equals("..")) at = at.child(name);
            else if (at.isBelow(home)) at = at.parent();
        }
        return at;
    }
}
