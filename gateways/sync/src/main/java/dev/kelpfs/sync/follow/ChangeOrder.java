package dev.kelpfs.sync.follow;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tracks dependencies between changes to determine which can be applied concurrently. Changes to the same path are
 * applied in order. A directory change acts as a barrier for its subtree: it waits for all earlier changes in the
 * subtree and blocks all later ones. All other changes are independent.
 *
 * <p>Not thread-safe.
 */
final class ChangeOrder {
    /** The origin of a change. */
    enum Kind {
        /** Read from the source's log; holds back the offset until it completes. */
        LOGGED,
        /** Retry of a failed change; the offset has already moved past it. */
        RETRY,
        /** An existing entry, from the initial copy. */
        COPY
    }

    /** A pending change. */
    static final class Step {
        final Change change;
        final Kind kind;
        /** Memory charged for this step, in KiB. */
        final int kib;
        /** True if this step blocks changes below its path. */
        private boolean blocksDescendants;

        private int blockers;
        private final List<Step> dependents = new ArrayList<>();

        private Step(Change change, Kind kind, int kib) {
            this.change = change;
            this.kind = kind;
            this.kib = kib;
            this.blocksDescendants = change.isDirectory();
        }

        boolean isReady() {
            return blockers == 0;
        }
    }

    /** The latest unfinished step of each path. */
    private final NavigableMap<String, Step> latest = new TreeMap<>();

    /** Adds the next change. It can be applied as soon as the returned step is ready. */
    Step add(Change change, Kind kind, int kib) {
        Step step = new Step(change, kind, kib);
        Set<Step> before = new HashSet<>();
        for (String path : change.paths()) {
            Step same = latest.get(path);
            if (same != null) {
                before.add(same);
                // If the unfinished predecessor blocks its descendants, so must this step.
                step.blocksDescendants |= same.blocksDescendants;
            }
            for (int slash = path.lastIndexOf('/'); slash > 0; slash = path.lastIndexOf('/', slash - 1)) {
                Step above = latest.get(path.substring(0, slash));
                if (above != null && above.blocksDescendants) before.add(above);
            }
            // '0' follows '/' in ASCII, so this range covers exactly the subtree.
            if (change.isDirectory())
                before.addAll(latest.subMap(path + "/", path + "0").values());
        }
        for (Step each : before) each.dependents.add(step);
        step.blockers = before.size();
        for (String path : change.paths()) latest.put(path, step);
        return step;
    }

    /**
     * Removes a finished step.
     *
     * @return the steps that became ready
     */
    List<Step> finish(Step step) {
        for (String path : step.change.paths()) latest.remove(path, step);
        List<Step> ready = new ArrayList<>();
        for (Step dependent : step.dependents) {
            dependent.blockers--;
            if (dependent.isReady()) ready.add(dependent);
        }
        return ready;
    }
}
