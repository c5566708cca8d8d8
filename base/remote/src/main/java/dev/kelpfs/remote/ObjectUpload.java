package dev.kelpfs.remote;

import dev.kelpfs.core.BulkFilterStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Uploads an object, distinguishing failures to read the content from failures of the remote storage. Storage SDKs
 * report both the same way, which would make one corrupt file look like an outage of the whole storage.
 */
public final class ObjectUpload {
    private final AtomicReference<IOException> readFailure = new AtomicReference<>();

    private ObjectUpload() {}

    /**
     * Stores or replaces an object.
     *
     * @param mime empty if unknown
     * @throws IOException the content read error if that was the cause, otherwise the storage's error
     */
    public static RemoteObject put(
            RemoteStorage storage, String bucket, String key, RemoteStorage.Content content, long bytes, String mime)
            throws IOException {
        ObjectUpload upload = new ObjectUpload();
        try {
            return storage.put(bucket, key, (offset, length) -> upload.open(content, offset, length), bytes, mime);
        } catch (IOException e) {
            IOException reason = upload.readFailure.get();
            throw reason == null ? e : reason;
        }
    }

    private InputStream open(RemoteStorage.Content content, long offset, long length) throws IOException {
        // The client may be retrying, so clear any earlier error.
        readFailure.set(null);
        try {
            return new ErrorTrackingStream(content.open(offset, length));
        } catch (IOException e) {
            readFailure.set(e);
            throw e;
        }
    }

    private final class ErrorTrackingStream extends BulkFilterStream {
        private volatile boolean isClosed;

        ErrorTrackingStream(InputStream content) {
            super(content);
        }

        @Override
        public int read(byte[] bytes, int from, int count) throws IOException {
            try {
                return in.read(bytes, from, count);
            } catch (IOException e) {
                throw recordFailure(e);
            }
        }

        /**
         * Records a read failure, unless the stream is closed. An SDK that has lost its connection may close the stream
         * mid-read, which is not a content error.
         */
        private IOException recordFailure(IOException failed) {
            if (!isClosed) readFailure.set(failed);
            return failed;
        }

        @Override
        public void close() throws IOException {
            isClosed = true;
            super.close();
        }
    }
}
