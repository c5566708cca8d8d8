package dev.kelpfs.filerclient;

import dev.kelpfs.core.DaemonThreads;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.filer.LookupDirectoryEntryRequest;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Chooses the filer that requests go to first, and moves them away from one that is paused, cut off, or without its quorum or database.
 * A slow or failed request alone proves nothing, so its filer is probed. If it does not respond and another filer does, its
 * connection is closed, which makes the waiting requests fail over. Thread-safe.
 */
final class FilerChoice implements AutoCloseable {
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
    private static final long PROBE_TIMEOUT_MILLIS = 1_500;

    /** Reads the store, and so needs the quorum or the database. */
    private static final LookupDirectoryEntryRequest PROBE = LookupDirectoryEntryRequest.newBuilder()
            .setDirectory("/")
            .setName("etc")
            .build();

    private final List<ServerAddress> filers;
    private final RpcChannels channels;
    private final AtomicIntegerArray waiting;
    private final AtomicLongArray responses;
    private final Set<Integer> suspects = ConcurrentHashMap.newKeySet();

    /** Each filer's number of responses at the last check, or -1 if no request was waiting for it then. */
    private final long[] checkedResponses;

    private final PeriodicTask checks;
    private volatile int preferred;

    FilerChoice(List<ServerAddress> filers, RpcChannels channels) {
        this.filers = filers;
        this.channels = channels;
        this.waiting = new AtomicIntegerArray(filers.size());
        this.responses = new AtomicLongArray(filers.size());
        this.checkedResponses = new long[filers.size()];
        Arrays.fill(checkedResponses, -1);
        // Real time, like the deadlines of the probes.
        this.checks = new PeriodicTask(
                "filer liveness check",
                DaemonThreads.named("kelp-filer-liveness"),
                Ticker.system(),
                CHECK_INTERVAL,
                this::check);
        if (filers.size() > 1) checks.start();
    }

    /** Returns the index of the filer that last responded; initially 0. */
    int preferred() {
        return preferred;
    }

    void begin(int filer) {
        waiting.incrementAndGet(filer);
    }

    void end(int filer, boolean succeeded) {
        waiting.decrementAndGet(filer);
        if (!succeeded) return;
        responses.incrementAndGet(filer);
        preferred = filer;
    }

    /** Notes an error that may be the filer's fault rather than the request's. */
    void suspect(int filer) {
        suspects.add(filer);
    }

    private void check() {
        for (int filer = 0; filer < filers.size(); filer++) {
            long now = waiting.get(filer) > 0 ? responses.get(filer) : -1;
            boolean isStalled = now >= 0 && now == checkedResponses[filer];
            checkedResponses[filer] = now;
            if ((suspects.remove(filer) || isStalled) && !responds(filer)) leave(filer);
        }
    }

    private void leave(int silent) {
        for (int i = 1; i < filers.size(); i++) {
            int other = (silent + i) % filers.size();
            if (!responds(other)) continue;
            preferred = other;
            channels.abort(filers.get(silent));
            return;
        }
    }

    private boolean responds(int filer) {
        try {
            SeaweedFilerGrpc.newBlockingStub(channels.to(filers.get(filer)))
                    .withDeadlineAfter(PROBE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                    .lookupDirectoryEntry(PROBE);
            return true;
        } catch (StatusRuntimeException e) {
            return ErrorCode.of(e, List.of("/etc")) == ErrorCode.ENTRY_NOT_FOUND;
        }
    }

    @Override
    public void close() {
        checks.close();
    }
}
