package dev.kelpfs.namespace;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.ConflictException;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.namespace.store.EntryStore;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Runs transactions under their path locks. The locks exclude only this filer's other transactions. In a replicated
 * namespace the commit also validates what the transaction read, and the transaction is repeated if another filer has
 * changed that in the meantime. Thread-safe.
 */
final class Transactions {
    private final EntryStore store;
    private final ChangeLog log;
    private final PathLocks locks;
    private final ChangeReceipts receipts;
    private final InstantSource clock;
    /** The calling thread's transaction, if its reads are validated. */
    private final ScopedValue<LockedTransaction> running = ScopedValue.newInstance();

    /** Bound while the calling thread holds locks that the loader may need. */
    private final ScopedValue<Boolean> blocksLoader = ScopedValue.newInstance();

    private volatile DirectoryLoader loader = DirectoryLoader.NONE;

    Transactions(EntryStore store, ChangeLog log, PathLocks locks, ChangeReceipts receipts, InstantSource clock) {
        this.store = store;
        this.log = log;
        this.locks = locks;
        this.receipts = receipts;
        this.clock = clock;
    }

    /** The body of a transaction, which commits its own changes. May run more than once. */
    @FunctionalInterface
    interface Body<T> {
        T run(LockedTransaction change) throws NamespaceException, IOException;
    }

    /** The body of a best-effort transaction. */
    @FunctionalInterface
    interface Cleanup {
        void run(LockedTransaction change) throws IOException;
    }

    /**
     * Returns the store for reads of the calling thread. Within a transaction they are validated with it, because its
     * body may rely on its locks for them.
     */
    EntryReader reader() {
        return running.isBound() ? running.get().steps().stored() : store;
    }

    void loadWith(DirectoryLoader other) {
        loader = other;
    }

    /**
     * Loads a directory for a read. A transaction reads what was loaded before it took its locks.
     *
     * @return false if there was certainly nothing to load
     */
    boolean load(EntryPath directory) throws IOException {
        if (!loader.covers(directory) || blocksLoader.isBound()) return false;
        loader.load(directory, true);
        return true;
    }

    /**
     * Runs a transaction. Its paths are loaded first, so that a later load cannot bring back what it deletes.
     *
     * @throws NamespaceException BUSY if the paths stay locked or keep changing
     */
    <T> T run(Collection<EntryPath> paths, int maxSteps, boolean isFromGateway, Body<T> body)
            throws NamespaceException, IOException {
        boolean isCovered = false;
        for (EntryPath path : paths) {
            if (!loader.covers(path) || blocksLoader.isBound()) continue;
            loader.load(path, false);
            isCovered = true;
        }
        if (!isCovered) return runLocked(paths, maxSteps, isFromGateway, body);
        try {
            return ScopedValue.where(blocksLoader, true).call(() -> runLocked(paths, maxSteps, isFromGateway, body));
        } catch (NamespaceException | IOException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("a transaction threw an undeclared exception", e);
        }
    }

    private <T> T runLocked(Collection<EntryPath> paths, int maxSteps, boolean isFromGateway, Body<T> body)
            throws NamespaceException, IOException {
        return log.<T, NamespaceException>current(() ->
                locks.run(paths.stream().map(PathLocks::key).toList(), held -> {
                    log.settle();
                    for (int attempt = 1; attempt <= ConflictException.MAX_ATTEMPTS; attempt++) {
                        try {
                            return attempt(
                                    new LockedTransaction(held, log, receipts, clock, maxSteps, attempt, isFromGateway),
                                    body);
                        } catch (ConflictException e) {
                            // The local replica already has the conflicting change, so the next attempt can start now.
                        }
                    }
                    throw new NamespaceException(
                            NamespaceException.Reason.BUSY, paths + " kept changing through other filers; try again");
                }));
    }

    private <T> T attempt(LockedTransaction change, Body<T> body) throws NamespaceException, IOException {
        if (!change.steps().isValidated()) return body.run(change);
        try {
            return ScopedValue.where(running, change).call(() -> body.run(change));
        } catch (InterruptedIOException e) {
            throw e;
        } catch (NamespaceException | IOException | RuntimeException e) {
            // A rejection may be based on a mix of states from before and after another filer's change.
            change.steps().requireUnchanged();
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("a transaction threw an undeclared exception", e);
        }
    }

    /** Runs a transaction once, and gives up if its paths are locked or it conflicts. */
    void tryRun(Collection<EntryPath> paths, int maxSteps, Cleanup body) throws IOException {
        try {
            Optional<PathLocks.Held> free =
                    locks.acquire(paths.stream().map(PathLocks::key).collect(Collectors.toSet()), Duration.ZERO);
            if (free.isEmpty()) return;
            try (PathLocks.Held held = free.get()) {
                log.settle();
                body.run(new LockedTransaction(held, log, receipts, clock, maxSteps, 1, false));
            }
        } catch (ConflictException e) {
            // Another filer got there first.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
