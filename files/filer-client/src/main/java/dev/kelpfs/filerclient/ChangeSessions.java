package dev.kelpfs.filerclient;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.wire.kelp.ChangeId;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.LinkedBlockingDeque;

/**
 * Assigns the ids of changes. A filer stores one receipt per session, so sessions are reused, one change at a time.
 * Thread-safe.
 *
 * <p>Source: docs/protocol/filer.md, Change ids.
 */
public final class ChangeSessions {
    private static final int SESSION_BYTES = 16;
    private static final int MAX_IDLE = 1024;

    /** How long a session is used for new changes. */
    private static final Duration LIFETIME = Duration.ofHours(1);

    /** How long after its start a session's receipt is certain to exist. Filers keep it for a day. */
    private static final Duration RESOLVABLE = Duration.ofHours(12);

    private final Ticker ticker;
    private final InstantSource clock;
    private final SecureRandom random = new SecureRandom();
    private final BlockingDeque<Session> idle = new LinkedBlockingDeque<>(MAX_IDLE);

    public ChangeSessions(Ticker ticker, InstantSource clock) {
        this.ticker = ticker;
        this.clock = clock;
    }

    /** A session with a change in flight. Not thread-safe. */
    public final class Session {
        private final ByteString name;
        private final long startNanos = ticker.nanos();
        private final Instant start = clock.instant();
        private long sequence;

        private final boolean isReusable;

        private Session(ByteString name, long sequence, boolean isReusable) {
            this.name = name;
            this.sequence = sequence;
            this.isReusable = isReusable;
        }

        public ChangeId id() {
            return ChangeId.newBuilder().setSession(name).setSequence(sequence).build();
        }

        /** Returns whether a missing receipt still proves that the change was not committed. */
        public boolean isResolvable() {
            return isYoungerThan(RESOLVABLE);
        }

        /** Checks both clocks, because the ticker stops while the machine is suspended. */
        private boolean isYoungerThan(Duration age) {
            return ticker.since(startNanos).compareTo(age) < 0
                    && clock.instant().isBefore(start.plus(age));
        }

        /** Makes the session available for another change. The filer must be done with the current one. */
        public void release() {
            if (isReusable) idle.offerFirst(this);
        }
    }

    /** Returns a session for the one change with an id that the caller has chosen. */
    Session of(ChangeId id) {
        return new Session(id.getSession(), id.getSequence(), false);
    }

    /** Returns a session whose id is that of a new change. */
    public Session begin() {
        Session session = idle.pollFirst();
        while (session != null && !session.isYoungerThan(LIFETIME)) session = idle.pollFirst();
        if (session == null) {
            byte[] name = new byte[SESSION_BYTES];
            random.nextBytes(name);
            session = new Session(ByteString.copyFrom(name), 0, true);
        }
        session.sequence++;
        return session;
    }
}
