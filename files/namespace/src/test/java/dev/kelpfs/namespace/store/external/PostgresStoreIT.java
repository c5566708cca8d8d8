package dev.kelpfs.namespace.store.external;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.database.SqlServer;
import java.io.IOException;
import java.sql.Connection;
import java.sql.Statement;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class PostgresStoreIT extends SqlStoreContract {
    private static TestDirectory directory;
    private static SqlServer server;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        directory = TestDirectory.create("postgres");
        server = SqlServer.postgres(directory.path());
    }

    @AfterAll
    static void stop() {
        if (server != null) server.close();
        directory.close();
    }

    @Override
    SqlServer sql() {
        return server;
    }

    @Test
    void reportsAsynchronousCommits() throws Exception {
        DatabaseConfig database = emptyDatabase();
        try (Connection connection = sql().connect();
                Statement statement = connection.createStatement()) {
            statement.execute(
                    "ALTER DATABASE " + database.settings().text("database", "") + " SET synchronous_commit = off");
        }
        try (FilerStore rows = database.open()) {
            assertThat(rows.durabilityProblem()).get().asString().contains("synchronous_commit is off");
        }
    }

    @Test
    void successorAbortsOpenTransaction() throws Exception {
        assertSuccessorAbortsOpenTransaction();
    }
}
