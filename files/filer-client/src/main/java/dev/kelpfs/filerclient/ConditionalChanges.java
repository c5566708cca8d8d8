package dev.kelpfs.filerclient;

import com.google.protobuf.MessageLite;
import dev.kelpfs.filerclient.FilerCalls.RetrySafety;
import dev.kelpfs.rpc.UnaryStreamPool;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc.SeaweedFilerBlockingStub;
import dev.kelpfs.wire.kelp.ConditionalCreate;
import dev.kelpfs.wire.kelp.ConditionalRename;
import dev.kelpfs.wire.kelp.ContentWrite;
import dev.kelpfs.wire.kelp.EntriesGrpc;
import dev.kelpfs.wire.kelp.EntriesGrpc.EntriesBlockingStub;
import dev.kelpfs.wire.kelp.EntriesGrpc.EntriesStub;
import dev.kelpfs.wire.kelp.EntryModification;
import dev.kelpfs.wire.kelp.EntryOutcome;
import dev.kelpfs.wire.kelp.EntryRefusal;
import dev.kelpfs.wire.kelp.LockedPaths;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Changes with preconditions that the filer checks atomically. Rejections are returned in the outcome. Only Kelp filers
 * support these requests. Thread-safe.
 *
 * <p>Source: docs/protocol/filer.md, Conditional changes.
 */
public final class ConditionalChanges {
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
        return calls.call(
                "creation of " + request.getCreate().getDirectory() + "/"
                        + request.getCreate().getEntry().getName(),
                request.getCreate().getOExcl() ? RetrySafety.UNSAFE : RetrySafety.SAFE,
                (filer, address) -> isSmall(request)
                        ? creations.call(filer.getChannel(), request, remainingNanos(filer))
                        : entries(filer).create(request));
    }

    /** Atomically moves a file or an entire directory tree. */
    public EntryOutcome rename(ConditionalRename request) throws FilerException {
        return calls.call(
                "rename of " + request.getFrom() + " to " + request.getTo(),
                RetrySafety.UNSAFE,
                (filer, address) -> entries(filer).rename(request));
    }

    /** Appends data to a file that has a single writer. */
    public EntryOutcome write(ContentWrite request) throws FilerException {
        return callUnambiguously(
                "write to " + request.getPath(),
                request.getLast() ? RetrySafety.UNSAFE : RetrySafety.SAFE,
                (filer, address) -> entries(filer).write(request));
    }

    /** Partially updates a file or directory. Retried if the response is lost, unless it appends. */
    public EntryOutcome modify(EntryModification request) throws FilerException {
        return calls.call(
                "modification of " + request.getPath(),
                retrySafety(request),
                (filer, address) -> modify(filer, request));
    }

    /**
     * Like {@link #modify}, but returns a rejection only if nothing was changed, so that the caller can safely delete
     * its new chunks.
     *
     * @throws FilerException also if the rejection follows an attempt that got no response and may have taken effect
     */
    public EntryOutcome modifyUnambiguously(EntryModification request) throws FilerException {
        return callUnambiguously(
                "modification of " + request.getPath(),
                retrySafety(request),
                (filer, address) -> modify(filer, request));
    }

    private EntryOutcome modify(SeaweedFilerBlockingStub filer, EntryModification request) {
        return isSmall(request)
                ? modifications.call(filer.getChannel(), request, remainingNanos(filer))
                : entries(filer).modify(request);
    }

    private static RetrySafety retrySafety(EntryModification request) {
        return request.hasAppendedAt() ? RetrySafety.UNSAFE : RetrySafety.SAFE;
    }

    /** Sends a request, and returns a rejection only if it is certain that nothing was changed. */
    private EntryOutcome callUnambiguously(
            String operation, RetrySafety retrySafety, FilerCalls.Request<EntryOutcome> request) throws FilerException {
        int[] attempts = new int[1];
        EntryOutcome outcome = calls.call(operation, retrySafety, (filer, address) -> {
            attempts[0]++;
            return request.send(filer, address);
        });
        if (attempts[0] == 1 || outcome.getRefusal() == EntryRefusal.ENTRY_ACCEPTED) return outcome;
        throw new FilerException(
                FilerException.Reason.OUTCOME_UNKNOWN,
                outcome.getReason() + "; an earlier attempt got no response and may have taken effect");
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
        List<T> result = new ArrayList<>(1);
        calls.call("transaction on " + begin.getPathsList(), RetrySafety.UNSAFE, (filer, address) -> {
            try {
                EntriesStub stub = EntriesGrpc.newStub(filer.getChannel())
                        .withDeadline(filer.getCallOptions().getDeadline());
                result.add(Transaction.run(stub, begin, step));
            } catch (IOException e) {
                failed[0] = e;
            }
            return result;
        });
        if (failed[0] != null) throw failed[0];
        return result.get(0);
    }

    private static boolean isSmall(MessageLite request) {
        return request.getSerializedSize() <= UnaryStreamPool.MAX_REQUEST_BYTES;
    }

    private static long remainingNanos(SeaweedFilerBlockingStub filer) {
        return Objects.requireNonNull(filer.getCallOptions().getDeadline()).timeRemaining(TimeUnit.NANOSECONDS);
    }

    private static EntriesBlockingStub entries(SeaweedFilerBlockingStub filer) {
        return EntriesGrpc.newBlockingStub(filer.getChannel())
                .withDeadline(filer.getCallOptions().getDeadline());
    }
}
