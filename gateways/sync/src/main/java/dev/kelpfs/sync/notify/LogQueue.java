package dev.kelpfs.sync.notify;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes each change to the process log as JSON, omitting file contents and encryption keys. */
final class LogQueue implements NotificationQueue {
    private static final Logger LOG = LoggerFactory.getLogger(LogQueue.class);

    @Override
    public String name() {
        return "log";
    }

    @Override
    public int parallel() {
        return 1;
    }

    @Override
    public void send(Notification change) {
        LOG.info("{}", change.forLog().json());
    }

    @Override
    public void close() {
        // Nothing to close: the process owns the log.
    }
}
