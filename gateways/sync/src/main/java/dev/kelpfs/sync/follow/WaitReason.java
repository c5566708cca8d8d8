package dev.kelpfs.sync.follow;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The current reason why a follower waits, if any. Logs when it changes. Safe for all threads. */
final class WaitReason {
    private static final Logger LOG = LoggerFactory.getLogger(WaitReason.class);

    private final String name;
    private volatile String current = "";

    /** @param name of the follower */
    WaitReason(String name) {
        this.name = name;
    }

    /** @param party {@code source} or {@code target} */
    void waitsFor(String party, Exception failure) {
        String text = party + ": " + failure.getMessage();
        if (!text.equals(current)) LOG.warn("{}: waiting for the {}", name, text);
        current = text;
    }

    void solved(String party) {
        if (!current.startsWith(party)) return;
        current = "";
        LOG.info("{}: the {} has recovered", name, party);
    }

    /** The current reason; empty if there is none. */
    String current() {
        return current;
    }
}
