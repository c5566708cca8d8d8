package dev.kelpfs.filer.rpc;

import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filesystem.data.ManifestWriter;
import dev.kelpfs.namespace.Changes;
import dev.kelpfs.namespace.DeleteOptions;
import dev.kelpfs.namespace.EntryTree;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.rpc.StreamingResponse;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.EntryOutcome;
import dev.kelpfs.wire.kelp.EntryRefusal;
import dev.kelpfs.wire.kelp.ListedEntries;
import dev.kelpfs.wire.kelp.ListedRange;
import dev.kelpfs.wire.kelp.PlacedEntry;
import dev.kelpfs.wire.kelp.TransactionRequest;
import dev.kelpfs.wire.kelp.TransactionRequest.RequestCase;
import dev.kelpfs.wire.kelp.TransactionResponse;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;

/**
 * Runs a client-driven transaction. Its locks are released when the client commits, disconnects, or stays idle for too
 * long. Source: docs/protocol/filer.md, Gateway transactions.
 */
final class EntryTransaction {
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

    private static final int MAX_LISTED = 1024;

    private final EntryTree namespace;
    private final ManifestWriter manifestWriter;
    private final StreamingResponse<TransactionResponse> out;
    private final QueuedRequests<TransactionRequest> requests;
    private final List<Written> written = new ArrayList<>();
    private Origin origin = Origin.LOCAL;
    private int attempt;

    private record Written(EntryPath path, Entry entry) {}

    private EntryTransaction(
            EntryTree namespace, ManifestWriter manifestWriter, StreamObserver<TransactionResponse> responses) {
        this.namespace = namespace;
        this.manifestWriter = manifestWriter;
        this.out = CallCompletion.sender(responses);
        this.requests = new QueuedRequests<>(responses);
    }

    static StreamObserver<TransactionRequest> open(
            EntryTree namespace,
            ManifestWriter manifestWriter,
            StreamObserver<TransactionResponse> responses,
            Executor threads) {
        EntryTransaction transaction = new EntryTransaction(namespace, manifestWriter, responses);
        threads.execute(() -> CallCompletion.stream(transaction.out, _ -> transaction.run()));
        return transaction.requests;
    }

    private void run() throws Exception {
        TransactionRequest first = next();
        CallCompletion.require(first.hasBegin(), "initial paths (begin)");
        origin = new Origin(first.getBegin().getSignaturesList(), false)
                .withId(CallDetails.checked(first.getBegin().getId()));
        List<EntryPath> paths =
                first.getBegin().getPathsList().stream().map(EntryPath::parse).toList();
        EntryOutcome outcome = EntryOutcome.getDefaultInstance();
        try {
            if (first.getBegin().getEndsGovernance() && namespace instanceof Namespace stored)
                stored.changeObjects(paths, this::step);
            else namespace.change(paths, this::step);
            written.forEach(each -> manifestWriter.written(each.path, each.entry));
        } catch (NamespaceException e) {
            outcome = EntryOutcome.newBuilder()
                    .setRefusal(kind(e))
                    .setNeedsTime(e.needsTime())
                    .setReason(String.valueOf(e.getMessage()))
                    .build();
        }
        out.send(TransactionResponse.newBuilder().setOutcome(outcome).build());
    }

    /**
     * Runs one attempt of the transaction. If the client touches an entry that is not locked yet, the transaction is
     * retried with the additional locks.
     */
    private boolean step(Changes changes) throws NamespaceException, IOException {
        written.clear();
        changes.actFor(origin);
        if (++attempt > 1)
            out.send(TransactionResponse.newBuilder().setRestarted(true).build());
        for (; ; ) {
            TransactionRequest request = next();
            if (request.getAttempt() < attempt) continue;
            if (request.getRequestCase() == RequestCase.COMMIT) return true;
            run(request, changes);
        }
    }

