package dev.kelpfs.namespace.store.external;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.Expiry;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.JournalRecord;
import dev.kelpfs.namespace.store.PendingEntries;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A metadata store in an external database, using SeaweedFS's layout of entries keyed by directory and name. Only one
 * filer uses the database at a time.
 *
 * <p>A change that the database can apply atomically is a single write. A larger change is first written to a
 * {@link ChangeRecord}. From then on readers see the whole change, because the rows not yet written are overlaid on
 * their results. If the filer or the database fails midway, the change is completed before the next change or at the
 * next startup. Rows that the database might reject, and rows for path-specific databases, are written beforehand
 * ({@link PreflightRows}).
 */
public final class ExternalStore implements EntryStore {
    private static final Logger LOG = LoggerFactory.getLogger(ExternalStore.class);

    private static final int MAX_INLINE_MOVE_ENTRIES = 1000;

    private final PathDatabases database;
    private final InstantSource clock;
    private final LargeMoves stored;
    private final JournalRows journals;
    private final ChangeRecord record;
    private final PendingRollbacks rollbacks;
    private final CachedEntries cached = new CachedEntries();
    /**
     * Whether the last write of the write-ahead record had an unknown outcome, so that the stored record may differ
     * from {@link #incomplete}.
     */
    private boolean isRecordUnconfirmed;
    /** The rows of a change that is in the write-ahead record but may not be fully applied. */
    private List<RowChange> incomplete = List.of();
    /** Whether the incomplete change is only the rollback of a rejected change. */
    private boolean isRollback;
    /** The stored entries, overlaid with the incomplete change. */
    private volatile EntryReader entries;

    ExternalStore(PathDatabases database, InstantSource clock, Ticker ticker) throws IOException {
        this.database = database;
        this.clock = clock;
        DatabaseEntries rows = new DatabaseEntries(database);
        this.stored = new LargeMoves(database, rows, new ContentsMover(database, rows, clock), ticker);
        this.entries = stored;
        this.record = new ChangeRecord(database);
        this.rollbacks = new PendingRollbacks(database, ticker);
        Optional<ChangeRecord.Recorded> last = record.read();
        if (last.isPresent()) completeAfterCrash(last.get());
        rollbacks.resume();
        rollbacks.restoreAll();
        this.journals = new JournalRows(database);
        stored.resume();
    }

    private void completeAfterCrash(ChangeRecord.Recorded last) throws IOException {
        if (SeaweedEvents.existAfter(last.time(), database)) {
            LOG.warn(
                    "a SeaweedFS filer has used {} since this filer stopped at {};"
                            + " not replaying its last change ({} rows)",
                    database,
                    last.time(),
                    last.changes().size());
        } else {
            database.write(last.changes());
        }
    }

    /**
     * Connects to a database and completes any change that was in progress when its filer stopped.
     *
     * @throws IOException if the database is unusable or in use by another filer; the message identifies it
     */
    public static ExternalStore open(DatabaseConfig config, InstantSource clock, Ticker ticker, RandomGenerator random)
            throws IOException {
        return open(config, clock, new StoreOwner(ticker, random));
    }

    /** Connects to a database on behalf of a filer that advertises its address to other filers. */
    public static ExternalStore open(DatabaseConfig config, InstantSource clock, StoreOwner owner) throws IOException {
        PathDatabases database = connect(config, clock, owner);
        try {
            ExternalStore store = new ExternalStore(database, clock, owner.ticker());
            store.record.fence();
            LOG.info("metadata is stored in {}", database);
            return store;
        } catch (IOException | RuntimeException e) {
            database.close();
            throw e;
        }
    }

    private static PathDatabases connect(DatabaseConfig config, InstantSource clock, StoreOwner owner)
            throws IOException {
        FilerStore main = acquire(config, clock, owner);
        Map<String, FilerStore> others = new LinkedHashMap<>();
        try {
            for (Map.Entry<EntryPath, DatabaseConfig> other : config.others().entrySet()) {
                others.put(other.getKey().toString(), acquire(other.getValue(), clock, owner));
            }
            return new PathDatabases(main, others);
        } catch (IOException | RuntimeException e) {
            new PathDatabases(main, others).close();
            throw e;
        }
    }

