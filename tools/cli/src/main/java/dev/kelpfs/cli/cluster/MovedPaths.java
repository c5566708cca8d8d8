package dev.kelpfs.cli.cluster;

import dev.kelpfs.filerclient.FilerClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Where files and directories were before and after they were renamed, while the names of a filer were saved. What was renamed while others
 * were looked up belongs to the next round. For one thread.
 */
final class MovedPaths {
    private static final int MOST_PATHS = 1_000_000;

    private final FilerClient filer;
    /** By path, the last round in which it was renamed. */
    private final Map<String, Integer> paths = new HashMap<>();
    /** Those of directories. The filer tells of the contents of a renamed directory only a while later. */
    private final Map<String, Integer> directories = new HashMap<>();
    private NavigableSet<String> latest = new TreeSet<>();
    private int round;
    private long untilNanos;

    /** @param nanos as {@link FilerClient#latestChangeNanos} told it before the first name was read */
    MovedPaths(FilerClient filer, long nanos) {
        this.filer = filer;
        this.untilNanos = nanos;
    }

    /**
     * Begins the next round, with all renames since the last one began.
     *
     * @return whether there are any
     * @throws IOException if there are more than a million in all, or the filer does not answer
     */
    boolean next() throws IOException {
        round++;
        latest = new TreeSet<>();
        untilNanos = PastChanges.visit(filer, untilNanos, change -> {
            if (!change.isRename()) return;
            for (String path : change.paths()) {
                latest.add(path);
                paths.put(path, round);
                if (change.isOfDirectory()) directories.put(path, round);
            }
            if (paths.size() > MOST_PATHS) {
                throw new IOException("more than " + MOST_PATHS + " files were renamed while the metadata was being saved;" + " keeping the previous backup. Retry when there are fewer renames");
            }
        });
        return !latest.isEmpty();
    }

    /** The last round, counted from 1, since which another file may be at this path, or none; 0 if nothing was renamed there. */
    int lastRound(String path) {
        int last = paths.getOrDefault(path, 0);
        if (directories.isEmpty()) return last;
        for (int slash = path.lastIndexOf('/'); slash > 0; slash = path.lastIndexOf('/', slash - 1)) {
            last = Math.max(last, directories.getOrDefault(path.substring(0, slash), 0));
        }
        return last;
    }

    /** The paths that have to be looked up in this round; directories with all that they hold. */
    List<String> roots() {
        return latest.stream().filter(path -> !isInDirectory(path)).toList();
    }

    private boolean isInDirectory(String path) {
        for (int slash = path.lastIndexOf('/'); slash > 0; slash = path.lastIndexOf('/', slash - 1)) {
            if (directories.getOrDefault(path.substring(0, slash), 0) == round) return true;
        }
        return false;
    }

    /**
     * The present paths of some files that were renamed. Deleted ones have none.
     *
     * @param gone their paths at a time
     * @param nanos that time, as {@link FilerClient#latestChangeNanos} told it
     */
    static NavigableSet<String> now(NavigableSet<String> gone, long nanos, FilerClient filer) throws IOException {
        NavigableSet<String> present = new TreeSet<>();
        if (gone.isEmpty()) return present;
        PastChanges.visit(filer, nanos, change -> {
            if (!change.isRename()) return;
            String from = change.paths().getFirst();
            String to = change.paths().getLast();
            if (present.remove(from) || gone.contains(from)) present.add(to);
            if (!change.isOfDirectory()) return;
            // '0' is the character after '/'.
            List<String> moved = List.copyOf(present.subSet(from + "/", from + "0"));
            moved.forEach(present::remove);
            moved.forEach(path -> present.add(to + path.substring(from.length())));
            gone.subSet(from + "/", from + "0").forEach(path -> present.add(to + path.substring(from.length())));
        });
        return present;
    }
}
