package dev.kelpfs.filesystem.object;

import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filesystem.EntryLookup;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reads the versions of one object, newest first. Version file names already sort in this order, so the cost of a page
 * is proportional to its size. The exception is directories written by early SeaweedFS releases, whose timestamps are
 * not reversed, and those with imported versions; these are read in full and sorted. The null version is stored outside the directory and is merged in by
 * its timestamp.
 *
 * <p>Not thread-safe.
 */
public final class VersionSequence {
    private static final NameRange ALL = NameRange.startingWith(VersionFolder.fileName(""));
    /** Newest first. */
    static final Comparator<StoredObject> ORDER =
            Comparator.comparingLong(StoredObject::versionNanos).reversed().thenComparing(StoredObject::versionId);

    private final EntryLookup entries;
    private final KeyLocation location;
    private final VersionVisitor visitor;
    private final Optional<VersionFolder> folder;
    /** The null version; empty if there is none or it has already been visited. */
    private Optional<StoredObject> nullVersion;

    private long nullVersionNanos;
    private boolean isFirst;

    /**
     * Creates a sequence.
     *
     * @param object the null version, unless it is a delete marker
     */
    public VersionSequence(
            EntryLookup entries,
            KeyLocation location,
            Optional<Entry> object,
            Optional<Entry> versions,
            VersionVisitor visitor)
            throws IOException {
        this.entries = entries;
        this.location = location;
        this.visitor = visitor;
        this.folder = versions.map(VersionFolder::new);
        this.nullVersion = object.isPresent()
                ? object.map(entry -> new StoredObject(location.key(), entry).asNullVersion())
                : versions.isPresent() ? ObjectVersions.nullVersion(entries, location) : Optional.empty();
    }

    /**
     * Visits the versions until the visitor returns false.
     *
     * @param after the version ID to start after, which need not exist anymore; empty for all
     * @return false if the visitor stopped the iteration
     */
    public boolean visit(String after) throws IOException {
        isFirst = after.isEmpty();
        boolean shouldContinue =
                (after.isEmpty() || after.equals(VersionId.NULL)) ? visitFromNull(after) : visitAfter(after);
        return shouldContinue && (nullVersion.isEmpty() || emitNullVersion());
    }

    private boolean visitFromNull(String after) throws IOException {
        OptionalLong latest =
                VersionId.nanos(folder.map(VersionFolder::latestId).orElse(VersionId.NULL));
        nullVersionNanos = nullVersion.map(StoredObject::versionNanos).orElse(Long.MAX_VALUE);
        // SeaweedFS stores null version times in whole seconds, so the latest-version pointer takes precedence.
        if (!hasImports() || folder.orElseThrow().latestId().equals(VersionId.NULL))
            nullVersionNanos = latest.isEmpty() ? Long.MAX_VALUE : Math.min(nullVersionNanos, latest.getAsLong() - 1);
        if (after.isEmpty()) return visitFiles("", Long.MAX_VALUE);
        // If the null version was deleted since the previous page, its position is unknown, so visit all versions.
        boolean isKnown = nullVersion.isPresent() && nullVersionNanos < Long.MAX_VALUE;
        nullVersion = Optional.empty();
        return isKnown
                ? visitFiles(VersionId.of(nullVersionNanos, -1, true), nullVersionNanos)
                : visitFiles("", Long.MAX_VALUE);
    }

    private boolean visitAfter(String after) throws IOException {
        Optional<Entry> last = entries.find(location.versions().child(VersionFolder.fileName(after)));
        long before = last.map(
                        entry -> StoredObject.ofVersion(location.key(), entry).versionNanos())
                .orElse(hasImports() ? Long.MAX_VALUE : VersionId.nanos(after).orElse(Long.MAX_VALUE));
        nullVersionNanos = nullVersion.map(StoredObject::versionNanos).orElse(0L);
        if (nullVersionNanos > before) nullVersion = Optional.empty();
        return visitFiles(after, before);
    }

    /**
     * Visits the versions in the directory.
     *
     * @param after visit only versions after this ID
     * @param before visit only versions no newer than this time
     */
    private boolean visitFiles(String after, long before) throws IOException {
        if (folder.isEmpty()) return true;
        boolean[] shouldContinue = {true};
        if (isOrdered()) {
            String first = after.isEmpty() ? "" : VersionFolder.fileName(after);
            entries.list(location.versions(), new NameRange(first, false, ALL.prefix()), entry -> {
                shouldContinue[0] = entry.getName().equals(VersionFolder.NULL_MARKER)
                        || emit(StoredObject.ofVersion(location.key(), entry));
                return shouldContinue[0];
            });
            return shouldContinue[0];
        }
        List<StoredObject> all = new ArrayList<>();
        entries.list(location.versions(), ALL, entry -> {
            if (!entry.getName().equals(VersionFolder.NULL_MARKER))
                all.add(StoredObject.ofVersion(location.key(), entry));
            return true;
        });
        all.sort(ORDER);
        for (StoredObject each : all) {
            boolean isPast = each.versionNanos() > before
                    || (each.versionNanos() == before && each.versionId().compareTo(after) <= 0);
            if (!isPast && !emit(each)) return false;
        }
        return true;
    }

    /** Returns whether the file names are in version order, judging by the first one. */
    private boolean isOrdered() throws IOException {
        if (hasImports()) return false;
        boolean[] isOrdered = {true};
        entries.list(location.versions(), ALL, entry -> {
            isOrdered[0] = VersionId.isReversed(
                            StoredObject.ofVersion(location.key(), entry).versionId())
                    || entry.getName().equals(VersionFolder.NULL_MARKER);
            return false;
        });
        return isOrdered[0];
    }

    private boolean hasImports() {
        return folder.filter(VersionFolder::hasImports).isPresent();
    }

    private boolean emit(StoredObject version) {
        if (nullVersion.isPresent() && nullVersionNanos > version.versionNanos() && !emitNullVersion()) return false;
        return visit(version);
    }

    private boolean emitNullVersion() {
        StoredObject version = nullVersion.orElseThrow();
        nullVersion = Optional.empty();
        return visit(version);
    }

    private boolean visit(StoredObject version) {
        boolean isLatest = isFirst;
        isFirst = false;
        return visitor.visit(version, isLatest);
    }
}
