package dev.kelpfs.master.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.consensus.state.ApplyResult;
import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.MasterState.UnknownVersionException;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.master.watch.ClusterMembers;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.kelp.MasterCommand;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class FilerStoreTrackerTest {
    private final ManualCommitLog log = new ManualCommitLog();
    private volatile List<ClusterMembers.Filer> connected = List.of(new ClusterMembers.Filer(5, "", "10.0.0.8:8888"));
    private final FilerStoreTracker tracker =
            new FilerStoreTracker(log, () -> connected, () -> Instant.ofEpochSecond(1_700_000_000));

    /**
     * The master records departed filers every few seconds, which can race with a request to forget one permanently.
     */
    @Test
    void staleUpdateDoesNotRestoreForgottenFiler() throws Exception {
        tracker.reconcile(false);
        log.commitAll();
        connected = List.of();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<?> forgotten = threads.submit(() -> {
                tracker.forget("10.0.0.8:8888");
                return null;
            });
            Await.until("its removal is proposed", Await.MAX_TIMEOUT, log::isWaiting);
            tracker.reconcile(false);
            log.commitAll();
            forgotten.get();
        }
        assertThat(tracker.list()).isEmpty();

        connected = List.of(new ClusterMembers.Filer(5, "", "10.0.0.8:8888"));
        tracker.reconcile(false);
        log.commitAll();
        connected = List.of();
        tracker.reconcile(false);
        log.commitAll();
        assertThat(tracker.unserved()).as("the filer rejoined and left again").containsExactly("10.0.0.8:8888");
    }

    /** An empty filer deregisters on shutdown, possibly before the masters have recorded its existence. */
    @Test
    void forgetsFilerWithUncommittedRegistration() throws Exception {
        tracker.reconcile(false);
        connected = List.of();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<?> forgotten = threads.submit(() -> {
                tracker.forget("10.0.0.8:8888");
                return null;
            });
            Await.until("its removal is proposed", Await.MAX_TIMEOUT, () -> {
                log.commitAll();
                return forgotten.isDone();
            });
            forgotten.get();
        }
        assertThat(tracker.list()).isEmpty();
    }

    /** A log that commits only when the test tells it to. */
    private static final class ManualCommitLog implements StateLog {
        private record Proposal(MasterCommand command, CompletableFuture<ApplyResult> result) {}

        /** Guarded by {@code this}, as are the following fields. */
        private final MasterState state = new MasterState();

        private final Queue<Proposal> proposals = new ArrayDeque<>();
        private long index;

        synchronized boolean isWaiting() {
            return !proposals.isEmpty();
        }

        synchronized void commitAll() throws UnknownVersionException {
            for (Proposal next = proposals.poll(); next != null; next = proposals.poll()) {
                next.result.complete(state.apply(++index, next.command));
            }
        }

        @Override
        public synchronized CompletableFuture<ApplyResult> propose(MasterCommand command) {
            Proposal proposal = new Proposal(command, new CompletableFuture<>());
            proposals.add(proposal);
            return proposal.result;
        }

        @Override
        public synchronized <T> T read(Function<MasterState, T> reader) {
            return reader.apply(state);
        }

        @Override
        public Leadership leadership() {
            return new Leadership.Leading(1);
        }

        @Override
        public boolean holdsLease() {
            return true;
        }

        @Override
        public void onLeadership(Consumer<Leadership> listener) {}

        @Override
        public void close() {}
    }
}
