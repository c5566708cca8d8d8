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
 * Sends requests to the filer that last responded, failing over to the next filer if that one is unreachable. A request
 * that may have reached a filer is retried only if it is idempotent. Thread-safe; all calls block.
 */
final class FilerCalls {
    private static final long INITIAL_BACKOFF_MILLIS = 100;
    private static final long MAX_BACKOFF_MILLIS = 3_000;

    /** Whether a request may be retried when the outcome of the previous attempt is unknown. */
    enum RetrySafety {
        SAFE,
        UNSAFE
    }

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
     * Like {@link #call(String, List, RetrySafety, Request)}, for requests that have no paths or that only Kelp filers
     * support.
     */
    <A> A call(String operation, RetrySafety retrySafety, Request<A> request) throws FilerException {
        return call(operation, List.of(), retrySafety, request);
    }

    /**
     * Sends a request, with failover and retries.
     *
     * @param operation describes the request in error messages
     * @param paths the absolute paths in the request; needed to classify SeaweedFS's errors
     * @throws FilerException if a filer rejected the request, or no filer was reached within the retry timeout
     */
    <A> A call(String operation, List<String> paths, RetrySafety retrySafety, Request<A> request)
            throws FilerException {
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
                    A response = request.send(stub(filer), filer);
                    preferred = index;
                    outage.end();
                    return response;
                } catch (StatusRuntimeException e) {
                    if (!hasNoResponse(e.getStatus())) {
                        outage.end();
                        FilerException rejected = FilerException.of(operation, filer, e, paths);
                        throw wasSent ? rejected.afterUnansweredAttempt() : rejected;
                    }
                    wasSent |= !ConnectFailures.isUnsent(e.getStatus());
                    if (wasSent && retrySafety == RetrySafety.UNSAFE) throw withoutResponse(operation, filer, e, true);
                    last = e;
                } catch (FilerException e) {
                    throw wasSent ? e.afterUnansweredAttempt() : e;
                }
            }
            long ownMillis = TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - start);
            long elapsedMillis = options.sharesRetryTimeout()
                    ? Math.max(ownMillis, outage.recordFailure().toMillis())
                    : ownMillis;
            long remainingMillis = options.retryTimeout().toMillis() - elapsedMillis;
            if (remainingMillis <= 0)
                throw withoutResponse(
                        operation, filers.size() == 1 ? filers.get(0) : filers, Objects.requireNonNull(last), wasSent);
            pause(operation, Math.min(remainingMillis, backoffMillis(round)));
        }
    }

    /** Returns a stub without a deadline, for streaming requests. */
    SeaweedFilerBlockingStub stubWithoutDeadline(ServerAddress filer) {
        return SeaweedFilerGrpc.newBlockingStub(channels.to(filer));
    }

    /** Returns the filer that last responded; initially the first in the list. */
    ServerAddress preferred() {
        return options.filers().get(preferred);
    }

    private SeaweedFilerBlockingStub stub(ServerAddress filer) {
        return stubWithoutDeadline(filer)
                .withDeadlineAfter(options.requestTimeout().toMillis(), TimeUnit.MILLISECONDS);
    }

    private static boolean hasNoResponse(Status status) {
        return status.getCode() == Status.Code.UNAVAILABLE || status.getCode() == Status.Code.DEADLINE_EXCEEDED;
    }

    private static FilerException withoutResponse(
            String operation, Object filer, StatusRuntimeException failed, boolean wasSent) {
        String text = operation + " at filer " + filer + ": " + GrpcStatusText.of(failed.getStatus());
        return wasSent
                ? new FilerException(
                        Reason.OUTCOME_UNKNOWN,
                        text + "; no response received, the request may have taken effect",
                        failed)
                : new FilerException(Reason.UNREACHABLE, text, failed);
    }

    private static long backoffMillis(int round) {
        return Math.min(MAX_BACKOFF_MILLIS, INITIAL_BACKOFF_MILLIS << Math.min(round, 5));
    }

    private void pause(String operation, long millis) throws FilerException {
        try {
            options.ticker().sleep(Duration.ofMillis(millis));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FilerException(Reason.UNREACHABLE, operation + " was interrupted", e);
        }
    }
}
