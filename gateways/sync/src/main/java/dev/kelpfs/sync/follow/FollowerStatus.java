package dev.kelpfs.sync.follow;

import java.time.Duration;
import java.util.List;

/**
 * Status of a follower.
 *
 * @param source what is followed, such as the address of a filer
 * @param target where the changes go
 * @param clientName by which the filer lists the follower
 * @param directory that is followed
 * @param problem why it waits; empty while it works
 * @param isPaused whether somebody wants it to apply nothing for now
 * @param applied changes since the start
 * @param pending changes that were read and are not applied yet
 * @param failed failed paths that will be retried
 * @param examples the oldest of the failed paths, at most 100
 * @param offsetNanos every change up to this time is applied or among the failed ones; nanoseconds since 1970, 0 before the first
 * @param lag age of the oldest change that is not applied
 * @param isFirstCopy whether everything that was there before is being copied; changes follow after that
 */
public record FollowerStatus(
        String source, String target, String clientName, String directory, String problem, boolean isPaused, long applied, int pending,
        int failed, List<FailedPath> examples, long offsetNanos, Duration lag, boolean isFirstCopy) {
    public FollowerStatus {
        examples = List.copyOf(examples);
    }

    /** Source and target, such as {@code a:8888 -> b:8888}. */
    public String name() {
        return source + " -> " + target;
    }

    @Override
    public String toString() {
        String work = pending == 0 && problem.isEmpty() ? "up to date" : lag.toSeconds() + " s behind, " + pending + " changes pending";
        return name() + ": " + work + ", " + applied + " applied"
                + (examples.isEmpty() ? "" : ", " + failed + " paths failed and will be retried, such as " + examples.getFirst().path() + " (" + examples.getFirst().reason() + ")")
                + (isPaused ? "; paused" : "")
                + (problem.isEmpty() ? "" : "; waiting: " + problem);
    }
}
