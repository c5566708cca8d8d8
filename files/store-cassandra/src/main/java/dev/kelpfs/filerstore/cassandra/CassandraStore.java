package dev.kelpfs.filerstore.cassandra;

import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.Row;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.filerstore.UnlistedDirectories;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Stores rows in Cassandra. Each change is a separate statement, and many run concurrently. */
final class CassandraStore implements FilerStore {
    private static final int MAX_CONCURRENT_REQUESTS = 256;

    private final CassandraSession session;
    private final CassandraTable table;
    private final UnlistedDirectories unlisted;

    CassandraStore(CassandraSession session, CassandraTable table, UnlistedDirectories unlisted) {
        this.session = session;
        this.table = table;
        this.unlisted = unlisted;
    }

    @Override
    public Optional<byte[]> find(String directory, String name) throws IOException {
        return value(table.find(directory, name));
    }

    @Override
    public Optional<byte[]> value(byte[] key) throws IOException {
        return value(table.findValue(key));
    }

    private Optional<byte[]> value(BoundStatement statement) throws IOException {
        return Optional.ofNullable(execute(statement).one()).map(row -> bytes(row.getByteBuffer(0)));
    }

    @Override
    public void requireListableTree(String directory) throws IOException {
        unlisted.requireListableTree(directory);
    }

    @Override
    public List<Row> list(String directory, String from, boolean inclusive, int limit) throws IOException {
        unlisted.requireListable(directory);
        List<Row> rows = new ArrayList<>();
        ResultSet found = execute(table.list(directory, from, inclusive, limit));
        try {
            found.forEach(row -> rows.add(new Row(row.getString(0), bytes(row.getByteBuffer(1)))));
        } catch (DriverException e) {
            throw session.failure(e);
        }
        return rows;
    }

    private ResultSet execute(BoundStatement statement) throws IOException {
        try {
            return session.cql.execute(statement);
        } catch (DriverException e) {
            throw session.failure(e);
        }
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    /** Returns 1. Cassandra's logged batches are atomic, but slower than the filer's own write-ahead record. */
    @Override
    public int maxAtomicChanges() {
        return 1;
    }

    @Override
    public boolean fencesDelayedWrites() {
        return true;
    }

    @Override
    public void write(List<RowChange> changes) throws IOException {
        executeAll(changes.stream().map(table::change).toList());
    }

    /** Uses the tokens as write timestamps. Cassandra keeps the version with the highest one, whenever it arrives. */
    @Override
    public void write(List<RowChange> changes, long token) throws IOException {
        List<BoundStatement> statements = new ArrayList<>();
        for (RowChange change : changes)
            statements.add(table.change(change).setQueryTimestamp(token + statements.size()));
        executeAll(statements);
    }

    private void executeAll(List<BoundStatement> statements) throws IOException {
        Deque<CompletionStage<AsyncResultSet>> inFlight = new ArrayDeque<>();
        try {
            for (BoundStatement statement : statements) {
                if (inFlight.size() == MAX_CONCURRENT_REQUESTS)
                    inFlight.remove().toCompletableFuture().join();
                inFlight.add(session.cql.executeAsync(statement));
            }
            while (!inFlight.isEmpty()) inFlight.remove().toCompletableFuture().join();
        } catch (CompletionException e) {
            throw session.failure(e.getCause() == null ? e : e.getCause());
        } catch (DriverException e) {
            throw session.failure(e);
        }
    }

    /** Checks the commit log of one node. */
    @Override
    public Optional<String> durabilityProblem() {
        try {
            return Optional.ofNullable(session.cql
                            .execute("SELECT value FROM system_views.settings WHERE name = 'commitlog_sync'")
                            .one())
                    .filter(row -> "periodic".equals(row.getString(0)))
                    .map(row -> "commitlog_sync is periodic, expected batch or group");
        } catch (DriverException e) {
            // The table exists only in Cassandra 4 and later.
            return Optional.empty();
        }
    }

    /**
     * Does nothing. Writes are acknowledged by a quorum of replicas, and Cassandra's configuration determines when they
     * reach disk.
     */
    @Override
    public void sync() {}

    @Override
    public void close() {
        session.close();
    }

    @Override
    public String toString() {
        return session.toString();
    }
}
