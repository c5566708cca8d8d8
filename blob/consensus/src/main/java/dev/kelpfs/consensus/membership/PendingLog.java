package dev.kelpfs.consensus.membership;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.consensus.state.ApplyResult;
import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.MemberProgress;
import dev.kelpfs.consensus.state.NotCommittedException;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.wire.kelp.MasterCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A placeholder for a master's log until its cluster is known: it is empty, has no leader and rejects all commands.
 * {@link #setLog} installs the real log, and may replace it later. Thread-safe.
 */
final class PendingLog implements StateLog {
    private static final Leadership NO_LEADER = new Leadership.Following(0, Optional.empty());

    /** The empty state that readers see until the real log is installed. */
    @GuardedBy("empty")
    private final MasterState empty = new MasterState();

    @GuardedBy("this")
    private final List<Consumer<Leadership>> listeners = new ArrayList<>();
    /** The real log, or null until it is installed. Written only while holding {@code this}. */
    private volatile @Nullable StateLog delegate;

    /**
     * Installs the real log, which is closed with this object. The caller must already have closed any previous log.
     */
    void setLog(StateLog log) {
        List<Consumer<Leadership>> all;
        synchronized (this) {
            delegate = log;
            all = List.copyOf(listeners);
        }
        all.forEach(log::onLeadership);
    }

    @Override
    public CompletableFuture<ApplyResult> propose(MasterCommand command) {
        StateLog log = delegate;
        return log != null
                ? log.propose(command)
                : CompletableFuture.failedFuture(
                        new NotCommittedException("this master does not belong to a cluster yet"));
    }

    @Override
    public <T> T read(Function<MasterState, T> reader) {
        StateLog log = delegate;
        if (log != null) return log.read(reader);
        synchronized (empty) {
            return reader.apply(empty);
        }
    }

    @Override
    public Leadership leadership() {
        StateLog log = delegate;
        return log == null ? NO_LEADER : log.leadership();
    }

    @Override
    public boolean holdsLease() {
        StateLog log = delegate;
        return log != null && log.holdsLease();
    }

    @Override
    public void onLeadership(Consumer<Leadership> listener) {
        StateLog log;
        synchronized (this) {
            log = delegate;
            listeners.add(listener);
        }
        if (log != null) log.onLeadership(listener);
        else listener.accept(NO_LEADER);
    }

    @Override
    public List<MemberProgress> progress() {
        StateLog log = delegate;
        return log == null ? List.of() : log.progress();
    }

    @Override
    public void close() throws IOException {
        StateLog log = delegate;
        if (log != null) log.close();
    }
}
