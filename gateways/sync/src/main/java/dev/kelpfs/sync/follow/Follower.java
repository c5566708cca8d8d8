package dev.kelpfs.sync.follow;

/** Monitoring and control interface of a task that replicates changes to a target. Thread-safe. */
public interface Follower {
    FollowerStatus status();

    /** Pauses or resumes replication. In-flight changes still run to completion. */
    void setPaused(boolean isPaused);

    /** Retries the failed paths immediately instead of waiting out their backoff of up to five minutes. */
    void retryFailed();

    /** Stops retrying a failed path until it changes again. */
    void skip(String path);
}
