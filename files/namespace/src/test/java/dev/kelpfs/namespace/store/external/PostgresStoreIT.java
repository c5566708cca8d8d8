package dev.kelpfs.namespace.store.external;

import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.database.SqlServer;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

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
}
