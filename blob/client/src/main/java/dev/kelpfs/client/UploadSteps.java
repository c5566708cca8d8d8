package dev.kelpfs.client;

import java.io.IOException;
import java.time.Duration;

/**
 * The steps of one upload, for callers that obtain ids or transfer data in their own way. {@link KelpClient} decides
 * when each step runs. Steps run on other threads, concurrently for different ids, and possibly after the upload has
 * returned.
 *
 * @param <T> the result of storing the data
 */
public interface UploadSteps<T> {
    /** Returns another unused id, after a write has failed or is overdue. The id may never be used. */
    Assignment assign() throws IOException;

    /**
     * Stores the data under an id, on all replicas.
     *
     * @param timeout how long to wait for a response, excluding the transfer of the data
     * @throws KelpException if the write was not confirmed; it is retried under another id unless the status is 4xx
     */
    T store(Assignment id, Duration timeout) throws KelpException;

    /** Deletes the data under an id whose write has ended, but failed or lost to another write. Must not fail. */
    void discard(Assignment id);
}
