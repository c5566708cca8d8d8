package dev.kelpfs.client;

import dev.kelpfs.wire.master.AssignRequest;
import java.time.Duration;

/** Frees space for an assignment that failed with {@link KelpException.Reason#NO_SPACE}. Must be thread-safe. */
@FunctionalInterface
public interface SpaceReclaimer {
    /**
     * Tries to free space, and waits for the result.
     *
     * @param elapsed the time since the first attempt; past some limit, the result must be false
     * @return true to repeat the assignment, or false to let it fail
     */
    boolean reclaim(AssignRequest request, KelpException failure, Duration elapsed) throws InterruptedException;
}
