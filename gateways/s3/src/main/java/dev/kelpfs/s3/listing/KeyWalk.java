package dev.kelpfs.s3.listing;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameOrder;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.entry.SnapshotPaths;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.object.KeyLocation;
import dev.kelpfs.filesystem.object.PlainObjects;
import dev.kelpfs.filesystem.object.VersionFolder;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.IntSupplier;

/**
 * Visits the keys of a bucket in order, starting at any key. The filer sorts names within each directory, but S3 key
 * order differs in two ways:
 *
 * <ul>
 *   <li>A slash sorts after some valid name characters, so {@code a-b} comes before {@code a/b}. A directory is
 *       therefore deferred until the walk reaches its name plus a slash.
 *   <li>The versions of {@code a} are in the directory {@code a.versions}, which sorts after {@code a-b}. Such a key is
 *       always a prefix of the names listed in between, which is how {@link VersionedNames} finds it in time.
 * </ul>
 *
 * <p>Not thread-safe.
 */
final class KeyWalk {
    private static final char AFTER_SLASH = '/' + 1;

    private final FileTree files;
    private final boolean isVersioned;
    private final IntSupplier sizeHint;
    private final Visitor visitor;

    /** Callback for each key; returning false stops the walk. */
    @FunctionalInterface
    interface Visitor {
        /**
         * Visits one key.
         *
         * @param object the unversioned object or the null version; empty if there is none
         * @param versions the directory that holds the object's versions; empty if there is none
         */
        boolean visit(String key, Optional<Entry> object, Optional<Entry> versions) throws IOException;
    }

    /**
     * Creates a walk.
     *
     * @param isVersioned whether the bucket's objects can have versions
     * @param sizeHint supplies an estimate of how many more keys the visitor needs, to avoid over-fetching; 0 if
     *     unknown
     */
    KeyWalk(FileTree files, boolean isVersioned, IntSupplier sizeHint, Visitor visitor) {
        this.files = files;
        this.isVersioned = isVersioned;
        this.sizeHint = sizeHint;
        this.visitor = visitor;
    }

    /**
     * A directory whose contents have not been visited yet.
     *
     * @param from the first key to visit, relative to the directory
     */
    private record Folder(String name, Entry entry, String from) {}

    /**
     * Visits all keys starting at the given one.
     *
     * @param prefix the listing's prefix; snapshots are entered only if it leads into them, since it is what was authorized
     * @param from the first key, which need not exist
     * @return false if the visitor stopped the walk
     */
    boolean visit(EntryPath bucket, String prefix, String from) throws IOException {
        try {
            return new Level(bucket, "", prefix).visit(from);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** The walk's state for one directory. */
    private final class Level {
        private final EntryPath directory;
        /** Prefix of all keys in this directory; ends with a slash unless it is empty. */
        private final String start;

        private final String prefix;

        private final PriorityQueue<Folder> pending =
                new PriorityQueue<>(Comparator.comparing(folder -> folder.name + "/", NameOrder.BY_BYTES));

        Level(EntryPath directory, String start, String prefix) {
            this.prefix = prefix;
            this.directory = directory;
            this.start = start;
        }

        boolean visit(String from) throws IOException {
            int slash = from.indexOf('/');
            String name = slash < 0 ? from : from.substring(0, slash);
            addEarlier(name);
            if (slash >= 0)
                folder(name).ifPresent(entry -> pending.add(new Folder(name, entry, from.substring(slash + 1))));
            String first = slash >= 0 ? name + AFTER_SLASH : name;
            VersionedNames names = new VersionedNames(first);
            boolean[] shouldContinue = {true};
            files.list(directory, new NameRange(first, !first.isEmpty(), "", sizeHint.getAsInt()), entry -> {
                shouldContinue[0] = take(entry, names);
                return shouldContinue[0];
            });
            while (shouldContinue[0] && !pending.isEmpty()) shouldContinue[0] = open(pending.remove());
            return shouldContinue[0];
        }

        /**
         * Queues directories that sort before the start name but whose keys sort after it, such as {@code a} when
         * starting at {@code a-b}.
         */
        private void addEarlier(String name) throws IOException {
            for (int end = 1; end < name.length(); end++) {
                if (name.charAt(end) >= '/' || Character.isHighSurrogate(name.charAt(end - 1))) continue;
                String earlier = name.substring(0, end);
                folder(earlier).ifPresent(entry -> pending.add(new Folder(earlier, entry, "")));
            }
        }

        private Optional<Entry> folder(String name) throws IOException {
            boolean isValid =
                    !name.isEmpty() && name.getBytes(StandardCharsets.UTF_8).length <= EntryPath.MAX_NAME_BYTES;
            return isValid
                    ? files.find(directory.child(name))
                            .filter(EntryMode::isDirectory)
                            .filter(found -> !found.containsExtended(SnapshotPaths.MARKER)
                                    || prefix.startsWith(start + name + "/"))
                    : Optional.empty();
        }

        private boolean take(Entry entry, VersionedNames names) {
            String name = entry.getName();
            if (start.isEmpty() && name.equals(KeyLocation.UPLOADS)) return true;
            try {
                if (!isVersioned) return emitObject(entry, Optional.empty());
                for (String key : names.before(name)) {
                    Optional<Entry> versions = folder(key + VersionFolder.SUFFIX);
                    if (versions.isPresent() && !emit(key, Optional.empty(), versions)) return false;
                }
                boolean shouldContinue;
                if (name.endsWith(VersionFolder.SUFFIX)) {
                    String key = name.substring(0, name.length() - VersionFolder.SUFFIX.length());
                    shouldContinue =
                            key.isEmpty() || !names.isNew(key) || emit(key, Optional.empty(), Optional.of(entry));
                } else {
                    shouldContinue = emitObject(entry, folder(name + VersionFolder.SUFFIX));
                }
                names.advancePast(name);
                return shouldContinue;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private boolean emitObject(Entry entry, Optional<Entry> versions) throws IOException {
            Optional<Entry> object = PlainObjects.at(entry, false);
            boolean isKey = object.isPresent() || versions.isPresent();
            boolean shouldContinue = isKey ? emit(entry.getName(), object, versions) : openUntil(entry.getName());
            if (EntryMode.isDirectory(entry)) pending.add(new Folder(entry.getName(), entry, ""));
            return shouldContinue;
        }

        private boolean emit(String name, Optional<Entry> object, Optional<Entry> versions) throws IOException {
            return openUntil(name) && visitor.visit(start + name, object, versions);
        }

        /** Visits the contents of the queued directories that sort before a name. */
        private boolean openUntil(String name) throws IOException {
            while (!pending.isEmpty() && NameOrder.BY_BYTES.compare(pending.element().name + "/", name) < 0) {
                if (!open(pending.remove())) return false;
            }
            return true;
        }

        private boolean open(Folder folder) throws IOException {
            Level child = new Level(directory.child(folder.name), start + folder.name + "/", prefix);
            if (folder.from.isEmpty()) {
                Optional<Entry> marker = PlainObjects.at(folder.entry, true);
                Optional<Entry> versions = isVersioned ? child.folder(VersionFolder.SUFFIX) : Optional.empty();
                boolean isKey = marker.isPresent() || versions.isPresent();
                if (isKey && !visitor.visit(child.start, marker, versions)) return false;
            }
            return child.visit(folder.from);
        }
    }
}
