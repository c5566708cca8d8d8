package dev.kelpfs.sync.follow;

import java.io.IOException;
import java.util.List;

/**
 * A message queue to which a filer has published its changes. Not thread-safe, except that {@link #close} may be called
 * from another thread.
 */
public interface ChangeQueue extends AutoCloseable {
    /** Returns a display name, such as the topic name. */
    String name();

    /**
     * Polls for the next changes, blocking briefly. The result may be empty.
     *
     * @throws IOException if the queue is unavailable; the call can be retried
     */
    List<Change> next() throws IOException;

    /** Acknowledges all changes returned so far, so that they are not redelivered after a restart. */
    void acknowledge() throws IOException;

    @Override
    void close();
}