    private void run(TransactionRequest request, Changes changes) throws NamespaceException, IOException {
        switch (request.getRequestCase()) {
            case FIND -> sendFound(request.getFind(), changes.find(EntryPath.parse(request.getFind())));
            case PEEK -> sendFound(request.getPeek(), namespace.find(EntryPath.parse(request.getPeek())));
            case LOOK_INTO -> {
                boolean[] isEmpty = {true};
                changes.list(EntryPath.parse(request.getLookInto()), NameRange.ALL, entry -> isEmpty[0] = false);
                out.send(TransactionResponse.newBuilder().setIsEmpty(isEmpty[0]).build());
            }
            case LIST -> {
                ListedRange range = request.getList();
                long limit = Math.clamp(range.getLimit(), 1, MAX_LISTED);
                ListedEntries.Builder listed = ListedEntries.newBuilder();
                namespace.list(
                        EntryPath.parse(range.getDirectory()),
                        new NameRange(range.getFrom(), range.getInclusive(), range.getPrefix()).expecting(limit),
                        entry -> listed.addEntries(ChunkIds.withText(entry)).getEntriesCount() < limit);
                out.send(TransactionResponse.newBuilder().setListed(listed).build());
            }
            case PUT -> {
                EntryPath path = EntryPath.parse(request.getPut().getPath());
                WriteOptions options =
                        request.getPut().getIsUnfinished() ? WriteOptions.DEFAULT : WriteOptions.DEFAULT.complete();
                written.add(
                        new Written(path, changes.create(path, request.getPut().getEntry(), options.from(origin))));
            }
            case REMOVE -> {
                DeleteOptions options = DeleteOptions.DEFAULT.recursively().from(origin);
                changes.delete(
                        EntryPath.parse(request.getRemove().getPath()),
                        request.getRemove().getKeepsData() ? options.keepingData() : options);
            }
            case BEGIN, COMMIT, REQUEST_NOT_SET ->
                throw new NamespaceException(NamespaceException.Reason.INVALID, "unknown or unexpected request");
        }
    }

    private void sendFound(String path, Optional<Entry> entry) throws IOException {
        PlacedEntry.Builder found = PlacedEntry.newBuilder().setPath(path);
        entry.map(ChunkIds::withText).ifPresent(found::setEntry);
        out.send(TransactionResponse.newBuilder().setFound(found).build());
    }

    /**
     * Waits for the next request.
     *
     * @throws IOException if the client disconnects or times out, in which case nothing is changed
     */
    private TransactionRequest next() throws IOException {
        try {
            return requests.next(IDLE_TIMEOUT)
                    .orElseThrow(() ->
                            new InterruptedIOException("client disconnected without committing; nothing was changed"));
        } catch (TimeoutException e) {
            throw new InterruptedIOException(e.getMessage() + "; nothing was changed");
        }
    }

    static EntryRefusal kind(NamespaceException rejected) {
        return switch (rejected.reason()) {
            case NOT_FOUND -> EntryRefusal.ENTRY_NOT_FOUND;
            case ALREADY_EXISTS -> EntryRefusal.ENTRY_EXISTS;
            case IS_FILE -> EntryRefusal.ENTRY_IS_FILE;
            case IS_DIRECTORY -> EntryRefusal.ENTRY_IS_DIRECTORY;
            case NOT_EMPTY -> EntryRefusal.ENTRY_NOT_EMPTY;
            case NAME_TOO_LONG -> EntryRefusal.ENTRY_NAME_TOO_LONG;
            case READ_ONLY -> EntryRefusal.ENTRY_READ_ONLY;
            case WRITE_ONCE -> EntryRefusal.ENTRY_WRITE_ONCE;
            case NOT_PERMITTED -> EntryRefusal.ENTRY_NOT_PERMITTED;
            case QUOTA_EXCEEDED -> EntryRefusal.ENTRY_QUOTA_EXCEEDED;
            case CROSS_BUCKET -> EntryRefusal.ENTRY_CROSS_BUCKET;
            case BUSY -> EntryRefusal.ENTRY_BUSY;
            case PRECONDITION_FAILED, INVALID -> EntryRefusal.ENTRY_REFUSED;
        };
    }
}
