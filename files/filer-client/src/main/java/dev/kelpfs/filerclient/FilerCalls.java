package dev.kelpfs.filerclient;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.rpc.ConnectFailures;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.Outage;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc.SeaweedFilerBlockingStub;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Sends requests to the filer that last responded, failing over to the next one if it is unreachable. A request that
 * may have reached a filer is retried only if it is idempotent. Thread-safe; all calls block.
 */
final class FilerCalls {
    private static final long FIRST_WAIT_MILLIS = 100;
    private static final long MAX_WAIT_MILLIS = 3_000;

    /** Whether a request may be retried when the outcome of the previous attempt is unknown. */
    enum Repeat { SAFE, UNSAFE }

    /** One request to one filer. */
    @FunctionalInterface
    interface Request<A> {
        A send(SeaweedFilerBlockingStub filer, ServerAddress address) throws FilerException;
    }

    private final FilerClientOptions options;
    private final RpcChannels channels;
    /** Index of the filer that last responded. */
    private volatile int preferred;
    private final Outage outage;

    FilerCalls(FilerClientOptions options, RpcChannels channels) {
        this.options = options;
        this.channels = channels;
        this.outage = new Outage(options.ticker());
    }

    /**
     * Like {@link #call(String, List, Repeat, Request)}, for a request without paths or one that only Kelp filers
     * support.
     */
    <A> A call(String what, Repeat repeat, Request<A> request) throws FilerException {
        return call(what, List.of(), repeat, request);
    }

    /**
     * Sends a request, with failover and retries.
     *
     * @param what describes the request in error messages
     * @param paths the absolute paths in the request; needed to classify SeaweedFS's errors
     * @throws FilerException if a filer refused it, or none was reached within the retry timeout
     */
    <A> A call(String what, List<String> paths, Repeat repeat, Request<A> request) throws FilerException {
        Ticker ticker = options.ticker();
        long start = ticker.nanos();
        boolean wasSent = false;
        for (int round = 0; ; round++) {
            StatusRuntimeException last = null;
            List<ServerAddress> filers = options.filers();
            int first = preferred;
            for (int i = 0; i < filers.size(); i++) {
                int index = (first + i) % filers.size();
                ServerAddress filer = filers.get(index);
                try {
                    A answer = request.send(stub(filer), filer);
                    preferred = index;
                    outage.end();
                    return answer;
                } catch (StatusRuntimeException failed) {
                    if (!hasNoResponse(failed.getStatus())) {
                        outage.end();
                        FilerException refused = FilerException.of(what, filer, failed, paths);
                        throw wasSent ? refused.afterUnansweredAttempt() : refused;
                    }
                    wasSent |= !ConnectFailures.isUnsent(failed.getStatus());
                    if (wasSent && repeat == Repeat.UNSAFE) throw withoutResponse(what, filer, failed, true);
                    last = failed;
                } catch (FilerException refused) {
                    throw wasSent ? refused.afterUnansweredAttempt() : refused;
                }
            }
            long ownMillis = TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - start);
            long elapsedMillis = options.sharesPatience() ? Math.max(ownMillis, outage.lasts().toMillis()) : ownMillis;
            long left = options.retryTimeout().toMillis() - elapsedMillis;
            if (left <= 0) throw withoutResponse(what, filers.size() == 1 ? filers.get(0) : filers, Objects.requireNonNull(last), wasSent);
            pause(what, Math.min(left, waitMillis(round)));
        }
    }

    /** Returns a stub without a deadline, for streaming requests. */
    SeaweedFilerBlockingStub unlimited(ServerAddress filer) {
        return SeaweedFilerGrpc.newBlockingStub(channels.to(filer));
    }

    /** Returns the filer that last responded; initially the first in the list. */
    ServerAddress preferred() {
        return options.filers().get(preferred);
    }

    private SeaweedFilerBlockingStub stub(ServerAddress filer) {
        return unlimited(filer).withDeadlineAfter(options.requestTimeout().toMillis(), TimeUnit.MILLISECONDS);
    }

    private static boolean hasNoResponse(Status status) {
        return status.getCode() == Status.Code.UNAVAILABLE || status.getCode() == Status.Code.DEADLINE_EXCEEDED;
    }

    private static FilerException withoutResponse(String what, Object filer, StatusRuntimeException failed, boolean wasSent) {
        String text = what + " at filer " + filer + ": " + GrpcStatusText.of(failed.getStatus());
        return wasSent
                ? new FilerException(Reason.OUTCOME_UNKNOWN, text + "; no response received, the request may have taken effect", failed)
                : new FilerException(Reason.UNREACHABLE, text, failed);
    }

    private static long waitMillis(int round) {
        return Math.min(MAX_WAIT_MILLIS, FIRST_WAIT_MILLIS << Math.min(round, 5));
    }

    private void pause(String what, long millis) throws FilerException {
        try {
            options.ticker().sleep(Duration.ofMillis(millis));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new FilerException(Reason.UNREACHABLE, what + " was interrupted", interrupted);
        }
    }
}
