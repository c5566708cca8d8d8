package dev.kelpfs.filerclient;

import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.EntriesGrpc;
import dev.kelpfs.wire.kelp.EntryRemoval;
import dev.kelpfs.wire.kelp.ListedRange;
import dev.kelpfs.wire.kelp.LockedPaths;
import dev.kelpfs.wire.kelp.PlacedEntry;
import dev.kelpfs.wire.kelp.TransactionRequest;
import dev.kelpfs.wire.kelp.TransactionResponse;
import dev.kelpfs.wire.kelp.TransactionResponse.ResponseCase;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * Atomically reads and modifies several filer entries. Every entry that the transaction touches stays locked until it
 * ends. Confined to the thread that runs the {@link Step}.
 *
 * <p>Source: docs/protocol/filer.md, Gateway transactions.
 */
public final class Transaction {
    /**
     * The body of a transaction. It may run more than once, so it must have no other side effects. If it throws,
     * nothing is changed.
     */
    @FunctionalInterface
    public interface Step<T> {
        T run(Transaction transaction) throws IOException;
    }

    /** Signals that the filer must acquire another lock first, so the step is rerun. */
    private static final class Restarted extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Restarted() {
            super("", null, false, false);
        }
    }

    private final Responses responses = new Responses();
    private int attempt = 1;

    private Transaction() {}

    /** Either a response or the status that ended the stream. */
    private static final class Event {
        final @Nullable TransactionResponse response;
        final Status end;

        Event(@Nullable TransactionResponse response, Status end) {
            this.response = response;
            this.end = end;
        }
    }

    private static final class Responses implements ClientResponseObserver<TransactionRequest, TransactionResponse> {
        private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
        private @Nullable ClientCallStreamObserver<TransactionRequest> requests;

        @Override
        public void beforeStart(ClientCallStreamObserver<TransactionRequest> call) {
            requests = call;
        }

        @Override
        public void onNext(TransactionResponse response) {
            events.add(new Event(response, Status.OK));
        }

        @Override
        public void onError(Throwable failed) {
            events.add(new Event(null, Status.fromThrowable(failed)));
        }

        @Override
        public void onCompleted() {
            events.add(new Event(null, Status.UNAVAILABLE.withDescription("the filer ended the transaction")));
        }
    }

    /**
     * Runs a step on one filer.
     *
     * @throws StatusRuntimeException if the connection or the filer fails
     * @throws FilerException if the filer rejects a change, in which case nothing was changed
     */
    static <T> T run(EntriesGrpc.EntriesStub filer, LockedPaths begin, Step<T> step) throws IOException {
        Transaction transaction = new Transaction();
        filer.transact(transaction.responses);
        boolean committed = false;
        try {
            transaction.send(TransactionRequest.newBuilder().setBegin(begin));
            for (; ; ) {
                try {
                    T result = step.run(transaction);
                    transaction.commit();
                    committed = true;
                    return result;
                } catch (Restarted e) {
                    transaction.attempt++;
                }
            }
        } finally {
            if (!committed) transaction.requests().cancel("transaction aborted", null);
        }
    }

    private ClientCallStreamObserver<TransactionRequest> requests() {
        return Objects.requireNonNull(responses.requests, "call not started");
    }

    private void send(TransactionRequest.Builder request) {
        requests().onNext(request.setAttempt(attempt).build());
    }

    private void commit() throws FilerException {
        send(TransactionRequest.newBuilder().setCommit(true));
        await(ResponseCase.OUTCOME);
        requests().onCompleted();
    }

    private TransactionResponse await(ResponseCase expected) throws FilerException {
        Event event;
        try {
            event = responses.events.take();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FilerException(Reason.OUTCOME_UNKNOWN, "interrupted during a transaction", e);
        }
        TransactionResponse response = event.response;
        if (response == null) throw event.end.asRuntimeException();
        if (response.getResponseCase() == ResponseCase.RESTARTED) throw new Restarted();
        if (response.getResponseCase() == ResponseCase.OUTCOME) FilerException.requireAccepted(response.getOutcome());
        if (response.getResponseCase() == expected) return response;
        throw new FilerException(
                Reason.REJECTED, "unexpected filer response " + response.getResponseCase() + ", expected " + expected);
    }

    /** Looks up and locks an entry. */
    public Optional<Entry> find(String path) throws FilerException {
        return lookUp(TransactionRequest.newBuilder().setFind(path));
    }

    /**
     * Looks up an entry without locking it and without this transaction's changes. The transaction is repeated if the
     * entry changes through another filer before the commit.
     */
    public Optional<Entry> peek(String path) throws FilerException {
        return lookUp(TransactionRequest.newBuilder().setPeek(path));
    }

    private Optional<Entry> lookUp(TransactionRequest.Builder request) throws FilerException {
        send(request);
        PlacedEntry found = await(ResponseCase.FOUND).getFound();
        return found.hasEntry() ? Optional.of(found.getEntry()) : Optional.empty();
    }

    /** Locks a directory and returns whether it is empty. */
    public boolean isEmpty(String directory) throws FilerException {
        send(TransactionRequest.newBuilder().setLookInto(directory));
        return await(ResponseCase.IS_EMPTY).getIsEmpty();
    }

    /**
     * Lists a directory without this transaction's changes. The transaction is repeated if the result changes through
     * another filer before the commit.
     *
     * @param after the exclusive start name
     * @param limit the maximum number of entries, from 1 to 1,024
     */
    public List<Entry> list(String directory, String after, String prefix, int limit) throws FilerException {
        send(TransactionRequest.newBuilder()
                .setList(ListedRange.newBuilder()
                        .setDirectory(directory)
                        .setFrom(after)
                        .setPrefix(prefix)
                        .setLimit(limit)));
        return await(ResponseCase.LISTED).getListed().getEntriesList();
    }

    /**
     * Creates or replaces an entry, creating parent directories as needed. A file with new content is considered
     * complete.
     */
    public void put(String path, Entry entry) {
        send(TransactionRequest.newBuilder()
                .setPut(PlacedEntry.newBuilder().setPath(path).setEntry(entry)));
    }

    /**
     * Like {@link #put}, but for incomplete data, such as an upload part, to which write-once path rules do not apply.
     */
    public void putUnfinished(String path, Entry entry) {
        send(TransactionRequest.newBuilder()
                .setPut(PlacedEntry.newBuilder().setPath(path).setEntry(entry).setIsUnfinished(true)));
    }

    /**
     * Deletes an entry if it exists; directories are deleted recursively.
     *
     * @param keepsData whether to keep the data because another entry uses it
     */
    public void delete(String path, boolean keepsData) {
        send(TransactionRequest.newBuilder()
                .setRemove(EntryRemoval.newBuilder().setPath(path).setKeepsData(keepsData)));
    }
}
