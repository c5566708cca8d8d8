package dev.kelpfs.s3.notification;

import java.io.IOException;

/** A factory for all supported types of event target. Thread-safe. */
@FunctionalInterface
public interface EventTargets {
    /** For processes that do not deliver events. */
    EventTargets NONE = definition -> {
        throw new IOException("event delivery is not available in this process");
    };

    /**
     * Opens a target without sending anything. The target must time out each message after a minute, so that no other
     * gateway can take over during a send.
     *
     * @throws IOException if a setting is invalid or the address is not allowed; the message says which
     */
    EventTarget open(TargetDefinition definition) throws IOException;
}
