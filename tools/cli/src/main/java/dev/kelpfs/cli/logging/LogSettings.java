package dev.kelpfs.cli.logging;

import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.flags.FlagValues;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Log settings from the global flags.
 *
 * @param verbosity 0 to 4: debug messages from 1, trace messages from 3, and library messages at 4
 * @param modules per-file verbosity
 * @param directory log file directory; empty for none
 * @param alsoToStderr whether lines written to files also go to stderr
 * @param stderrThreshold lines of at least this severity always go to stderr
 * @param maxFileBytes size at which a file is rotated
 * @param maxFiles number of files retained per severity
 * @param maxFileAge age at which a file is rotated
 */
public record LogSettings(
        int verbosity,
        ModuleVerbosity modules,
        boolean json,
        Optional<Path> directory,
        boolean alsoToStderr,
        Severity stderrThreshold,
        long maxFileBytes,
        int maxFiles,
        Duration maxFileAge) {
    /** Verbosity that suppresses informational messages. */
    static final int WARNINGS_ONLY = -1;

    private static final long MIB = 1 << 20;
    private static final long SMALL_FILE_BYTES = 16 * MIB;

    public LogSettings {
        if (maxFileBytes < 1) throw new IllegalArgumentException("-log_max_size_mb must be at least 1");
        if (maxFiles < 1) throw new IllegalArgumentException("-log_max_files must be at least 1, got " + maxFiles);
        if (!maxFileAge.isPositive()) throw new IllegalArgumentException("-log_rotate_hours must be at least 1");
    }

    /** Returns whether the user has said where the log goes, or has asked for more of it or for another format. */
    public static boolean isChosen(FlagValues global) {
        return Stream.of("logdir", "logtostderr", "alsologtostderr", "stderrthreshold", "log_json", "v", "vmodule")
                .anyMatch(global::isExplicitlySet);
    }

    /** Returns settings that log to small files, and only warnings and errors to stderr too. */
    public LogSettings mostlyIn(Path logs) {
        return new LogSettings(
                verbosity,
                modules,
                json,
                Optional.of(logs),
                false,
                Severity.WARNING,
                Math.min(maxFileBytes, SMALL_FILE_BYTES),
                maxFiles,
                maxFileAge);
    }

    /**
     * Reads the global flags.
     *
     * @param quiet whether to log only warnings and errors, unless {@code -v} is given
     * @throws IllegalArgumentException if a value is invalid; the message names the flag
     */
    public static LogSettings of(FlagValues global, boolean quiet) {
        String directory = global.text("logdir");
        boolean files = !directory.isEmpty() && !global.isOn("logtostderr");
        return new LogSettings(
                quiet && !global.isExplicitlySet("v") ? WARNINGS_ONLY : Math.clamp(global.integer("v"), 0, 4),
                ModuleVerbosity.parse(global.text("vmodule")),
                global.isOn("log_json"),
                files ? Optional.of(LocalPath.of(directory)) : Optional.empty(),
                global.isOn("alsologtostderr"),
                Severity.parse(global.text("stderrthreshold")),
                Math.multiplyExact(Math.clamp(global.unsigned("log_max_size_mb"), 0, 1 << 30), MIB),
                Math.clamp(global.integer("log_max_files"), 0, Integer.MAX_VALUE),
                Duration.ofHours(Math.clamp(global.integer("log_rotate_hours"), 0, 1 << 20)));
    }
}
