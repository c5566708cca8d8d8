package dev.kelpfs.benchmarks.stores;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchStatementBuilder;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import java.nio.ByteBuffer;
import java.util.Objects;

/** Raw client for the {@code filemeta} table of the {@code cassandra2} store. All clients share one session. */
final class RawCassandraClient implements RawDatabaseClient {
    private final CqlSession session;
    private final PreparedStatement insert;
    private final PreparedStatement find;
    private final PreparedStatement list;

    /**
     * Prepares the statements.
     *
     * @param session a session in the table's keyspace
     */
    RawCassandraClient(CqlSession session) {
        this.session = session;
        this.insert = session.prepare(
                "INSERT INTO filemeta (dirhash, directory, name, meta) VALUES (?, ?, ?, ?) USING TTL 0");
        this.find = session.prepare("SELECT meta FROM filemeta WHERE dirhash = ? AND directory = ? AND name = ?");
        this.list = session.prepare(
                "SELECT name, meta FROM filemeta WHERE dirhash = ? AND directory = ? AND name > ? LIMIT ?");
    }

    @Override
    public void insert(EntryRow... rows) {
        if (rows.length == 1) {
            session.execute(bound(rows[0]));
            return;
        }
        // A logged batch is the only way for Cassandra to write several partitions atomically.
        BatchStatementBuilder all = BatchStatement.builder(BatchType.LOGGED);
        for (EntryRow row : rows) all.addStatement(bound(row));
        session.execute(all.build());
    }

    private BoundStatement bound(EntryRow row) {
        return insert.bind(
                (long) row.directory().hashCode(), row.directory(), row.name(), ByteBuffer.wrap(row.value()));
    }

    @Override
    public int find(String directory, String name) {
        return Objects.requireNonNull(Objects.requireNonNull(
                                session.execute(find.bind((long) directory.hashCode(), directory, name))
                                        .one())
                        .getByteBuffer(0))
                .remaining();
    }

    @Override
    public int list(String directory, String from, int limit) {
        return session.execute(list.bind((long) directory.hashCode(), directory, from, limit))
                .all()
                .size();
    }

    @Override
    public void close() {}
}
