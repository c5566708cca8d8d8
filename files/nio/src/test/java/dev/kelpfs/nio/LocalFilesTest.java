package dev.kelpfs.nio;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/** Runs the contract against the JDK's default file system, to confirm that it describes standard behavior. */
class LocalFilesTest extends FilesContract {
    @TempDir
    Path temporary;

    @Override
    Path directory() throws IOException {
        return Files.createTempDirectory(temporary, "test");
    }
}
