package dev.kelpfs.remote;

/**
 * An object in remote storage.
 *
 * @param key its key in the bucket, without a leading slash
 * @param modifiedEpochSeconds the modification time reported by the storage
 * @param etag the unquoted ETag
 */
public record RemoteObject(String key, long bytes, long modifiedEpochSeconds, String etag) {}
