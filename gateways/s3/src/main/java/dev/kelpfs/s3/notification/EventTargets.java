package dev.kelpfs.s3.notification;

import java.io.IOException;

/** A factory for all supported types of event target. Thread-safe. */
@FunctionalInterface
public interface EventTargets {
    /** A factory that always fails, for processes that do not deliver events. */
    EventTargets NONE = definition -> {
        throw new IOException("event delivery is not available in this process");
    };

    /**
     * Opens a target without sending anything. Each send must time out within a minute, so that the lease cannot expire
     * during a send.
     *
     * @throws IOException if a setting is invalid or the address is not allowed
     */
    EventTarget open(TargetDefinition definition) throws IOException;
}
