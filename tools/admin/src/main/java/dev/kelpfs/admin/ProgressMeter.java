package dev.kelpfs.admin;

import dev.kelpfs.core.BulkFilterStream;
import java.io.IOException;
import java.io.InputStream;

/** Receives the progress of one long-running task, which ends with {@link #close}. Implementations are thread-safe. */
public interface ProgressMeter extends AutoCloseable {
    /** A meter for callers that show no progress. */
    ProgressMeter NONE = new ProgressMeter() {
        @Override
        public ProgressMeter withTotal(long items, long bytes) {
            return this;
        }

        @Override
        public void add(long items, long bytes) {}

        @Override
        public void close() {}
    };

    /** Sets the total item and byte counts; 0 means unknown. */
    ProgressMeter withTotal(long items, long bytes);

    /** Adds to the processed item and byte counts. */
    void add(long items, long bytes);

    @Override
    void close();

    /** Wraps a stream so that bytes read from it are reported as progress. */
    default InputStream reading(InputStream stream) {
        return new BulkFilterStream(stream) {

            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                int count = in.read(bytes, from, length);
                if (count > 0) add(0, count);
                return count;
            }
        };
    }
}
