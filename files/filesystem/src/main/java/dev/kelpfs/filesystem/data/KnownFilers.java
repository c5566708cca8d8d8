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
 * The other filers that have these names, each with a store of its own, and how far they have applied the changes here. Another filer may
 * rename a file that was deleted here until it has applied the deletion. So the data is deleted only after all filers have applied the
 * deletion, and after their earlier changes have arrived here. Safe for all threads.
 */
public final class KnownFilers {
    private static final Logger LOG = LoggerFactory.getLogger(KnownFilers.class);
    private static final ByteString KEY = ByteString.copyFromUtf8("kelp.filers");
    /** For clients that have read an entry and write its data into another one. */
    private static final Duration WAIT = Duration.ofSeconds(30);
    /** How old the saved positions become. */
    private static final long SAVE_NANOS = Duration.ofHours(1).toNanos();
    /** A filer that is there has said by then how far it is. */
    private static final Duration RETURNING = Duration.ofHours(1);

    private final ChangeLog log;
    private final boolean isInGroup;
    /** By signature, as it is saved. Guarded by this. */
    @GuardedBy("this")
    private final Map<Integer, KnownFiler> known = new HashMap<>();
    /** What has arrived since this process started, by signature. Guarded by this. */
    @GuardedBy("this")
    private final Map<Integer, Long> confirmed = new HashMap<>();
    /** Guarded by this. */
    @GuardedBy("this")
    private final LaggedPosition waited;
    private final Ticker ticker;
    private final long openedNanos;
    private final ReadWriteLock applying = new ReentrantReadWriteLock(true);

    private KnownFilers(ChangeLog log, Ticker ticker, boolean isInGroup) {
        this.log = log;
        this.isInGroup = isInGroup;
        this.waited = new LaggedPosition(log, ticker, WAIT);
        this.ticker = ticker;
        this.openedNanos = ticker.nanos();
    }

    /**
     * Reads what is saved.
     *
     * @param isInGroup whether this filer follows others. A filer without a group never learns what became of a copy of its names, such as
     *     one by filer.migrate. So it remembers no new filers, because its deletions would wait for them until they are forgotten
     */
    public static KnownFilers open(EntryStore store, ChangeLog log, Ticker ticker, boolean isInGroup) throws IOException {
        KnownFilers filers = new KnownFilers(log, ticker, isInGroup);
        // Others may have the names since before they were remembered.
        if (isInGroup && log.recordsVersions()) log.share();
        Optional<ByteString> saved = store.value(KEY);
        if (saved.isEmpty()) return filers;
        for (KnownFiler each : dev.kelpfs.wire.kelp.KnownFilers.parseFrom(saved.get()).getFilersList()) {
            synchronized (filers) {
                filers.known.put(each.getSignature(), each);
            }
            log.share();
        }
        return filers;
    }

    /**
     * Adds a filer before it gets the names here, or this one gets those that it has. Outside a group, this only checks that the filer was
     * not forgotten.
     *
     * @param address empty if it is not known
     * @throws PeerRejectedException if the filer was forgotten; the message says what to do
     */
    public synchronized void add(int signature, String address) throws IOException {
        KnownFiler before = known.get(signature);
        if (before != null && before.getForgotten()) {
            throw new PeerRejectedException("it was offline too long or was evicted by an operator");
        }
        if (before == null && !isInGroup) return;
        log.share();
        if (before != null && (address.isEmpty() || address.equals(before.getAddress()))) return;
        long position = before == null ? log.latestNanos() : before.getAppliedNs();
        save(KnownFiler.newBuilder().setSignature(signature).setAddress(address).setAppliedNs(position).build());
    }

    /** A filer has applied the changes here up to this position, and everything that it did before is here. */
    public synchronized void confirm(int signature, LogPosition applied) throws IOException {
        if (applied.nanos() == 0) return;
        long position = log.validNanos(applied);
        confirmed.merge(signature, position, Math::max);
        KnownFiler saved = known.get(signature);
        if (saved == null || position - saved.getAppliedNs() < SAVE_NANOS) return;
        save(saved.toBuilder().setAppliedNs(position).build());
    }

    /** A filer does not come back, so nothing waits for it, and it is not let in again. */
    public synchronized void forget(int signature) throws IOException {
        KnownFiler gone = known.get(signature);
        if (gone == null) return;
        save(gone.toBuilder().setForgotten(true).build());
    }

    /** The filers that data waits for. */
    public synchronized List<KnownFiler> list() {
        return known.values().stream().filter(each -> !each.getForgotten()).toList();
    }

    /** Held while changes of another filer are applied: in between, a renamed file may be at neither of its paths. */
    public Lock applying() {
        return applying.readLock();
    }

    Lock nothingApplied() {
        return applying.writeLock();
    }

    /** Data that became unneeded up to this position can be deleted now, unless another path has it. */
    synchronized long deletableNanos() throws IOException {
        if (!log.recordsVersions()) return Long.MAX_VALUE;
        long position = waited.nanos();
        for (KnownFiler each : new ArrayList<>(known.values())) {
            if (each.getForgotten()) continue;
            long applied = confirmed.getOrDefault(each.getSignature(), 0L);
            boolean isTooOld = Math.max(applied, each.getAppliedNs()) < log.droppedUntilNanos();
            if (isTooOld && ticker.since(openedNanos).compareTo(RETURNING) >= 0) {
                LOG.warn("filer {} (store {}) was offline longer than the change log retention;" + " it was evicted and cannot rejoin with stale metadata", each.getAddress(), Integer.toHexString(each.getSignature()));
                forget(each.getSignature());
            } else {
                position = Math.min(position, applied);
            }
        }
        return position;
    }

    /** Saves first and remembers then: if the change is refused, the filer must not count as known. */
    @GuardedBy("this")
    private void save(KnownFiler filer) throws IOException {
        Map<Integer, KnownFiler> all = new HashMap<>(known);
        all.put(filer.getSignature(), filer);
        StoreTransaction change = log.begin();
        // Or a power loss could let in a forgotten filer, and data would not wait for a new one.
        change.syncOnCommit();
        change.putValue(KEY, dev.kelpfs.wire.kelp.KnownFilers.newBuilder().addAllFilers(all.values()).build().toByteString());
        log.commit(change);
        known.put(filer.getSignature(), filer);
    }
}
