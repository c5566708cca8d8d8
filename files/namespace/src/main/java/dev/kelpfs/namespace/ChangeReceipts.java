package dev.kelpfs.namespace;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.ConflictException;
import dev.kelpfs.namespace.changelog.MetadataUnavailableException;
import dev.kelpfs.namespace.changelog.StoreTransaction;
import dev.kelpfs.namespace.lock.StoredLeases;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.JournalRecord;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import dev.kelpfs.wire.kelp.ChangeId;
import dev.kelpfs.wire.kelp.ChangeReceipt;
import dev.kelpfs.wire.kelp.EntryOutcome;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes the changes of remote clients take effect exactly once. A change with an id stores a receipt in its own
 * transaction. A client that gets no response calls {@link #resolve}, which either finds the receipt or aborts the
 * change for good, so that the client can send it again under a new id. Each session has one receipt, that of its last
 * change, under the key {@code kelp.receipt.<session in hexadecimal>}. Thread-safe.
 *
 * <p>Source: docs/protocol/filer.md, Change ids.
 */
public final class ChangeReceipts {
    /** How long a receipt is kept after its session's first change. Clients give up a session long before. */
    public static final Duration RETENTION = Duration.ofDays(1);

    /** How long a receipt is kept even if the clock jumps ahead. Longer than a client uses a session. */
    static final Duration MIN_UPTIME_RETENTION = Duration.ofHours(2);

    private static final String KEY_PREFIX = "kelp.receipt.";
    private static final int SESSION_BYTES = 16;
    private static final int EXPIRY_BATCH = 500;
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(30);

    private final EntryStore store;
    private final ChangeLog log;
    private final InstantSource clock;
    private final StoredLeases leases;

    /** One lock per session. No other lock is acquired while one of these is held. */
    private final PathLocks locks = new PathLocks();

    /** The latest session at a time of the monotonic clock. */
    private record Sighting(long session, long nanos) {}

    private volatile @Nullable Sighting sighting;

    ChangeReceipts(EntryStore store, ChangeLog log, InstantSource clock) {
        this.store = store;
        this.log = log;
        this.clock = clock;
        this.leases = new StoredLeases(log);
    }

    /** Returns the leases that a change's id can name. */
    public StoredLeases leases() {
        return leases;
    }

    /** Returns whether an id is well-formed. */
    public static boolean isValid(ChangeId id) {
        return id.getSession().size() == SESSION_BYTES && id.getSequence() > 0;
    }

    /**
     * Commits a transaction of a client's change.
     *
     * @param outcome what the receipt holds; empty if the change continues with another transaction
     * @return the transaction's events
     * @throws MetadataUnavailableException also if the change was already committed or aborted
     * @throws StoredLeases.LeaseLostException if the id names a lease that is not valid
     */
    public List<SubscribeMetadataResponse> commit(
            StoreTransaction transaction, ChangeId id, Optional<EntryOutcome> outcome) throws IOException {
        try (var _ = lock(id)) {
            ChangeReceipt last = read(transaction, id);
            if (last.getSequence() >= id.getSequence())
                throw new MetadataUnavailableException("a change with this id was already committed or aborted");
            if (outcome.isPresent())
                write(transaction, id, last, ChangeReceipt.newBuilder().setOutcome(outcome.get()));
            return id.getLease() == 0 ? log.commit(transaction) : leases.commit(transaction, id.getLease());
        } catch (MetadataUnavailableException e) {
            throw e.forChangeWithId();
        }
    }

    /**
     * Returns the receipt of a change. If the change was not committed, it is aborted, and the receipt has no outcome.
     *
     * @throws NamespaceException INVALID if the session has made a later change
     */
    public ChangeReceipt resolve(ChangeId id) throws NamespaceException, IOException {
        log.awaitCurrent();
        try (var _ = lock(id)) {
            log.settle();
            for (int attempt = 1; attempt <= ConflictException.MAX_ATTEMPTS; attempt++) {
                try {
                    return resolve(log.begin(attempt), id);
                } catch (ConflictException e) {
                    // The change was committed, or another filer aborted it, in the meantime.
                }
            }
            throw new MetadataUnavailableException("the receipt of a change keeps changing");
        } catch (MetadataUnavailableException e) {
            throw e.forChangeWithId();
        }
    }

    private ChangeReceipt resolve(StoreTransaction transaction, ChangeId id) throws NamespaceException, IOException {
        ChangeReceipt last = read(transaction, id);
        if (last.getSequence() > id.getSequence()) {
            throw new NamespaceException(
                    Reason.INVALID,
                    "expected the last change of the session, " + last.getSequence() + ", received "
                            + id.getSequence());
        }
        if (last.getSequence() == id.getSequence()) {
            // The change may have been a durable one whose sync was cut short.
            log.sync();
            return last;
        }
        ChangeReceipt aborted = write(transaction, id, last, ChangeReceipt.newBuilder());
        log.commit(transaction);
        return aborted;
    }

    /**
     * Deletes the receipts of the sessions that began more than {@link #RETENTION} ago, and that a call saw at least two hours ago. Must not be called concurrently.
     *
     * @param nowNanos the time of a monotonic clock
     */
    public void dropExpired(long nowNanos) throws IOException {
        Sighting before = sighting;
        if (before != null && nowNanos - before.nanos < MIN_UPTIME_RETENTION.toNanos()) return;
        sighting = new Sighting(store.lastNumber(Journal.SESSIONS), nowNanos);
        if (before == null) return;
        long oldest = Math.min(before.session, EpochNanos.of(clock.instant().minus(RETENTION)));
        while (true) {
            List<JournalRecord> expired = new ArrayList<>();
            store.read(
                    Journal.SESSIONS,
                    0,
                    next -> next.number() <= oldest && expired.add(next) && expired.size() < EXPIRY_BATCH);
            if (expired.isEmpty()) return;
            StoreTransaction change = log.begin();
            expired.forEach(session -> change.putValue(session.bytes(), ByteString.EMPTY));
            change.addToJournal(new StoreChange.Remove(
                    Journal.SESSIONS, 1, expired.getLast().number()));
            log.commit(change);
        }
    }

    private PathLocks.Held lock(ChangeId id) throws IOException {
        try {
            return locks.acquire(Set.of(name(id)), LOCK_TIMEOUT)
                    .orElseThrow(() -> new MetadataUnavailableException("an earlier change is still being committed"));
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while waiting for an earlier change");
        }
    }

    /** Returns a session's receipt, which has sequence 0 if there is none. */
    private static ChangeReceipt read(StoreTransaction transaction, ChangeId id) throws IOException {
        return ChangeReceipt.parseFrom(transaction.stored().value(key(id)).orElse(ByteString.EMPTY));
    }

    private static ChangeReceipt write(
            StoreTransaction transaction, ChangeId id, ChangeReceipt last, ChangeReceipt.Builder next) {
        ChangeReceipt receipt = next.setSequence(id.getSequence()).build();
        ByteString key = key(id);
        transaction.putValue(key, receipt.toByteString());
        if (last.getSequence() == 0)
            transaction.addToJournal(new StoreChange.Append(Journal.SESSIONS, StoreChange.Append.NEXT, key));
        return receipt;
    }

    private static ByteString key(ChangeId id) {
        return ByteString.copyFromUtf8(name(id));
    }

    private static String name(ChangeId id) {
        return KEY_PREFIX + HexFormat.of().formatHex(id.getSession().toByteArray());
    }
}
