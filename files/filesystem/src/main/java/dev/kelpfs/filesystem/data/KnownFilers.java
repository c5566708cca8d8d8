package dev.kelpfs.filesystem.data;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.LaggedPosition;
import dev.kelpfs.namespace.changelog.LogPosition;
import dev.kelpfs.namespace.changelog.StoreTransaction;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.wire.kelp.KnownFiler;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the peer filers that replicate this namespace in separate stores, and how far each has applied the local
 * changes. Until a peer has applied a local delete, it may still rename the deleted file. Data is therefore deleted
 * only after all peers have applied the delete and their earlier changes have arrived here. Thread-safe.
 */
public final class KnownFilers {
    private static final Logger LOG = LoggerFactory.getLogger(KnownFilers.class);
    private static final ByteString KEY = ByteString.copyFromUtf8("kelp.filers");
    /**
     * Delay before data is deleted, which protects clients that have read an entry and are about to reference its
     * chunks from another entry.
     */
    private static final Duration DELETION_GRACE_PERIOD = Duration.ofSeconds(30);
    /** Maximum amount by which a peer's persisted position may lag its confirmed position. */
    private static final long CHECKPOINT_INTERVAL_NANOS = Duration.ofHours(1).toNanos();
    /** Time allowed after startup for live peers to report their positions before any peer is evicted. */
    private static final Duration STARTUP_GRACE_PERIOD = Duration.ofHours(1);

    private final ChangeLog log;
    private final boolean isInGroup;
    /** The persisted state, by signature. */
    @GuardedBy("this")
    private final Map<Integer, KnownFiler> known = new HashMap<>();
    /** Positions confirmed since this process started, by signature. */
    @GuardedBy("this")
    private final Map<Integer, Long> confirmed = new HashMap<>();

    @GuardedBy("this")
    private final LaggedPosition graceCutoff;

    private final Ticker ticker;
    private final long openedNanos;
    private final ReadWriteLock applying = new ReentrantReadWriteLock(true);

    private KnownFilers(ChangeLog log, Ticker ticker, boolean isInGroup) {
        this.log = log;
        this.isInGroup = isInGroup;
        this.graceCutoff = new LaggedPosition(log, ticker, DELETION_GRACE_PERIOD);
        this.ticker = ticker;
        this.openedNanos = ticker.nanos();
    }

    /**
     * Loads the persisted state.
     *
     * @param isInGroup whether this filer replicates from others. A filer without a group registers no new peers: a
     *     follower such as filer.migrate never acknowledges changes, so it would block deletions until evicted
     */
    public static KnownFilers open(EntryStore store, ChangeLog log, Ticker ticker, boolean isInGroup)
            throws IOException {
        KnownFilers filers = new KnownFilers(log, ticker, isInGroup);
        // The metadata may have been replicated by an older release that did not track peers.
        if (isInGroup && log.recordsVersions()) log.markShared();
        Optional<ByteString> saved = store.value(KEY);
        if (saved.isEmpty()) return filers;
        for (KnownFiler each :
                dev.kelpfs.wire.kelp.KnownFilers.parseFrom(saved.get()).getFilersList()) {
            synchronized (filers) {
                filers.known.put(each.getSignature(), each);
            }
            log.markShared();
        }
        return filers;
    }

    /**
     * Registers a filer before metadata is exchanged with it in either direction. Outside a group, this only checks
     * that the filer has not been evicted.
     *
     * @param address empty if unknown
     * @throws PeerRejectedException if the filer was evicted; the message gives the remedy
     */
    public synchronized void add(int signature, String address) throws IOException {
        KnownFiler before = known.get(signature);
        if (before != null && before.getForgotten()) {
            throw new PeerRejectedException("it was offline too long or was evicted by an operator");
        }
        if (before == null && !isInGroup) return;
        log.markShared();
        if (before != null && (address.isEmpty() || address.equals(before.getAddress()))) return;
        long position = before == null ? log.latestNanos() : before.getAppliedNs();
        save(KnownFiler.newBuilder()
                .setSignature(signature)
                .setAddress(address)
                .setAppliedNs(position)
                .build());
    }

    /**
     * Records that a peer has applied this filer's changes up to the given position, and that all of the peer's earlier
     * changes have arrived here.
     */
    public synchronized void confirm(int signature, LogPosition applied) throws IOException {
        if (applied.nanos() == 0) return;
        long position = log.validNanos(applied);
        confirmed.merge(signature, position, Math::max);
        KnownFiler saved = known.get(signature);
        if (saved == null || position - saved.getAppliedNs() < CHECKPOINT_INTERVAL_NANOS) return;
        save(saved.toBuilder().setAppliedNs(position).build());
    }

    /** Evicts a filer that is permanently gone. Deletions no longer wait for it, and it cannot rejoin. */
    public synchronized void forget(int signature) throws IOException {
        KnownFiler peer = known.get(signature);
        if (peer == null) return;
        save(peer.toBuilder().setForgotten(true).build());
    }

    /** Returns the peers that must apply a delete before its data is reclaimed. */
    public synchronized List<KnownFiler> list() {
        return known.values().stream().filter(each -> !each.getForgotten()).toList();
    }

    /**
     * Returns the lock to hold while applying a peer's changes, during which a renamed file may briefly exist under
     * neither its old nor its new path.
     */
    public Lock applying() {
        return applying.readLock();
    }

    Lock exclusiveLock() {
        return applying.writeLock();
    }

    /** Returns the log position up to which queued data deletions may run now, subject to the reference check. */
    synchronized long deletableNanos() throws IOException {
        if (!log.recordsVersions()) return Long.MAX_VALUE;
        long position = graceCutoff.nanos();
        for (KnownFiler each : new ArrayList<>(known.values())) {
            if (each.getForgotten()) continue;
            long applied = confirmed.getOrDefault(each.getSignature(), 0L);
            boolean isTooOld = Math.max(applied, each.getAppliedNs()) < log.droppedUntilNanos();
            if (isTooOld && ticker.since(openedNanos).compareTo(STARTUP_GRACE_PERIOD) >= 0) {
                LOG.warn(
                        "filer {} (store {}) was offline longer than the change log retention;"
                                + " it was evicted and cannot rejoin with stale metadata",
                        each.getAddress(),
                        Integer.toHexString(each.getSignature()));
                forget(each.getSignature());
            } else {
                position = Math.min(position, applied);
            }
        }
        return position;
    }

    /**
     * Saves a peer's state. Memory is updated only after the write succeeds, so that a failed write does not leave the
     * peer registered.
     */
    @GuardedBy("this")
    private void save(KnownFiler filer) throws IOException {
        Map<Integer, KnownFiler> all = new HashMap<>(known);
        all.put(filer.getSignature(), filer);
        StoreTransaction change = log.begin();
        // Sync, or a power loss could readmit an evicted filer or let deletions run without waiting for a new peer.
        change.syncOnCommit();
        change.putValue(
                KEY,
                dev.kelpfs.wire.kelp.KnownFilers.newBuilder()
                        .addAllFilers(all.values())
                        .build()
                        .toByteString());
        log.commit(change);
        known.put(filer.getSignature(), filer);
    }
}
