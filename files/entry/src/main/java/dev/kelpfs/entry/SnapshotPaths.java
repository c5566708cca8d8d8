package dev.kelpfs.entry;

import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The paths under which a directory shows its snapshots: {@code DIRECTORY/.snapshot/NAME/…}. Access control uses this to
 * find the live path whose permissions apply. Source: docs/undelete.md, Snapshots.
 */
public final class SnapshotPaths {
    /** The name of the unlisted directory that contains a directory's snapshots. */
    public static final String DIRECTORY = ".snapshot";

    /** The extended attribute that tells that directory from a real one with the same name. */
    public static final String MARKER = "Kelp-Snapshots";

    private SnapshotPaths() {}

    /** Looks up an entry. */
    @FunctionalInterface
    public interface Lookup {
        Optional<Entry> find(EntryPath path) throws IOException;
    }

    /** Returns the live path that a path in a snapshot shows, or empty if it is not in a snapshot. */
    public static Optional<EntryPath> live(EntryPath path, Lookup entries) throws IOException {
        for (EntryPath candidate : candidates(path)) {
            if (entries.find(candidate)
                    .filter(entry -> entry.containsExtended(MARKER))
                    .isPresent()) return Optional.of(live(path, candidate));
        }
        return Optional.empty();
    }

    /** Returns the live path that a path shows if the given ancestor, or the path itself, is a directory of snapshots. */
    public static EntryPath live(EntryPath path, EntryPath snapshots) {
        if (path.equals(snapshots)) return snapshots.parent();
        EntryPath top = path.stepsFrom(snapshots).get(0);
        return path.equals(top) ? snapshots.parent() : path.moved(top, snapshots.parent());
    }

    /** Returns the path and those of its ancestors that are named {@value #DIRECTORY}, outermost first. */
    public static List<EntryPath> candidates(EntryPath path) {
        if (!path.toString().contains(DIRECTORY)) return List.of();
        return path.stepsFrom(EntryPath.ROOT).stream()
                .filter(step -> step.name().equals(DIRECTORY))
                .toList();
    }
}
