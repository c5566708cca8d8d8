package dev.kelpfs.sync.follow;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks why a follower is currently blocked, and logs whenever the reason changes. Thread-safe. */
final class WaitReason {
    private static final Logger LOG = LoggerFactory.getLogger(WaitReason.class);

    private final String name;
    private volatile String current = "";

    /**
     * Creates a tracker.
     *
     * @param name the follower's name
     */
    WaitReason(String name) {
        this.name = name;
    }

    /**
     * Records the failure that blocks the follower.
     *
     * @param party {@code source} or {@code target}
     */
    void waitsFor(String party, Exception failure) {
        String text = party + ": " + failure.getMessage();
        if (!text.equals(current)) LOG.warn("{}: waiting for the {}", name, text);
        current = text;
    }

    void recovered(String party) {
        if (!current.startsWith(party)) return;
        current = "";
        LOG.info("{}: the {} has recovered", name, party);
    }

    /** Returns the current reason, or an empty string if there is none. */
    String current() {
        return current;
    }
}
