package dev.kelpfs.namespace.changelog;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.BatchWindow;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import dev.kelpfs.wire.kelp.MetadataBatch;
import dev.kelpfs.wire.kelp.MetadataTransaction;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One member's copy of a replicated store. Any member runs transactions against its copy, and proposes their changes
 * together with what they read. Every member then applies the proposals in log order, and skips a transaction whose
 * reads no longer hold. All members reach the same verdict, so no state is tied to the leader, and a leader change only
 * delays a commit. Thread-safe, but {@link #apply} and {@link #reload} must be serialized.
 *
 * <p>Two values are written atomically with each batch. All numbers are big-endian and have 64 bits.
 *
 * <pre>
 * kelp.replica                  index of the last applied log entry; the latest timestamp
 * kelp.session.&lt;incarnation&gt;    generation and sequence of the member's last applied batch
 * </pre>
 *
 * <p>Source: docs/design/metadata-replication.md, Transactions.
 */
public final class Replica {
    private static final ByteString POSITION_KEY = ByteString.copyFromUtf8("kelp.replica");
    private static final String SESSION_PREFIX = "kelp.session.";
    /** A log entry costs every member as much CPU time as several transactions, so it pays to wait for more of them. */
    private static final double BATCH_DELAY_RATIO = 2;

    private static final Duration MAX_BATCH_DELAY = Duration.ofMillis(20);

    /** How long a committed batch may take to reach the local store. */
    private static final Duration APPLY_TIMEOUT = Duration.ofSeconds(8);
    /** The wait per attempt for a pending rename. All attempts together last as long as the wait for a path lock. */
    private static final Duration RENAME_WAIT = Duration.ofMillis(300);

    /**
     * A member's identity in its group.
     *
     * @param signature the signature of the group's store
     * @param incarnation identifies the member's state directory; contains no slash
     * @param generation higher than in any earlier run of this incarnation
     * @param isFounder whether the group's store started as this member's standalone store
     */
    public record Identity(int signature, String incarnation, long generation, boolean isFounder) {}

    private record Pair(long first, long second) implements Comparable<Pair> {
        static Optional<Pair> read(EntryStore store, ByteString key) throws IOException {
            return store.value(key)
                    .map(ByteString::asReadOnlyByteBuffer)
                    .map(bytes -> new Pair(bytes.getLong(), bytes.getLong()));
        }

        StoreChange storedAt(ByteString key) {
            return new StoreChange.PutValue(
                    key,
                    ByteString.copyFrom(ByteBuffer.allocate(2 * Long.BYTES)
                            .putLong(first)
                            .putLong(second)
                            .flip()));
        }

        @Override
        public int compareTo(Pair other) {
            return first != other.first ? Long.compare(first, other.first) : Long.compare(second, other.second);
        }
    }

    /** The batch that this member is waiting for. The outcomes are in the order of its transactions. */
    private record Proposal(long sequence, CompletableFuture<List<PendingCommit>> outcomes) {}

    private final ChangeLog log;
    private final EntryStore store;
    private final LogWriter writer;
    private final Identity identity;
    private final GroupCommit commits;
    private final Contention contention = new Contention();
    private final AtomicLong sequence = new AtomicLong();

    private volatile @Nullable Quorum quorum;
    private volatile @Nullable Proposal proposal;
    /** Empty until a joining member has received the group's store. */
    private volatile OptionalLong appliedIndex = OptionalLong.empty();

    Replica(ChangeLog log, EntryStore store, LogWriter writer, Identity identity, Ticker ticker) throws IOException {
        this.commits = new GroupCommit(this::propose, new BatchWindow(ticker, BATCH_DELAY_RATIO, MAX_BATCH_DELAY));
        this.log = log;
        this.store = store;
        this.writer = writer;
        this.identity = identity;
        long nanos = writer.becomeReplica();
        if (identity.isFounder && !isReplica(store) && identity.signature == log.signature()) {
            store.apply(List.of(new Pair(-1, nanos).storedAt(POSITION_KEY)));
        }
        store.becomeReplica();
        load();
    }

    /** Returns whether a store is, or is a copy of, a member's replica. */
    public static boolean isReplica(EntryStore store) throws IOException {
        return store.value(POSITION_KEY).isPresent();
    }

    /** Turns the replica of a stopped member into a standalone store. */
    public static void detach(EntryStore store) throws IOException {
        store.apply(List.of(new StoreChange.PutValue(POSITION_KEY, ByteString.EMPTY)));
        store.sync();
    }

    /** Starts serving requests through the consensus log. */
    public void connect(Quorum opened) {
        quorum = opened;
        log.resume();
    }

    Quorum quorum() throws MetadataUnavailableException {
        Quorum connected = quorum;
        if (connected == null) throw new MetadataUnavailableException("this filer is opening its Raft log");
        return connected;
    }

    boolean isLeader() {
        Quorum connected = quorum;
        return connected != null && connected.isLeader();
    }

    Identity identity() {
        return identity;
    }

    /** Returns the index of the last applied command, or -1 if there is none. */
    public long appliedIndex() {
        return appliedIndex.orElse(-1);
    }

    /** Rereads all state after the store's content was replaced by a snapshot. */
    public void reload() throws IOException {
        load();
        log.reloaded();
        Proposal waiting = proposal;
        if (waiting != null && !isNew(identity.incarnation, new Pair(identity.generation, waiting.sequence))) {
            waiting.outcomes.completeExceptionally(
                    new MetadataUnavailableException("this filer fell behind and lost track of the change"));
        }
    }

    private void load() throws IOException {
        Optional<Pair> position = Pair.read(store, POSITION_KEY);
        writer.reset(position.map(Pair::second).orElse(0L));
        appliedIndex = position.map(at -> OptionalLong.of(at.first)).orElse(OptionalLong.empty());
    }

    /**
     * Commits a transaction through the consensus log.
     *
     * @throws ConflictException if it was not applied because its reads no longer hold
     */
    List<SubscribeMetadataResponse> commit(StoreTransaction transaction) throws IOException {
        // The transaction began before this filer became a member.
        if (transaction.reads.hasUntrackedReads()) throw new ConflictException();
        try {
            if (log.moves().blocks(transaction.changes)) {
                log.moves().awaitEnd(transaction.changes, RENAME_WAIT);
                throw new ConflictException();
            }
            contention.yieldTo(transaction);
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while waiting for another filer's change");
        }
        try {
            return commits.commit(transaction);
        } catch (MetadataUnavailableException e) {
            throw new MetadataUnavailableException(e);
        }
    }

    private void propose(List<PendingCommit> group) throws IOException {
        MetadataBatch.Builder batch = MetadataBatch.newBuilder()
                .setMember(identity.incarnation)
                .setGeneration(identity.generation)
                .setSequence(sequence.incrementAndGet());
        group.forEach(each -> batch.addTransactions(BatchCodec.encode(each.transaction)));
        ByteString command = BatchCodec.encode(batch.build());
        if (command.size() > quorum().maxCommandBytes()) {
            proposeSeparately(group, command.size());
            return;
        }
        Proposal sent = new Proposal(batch.getSequence(), new CompletableFuture<>());
        proposal = sent;
        try {
            List<PendingCommit> outcomes = awaitOutcomes(command, sent);
            for (int i = 0; i < group.size(); i++) {
                group.get(i).events.addAll(outcomes.get(i).events);
                group.get(i).failure = outcomes.get(i).failure;
            }
        } finally {
            proposal = null;
        }
    }

    /** Ignores interrupts, because the calling thread also commits the transactions of other threads. */
    private List<PendingCommit> awaitOutcomes(ByteString command, Proposal sent) throws IOException {
        boolean wasInterrupted = false;
        try {
            while (true) {
                wasInterrupted |= Thread.interrupted();
                try {
                    quorum().propose(command, sent.outcomes::isDone);
                    return ChangeLog.await(sent.outcomes, APPLY_TIMEOUT);
                } catch (InterruptedIOException e) {
                    if (!Thread.currentThread().isInterrupted()) throw e;
                }
            }
        } finally {
            if (wasInterrupted) Thread.currentThread().interrupt();
        }
    }

    private void proposeSeparately(List<PendingCommit> group, int bytes) throws IOException {
        if (group.size() == 1) {
            throw new IOException("the change is too large to replicate: " + bytes + " bytes compressed, the limit is "
                    + quorum().maxCommandBytes());
        }
        for (PendingCommit each : group) {
            try {
                propose(List.of(each));
            } catch (IOException e) {
                each.failure = e;
            }
        }
    }

    /**
     * Applies a committed command. An empty one only records its index.
     *
     * @param leaderNanos the leader's time when it appended the command
     * @throws IOException if the store failed, after which this replica must not be used
     */
    public void apply(long index, long leaderNanos, ByteString command) throws IOException {
        if (appliedIndex.isEmpty())
            throw new IOException("the store does not contain the group's metadata, and no snapshot was received");
        MetadataBatch batch = BatchCodec.decode(command);
        Pair session = new Pair(batch.getGeneration(), batch.getSequence());
        if (command.isEmpty() || !isNew(batch.getMember(), session)) {
            writer.writeReplicated(
                    List.of(), 0, "", false, nanos -> List.of(new Pair(index, nanos).storedAt(POSITION_KEY)));
        } else {
            apply(index, leaderNanos, batch, session);
        }
        appliedIndex = OptionalLong.of(index);
    }

    private void apply(long index, long leaderNanos, MetadataBatch batch, Pair session) throws IOException {
        boolean isOwn = batch.getMember().equals(identity.incarnation) && batch.getGeneration() == identity.generation;
        // All transactions are validated against the state before the batch. They cannot conflict with each other,
        // because their proposer held their locks at the same time.
        List<PendingCommit> outcomes = new ArrayList<>();
        for (MetadataTransaction encoded : batch.getTransactionsList()) {
            PendingCommit outcome = new PendingCommit(BatchCodec.decode(encoded, store));
            if (log.moves().blocks(outcome.transaction.changes) || !ReadSet.hold(store, encoded.getReadsList()))
                outcome.failure = new ConflictException();
            outcomes.add(outcome);
        }
        List<PendingCommit> accepted =
                outcomes.stream().filter(each -> each.failure == null).toList();
        accepted.forEach(each -> log.beforeWrite(each.transaction));
        writer.writeReplicated(
                accepted,
                leaderNanos,
                batch.getMember() + "/" + batch.getGeneration(),
                isOwn,
                nanos -> List.of(
                        new Pair(index, nanos).storedAt(POSITION_KEY),
                        session.storedAt(sessionKey(batch.getMember()))));
        accepted.forEach(each -> log.applied(each, isOwn));
        Proposal waiting = proposal;
        if (!isOwn) outcomes.forEach(each -> contention.observe(each.transaction, each.failure == null));
        else if (waiting != null && waiting.sequence == batch.getSequence()) waiting.outcomes.complete(outcomes);
    }

    private boolean isNew(String member, Pair session) throws IOException {
        return Pair.read(store, sessionKey(member))
                .map(last -> session.compareTo(last) > 0)
                .orElse(true);
    }

    /**
     * Returns whether the owner of a pending upload can no longer commit it: its member has restarted or left.
     *
     * @param owner the incarnation and generation, separated by a slash
     */
    boolean hasEnded(String owner, Set<String> members) throws IOException {
        int slash = owner.indexOf('/');
        String member = owner.substring(0, slash);
        long generation = Long.parseLong(owner.substring(slash + 1));
        return !members.contains(member) || !isNew(member, new Pair(generation, Long.MAX_VALUE));
    }

    private static ByteString sessionKey(String member) {
        return ByteString.copyFromUtf8(SESSION_PREFIX + member);
    }
}
