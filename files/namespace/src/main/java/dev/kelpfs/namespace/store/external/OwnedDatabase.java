package dev.kelpfs.namespace.store.external;

import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.Row;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.filerstore.RowName;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A database that this filer uses exclusively, under an {@link OwnerLease}. Ownership is confirmed after every read and
 * write, so a filer that was paused or cut off neither returns stale rows nor acknowledges a change.
 */
final class OwnedDatabase implements FilerStore {
    private static final Logger LOG = LoggerFactory.getLogger(OwnedDatabase.class);

    private final FilerStore database;
    private final OwnerLease lease;
    private final PeriodicTask renewal;

    private OwnedDatabase(FilerStore database, OwnerLease lease, Ticker ticker) {
        this.database = database;
        this.lease = lease;
        this.renewal = new PeriodicTask(
                "metadata store lease renewal",
                Thread.ofVirtual().name("kelp-filer-owner").factory(),
                ticker,
                OwnerLease.RENEWAL_INTERVAL,
                this::renew);
    }

    /**
     * Acquires ownership of a database.
     *
     * @throws IOException if another filer is using it ({@link DatabaseInUseException}) or it fails
     */
    static OwnedDatabase acquire(FilerStore database, InstantSource clock, StoreOwner self) throws IOException {
        OwnedDatabase owned = new OwnedDatabase(database, OwnerLease.acquire(database, clock, self), self.ticker());
        owned.renewal.start();
        return owned;
    }

    private void renew() {
        try {
            lease.maintain();
        } catch (IOException e) {
            // Clients get the database error on their own requests, so log only at debug level.
            LOG.debug("failed to renew the lease", e);
        }
    }

    private <T> T confirmed(T read) throws IOException {
        lease.confirm();
        return read;
    }

    @Override
    public void write(List<RowChange> changes) throws IOException {
        lease.write(changes);
    }

    @Override
    public Optional<byte[]> find(String directory, String name) throws IOException {
        return confirmed(database.find(directory, name));
    }

    @Override
    public List<Optional<byte[]>> findAll(List<RowName> rows) throws IOException {
        return confirmed(database.findAll(rows));
    }

    @Override
    public List<Row> list(String directory, String from, boolean inclusive, int limit) throws IOException {
        return confirmed(database.list(directory, from, inclusive, limit));
    }

    @Override
    public void requireListableTree(String directory) throws IOException {
        database.requireListableTree(directory);
    }

    @Override
    public Optional<byte[]> value(byte[] key) throws IOException {
        return confirmed(database.value(key));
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
            renewal.close();
            lease.release();
        }
    }

    @Override
    public String toString() {
        return database.toString();
    }
}
