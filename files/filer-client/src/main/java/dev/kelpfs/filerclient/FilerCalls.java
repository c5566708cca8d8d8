package dev.kelpfs.filerclient;

import dev.kelpfs.core.Backoff;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerclient.ChangeSessions.Session;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.rpc.ConnectFailures;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.Outage;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc.SeaweedFilerBlockingStub;
import dev.kelpfs.wire.kelp.ChangeId;
import dev.kelpfs.wire.kelp.ChangeReceipt;
import dev.kelpfs.wire.kelp.EntriesGrpc;
import dev.kelpfs.wire.kelp.EntriesGrpc.EntriesBlockingStub;
import dev.kelpfs.wire.kelp.EntryOutcome;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the filer that last responded, failing over to the next filer if that one is unreachable. A request
 * that may have reached a filer is sent again only if that is harmless, or a filer has confirmed that it did not and will not
 * take effect. Thread-safe; all calls block.
 */
final class FilerCalls implements AutoCloseable {
    private static final Backoff BACKOFF = Backoff.doubling(Duration.ofMillis(100), Duration.ofSeconds(3));

    /** What to do after a lost response if the filer does not support change ids, like SeaweedFS. */
    enum WithoutIds {
        /** Send the change again, as SeaweedFS's own clients do. */
        RESEND,
        FAIL
    }

    /** One attempt at a change. If its message has no field for the id, it uses {@link #withId}. */
    @FunctionalInterface
    interface Change<A> {
        A send(SeaweedFilerBlockingStub filer, ServerAddress address, ChangeId id) throws FilerException;
    }

    /** One request to one filer. */
    @FunctionalInterface
    interface Request<A> {
        A send(SeaweedFilerBlockingStub filer, ServerAddress address) throws FilerException;
    }

    private final FilerClientOptions options;
    private final RpcChannels channels;
    private final FilerChoice choice;

    private final Outage outage;
    private final ChangeSessions sessions;

    /** The channels with the view's header, which must stay the same objects for pooled streams. */
    private final Map<ServerAddress, Map.Entry<Channel, Channel>> viewChannels = new ConcurrentHashMap<>();

    private final boolean isFileView;

    /** Creates calls that ask for the {@linkplain FileViewHeader file view}, and share the connections of these. */
    FilerCalls(FilerCalls stored) {
        this.options = stored.options;
        this.channels = stored.channels;
        this.choice = stored.choice;
        this.sessions = stored.sessions;
        this.outage = stored.outage;
        this.isFileView = true;
    }

    FilerCalls(FilerClientOptions options, RpcChannels channels) {
        this.isFileView = false;
        this.options = options;
        this.channels = channels;
        this.choice = new FilerChoice(options.filers(), channels);
        this.sessions = new ChangeSessions(options.ticker(), options.clock());
        this.outage = new Outage(options.ticker());
    }

    /**
     * Like {@link #call(String, List, Request)}, for requests that have no paths or that only Kelp filers support.
     */
    <A> A call(String operation, Request<A> request) throws FilerException {
        return call(operation, List.of(), request);
    }

    /**
     * Sends a request that is harmless to repeat, even after other clients' changes, with failover and retries.
     *
     * @param operation describes the request in error messages
     * @param paths the absolute paths in the request; needed to classify SeaweedFS's errors
     * @throws FilerException if a filer rejected the request, or no filer was reached within the retry timeout
     */
    <A> A call(String operation, List<String> paths, Request<A> request) throws FilerException {
        return send(operation, paths, new Attempts<>(request));
    }

    /**
     * Like {@link #call(String, List, Request)}, for a change that must take effect at most once.
     *
     * @param recovered returns the result of a change that was committed although its response was lost
     */
    <A> A change(
            String operation,
            List<String> paths,
            WithoutIds withoutIds,
            Change<A> change,
            Function<EntryOutcome, A> recovered)
            throws FilerException {
        return change(paths, new ChangeAttempts<>(operation, withoutIds, change, recovered, null));
    }

    /** Sends a change under the caller's id, and under no other if that attempt is aborted. */
    EntryOutcome change(String operation, ChangeId id, Change<EntryOutcome> change) throws FilerException {
        return change(
                List.of(),
                new ChangeAttempts<>(operation, WithoutIds.FAIL, change, outcome -> outcome, sessions.of(id)));
    }

    private <A> A change(List<String> paths, ChangeAttempts<A> sending) throws FilerException {
        try {
            return send(sending.operation, paths, sending.attempts);
        } catch (FilerException e) {
            Unanswered lost = sending.unanswered;
            if (lost != null && !e.changedNothing()) {
                e.setDoubt(new FilerException.Doubt() {
                    @Override
                    public ChangeId id() {
                        return lost.session.id();
                    }

                    @Override
                    public boolean isResolvable() {
                        return lost.session.isResolvable();
                    }

                    @Override
                    public Optional<EntryOutcome> resolve() throws FilerException {
                        return call(sending.operation, (filer, address) -> sending.resolve(filer, lost));
                    }
                });
            }
            throw e;
        }
    }

    /** The attempts at one request. */
    private static final class Attempts<A> {
        final Request<A> request;

        /** Whether an attempt got no response, and may have taken effect or still do so. */
        boolean isInDoubt;

        Attempts(Request<A> request) {
            this.request = request;
        }
    }

    /** Sends a change, and resolves each attempt that got no response before it makes another. */
    private final class ChangeAttempts<A> {
        final Attempts<A> attempts = new Attempts<>(this::send);
        private final String operation;
        private final WithoutIds withoutIds;
        private final Change<A> change;
        private final Function<EntryOutcome, A> recovered;
        private final @Nullable Session fixed;
        private @Nullable Unanswered unanswered;

