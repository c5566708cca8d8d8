package dev.kelpfs.sync.follow;

import java.time.Duration;
import java.util.List;

/**
 * Status of a follower.
 *
 * @param source source label, such as a filer address
 * @param target target label
 * @param clientName name under which the filer lists the follower
 * @param directory directory being followed
 * @param problem reason the follower is blocked; empty while it is healthy
 * @param isPaused whether an operator has paused it
 * @param applied number of changes applied since startup
 * @param pending number of changes read but not yet applied
 * @param failed number of failed paths that will be retried
 * @param examples the oldest failed paths, at most 100
 * @param offsetNanos time up to which every change is applied or recorded as failed, in nanoseconds since the epoch; 0
 *     before the first change
 * @param lag age of the oldest unapplied change
 * @param isFirstCopy whether the initial copy of existing entries is in progress; changes are followed afterwards
 */
public record FollowerStatus(
        String source,
        String target,
        String clientName,
        String directory,
        String problem,
        boolean isPaused,
        long applied,
        int pending,
        int failed,
        List<FailedPath> examples,
        long offsetNanos,
        Duration lag,
        boolean isFirstCopy) {
    public FollowerStatus {
        examples = List.copyOf(examples);
    }

    /** Returns the source and target, such as {@code a:8888 -> b:8888}. */
    public String name() {
        return source + " -> " + target;
    }

    @Override
    public String toString() {
        String work = pending == 0 && problem.isEmpty()
                ? "up to date"
                : lag.toSeconds() + " s behind, " + pending + " changes pending";
        return name() + ": " + work + ", " + applied + " applied"
                + (examples.isEmpty()
                        ? ""
                        : ", " + failed + " paths failed and will be retried, such as "
                                + examples.getFirst().path() + " ("
                                + examples.getFirst().reason() + ")")
                + (isPaused ? "; paused" : "")
                + (problem.isEmpty() ? "" : "; waiting: " + problem);
    }

    /**
     * A path whose last change could not be applied and will be retried.
     *
     * @param reason cause of the last failure
     * @param attempts number of failed attempts since the path was queued for retry
     */
    public record FailedPath(String path, String reason, int attempts) {}
}
