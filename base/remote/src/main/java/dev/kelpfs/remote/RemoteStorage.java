package dev.kelpfs.remote;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/**
 * A remote object storage with buckets. Requests are retried a few times if the storage is unresponsive or busy.
 * Thread-safe; every call blocks for a bounded time. Failures are {@link IOException}s that identify the bucket and key
 * but never include credentials.
 */
public interface RemoteStorage extends AutoCloseable {
    /** Receives one object from a listing. */
    @FunctionalInterface
    interface ObjectVisitor {
        void visit(RemoteObject object) throws IOException;
    }

    /** Receives one common prefix, which ends with a slash, from a listing. */
    @FunctionalInterface
    interface PrefixVisitor {
        void visit(String prefix) throws IOException;
    }

    /** Content that can be read more than once, for retries. */
    @FunctionalInterface
    interface Content {
        InputStream open(long offset, long length) throws IOException;
    }

    List<String> buckets() throws IOException;

    /** Creates a bucket. Does nothing if it already exists and belongs to the same account. */
    void createBucket(String name) throws IOException;

    /** Returns whether a bucket has no objects. */
    boolean isEmpty(String bucket) throws IOException;

    /** Visits all objects whose keys start with a prefix, in key order, holding one page in memory at a time. */
    void list(String bucket, String prefix, ObjectVisitor visitor) throws IOException;

    /** Like {@link #list}, but keys with another slash after the prefix are reported only as their common prefixes. */
    void listLevel(String bucket, String prefix, ObjectVisitor objects, PrefixVisitor prefixes) throws IOException;

    Optional<RemoteObject> find(String bucket, String key) throws IOException;

    /**
     * Opens a byte range of an object.
     *
     * @param etag the ETag that the object must still have
     * @param length the number of bytes, at least 1
     * @throws IOException if the read fails, or the object was replaced or deleted
     */
    InputStream open(String bucket, String key, String etag, long offset, long length) throws IOException;

    /**
     * Stores or replaces an object.
     *
     * @param mime empty if unknown
     */
    RemoteObject put(String bucket, String key, Content content, long bytes, String mime) throws IOException;

    /**
     * Copies an object within the storage.
     *
     * @return the copy, or empty if the source does not exist
     */
    Optional<RemoteObject> copy(String bucket, String fromKey, String toKey) throws IOException;

    /** Deletes an object if it exists. */
    void delete(String bucket, String key) throws IOException;

    @Override
    void close();
}