    private static FilerStore acquire(DatabaseConfig config, InstantSource clock, StoreOwner owner) throws IOException {
        FilerStore connected = config.open();
        try {
            connected
                    .durabilityProblem()
                    .ifPresent(problem -> LOG.warn(
                            "{} is not durable, so a power loss can lose acknowledged files or leave them unreadable: {}",
                            connected,
                            problem));
            return OwnedDatabase.acquire(connected, clock, owner);
        } catch (IOException | RuntimeException e) {
            boolean isUnsafe = e instanceof DatabaseInUseException && !connected.fencesDelayedWrites();
            connected.close();
            if (isUnsafe) {
                throw new IOException(
                        "another filer is using the metadata store in " + connected
                                + ", which does not support failover: it cannot fence"
                                + " the delayed writes of a deposed filer; stop the other filer, or implement FilerStore.fencesDelayedWrites",
                        e);
            }
            throw e;
        }
    }

    @Override
    public Optional<Entry> find(EntryPath path) throws IOException {
        return entries.find(path);
    }

    @Override
    public Optional<Entry> findCached(EntryPath path) throws IOException {
        return cached.find(path, this);
    }

    @Override
    public Map<EntryPath, Optional<Entry>> readAhead(List<EntryPath> paths) throws IOException {
        return entries.readAhead(paths);
    }

    @Override
    public void list(EntryPath directory, NameRange range, Predicate<Entry> visitor) throws IOException {
        entries.list(directory, range, visitor);
    }

    @Override
    public Optional<ByteString> value(ByteString key) throws IOException {
        return entries.value(key);
    }

    @Override
    public void read(Journal journal, long after, Predicate<JournalRecord> visitor) throws IOException {
        journals.read(journal, after, visitor);
    }

    @Override
    public long lastNumber(Journal journal) throws IOException {
        return journals.lastNumber(journal);
    }

    @Override
    public void apply(List<StoreChange> changes) throws IOException {
        boolean hasSucceeded = false;
        try {
            write(changes);
            hasSucceeded = true;
        } finally {
            cached.written(changes, hasSucceeded);
        }
    }

    private void write(List<StoreChange> changes) throws IOException {
        complete();
        RowChanges rows = new RowChanges();
        PendingEntries pending = new PendingEntries(entries);
        journals.begin(rows);
        List<Runnable> onRecorded = new ArrayList<>();
        for (StoreChange change : changes) add(change, rows, pending, onRecorded);
        List<RowChange> writes = new ArrayList<>(rows.list());
        if (writes.isEmpty()) return;
        if (database.canApplyAtomically(writes) && onRecorded.isEmpty()) {
            record.removal().ifPresent(writes::add);
            database.write(writes);
            record.removed();
            journals.complete();
            return;
        }
        rollbacks.restoreFor(writes);
        writePreflight(writes);
        // Leave out the rows for path-specific databases: they were already written, and replay must not depend on
        // those databases being up.
        writes.removeIf(database::isPathSpecific);
        record(writes);
        onRecorded.forEach(Runnable::run);
        begin(writes, pending, false);
        complete();
    }

    /**
     * Writes the rows that a database might reject ahead of the rest. If a row is rejected or the filer crashes, the
     * previous rows are restored.
     */
    private void writePreflight(List<RowChange> writes) throws IOException {
        PreflightRows preflight = rollbacks.read(writes, entries, clock.instant());
        if (preflight.rows().isEmpty()) return;
        record(preflight.before());
        begin(preflight.before(), preflight.entries(), true);
        try {
            rollbacks.write(preflight.rows());
        } catch (IOException rejected) {
            try {
                complete();
            } catch (IOException e) {
                rejected.addSuppressed(e);
            }
            throw rejected;
        }
    }

    private void begin(List<RowChange> changes, EntryReader seen, boolean rollsBack) {
        incomplete = changes;
        entries = seen;
        isRollback = rollsBack;
    }

    private void complete() throws IOException {
        if (incomplete.isEmpty()) return;
        if (isRollback) {
            rollBack();
        } else {
            database.write(incomplete);
            journals.complete();
            stored.begin();
        }
        entries = rollbacks.overlay(stored);
        incomplete = List.of();
    }

    private void rollBack() throws IOException {
        if (isRecordUnconfirmed) record(incomplete);
        database.write(rollbacks.defer(incomplete, clock.instant()));
    }

