package dev.kelpfs.s3.notification;

import java.io.IOException;

/** Opens targets of all kinds that this program has. Safe for all threads. */
@FunctionalInterface
public interface EventTargets {
    /** For programs that send no events. */
    EventTargets NONE = definition -> {
        throw new IOException("event delivery is not available in this process");
    };

    /**
     * Sends nothing yet. The target gives up a message after a minute, so that no other gateway has taken over meanwhile.
     *
     * @throws IOException if a setting is wrong, or nothing may be sent to that address; the message says which
     */
    EventTarget open(TargetDefinition definition) throws IOException;
}
