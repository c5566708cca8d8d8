package dev.kelpfs.sync.follow;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Says which changes may be applied at the same time. Changes of one path are applied in their order. A change of a directory waits
 * for everything before it at and below its path, and everything after it there waits for it. All others are independent.
 *
 * <p>Not safe for several threads.
 */
final class ChangeOrder {
    /** The origin of a change. */
    enum Kind {
        /** From the log of the source; the offset waits for it. */
        LOGGED,
        /** It failed before; the offset has passed it. */
        RETRY,
        /** An entry that was there before the source was followed. */
        COPY
    }

    /** A pending change. */
    static final class Step {
        final Change change;
        final Kind kind;
        /** Memory accounted for it. */
        final int kib;
        /** Whether changes below the path have to wait. */
        private boolean holdsBelow;
        private int blockers;
        private final List<Step> dependents = new ArrayList<>();

        private Step(Change change, Kind kind, int kib) {
            this.change = change;
            this.kind = kind;
            this.kib = kib;
            this.holdsBelow = change.isOfDirectory();
        }

        boolean isReady() {
            return blockers == 0;
        }
    }

    /** The latest unfinished step of each path. */
    private final NavigableMap<String, Step> latest = new TreeMap<>();

    /** Adds the next change. It may be applied as soon as its step is ready. */
    Step add(Change change, Kind kind, int kib) {
        Step step = new Step(change, kind, kib);
        Set<Step> before = new HashSet<>();
        for (String path : change.paths()) {
            Step same = latest.get(path);
            if (same != null) {
                before.add(same);
                // If the unfinished step before it blocks changes below the path, this one does too.
                step.holdsBelow |= same.holdsBelow;
            }
            for (int slash = path.lastIndexOf('/'); slash > 0; slash = path.lastIndexOf('/', slash - 1)) {
                Step above = latest.get(path.substring(0, slash));
                if (above != null && above.holdsBelow) before.add(above);
            }
            // '0' is the character after '/'.
            if (change.isOfDirectory()) before.addAll(latest.subMap(path + "/", path + "0").values());
        }
        for (Step each : before) each.dependents.add(step);
        step.blockers = before.size();
        for (String path : change.paths()) latest.put(path, step);
        return step;
    }

    /** Removes a finished step. @return the steps that are ready now */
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