    private void record(List<RowChange> changes) throws IOException {
        isRecordUnconfirmed = true;
        record.write(changes, clock.instant());
        isRecordUnconfirmed = false;
    }

    /**
     * Translates one store change into row changes.
     *
     * @param onRecorded receives actions to run as soon as the change is recorded
     */
    private void add(StoreChange change, RowChanges rows, PendingEntries pending, List<Runnable> onRecorded)
            throws IOException {
        switch (change) {
            case StoreChange.Put(EntryPath path, Entry entry) -> {
                stored.await(path);
                put(path, entry, rows, pending);
            }
            case StoreChange.Delete(EntryPath path) -> {
                stored.await(path);
                delete(path, rows, pending);
            }
            case StoreChange.Move(EntryPath from, EntryPath to) -> {
                stored.awaitAll(from);
                stored.awaitAll(to);
                move(from, to, rows, pending).ifPresent(onRecorded::add);
            }
            case StoreChange.PutValue(ByteString key, ByteString value) -> {
                rows.putValue(key, value);
                pending.set(key, value);
            }
            case StoreChange.Append append -> journals.append(append, rows);
            case StoreChange.Remove range -> journals.remove(range, rows);
        }
    }

    private void put(EntryPath path, Entry entry, RowChanges rows, PendingEntries pending) throws IOException {
        int seconds = Expiry.secondsLeft(entry, clock.instant().getEpochSecond());
        rows.put(path.parent().toString(), path.name(), RowValue.encode(entry), seconds);
        pending.set(path, Optional.of(entry.toBuilder().setName(path.name()).build()));
    }

    private static void delete(EntryPath path, RowChanges rows, PendingEntries pending) {
        rows.delete(path.parent().toString(), path.name());
        pending.set(path, Optional.empty());
    }

    /**
     * Moves an entry. Rows are keyed by path, so every entry below a renamed directory must be rewritten: in the same
     * change if there are few, otherwise in the background.
     */
    private Optional<Runnable> move(EntryPath from, EntryPath to, RowChanges rows, PendingEntries pending)
            throws IOException {
        Optional<Entry> entry = entries.find(from);
        if (entry.isPresent()) put(to, entry.get(), rows, pending);
        delete(from, rows, pending);
        if (entry.isEmpty() || !EntryMode.isDirectory(entry.get())) return Optional.empty();
        Map<EntryPath, Entry> contents = new LinkedHashMap<>();
        Deque<EntryPath> directories = new ArrayDeque<>(List.of(from));
        while (!directories.isEmpty() && contents.size() <= MAX_INLINE_MOVE_ENTRIES) {
            EntryPath directory = directories.pop();
            entries.list(directory, NameRange.ALL, child -> {
                EntryPath path = directory.child(child.getName());
                contents.put(path, child);
                if (EntryMode.isDirectory(child)) directories.push(path);
                return contents.size() <= MAX_INLINE_MOVE_ENTRIES;
            });
        }
        if (contents.size() > MAX_INLINE_MOVE_ENTRIES) {
            // Check up front, because the rename cannot be rejected once the background move has started.
            database.requireListableTree(from.toString());
            rollbacks.restoreAll();
            String note = stored.record(from, to, rows);
            return Optional.of(() -> stored.expose(note, from, to));
        }
        for (Map.Entry<EntryPath, Entry> each : contents.entrySet()) {
            put(each.getKey().moved(from, to), each.getValue(), rows, pending);
            delete(each.getKey(), rows, pending);
        }
        return Optional.empty();
    }

    @Override
    public void requireListableTree(EntryPath directory) throws IOException {
        database.requireListableTree(directory.toString());
    }

    @Override
    public Duration eventRetention() {
        return database.isInMemory() ? Duration.ofDays(1) : EntryStore.super.eventRetention();
    }

    @Override
    public void settle(EntryPath directory) throws IOException {
        stored.awaitAll(directory);
    }

    /** Returns true, because the database decides when a change reaches its disks. */
    @Override
    public boolean isDurableOnApply() {
        return true;
    }

    @Override
    public void sync() throws IOException {
        database.sync();
    }

    @Override
    public void close() throws IOException {
        stored.close();
        try (database) {
            complete();
            Optional<RowChange> removal = record.removal();
            if (removal.isPresent()) database.write(List.of(removal.get()));
        }
    }
}
