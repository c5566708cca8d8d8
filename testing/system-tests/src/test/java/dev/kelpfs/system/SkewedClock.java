package dev.kelpfs.system;

import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Shifts the wall clock of one machine's server while it runs, using libfaketime. Monotonic clocks are unaffected. */
final class SkewedClock {
    private final Path offset;

    /** Takes effect at the server's next start. Aborts the test if libfaketime is not installed. */
    SkewedClock(Machine machine, TestDirectory directory) throws IOException {
        Optional<Path> library = library();
        Assumptions.assumeTrue(library.isPresent(), "libfaketime is not installed (Debian: apt install libfaketime)");
        this.offset = directory.resolve("clock-" + machine.number());
        shift(Duration.ZERO);
        machine.export(Map.of(
                "LD_PRELOAD", library.orElseThrow().toString(),
                "FAKETIME_TIMESTAMP_FILE", offset.toString(),
                "FAKETIME_CACHE_DURATION", "1",
                "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                "FAKETIME_FORCE_MONOTONIC_FIX", "0",
                "NO_FAKE_STAT", "1"));
    }

    private static Optional<Path> library() throws IOException {
        try (Stream<Path> directories = Files.list(Path.of("/usr/lib"))) {
            return directories
                    .map(each -> each.resolve("faketime/libfaketime.so.1"))
                    .filter(Files::exists)
                    .findFirst();
        }
    }

    /** Sets the difference from the real time. The clock jumps within about a second. */
    void shift(Duration skew) throws IOException {
        Path next = Files.writeString(offset.resolveSibling("clock-next"), "%+d%n".formatted(skew.toSeconds()));
        Files.move(next, offset, StandardCopyOption.ATOMIC_MOVE);
    }
}
