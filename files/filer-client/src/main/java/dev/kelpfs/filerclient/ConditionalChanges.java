package dev.kelpfs.filerclient;

import static dev.kelpfs.filerclient.FilerCalls.entries;

import com.google.protobuf.MessageLite;
import dev.kelpfs.filerclient.FilerCalls.WithoutIds;
import dev.kelpfs.rpc.UnaryStreamPool;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc.SeaweedFilerBlockingStub;
import dev.kelpfs.wire.kelp.ChangeId;
import dev.kelpfs.wire.kelp.ChangeReceipt;
import dev.kelpfs.wire.kelp.ConditionalCreate;
import dev.kelpfs.wire.kelp.ConditionalRename;
import dev.kelpfs.wire.kelp.EntriesGrpc;
import dev.kelpfs.wire.kelp.EntriesGrpc.EntriesStub;
import dev.kelpfs.wire.kelp.EntryModification;
import dev.kelpfs.wire.kelp.EntryOutcome;
import dev.kelpfs.wire.kelp.LockedPaths;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Changes with preconditions that the filer checks atomically. Each takes effect exactly once, even across a failover. Rejections are returned in the outcome, and mean that nothing was changed. Only Kelp filers
 * support these requests. Thread-safe.
 *
 * <p>Source: docs/protocol/filer.md, Conditional changes.
 */
public final class ConditionalChanges {
    /** How long to wait for a change for which the filer copies data, such as the rename of a large version. */
    private static final int MAX_COPY_MINUTES = 60;

    private final FilerCalls calls;
    private final UnaryStreamPool<ConditionalCreate, EntryOutcome> creations =
            new UnaryStreamPool<>(EntriesGrpc.getCreateMethod());
    private final UnaryStreamPool<EntryModification, EntryOutcome> modifications =
            new UnaryStreamPool<>(EntriesGrpc.getModifyMethod());

    ConditionalChanges(FilerCalls calls) {
        this.calls = calls;
    }

    /** Creates a file or directory. */
    public EntryOutcome create(ConditionalCreate request) throws FilerException {
        CreateEntryRequest create = request.getCreate();
        return change(
                "creation of " + create.getDirectory() + "/" + create.getEntry().getName(), (filer, address, id) -> {
                    ConditionalCreate sent = request.toBuilder().setId(id).build();
                    return isSmall(sent)
                            ? creations.call(filer.getChannel(), sent, remainingNanos(filer))
                            : entries(filer).create(sent);
                });
    }

    /** Atomically moves a file or an entire directory tree. */
    public EntryOutcome rename(ConditionalRename request) throws FilerException {
        return change(
                "rename of " + request.getFrom() + " to " + request.getTo(),
                (filer, address, id) ->
                        entries(filer).rename(request.toBuilder().setId(id).build()));
    }

    /** Partially updates a file or directory. A request whose id has a session is sent under no other. */
    public EntryOutcome modify(EntryModification request) throws FilerException {
        String operation = "modification of " + request.getPath();
        FilerCalls.Change<EntryOutcome> attempt = (filer, address, id) -> {
            EntryModification sent = request.toBuilder().mergeId(id).build();
            return isSmall(sent)
                    ? modifications.call(filer.getChannel(), sent, remainingNanos(filer))
                    : entries(filer).modify(sent);
        };
        return request.getId().getSession().isEmpty()
                ? change(operation, attempt)
                : patiently(attempt, each -> calls.change(operation, request.getId(), each));
    }

    /** Returns the outcome of the change with an id, or empty if it was not committed and never will be. */
    public Optional<EntryOutcome> resolve(ChangeId id) throws FilerException {
        ChangeReceipt receipt = calls.call(
                "lookup of an earlier change",
                (filer, address) -> entries(filer).resolve(id));
        return receipt.hasOutcome() ? Optional.of(receipt.getOutcome()) : Optional.empty();
    }

    private EntryOutcome change(String operation, FilerCalls.Change<EntryOutcome> change) throws FilerException {
        return patiently(change, each -> calls.change(operation, List.of(), WithoutIds.FAIL, each, outcome -> outcome));
    }

    private interface Sender {
        EntryOutcome send(FilerCalls.Change<EntryOutcome> change) throws FilerException;
    }

    /** Sends a change, and once more with a long deadline if the filer asks for that. */
    private static EntryOutcome patiently(FilerCalls.Change<EntryOutcome> change, Sender sender) throws FilerException {
        EntryOutcome first = sender.send(change);
        if (!first.getNeedsTime()) return first;
        FilerCalls.Change<EntryOutcome> patient = (filer, address, id) -> change.send(
                filer.withDeadlineAfter(MAX_COPY_MINUTES, TimeUnit.MINUTES),
                address,
                id.toBuilder().setIsPatient(true).build());
        return sender.send(patient);
    }

    /**
     * Atomically reads and modifies several entries.
     *
     * @param paths the paths to lock, to the extent known in advance
     * @throws FilerException if the filer rejects a change or is unreachable
     * @throws IOException if the step throws it, in which case nothing was changed
     */
    public <T> T transact(Collection<String> paths, Transaction.Step<T> step) throws IOException {
        return transact(LockedPaths.newBuilder().addAllPaths(paths).build(), step);
    }

    /**
     * Like {@link #transact}, but may override GOVERNANCE mode object locks. For S3 gateways, which perform their own
     * authorization for the bypass.
     */
    public <T> T transactObjects(Collection<String> paths, Transaction.Step<T> step) throws IOException {
        return transact(
                LockedPaths.newBuilder()
                        .addAllPaths(paths)
                        .setEndsGovernance(true)
                        .build(),
                step);
    }

    /**
     * Atomically reads and modifies several entries, tagging the resulting events.
     *
     * @param signatures the client's signatures to attach to the change events
     */
    public <T> T transact(Collection<String> paths, Collection<Integer> signatures, Transaction.Step<T> step)
            throws IOException {
        return transact(
                LockedPaths.newBuilder()
                        .addAllPaths(paths)
                        .addAllSignatures(signatures)
                        .build(),
                step);
    }

    private <T> T transact(LockedPaths begin, Transaction.Step<T> step) throws IOException {
        IOException[] failed = new IOException[1];
        // The results of the step's runs. Only the last one can have been committed.
        List<T> results = new ArrayList<>(1);
        change("transaction on " + begin.getPathsList(), (filer, address, id) -> {
            EntriesStub stub = EntriesGrpc.newStub(filer.getChannel())
                    .withDeadline(filer.getCallOptions().getDeadline());
            failed[0] = null;
            try {
                Transaction.run(
                        stub, begin.toBuilder().setId(id).build(), transaction -> results.add(step.run(transaction)));
            } catch (IOException e) {
                failed[0] = e;
                if (e instanceof FilerException rejected && rejected.needsTime())
                    return EntryOutcome.newBuilder().setNeedsTime(true).build();
            }
            return EntryOutcome.getDefaultInstance();
        });
        if (failed[0] != null) throw failed[0];
        return results.get(results.size() - 1);
    }

    private static boolean isSmall(MessageLite request) {
        return request.getSerializedSize() <= UnaryStreamPool.MAX_REQUEST_BYTES;
    }

    private static long remainingNanos(SeaweedFilerBlockingStub filer) {
        return Objects.requireNonNull(filer.getCallOptions().getDeadline()).timeRemaining(TimeUnit.NANOSECONDS);
    }
}
