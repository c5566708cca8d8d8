package dev.kelpfs.system;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.testkit.net.SimulatedNetwork;
import dev.kelpfs.wire.kelp.LeaderView;
import dev.kelpfs.wire.kelp.MastersGrpc;
import dev.kelpfs.wire.kelp.WatchLeaderRequest;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Determines which master assigns ids in which term: queries a master's term, assigns an id, and queries the term
 * again. If the master was leader in the same term both times, it assigned the id itself rather than forwarding the
 * request.
 */
final class TermWatch implements AutoCloseable {
    private static final long POLL_INTERVAL_MILLIS = 50;
    private static final long RESPONSE_TIMEOUT_SECONDS = 2;

    private final HttpFiles http;
    private final Supplier<List<String>> masters;
    private final Consumer<HttpFiles.Assignment> assigned;
    private final Consumer<String> violations;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final RpcRuntime rpc = RpcRuntime.start(1, threads);
    private final RpcChannels channels = new RpcChannels(rpc);
    /** Masters with a request in flight, so that a hung master does not block the others. */
    private final Set<String> busy = ConcurrentHashMap.newKeySet();

    private final Map<Long, String> assigners = new ConcurrentHashMap<>();

    /**
     * Creates a watch.
     *
     * @param assigned receives the assigned ids
     * @param violations receives a message when two masters assign ids in the same term
     */
    TermWatch(
            HttpFiles http,
            Supplier<List<String>> masters,
            Consumer<HttpFiles.Assignment> assigned,
            Consumer<String> violations) {
        this.http = http;
        this.masters = masters;
        this.assigned = assigned;
        this.violations = violations;
    }

    void start() {
        threads.execute(() -> {
            try {
                while (true) {
                    for (String master : masters.get()) {
                        if (busy.add(master)) threads.execute(() -> probe(master));
                    }
                    Thread.sleep(POLL_INTERVAL_MILLIS);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void probe(String master) {
        try {
            Optional<Long> term = termOf(master);
            if (term.isEmpty()) return;
            Optional<HttpFiles.Assignment> place = http.tryAssign(master);
            place.ifPresent(assigned);
            if (place.isEmpty() || !termOf(master).equals(term)) return;
            String before = assigners.putIfAbsent(term.get(), master);
            if (before != null && !before.equals(master)) {
                violations.accept(before + " and " + master + " both assigned in term " + term.get());
            }
        } catch (IOException | StatusRuntimeException e) {
            // The master is down, paused or unreachable; the next round retries.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            busy.remove(master);
        }
    }

    /** Returns a master's term, or empty if it is not the leader. */
    private Optional<Long> termOf(String master) {
        ServerAddress reached = ServerAddress.parse(SimulatedNetwork.reach(master));
        Context.CancellableContext call = Context.current().withCancellation();
        Context before = call.attach();
        try {
            LeaderView view = MastersGrpc.newBlockingStub(channels.to(reached))
                    .withDeadlineAfter(RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .watchLeader(WatchLeaderRequest.getDefaultInstance())
                    .next();
            boolean isLeader = !view.getLeader().isEmpty()
                    && ServerAddress.parse(view.getLeader()).http().equals(master);
            return isLeader ? Optional.of(view.getTerm()) : Optional.empty();
        } finally {
            call.detach(before);
            call.cancel(null);
        }
    }

    @Override
    public void close() {
        channels.close();
        threads.shutdownNow();
        rpc.close();
    }
}
