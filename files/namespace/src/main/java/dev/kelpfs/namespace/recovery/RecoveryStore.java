package dev.kelpfs.namespace.recovery;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.BucketPaths;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.RecoveryChanges;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.HeldJournal;
import dev.kelpfs.namespace.changelog.RetentionPolicy;
import dev.kelpfs.namespace.store.EntryStore;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The metadata that recovery works on, and its transactions. Thread-safe. */
record RecoveryStore(EntryStore store, ChangeLog log, Namespace namespace, BucketPaths buckets, InstantSource clock) {
    /** The body of a transaction. May run more than once. */
    @FunctionalInterface
    interface Body<T> {
        T run(RecoveryChanges changes, RetentionPolicy policy, HeldJournal held) throws NamespaceException, IOException;
    }

    /** Runs a transaction that excludes all other changes to held records and to the policy. */
    <T> T change(Body<T> body) throws NamespaceException, IOException {
        return change(List.of(), body);
    }

    /** Like {@link #change(Body)}, and also locks the given paths. */
    <T> T change(Collection<EntryPath> paths, Body<T> body) throws NamespaceException, IOException {
        List<EntryPath> locked = new ArrayList<>(paths);
        locked.add(HeldJournal.LOCK);
        return namespace.recover(locked, changes -> {
            HeldJournal held = new HeldJournal(store, changes.steps().stored(), buckets::of);
            T result = body.run(changes, log.retention(changes.steps()), held);
            held.flush(changes.steps());
            return result;
        });
    }

    /** Returns the policy, including every change that was acknowledged before this call. */
    RetentionPolicy policy() throws IOException {
        log.awaitCurrent();
        return log.retention();
    }

    /** Returns a view of the held journal that is only read. */
    HeldJournal held() throws IOException {
        return new HeldJournal(store, store, buckets::of);
    }

    /** Returns the current time, which is never before the latest change. */
    long nowNanos() {
        return Math.max(EpochNanos.now(clock), log.latestNanos());
    }

    static NamespaceException invalid(String message) {
        return new NamespaceException(Reason.INVALID, message);
    }

    /** Formats a time as ISO 8601, rounded up to milliseconds so that it is not before the original. */
    static String text(long nanos) {
        return Instant.ofEpochMilli(Math.ceilDiv(nanos, 1_000_000)).toString();
    }
}
