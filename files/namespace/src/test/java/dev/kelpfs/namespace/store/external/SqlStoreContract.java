package dev.kelpfs.namespace.store.external;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.entry.EntryCodec;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.Row;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.filerstore.StoreSettings;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.testkit.database.DatabaseServer;
import dev.kelpfs.testkit.database.FilerStoreContract;
import dev.kelpfs.testkit.database.SqlServer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Contract tests for databases with one table per bucket. */
abstract class SqlStoreContract extends DatabaseStoreContract {
    abstract SqlServer sql();

    @Override
    DatabaseServer server() {
        return sql();
    }

    @Override
    DatabaseConfig emptyDatabase() throws SQLException {
        return Databases.choice(sql().emptyDatabase());
    }

    @Override
    boolean removesExpiredEntries() {
        return false;
    }

    /** Tests the older layout, which has a single table. */
    @Nested
    class OneTable extends FilerStoreContract {
        private DatabaseConfig database;

        @Override
        protected FilerStore open() throws Exception {
            if (database == null) database = older(sql().emptyDatabase());
            return database.open();
        }

        private static DatabaseConfig older(StoreSettings settings) {
            Map<String, String> same = new HashMap<>();
            for (String key : List.of("hostname", "port", "username", "database"))
                same.put(key, settings.text(key, ""));
            return Databases.choice(settings.type().replace("2", ""), same);
        }
    }

    /** Checks the table layout. Source: docs/protocol/filer.md, Stored entries. */
    @Test
    void layoutMatchesSeaweed() throws Exception {
        put("/a/f", 1);
        put("/buckets", 7);
        put("/buckets/photos", 7);
        put("/buckets/photos/x", 7);
        put("/buckets/photos/x/f", 2);
        // The number is the first eight bytes of the directory's MD5.
        assertThat(rows("filemeta WHERE directory LIKE '/%'"))
                .containsExactlyInAnyOrder(
                        "448519926783584983 /a f",
                        "7378810950367401542 / buckets",
                        "6793468351665586313 /buckets photos");
        assertThat(rows("photos")).containsExactlyInAnyOrder("7378810950367401542 / x", "-3708901894713370524 /x f");
        try (Connection connection = sql().connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT meta FROM filemeta WHERE directory = '/a'")) {
            assertThat(row.next()).isTrue();
            assertThat(row.getBytes(1)).isEqualTo(EntryCodec.encode(entry("f", 1)));
        }
        store().apply(List.of(
                new StoreChange.Delete(path("/buckets/photos/x/f")),
                new StoreChange.Delete(path("/buckets/photos/x")),
                new StoreChange.Delete(path("/buckets/photos"))));
        assertThat(names("/buckets/photos", NameRange.ALL)).isEmpty();
        put("/buckets/photos/again", 1);
        assertThat(names("/buckets/photos", NameRange.ALL)).containsExactly("again");
    }

    private List<String> rows(String table) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Connection connection = sql().connect();
                Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery("SELECT dirhash, directory, name FROM " + table)) {
            while (found.next()) rows.add(found.getLong(1) + " " + found.getString(2) + " " + found.getString(3));
        }
        return rows;
    }

    /** The database itself rejects the old filer, which covers a write that was delayed past the end of its lease. */
    @Test
    void stopsWritingWhenFenced() throws Exception {
        DatabaseConfig database = emptyDatabase();
        try (FilerStore old = database.open();
                FilerStore successor = database.open()) {
            old.write(putRow("first"));
            successor.write(putRow("second"));
            assertThatThrownBy(() -> old.write(putRow("late"))).hasMessageContaining("another filer");
            assertThat(successor.list("/", "", true, 10)).map(Row::name).containsExactly("first", "second");
        }
    }

    /** The test's connection stands in for a filer that went silent in the middle of a transaction. */
    void assertSuccessorAbortsOpenTransaction() throws Exception {
        DatabaseConfig database = emptyDatabase();
        try (FilerStore old = database.open();
                FilerStore successor = database.open();
                Connection silent = sql().connect();
                Statement statement = silent.createStatement()) {
            old.write(putRow("first"));
            silent.setAutoCommit(false);
            statement.execute("SELECT meta FROM filemeta WHERE directory = 'kelp.writer' FOR UPDATE");
            statement.execute("DELETE FROM filemeta WHERE name = 'first'");
            successor.write(putRow("second"));
            assertThatThrownBy(silent::commit).isInstanceOf(SQLException.class);
            assertThat(successor.list("/", "", true, 10)).map(Row::name).containsExactly("first", "second");
        }
    }

    private static List<RowChange> putRow(String name) {
        return List.of(new RowChange.Put("/", name, new byte[1], 0));
    }
}
