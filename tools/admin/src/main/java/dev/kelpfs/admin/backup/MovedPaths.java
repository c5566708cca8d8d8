package dev.kelpfs.admin.backup;

import dev.kelpfs.admin.files.PastChanges;
import dev.kelpfs.filerclient.FilerClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Tracks the old and new paths of entries that are renamed while a filer's metadata is being saved. The paths are
 * resolved in rounds; renames that happen during one round are handled in the next. Not thread-safe.
 */
public final class MovedPaths {
    private static final int MAX_PATHS = 1_000_000;

    private final FilerClient filer;
    /** The last round in which each path was renamed. */
    private final Map<String, Integer> paths = new HashMap<>();
    /**
     * Like {@link #paths}, but only for directories. Tracked separately because the filer reports the renames of a
     * directory's contents with a delay.
     */
    private final Map<String, Integer> directories = new HashMap<>();

    private NavigableSet<String> latest = new TreeSet<>();
    private int round;
    private long untilNanos;

    /**
     * Creates a tracker.
     *
     * @param nanos the value of {@link FilerClient#latestChangeNanos} before the first entry was read
     */
    public MovedPaths(FilerClient filer, long nanos) {
        this.filer = filer;
        this.untilNanos = nanos;
    }

    /**
     * Starts the next round by collecting all renames since the previous round started.
     *
     * @return whether there were any renames
     * @throws IOException if more than a million paths have been renamed in total, or the filer does not respond
     */
    public boolean next() throws IOException {
        round++;
        latest = new TreeSet<>();
        untilNanos = PastChanges.visit(filer, untilNanos, change -> {
            if (!change.isRename()) return;
            for (String path : change.paths()) {
                latest.add(path);
                paths.put(path, round);
                if (change.isDirectory()) directories.put(path, round);
            }
            if (paths.size() > MAX_PATHS) {
                throw new IOException(
                        "more than " + MAX_PATHS + " files were renamed while the metadata was being saved;"
                                + " keeping the previous backup. Retry when there are fewer renames");
            }
        });
        return !latest.isEmpty();
    }

    /** Returns the last round, counting from 1, in which a rename affected this path, or 0 if none did. */
    public int lastRound(String path) {
        int last = paths.getOrDefault(path, 0);
        if (directories.isEmpty()) return last;
        for (int slash = path.lastIndexOf('/'); slash > 0; slash = path.lastIndexOf('/', slash - 1)) {
            last = Math.max(last, directories.getOrDefault(path.substring(0, slash), 0));
        }
        return last;
    }

    /** Returns the paths to look up in this round. A directory stands for its whole subtree. */
    public List<String> roots() {
        return latest.stream().filter(path -> !isInDirectory(path)).toList();
    }

    private boolean isInDirectory(String path) {
        for (int slash = path.lastIndexOf('/'); slash > 0; slash = path.lastIndexOf('/', slash - 1)) {
            if (directories.getOrDefault(path.substring(0, slash), 0) == round) return true;
        }
        return false;
    }

    /**
     * Follows renames in the change log to find the current paths of files. Deleted files are omitted.
     *
     * @param oldPaths the paths of the files at an earlier time
     * @param nanos that time, as reported by {@link FilerClient#latestChangeNanos}
     */
    public static NavigableSet<String> currentPaths(NavigableSet<String> oldPaths, long nanos, FilerClient filer)
            throws IOException {
        NavigableSet<String> present = new TreeSet<>();
        if (oldPaths.isEmpty()) return present;
        PastChanges.visit(filer, nanos, change -> {
            if (!change.isRename()) return;
            String from = change.paths().getFirst();
            String to = change.paths().getLast();
            if (present.remove(from) || oldPaths.contains(from)) present.add(to);
            if (!change.isDirectory()) return;
            // '0' follows '/' in ASCII, so this range covers exactly the subtree.
            List<String> moved = List.copyOf(present.subSet(from + "/", from + "0"));
            moved.forEach(present::remove);
            moved.forEach(path -> present.add(to + path.substring(from.length())));
            oldPaths.subSet(from + "/", from + "0").forEach(path -> present.add(to + path.substring(from.length())));
        });
        return present;
    }
}
