package dev.kelpfs.namespace.changelog;

import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** A queued transaction. The thread that writes its batch owns the mutable fields until the commit is done. */
final class PendingCommit {
    final StoreTransaction transaction;
    /** The transaction's events, with their timestamps. */
    final List<SubscribeMetadataResponse> events;

    final List<StoreChange> changes = new ArrayList<>();
    /** Signaled when the transaction is done, or when its thread must take over as the writer of the next batch. */
    final Semaphore wakeUps = new Semaphore(0);

    @Nullable
    IOException failure;

    volatile boolean done;

    PendingCommit(StoreTransaction transaction) {
        this.transaction = transaction;
        this.events = new ArrayList<>(transaction.events.size());
    }

    void finish() {
        done = true;
        wakeUps.release();
    }
}
