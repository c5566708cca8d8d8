package dev.kelpfs.filesystem.bucket;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.DeletedDirectory;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameOrder;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.entry.WriteAttributes;
import dev.kelpfs.filesystem.EntryLookup;
import dev.kelpfs.filesystem.object.KeyLocation;
import dev.kelpfs.filesystem.object.ObjectVersions;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.filesystem.object.VersionFolder;
import dev.kelpfs.filesystem.object.Versioning;
import dev.kelpfs.namespace.EntryVisitor;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Shows stored entries as files: the latest version of each object under its own name, and none of the internal ones. */
record ObjectView(EntryLookup entries, ObjectVersions versions, BucketRules rules) {
    Optional<Entry> find(EntryPath path) throws IOException {
        if (rules.hides(path)) return Optional.empty();
        return show(path, entries.find(path));
    }

    private Optional<Entry> show(EntryPath path, Optional<Entry> stored) throws IOException {
        if (!rules.isVersioned()) return stored.map(ObjectView::showUnversioned);
        if (stored.filter(ObjectView::isLiveDirectory).isPresent()) return stored.map(ObjectView::withoutObject);
        return object(path);
    }

    /** Returns the object at a path in a versioned bucket, even if a directory hides it. */
    Optional<Entry> object(EntryPath path) throws IOException {
        return latest(rules.location(path)).map(version -> show(path, version));
    }

    /** Returns the stored form of the file at a path. */
    Optional<StoredObject> latest(KeyLocation location) throws IOException {
        return versions.find(entries, rules.settings(), location, "").filter(version -> !version.isDeleteMarker());
    }

    private Entry show(EntryPath path, StoredObject version) {
        // A null version can live in the entry of a deleted directory.
        Entry entry = EntryMode.isDirectory(version.entry()) ? Directories.asFile(version.entry()) : version.entry();
        Entry.Builder file = EntryContent.withSseTypes(entry).toBuilder()
                .setName(path.name())
                .removeExtended(WriteAttributes.DRAFT)
                .removeExtended(VersionFolder.NONCURRENT_SINCE);
        if (isRetained(version)) file.putExtended(WriteAttributes.RETAINED, ByteString.EMPTY);
        return file.build();
    }

    /** Returns whether the latest version stays when its object is deleted or written. */
    boolean isRetained(StoredObject latest) {
        return rules.versioning() == Versioning.ENABLED || (rules.isVersioned() && !latest.isPlain());
    }

    static boolean isLiveDirectory(Entry stored) {
        return EntryMode.isDirectory(stored) && !DeletedDirectory.isDeleted(stored);
    }

    static Entry showUnversioned(Entry stored) {
        return WriteAttributes.isDraft(stored)
                ? stored.toBuilder().removeExtended(WriteAttributes.DRAFT).build()
                : EntryContent.withSseTypes(stored);
    }

    /** Hides the content of an object with the directory's name, which may be a noncurrent version. */
    private static Entry withoutObject(Entry directory) {
        return directory.toBuilder().clearChunks().clearContent().build();
    }

    /** Lists a directory. These are the rules for its children, so it may be the bucket itself. */
    void list(EntryPath directory, NameRange range, EntryVisitor visitor) throws IOException {
        if (!directory.equals(rules.bucket()) && rules.hides(directory)) return;
        Listed listed = new Listed(directory, range, visitor);
        try {
            entries.list(directory, range, stored -> {
                try {
                    return listed.visit(stored);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /**
     * Restores the order of the names. The versions of {@code a} are stored as {@code a.versions}, which sorts after {@code a-b} and {@code a.txt}, so the first stored name that extends {@code a} looks ahead for them.
     */
    private final class Listed {
        private final EntryPath directory;
        private final NameRange range;
        private final EntryVisitor visitor;
        /** The last name that was looked up, or the start of the range. */
        private String last;

        private boolean includesLast;

        Listed(EntryPath directory, NameRange range, EntryVisitor visitor) {
            this.directory = directory;
            this.range = range;
            this.visitor = visitor;
            this.last = range.from();
            this.includesLast = range.inclusive();
        }

        boolean visit(Entry stored) throws IOException {
            String name = stored.getName();
            for (int end = Math.max(1, range.prefix().length()); rules.isVersioned() && end < name.length(); end++) {
                boolean mayHaveVersions = name.charAt(end) <= '.'
                        && NameOrder.BY_BYTES.compare(name.substring(end), VersionFolder.SUFFIX) <= 0;
                if (mayHaveVersions && !visit(name.substring(0, end), Optional.empty())) return false;
            }
            return visit(name, Optional.of(stored));
        }

        private boolean visit(String name, Optional<Entry> stored) throws IOException {
            if (rules.isVersioned()) {
                int order = NameOrder.BY_BYTES.compare(name, last);
                if (order < 0 || (order == 0 && !includesLast) || name.equals(".") || name.equals("..")) return true;
                last = name;
                includesLast = false;
            }
            boolean isCandidate = rules.isVersioned() || name.equals(KeyLocation.UPLOADS);
            if (!isCandidate) return visitor.visit(showUnversioned(stored.orElseThrow()));
            EntryPath path = directory.child(name);
            Optional<Entry> file = rules.hides(path) ? Optional.empty() : show(path, stored);
            return file.isEmpty() || visitor.visit(file.get());
        }
    }

    /** Returns one page of a directory. */
    List<Entry> children(EntryPath directory, NameRange range, int limit) throws IOException {
        List<Entry> children = new ArrayList<>();
        list(directory, range, child -> children.add(child) && children.size() < limit);
        return children;
    }
}
