package dev.kelpfs.namespace;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.changelog.StoreTransaction;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;

/** A transaction that also changes the filer's own state; see {@link Namespace#recover}. */
public interface RecoveryChanges extends Changes {
    /** The body of such a transaction. May run more than once. */
    @FunctionalInterface
    interface Body<T> {
        T run(RecoveryChanges changes) throws NamespaceException, IOException;
    }

    /** Writes back an earlier state of an entry, which keeps its TTL. Missing parents are created. */
    void reinstate(EntryPath path, Entry entry) throws NamespaceException, IOException;

    /** Returns the underlying transaction. A recursive delete may replace it. */
    StoreTransaction steps();
}
