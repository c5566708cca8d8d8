package dev.kelpfs.filerstore.sql;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.HexFormat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs write transactions, fenced against other filers. The row {@code kelp.writer} holds the random id of the filer
 * that most recently started writing, and every transaction locks and checks that row. A transaction of a deposed filer
 * therefore either commits before its successor's first one, or not at all. Writes must be serialized.
 */
final class WriterFence {
    private static final Logger LOG = LoggerFactory.getLogger(WriterFence.class);
    private static final String DIRECTORY = "kelp.writer";
    private static final String NAME = "id";
    private static final int ID_BYTES = 16;
    /** How long MySQL keeps the locks of a filer that has gone silent in the middle of a transaction. */
    private static final int MYSQL_SILENCE_SECONDS = 5;

    private final Dialect dialect;
    private final long hash = SqlStore.hash(DIRECTORY);
    private final String fromRow;
    private final byte[] id;
    private boolean hasBegun;

    /** The statements of one transaction. */
    @FunctionalInterface
    interface Statements {
        void run() throws SQLException;
    }

    WriterFence(Dialect dialect) {
        byte[] random = new byte[ID_BYTES];
        new SecureRandom().nextBytes(random);
        this.dialect = dialect;
        this.id = HexFormat.of().formatHex(random).getBytes(US_ASCII);
        this.fromRow =
                " FROM " + dialect.quoted(Tables.MAIN) + " WHERE dirhash = " + hash + " AND name = '" + NAME + "'";
    }

    /**
     * Runs statements in a transaction.
     *
     * @throws SQLException if they fail, or if another filer has started writing since this one did
     */
    void transact(Connection connection, Statements statements) throws SQLException {
        if (!hasBegun && dialect == Dialect.POSTGRES) endOpenTransaction(connection);
        setMysqlTimeout(connection, String.valueOf(MYSQL_SILENCE_SECONDS));
        connection.setAutoCommit(false);
        try {
            if (!hasBegun || !lock(connection)) takeOver(connection);
            statements.run();
            connection.commit();
            hasBegun = true;
        } catch (SQLException e) {
            connection.rollback();
            throw e;
        } finally {
            connection.setAutoCommit(true);
            setMysqlTimeout(connection, "DEFAULT");
        }
    }

    /**
     * Locks the row and checks that it names this filer.
     *
     * @return false if the row is missing, as in a database that was restored from a SeaweedFS backup
     */
    private boolean lock(Connection connection) throws SQLException {
        // SQLite has no row locks, but fails a transaction that writes after an outdated read.
        String query = "SELECT meta" + fromRow + (dialect == Dialect.SQLITE ? "" : " FOR UPDATE");
        try (PreparedStatement statement = connection.prepareStatement(query);
                ResultSet row = statement.executeQuery()) {
            if (!row.next()) return false;
            if (Arrays.equals(row.getBytes(1), id)) return true;
        }
        throw new SQLException("fenced: another filer is now writing to this database; stop one of the two filers");
    }

    private void takeOver(Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(dialect.put(Tables.MAIN))) {
            statement.setLong(1, hash);
            statement.setString(2, NAME);
            statement.setString(3, DIRECTORY);
            statement.setBytes(4, id);
            statement.executeUpdate();
        }
    }

    /**
     * Aborts the PostgreSQL transaction that has locked the row, if any. A filer that is paused or cut off would
     * otherwise block its successor until TCP gives up, which can take hours.
     */
    private void endOpenTransaction(Connection connection) {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE backend_xid = (SELECT xmax"
                    + fromRow + ")");
        } catch (SQLException e) {
            // PostgreSQL-compatible databases may lack these functions, and the filers may use different roles.
            LOG.info("cannot abort an open transaction of the previous filer, if there is one: {}", e.getMessage());
        }
    }

    private void setMysqlTimeout(Connection connection, String seconds) throws SQLException {
        if (dialect != Dialect.MYSQL) return;
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET SESSION wait_timeout = " + seconds);
        }
    }
}
