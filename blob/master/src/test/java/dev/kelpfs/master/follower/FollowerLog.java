package dev.kelpfs.master.follower;

import dev.kelpfs.consensus.state.ApplyResult;
import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.wire.kelp.MasterCommand;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;

/** A follower's log whose leader is chosen by the test. */
final class FollowerLog implements StateLog {
    /** Quorum status indicating that a leader may still be elected. */
    static final LeaderWaitQueue.QuorumStatus QUORUM_POSSIBLE = new LeaderWaitQueue.QuorumStatus() {
        @Override
        public String waitReason() {
            return "";
        }

        @Override
        public boolean needsAdministrator() {
            return false;
        }
    };

    /** Leadership state of a master that is never elected. */
    static final PendingLeadership NEVER_ELECTED = new PendingLeadership() {
        @Override
        public boolean isTermStarting() {
            return false;
        }

        @Override
        public void await() {
            throw new AssertionError("nothing to wait for");
        }

        @Override
        public boolean tryRespond(Exchange exchange) {
            return false;
        }
    };

    private final List<Consumer<Leadership>> listeners = new CopyOnWriteArrayList<>();
    private volatile Leadership now;

    FollowerLog(ServerAddress leader) {
        now = new Leadership.Following(1, Optional.of(leader));
    }

    void follow(ServerAddress newLeader) {
        now = new Leadership.Following(now.term() + 1, Optional.of(newLeader));
        listeners.forEach(listener -> listener.accept(now));
    }

    @Override
    public CompletableFuture<ApplyResult> propose(MasterCommand command) {
        throw new UnsupportedOperationException();
    }

    @Override
    public <T> T read(Function<MasterState, T> reader) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Leadership leadership() {
        return now;
    }

    @Override
    public boolean holdsLease() {
        return false;
    }

    @Override
    public void onLeadership(Consumer<Leadership> listener) {
        listeners.add(listener);
        listener.accept(now);
    }

    @Override
    public void close() {}
}
