package dev.kelpfs.benchmarks.scenarios;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Evicts files from the page cache, so that they are read from disk as after a reboot. */
final class PageCache {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private PageCache() {}

    /**
     * Evicts the synced pages of all files in a directory that have this suffix. Uses {@code dd}, which calls
     * {@code posix_fadvise}.
     *
     * @throws IOException if eviction fails
     */
    static void drop(Path directory, String suffix) throws IOException, InterruptedException {
        List<Path> files;
        try (Stream<Path> all = Files.list(directory)) {
            files = all.filter(each -> each.toString().endsWith(suffix)).toList();
        }
        for (Path file : files) {
            Process process = new ProcessBuilder("dd", "if=" + file, "iflag=nocache", "count=0", "status=none")
                    .inheritIO()
                    .start();
            if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
                throw new IOException("dd failed to evict " + file + " from the page cache");
            }
        }
    }
}
