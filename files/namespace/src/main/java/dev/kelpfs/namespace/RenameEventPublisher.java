package dev.kelpfs.namespace;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.ConflictException;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.namespace.changelog.StoreTransaction;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.JournalRecord;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.DirectoryMove;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes one event per entry in a renamed directory, as subscribers expect. This happens after the rename is
 * committed. Both paths stay locked until it finishes, to keep events in order. Progress is persisted, so a restarted
 * filer resumes where it left off.
 */
final class RenameEventPublisher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RenameEventPublisher.class);
    private static final int EVENTS_PER_TRANSACTION = 1000;
    private static final int MAX_CONCURRENT = 8;
    private static final long RETRY_SECONDS = 5;
    private static final long CLOSE_TIMEOUT_SECONDS = 10;

    private final EntryStore store;
    private final Entries entries;
    private final ChangeLog log;
    private final PathLocks locks;
    private final ExecutorService threads;
    /** The journal records that this filer is working on. */
    private final Set<Long> publishing = ConcurrentHashMap.newKeySet();

    private volatile List<JournalRecord> lastSeen = List.of();

    /**
     * Creates a publisher.
     *
     * @param threads shut down when this publisher is closed
     */
    RenameEventPublisher(EntryStore store, Entries entries, ChangeLog log, PathLocks locks, ExecutorService threads) {
        this.store = store;
        this.entries = entries;
        this.log = log;
        this.locks = locks;
        this.threads = threads;
    }

    static ExecutorService threads() {
        return Executors.newFixedThreadPool(
                MAX_CONCURRENT, Thread.ofVirtual().name("kelp-filer-move-", 0).factory());
    }

    /** Resumes unfinished work after a filer restart. Must be called before any change. */
    void resume() throws NamespaceException, IOException {
        if (log.isReplicated()) return;
        for (JournalRecord each : log.moves().recorded()) {
            DirectoryMove move = DirectoryMove.parseFrom(each.bytes());
            locks.run(List.of(move.getFrom(), move.getTo()), held -> {
                start(each.number(), move, held.handOver());
                return true;
            });
        }
    }

    /**
     * Resumes the renames that have not advanced since the previous call. No locks are needed, because every replica
     * rejects changes to their paths.
     */
    void resumeStalled() throws IOException {
        List<JournalRecord> recorded = log.moves().recorded();
        for (JournalRecord each : recorded) {
            if (!lastSeen.contains(each) || !publishing.add(each.number())) continue;
            DirectoryMove move = DirectoryMove.parseFrom(each.bytes());
            threads.execute(() -> {
                try {
                    publish(each.number(), move);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
        }
        lastSeen = recorded;
    }

    /**
     * Starts publishing the events for a rename.
     *
     * @param held the locks on the old and new paths; released on completion
     */
    void start(long number, DirectoryMove move, PathLocks.Held held) {
        if (!publishing.add(number)) {
            held.close();
            return;
        }
        threads.execute(() -> {
            try (held) {
                publish(number, move);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /**
     * Like {@link #start}, but for a commit whose outcome is unknown. Publishes the events only if the store turns out
     * to have applied the rename.
     */
    void startIfCommitted(DirectoryMove move, PathLocks.Held held) {
        if (log.isReplicated() || !log.moves().isOpen(move)) return;
        PathLocks.Held kept = held.handOver();
        threads.execute(() -> {
            try (kept) {
                OptionalLong number = retry(move, () -> {
                    // Commit an empty transaction to wait for any pending write in the store.
                    log.commit(log.begin());
                    return log.moves().find(move);
                });
                if (number.isPresent()) publish(number.getAsLong(), move);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void publish(long number, DirectoryMove move) throws InterruptedException {
        Progress progress = new Progress(number, move);
        try {
            retry(move, () -> {
                try {
                    progress.run();
                } catch (ConflictException e) {
                    LOG.debug("another filer has taken over the events for {}", move.getTo());
                }
                return number;
            });
        } finally {
            publishing.remove(number);
        }
    }

    private interface Step<T> {
        T run() throws NamespaceException, IOException;
    }

    private static <T> T retry(DirectoryMove move, Step<T> step) throws InterruptedException {
        while (true) {
            if (Thread.interrupted()) throw new InterruptedException();
            try {
                return step.run();
            } catch (IOException | NamespaceException e) {
                LOG.error(
                        "failed to publish events for the contents of {} (renamed to {}); retrying in {} s: {}",
                        move.getFrom(),
                        move.getTo(),
                        RETRY_SECONDS,
                        e.getMessage());
                TimeUnit.SECONDS.sleep(RETRY_SECONDS);
            }
        }
    }

    /** Stops publishing. The remaining events are published after the next startup. */
    @Override
    public void close() {
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS))
                LOG.warn("rename event publisher did not stop in time");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Publishes the events for one renamed directory and checkpoints its progress. */
    private final class Progress implements TreeVisitor {
        private final long number;
        private final EntryPath from;
        private final EntryPath to;
        private final Origin origin;
        private DirectoryMove move;
        private StoreTransaction transaction = log.begin();
        private int events;

        Progress(long number, DirectoryMove move) {
            this.number = number;
            this.move = move;
            this.from = EntryPath.parse(move.getFrom());
            this.to = EntryPath.parse(move.getTo());
            this.origin = new Origin(move.getSignaturesList(), false);
        }

        void run() throws NamespaceException, IOException {
            transaction = log.begin();
            events = 0;
            if (move.getAnnounced().isEmpty()) TreeWalk.below(to, entries, this);
            else TreeWalk.resume(to, EntryPath.parseStored(move.getAnnounced()), entries, this);
            store.settle(to);
            transaction.announced(number);
            commit();
        }

        private void commit() throws IOException {
            if (transaction.isValidated()
                    && !transaction.record(Journal.MOVES, number).equals(Optional.of(move.toByteString())))
                throw new ConflictException();
            log.commit(transaction);
        }

        @Override
        public boolean enter(EntryPath path, Entry entry) throws IOException {
            transaction.announceMove(path.moved(to, from), path, entry, origin);
            if (++events < EVENTS_PER_TRANSACTION && !log.mayPreserveMuch(transaction)) return true;
            DirectoryMove checkpoint =
                    move.toBuilder().setAnnounced(path.toString()).build();
            transaction.addToJournal(new StoreChange.Append(Journal.MOVES, number, checkpoint.toByteString()));
            commit();
            move = checkpoint;
            transaction = log.begin();
            events = 0;
            return true;
        }

        @Override
        public void leave(EntryPath path, Entry directory) {}
    }
}
