package dev.kelpfs.volume;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Regression test: one unavailable disk used to take all the others offline too. */
@ExtendWith(TestDirectories.class)
class UsableDirectoriesIT {
    private static RunningServer start(Path... directories) throws IOException {
        return RunningServer.start(
                directories[0],
                config -> config.with(
                        VolumeServerConfig.DIRECTORIES,
                        Stream.of(directories).map(DataDirectorySettings::of).toList()));
    }

    private static String status(RunningServer server) throws Exception {
        return new String(server.get("/status").body(), UTF_8);
    }

    @Test
    void failedDiskDoesNotAffectOthers(TestDirectory directory) throws Exception {
        Path good = Files.createDirectory(directory.resolve("good"));
        Path other = directory.resolve("other");
        assertThatThrownBy(() -> start(other, good))
                .as("on first start, a missing directory may be a typo")
                .hasMessageContaining("does not exist");
        Files.createDirectory(other);
        try (RunningServer server = start(other, good)) {
            assertThat(status(server)).contains(other.toString(), good.toString());
        }
        Files.move(other, directory.resolve("elsewhere"));
        try (RunningServer server = start(other, good)) {
            assertThat(status(server)).contains(good.toString()).doesNotContain(other.toString());
        }
        Files.delete(good.resolve("vol_dir.uuid"));
        assertThatThrownBy(() -> start(other, good)).hasMessageContaining("does not exist");
    }
}