        ChangeAttempts(
                String operation,
                WithoutIds withoutIds,
                Change<A> change,
                Function<EntryOutcome, A> recovered,
                @Nullable Session fixed) {
            this.fixed = fixed;
            this.operation = operation;
            this.withoutIds = withoutIds;
            this.change = change;
            this.recovered = recovered;
        }

        private A send(SeaweedFilerBlockingStub filer, ServerAddress address) throws FilerException {
            Optional<EntryOutcome> committed = unanswered == null ? Optional.empty() : resolve(filer, unanswered);
            if (committed.isPresent()) return recovered.apply(committed.get());
            if (unanswered != null && fixed != null)
                throw new FilerException(Reason.UNREACHABLE, operation + " got no response and did not take effect");
            unanswered = null;
            Session session = fixed == null ? sessions.begin() : fixed;
            try {
                A response = change.send(filer, address, session.id());
                session.release();
                return response;
            } catch (StatusRuntimeException e) {
                if (ConnectFailures.isUnsent(e.getStatus())) session.release();
                else unanswered = new Unanswered(session, address, e);
                throw e;
            }
        }

        /** Returns the outcome of an attempt that was committed, or empty if the change may be sent again. */
        private Optional<EntryOutcome> resolve(SeaweedFilerBlockingStub filer, Unanswered lost) throws FilerException {
            try {
                ChangeReceipt receipt = entries(filer).resolve(lost.session.id());
                if (receipt.hasOutcome()) return Optional.of(receipt.getOutcome());
                if (lost.session.isResolvable()) {
                    attempts.isInDoubt = false;
                    return Optional.empty();
                }
            } catch (StatusRuntimeException e) {
                if (hasNoResponse(e.getStatus())) throw e;
                if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED && withoutIds == WithoutIds.RESEND)
                    return Optional.empty();
            }
            throw withoutResponse(operation, lost.filer, lost.failure, true);
        }
    }

    private record Unanswered(Session session, ServerAddress filer, StatusRuntimeException failure) {}

    /** Returns a stub that sends a change's id as a header. */
    static SeaweedFilerBlockingStub withId(SeaweedFilerBlockingStub filer, ChangeId id) {
        Metadata header = new Metadata();
        header.put(ChangeIdHeader.KEY, id);
        return filer.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(header));
    }

    /** Returns a stub for Kelp's own calls with the same channel, headers and deadline. */
    static EntriesBlockingStub entries(SeaweedFilerBlockingStub filer) {
        return EntriesGrpc.newBlockingStub(filer.getChannel())
                .withDeadline(filer.getCallOptions().getDeadline());
    }

    private <A> A send(String operation, List<String> paths, Attempts<A> attempts) throws FilerException {
        Ticker ticker = options.ticker();
        long start = ticker.nanos();
        for (int round = 0; ; round++) {
            StatusRuntimeException last = null;
            List<ServerAddress> filers = options.filers();
            int first = choice.preferred();
            for (int i = 0; i < filers.size(); i++) {
                int index = (first + i) % filers.size();
                ServerAddress filer = filers.get(index);
                boolean succeeded = false;
                choice.begin(index);
                try {
                    A response = attempts.request.send(stub(filer), filer);
                    succeeded = true;
                    outage.end();
                    return response;
                } catch (StatusRuntimeException e) {
                    if (!hasNoResponse(e.getStatus())) {
                        outage.end();
                        FilerException rejected = FilerException.of(operation, filer, e, paths);
                        if (rejected.reason() == Reason.REJECTED) choice.suspect(index);
                        throw attempts.isInDoubt ? rejected.afterUnansweredAttempt() : rejected;
                    }
                    attempts.isInDoubt |= !ConnectFailures.isUnsent(e.getStatus());
                    last = e;
                } catch (FilerException e) {
                    throw attempts.isInDoubt && e.reason() != Reason.OUTCOME_UNKNOWN ? e.afterUnansweredAttempt() : e;
                } finally {
                    choice.end(index, succeeded);
                }
            }
            long ownMillis = TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - start);
            long elapsedMillis = options.sharesRetryTimeout()
                    ? Math.max(ownMillis, outage.recordFailure().toMillis())
                    : ownMillis;
            long remainingMillis = options.retryTimeout().toMillis() - elapsedMillis;
            if (remainingMillis <= 0)
                throw withoutResponse(
                        operation,
                        filers.size() == 1 ? filers.get(0) : filers,
                        Objects.requireNonNull(last),
                        attempts.isInDoubt);
            pause(operation, Math.min(remainingMillis, BACKOFF.after(round + 1).toMillis()), attempts.isInDoubt);
        }
    }

    /** Returns a stub without a deadline, for streaming requests. */
    SeaweedFilerBlockingStub stubWithoutDeadline(ServerAddress filer) {
        Channel channel = channels.to(filer);
        if (!isFileView) return SeaweedFilerGrpc.newBlockingStub(channel);
        return SeaweedFilerGrpc.newBlockingStub(viewChannels
                .compute(
                        filer,
                        (address, known) -> known != null && known.getKey().equals(channel)
                                ? known
                                : Map.entry(channel, FileViewHeader.addTo(channel)))
                .getValue());
    }

    /** Returns the filer that last responded; initially the first in the list. */
    ServerAddress preferred() {
        return options.filers().get(choice.preferred());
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

    private void pause(String operation, long millis, boolean isInDoubt) throws FilerException {
        try {
            options.ticker().sleep(Duration.ofMillis(millis));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FilerException(
                    isInDoubt ? Reason.OUTCOME_UNKNOWN : Reason.UNREACHABLE, operation + " was interrupted", e);
        }
    }

    @Override
    public void close() {
        choice.close();
    }
}
