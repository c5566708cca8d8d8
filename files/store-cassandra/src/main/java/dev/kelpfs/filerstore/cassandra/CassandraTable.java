package dev.kelpfs.filerstore.cassandra;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import dev.kelpfs.core.Md5;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.filerstore.UnlistedDirectories;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/**
 * The statements for the {@code filemeta} table.
 *
 * <pre>
 * [cassandra2]   (dirhash bigint, directory varchar, name varchar, meta blob), one partition per directory
 * [cassandra]    the same without dirhash
 * </pre>
 * {@code dirhash} is a prefix of the directory's MD5. A key-value pair is also a row: its directory is the start of the
 * key in Base64, and its name is the rest. Each direct child of an unlisted directory has its own partition: its
 * directory is the first four hexadecimal digits of the parent's MD5 followed by its name, and its name is empty.
 * Source: docs/protocol/filer.md, Stored entries.
 */
final class CassandraTable {
    private static final int KEY_BYTES_IN_DIRECTORY = 8;
    private static final int HASH_DIGITS = 4;
    /** Cassandra rejects TTLs above 20 years. */
    private static final int MAX_TTL_SECONDS = 20 * 365 * 24 * 3600;

    private static final String COLUMNS = "directory varchar, name varchar, meta blob, PRIMARY KEY (";

    private final boolean hasHash;
    private final UnlistedDirectories unlisted;
    private final PreparedStatement find;
    private final PreparedStatement listAfter;
    private final PreparedStatement listFrom;
    private final PreparedStatement put;
    private final PreparedStatement delete;
    private final PreparedStatement clear;

    private CassandraTable(CassandraSession session, boolean hasHash, UnlistedDirectories unlisted) {
        this.hasHash = hasHash;
        this.unlisted = unlisted;
        String directory = hasHash ? "dirhash = ? AND directory = ?" : "directory = ?";
        this.find = session.cql.prepare("SELECT meta FROM filemeta WHERE " + directory + " AND name = ?");
        this.listAfter =
                session.cql.prepare("SELECT name, meta FROM filemeta WHERE " + directory + " AND name > ? LIMIT ?");
        this.listFrom =
                session.cql.prepare("SELECT name, meta FROM filemeta WHERE " + directory + " AND name >= ? LIMIT ?");
        this.put = session.cql.prepare(
                hasHash
                        ? "INSERT INTO filemeta (dirhash, directory, name, meta) VALUES (?, ?, ?, ?) USING TTL ?"
                        : "INSERT INTO filemeta (directory, name, meta) VALUES (?, ?, ?) USING TTL ?");
        this.delete = session.cql.prepare("DELETE FROM filemeta WHERE " + directory + " AND name = ?");
        this.clear = session.cql.prepare("DELETE FROM filemeta WHERE " + directory);
    }

    /** Prepares the statements, creating the table if it is missing. */
    static CassandraTable open(CassandraSession session, boolean hasHash, UnlistedDirectories unlisted)
            throws IOException {
        try {
            return new CassandraTable(session, hasHash, unlisted);
        } catch (InvalidQueryException missing) {
            String create = "CREATE TABLE IF NOT EXISTS filemeta ("
                    + (hasHash
                            ? "dirhash bigint, " + COLUMNS
                                    + "(dirhash, directory), name)) WITH CLUSTERING ORDER BY (name ASC)"
                            : COLUMNS + "directory, name))");
            try {
                session.cql.execute(create);
                return new CassandraTable(session, hasHash, unlisted);
            } catch (DriverException e) {
                e.addSuppressed(missing);
                throw new IOException(
                        session + ": table filemeta is missing or has different columns, and could not be created: "
                                + e.getMessage() + ". Run: " + create + ";",
                        e);
            }
        } catch (DriverException e) {
            throw session.failure(e);
        }
    }

    BoundStatement find(String directory, String name) {
        return find.bind(row(directory, name));
    }

    BoundStatement findValue(byte[] key) {
        return find.bind(bindValues(directoryOf(key), nameOf(key)));
    }

    BoundStatement list(String directory, String from, boolean inclusive, int limit) {
        return (inclusive ? listFrom : listAfter).bind(bindValues(directory, from, limit));
    }

    BoundStatement change(RowChange change) {
        return switch (change) {
            case RowChange.Put row -> put(row.directory(), row.name(), row.value(), row.secondsToLive());
            case RowChange.Delete row -> delete.bind(row(row.directory(), row.name()));
            case RowChange.Clear all -> clear.bind(bindValues(all.directory()));
            case RowChange.PutValue value ->
                value.value().length == 0
                        ? delete.bind(bindValues(directoryOf(value.key()), nameOf(value.key())))
                        : put(directoryOf(value.key()), nameOf(value.key()), value.value(), 0);
        };
    }

    private BoundStatement put(String directory, String name, byte[] value, int secondsToLive) {
        return put.bind(
                row(directory, name, ByteBuffer.wrap(value), secondsToLive > MAX_TTL_SECONDS ? 0 : secondsToLive));
    }

    private Object[] row(String directory, String name, Object... more) {
        boolean isListed = !unlisted.contains(directory);
        List<Object> values = new ArrayList<>();
        values.add(isListed ? name : "");
        values.addAll(Arrays.asList(more));
        return bindValues(
                isListed
                        ? directory
                        : HexFormat.of().toHexDigits(hash(directory)).substring(0, HASH_DIGITS) + name,
                values.toArray());
    }

    private Object[] bindValues(String directory, Object... more) {
        List<Object> values = new ArrayList<>();
        if (hasHash) values.add(hash(directory));
        values.add(directory);
        values.addAll(Arrays.asList(more));
        return values.toArray();
    }

    private static long hash(String directory) {
        return ByteBuffer.wrap(Md5.of(directory.getBytes(UTF_8))).getLong();
    }

    private static String directoryOf(byte[] key) {
        return Base64.getEncoder().encodeToString(Arrays.copyOf(key, KEY_BYTES_IN_DIRECTORY));
    }

    private static String nameOf(byte[] key) {
        return key.length <= KEY_BYTES_IN_DIRECTORY
                ? ""
                : Base64.getEncoder().encodeToString(Arrays.copyOfRange(key, KEY_BYTES_IN_DIRECTORY, key.length));
    }
}
