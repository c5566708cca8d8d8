package dev.kelpfs.namespace.store.external;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.EntryStoreContract;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.database.FilerStoreContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestDirectories.class)
class SqliteStoreTest extends EntryStoreContract {
    private TestDirectory directory;
    private ExternalStore store;

    @BeforeEach
    void open(TestDirectory empty) throws IOException {
        directory = empty;
        store = Databases.open(choice("filer.db"));
    }

    private DatabaseConfig choice(String file) {
        return Databases.choice(
                "sqlite", Map.of("dbFile", directory.resolve(file).toString()));
    }

    @Test
    void databaseFilesAreOwnerOnly() throws IOException {
        try (Stream<Path> files = Files.list(directory.path())) {
            for (Path file : files.toList()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .as("%s", file)
                        .isEqualTo("rw-------");
            }
        }
        assertThat(directory.resolve("filer.db")).exists();
    }

    /** Runs the row-level contract against the database itself. */
    @Nested
    class Rows extends FilerStoreContract {
        @Override
        protected FilerStore open() throws Exception {
            return choice("rows.db").open();
        }
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Override
    protected EntryStore store() {
        return store;
    }

    @Override
    protected int rounds() {
        return 50;
    }
}
