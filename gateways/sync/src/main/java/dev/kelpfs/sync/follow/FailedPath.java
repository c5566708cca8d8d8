package dev.kelpfs.sync.follow;

/**
 * A path whose last change could not be applied and will be retried.
 *
 * @param reason cause of the last failure
 * @param attempts number of failed attempts since the path was queued for retry
 */
public record FailedPath(String path, String reason, int attempts) {}
