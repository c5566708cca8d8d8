package dev.kelpfs.s3.object;

import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filesystem.EntryLookup;
import dev.kelpfs.s3.version.VersionFolder;
import dev.kelpfs.s3.version.VersionId;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reads the versions of one object, newest first. Version file names already sort in this order, so a page costs only
 * as much as the versions on it. Only directories with non-reversed timestamps, written by early SeaweedFS releases,
 * are read in full. The null version is not in the directory and is merged in by its timestamp.
 *
 * <p>Not thread-safe.
 */
final class VersionSequence {
    private static final NameRange ALL = NameRange.startingWith(VersionFolder.fileName(""));
    private static final Comparator<StoredObject> ORDER =
            Comparator.comparingLong(StoredObject::versionNanos).reversed().thenComparing(StoredObject::versionId);

    private final EntryLookup entries;
    private final KeyPlace place;
    private final VersionVisitor visitor;
    private final Optional<VersionFolder> folder;
    /** The null version, until it has been visited. */
    private Optional<StoredObject> withoutId;
    private long nanosWithoutId;
    private boolean isFirst;

    /**
     * Creates a sequence.
     *
     * @param object the null version, unless it is a delete marker
     */
    VersionSequence(EntryLookup entries, KeyPlace place, Optional<Entry> object, Optional<Entry> versions, VersionVisitor visitor)
            throws IOException {
        this.entries = entries;
        this.place = place;
        this.visitor = visitor;
        this.folder = versions.map(VersionFolder::new);
        this.withoutId = object.isPresent() ? object.map(entry -> new StoredObject(place.key(), entry).asNullVersion())
                : versions.isPresent() ? ObjectVersions.nullVersion(entries, place) : Optional.empty();
    }

    /**
     * Visits the versions until the visitor returns false.
     *
     * @param after the version ID to start after, which need not exist anymore; empty for all
     * @return false if the visitor stopped the iteration
     */
    boolean visit(String after) throws IOException {
        isFirst = after.isEmpty();
        boolean goesOn = (after.isEmpty() || after.equals(VersionId.NULL)) ? visitFromNull(after) : visitAfter(after);
        return goesOn && (withoutId.isEmpty() || showWithoutId());
    }

    private boolean visitFromNull(String after) throws IOException {
        OptionalLong latest = VersionId.nanos(folder.map(VersionFolder::latestId).orElse(VersionId.NULL));
        nanosWithoutId = withoutId.map(StoredObject::versionNanos).orElse(Long.MAX_VALUE);
        // SeaweedFS stores null version times in whole seconds, so the latest-version pointer takes precedence.
        nanosWithoutId = latest.isEmpty() ? Long.MAX_VALUE : Math.min(nanosWithoutId, latest.getAsLong() - 1);
        if (after.isEmpty()) return visitFiles("", Long.MAX_VALUE);
        // If the null version was deleted since the previous page, its position is unknown, so visit all versions.
        boolean isKnown = withoutId.isPresent() && nanosWithoutId < Long.MAX_VALUE;
        withoutId = Optional.empty();
        return isKnown ? visitFiles(VersionId.of(nanosWithoutId, -1, true), nanosWithoutId) : visitFiles("", Long.MAX_VALUE);
    }

    private boolean visitAfter(String after) throws IOException {
        Optional<Entry> last = entries.find(place.versions().child(VersionFolder.fileName(after)));
        long before = last.map(entry -> StoredObject.ofVersion(place.key(), entry).versionNanos())
                .orElse(VersionId.nanos(after).orElse(Long.MAX_VALUE));
        nanosWithoutId = withoutId.map(StoredObject::versionNanos).orElse(0L);
        if (nanosWithoutId > before) withoutId = Optional.empty();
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
        boolean[] goesOn = {true};
        if (isOrdered()) {
            String first = after.isEmpty() ? "" : VersionFolder.fileName(after);
            entries.list(place.versions(), new NameRange(first, false, ALL.prefix()), entry -> {
                goesOn[0] = entry.getName().equals(VersionFolder.NULL_MARKER) || show(StoredObject.ofVersion(place.key(), entry));
                return goesOn[0];
            });
            return goesOn[0];
        }
        List<StoredObject> all = new ArrayList<>();
        entries.list(place.versions(), ALL, entry -> {
            if (!entry.getName().equals(VersionFolder.NULL_MARKER)) all.add(StoredObject.ofVersion(place.key(), entry));
            return true;
        });
        all.sort(ORDER);
        for (StoredObject each : all) {
            boolean isPast = each.versionNanos() > before || (each.versionNanos() == before && each.versionId().compareTo(after) <= 0);
            if (!isPast && !show(each)) return false;
        }
        return true;
    }

    /** Returns whether the file names are in version order, judging by the first one. */
    private boolean isOrdered() throws IOException {
        boolean[] isOrdered = {true};
        entries.list(place.versions(), ALL, entry -> {
            isOrdered[0] = VersionId.isReversed(StoredObject.ofVersion(place.key(), entry).versionId())
                    || entry.getName().equals(VersionFolder.NULL_MARKER);
            return false;
        });
        return isOrdered[0];
    }

    private boolean show(StoredObject version) {
        if (withoutId.isPresent() && nanosWithoutId > version.versionNanos() && !showWithoutId()) return false;
        return visit(version);
    }

    private boolean showWithoutId() {
        StoredObject version = withoutId.orElseThrow();
        withoutId = Optional.empty();
        return visit(version);
    }

    private boolean visit(StoredObject version) {
        boolean isLatest = isFirst;
        isFirst = false;
        return visitor.visit(version, isLatest);
    }
}
