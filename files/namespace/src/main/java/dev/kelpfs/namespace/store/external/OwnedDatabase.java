package dev.kelpfs.namespace.store.external;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.Row;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.filerstore.RowName;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A database owned exclusively by this filer, since two filers would overwrite each other's changes. Every second, the
 * owner writes a heartbeat with its random id, a counter and its address to the {@code owner} row of
 * {@code kelp.filer}. Another filer will not start while that row keeps changing. If the owner has crashed, the next
 * filer detects within a few seconds that the heartbeats have stopped.
 */
final class OwnedDatabase implements FilerStore {
    private static final Logger LOG = LoggerFactory.getLogger(OwnedDatabase.class);
    private static final String DIRECTORY = "kelp.filer";
    private static final String NAME = "owner";
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(1);
    /** Ownership must be rechecked after this long without a heartbeat. */
    private static final Duration OWNERSHIP_RECHECK_AGE = Duration.ofSeconds(3);
    /** Number of missed heartbeats, one per second, after which the owner is considered stopped. */
    private static final int MAX_MISSED_HEARTBEATS = 4;

    private final FilerStore database;
    private final StoreOwner self;
    private final String id;
    private final PeriodicTask task;
    /** Number of heartbeats written. Guarded by {@code this}, which also serializes all writes to the database. */
    @GuardedBy("this")
    private long heartbeats;
    /** Time of the last heartbeat. */
    @GuardedBy("this")
    private long lastHeartbeatNanos;

    private volatile boolean isFenced;

    private OwnedDatabase(FilerStore database, StoreOwner self) {
        this.database = database;
        this.self = self;
        this.id = HexFormat.of().toHexDigits(self.random().nextLong());
        this.task = new PeriodicTask(
                "metadata store ownership heartbeat",
                Thread.ofVirtual().name("kelp-filer-owner").factory(),
                self.ticker(),
                HEARTBEAT_INTERVAL,
                this::checkUnlessFenced);
    }

    /**
     * Acquires ownership of a database.
     *
     * @throws IOException if another filer is using it ({@link DatabaseInUseException}) or it fails
     */
    static OwnedDatabase acquire(FilerStore database, StoreOwner self) throws IOException {
        Optional<byte[]> owner = database.find(DIRECTORY, NAME);
        for (int i = 0; owner.isPresent() && i < MAX_MISSED_HEARTBEATS; i++) {
            if (i == 1)
                LOG.info(
                        "waiting {} s to check whether another filer is using {}", MAX_MISSED_HEARTBEATS - 1, database);
            pause(self.ticker());
            Optional<byte[]> now = database.find(DIRECTORY, NAME);
            if (now.isPresent() && !Arrays.equals(now.get(), owner.get())) {
                throw new DatabaseInUseException(database.toString(), address(now.get()));
            }
            owner = now;
        }
        OwnedDatabase owned = new OwnedDatabase(database, self);
        owned.heartbeat();
        if (owner.isPresent()) {
            // Other filers may have been waiting for the same crashed owner. The last writer wins, so check again.
            pause(self.ticker());
            if (owned.isTaken()) throw new DatabaseInUseException(database.toString(), Optional.empty());
        }
        owned.task.start();
        return owned;
    }

    private static Optional<ServerAddress> address(byte[] owner) {
        String[] parts = new String(owner, US_ASCII).split(" ");
        try {
            return parts.length < 3 ? Optional.empty() : Optional.of(ServerAddress.parse(parts[2]));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static void pause(Ticker ticker) throws IOException {
        try {
            ticker.sleep(HEARTBEAT_INTERVAL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private void checkUnlessFenced() {
        try {
            if (!isFenced) check();
        } catch (IOException e) {
            // Clients get the database error on their own requests, so log only at debug level.
            LOG.debug("failed to write the ownership heartbeat", e);
        }
    }

    private void check() throws IOException {
        if (isTaken()) {
            isFenced = true;
            self.onFenced()
                    .accept("fenced: another filer now owns the metadata store " + database + "; rejecting writes");
        } else {
            heartbeat();
        }
    }

    private boolean isTaken() throws IOException {
        Optional<byte[]> owner = database.find(DIRECTORY, NAME);
        return owner.isPresent() && !new String(owner.get(), US_ASCII).startsWith(id);
    }

    private synchronized void heartbeat() throws IOException {
        heartbeats++;
        String value = id + " " + heartbeats
                + self.address().map(address -> " " + address).orElse("");
        database.write(List.of(new RowChange.Put(DIRECTORY, NAME, value.getBytes(US_ASCII), 0)));
        lastHeartbeatNanos = self.ticker().nanos();
    }

    @Override
    public synchronized void write(List<RowChange> changes) throws IOException {
        // This process may have been paused long enough for another one to take over.
        if (!isFenced && self.ticker().since(lastHeartbeatNanos).compareTo(OWNERSHIP_RECHECK_AGE) >= 0) check();
        if (isFenced)
            throw new IOException(
                    "fenced: another filer now owns the metadata store " + database + "; stop one of the two filers");
        database.write(changes);
    }

    @Override
    public Optional<byte[]> find(String directory, String name) throws IOException {
        return database.find(directory, name);
    }

    @Override
    public List<Optional<byte[]>> findAll(List<RowName> rows) throws IOException {
        return database.findAll(rows);
    }

    @Override
    public List<Row> list(String directory, String from, boolean inclusive, int limit) throws IOException {
        return database.list(directory, from, inclusive, limit);
    }

    @Override
    public void requireListableTree(String directory) throws IOException {
        database.requireListableTree(directory);
    }

    @Override
    public Optional<byte[]> value(byte[] key) throws IOException {
        return database.value(key);
    }

    @Override
    public int maxAtomicChanges() {
        return database.maxAtomicChanges();
    }

    @Override
    public long maxAtomicBytes() {
        return database.maxAtomicBytes();
    }

    @Override
    public boolean isInMemory() {
        return database.isInMemory();
    }

    @Override
    public void sync() throws IOException {
        database.sync();
    }

    @Override
    public void close() throws IOException {
        try (database) {
            task.close();
            if (!isFenced) write(List.of(new RowChange.Delete(DIRECTORY, NAME)));
        }
    }

    @Override
    public String toString() {
        return database.toString();
    }
}
