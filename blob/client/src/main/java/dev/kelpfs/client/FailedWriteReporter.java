package dev.kelpfs.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.FailedWrite;
import dev.kelpfs.wire.kelp.FailedWriteNoted;
import dev.kelpfs.wire.kelp.MastersGrpc;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Reports volume servers that failed a write, so that the leader probes them immediately instead of directing more
 * writes to them. Reports are asynchronous and best effort. Each server is reported to each master at most once a second, and masters
 * that do not support the call (SeaweedFS masters) are not called again. Thread-safe.
 */
final class FailedWriteReporter {
    private static final int MAX_RUNNING = 16;
    private static final int TIMEOUT_SECONDS = 2;
    private static final Duration MIN_REPORT_INTERVAL = Duration.ofSeconds(1);
    private static final int SERVER_ERRORS = 500;

    private final Supplier<ServerAddress> master;
    private final RpcChannels channels;
    private final Ticker ticker;
    private final Semaphore permits = new Semaphore(MAX_RUNNING);
    /** Addresses of masters that do not support the call. */
    private final Set<String> unsupportedMasters = ConcurrentHashMap.newKeySet();
    /** Time of the last report for each master and server. Entries are removed once {@link #MIN_REPORT_INTERVAL} has elapsed. */
    @GuardedBy("reported")
    private final Map<String, Long> reported = new HashMap<>();

    /**
     * Creates a reporter.
     *
     * @param master supplies the master to report to: the leader, or a follower that forwards the report
     */
    FailedWriteReporter(Supplier<ServerAddress> master, RpcChannels channels, Ticker ticker) {
        this.master = master;
        this.channels = channels;
        this.ticker = ticker;
    }

    /**
     * Reports a failed write if the server may be down. A 4xx response is not reported, because it proves that the
     * server is up.
     */
    void failed(Location server, KelpException failure) {
        if (failure.httpStatus().orElse(SERVER_ERRORS) < SERVER_ERRORS
                || Thread.currentThread().isInterrupted()) return;
        suspect(server);
    }

    /** Reports a server that takes part in an overdue write. */
    void suspect(Location server) {
        ServerAddress to = master.get();
        if (unsupportedMasters.contains(to.http()) || !isDue(to.http() + " " + server.url())) return;
        if (!permits.tryAcquire()) return;
        MastersGrpc.newStub(channels.to(to))
                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .reportFailedWrite(
                        FailedWrite.newBuilder().setServer(server.url()).build(), new Reporting(to));
    }

    private boolean isDue(String url) {
        long now = ticker.nanos();
        synchronized (reported) {
            reported.values().removeIf(reportedAt -> now - reportedAt >= MIN_REPORT_INTERVAL.toNanos());
            return reported.putIfAbsent(url, now) == null;
        }
    }

    /** Releases the permit when the report completes. */
    private final class Reporting implements StreamObserver<FailedWriteNoted> {
        private final ServerAddress to;

        Reporting(ServerAddress to) {
            this.to = to;
        }

        @Override
        public void onNext(FailedWriteNoted noted) {}

        @Override
        public void onError(Throwable lost) {
            permits.release();
            if (Status.fromThrowable(lost).getCode() == Status.Code.UNIMPLEMENTED) unsupportedMasters.add(to.http());
        }

        @Override
        public void onCompleted() {
            permits.release();
        }
    }
}
