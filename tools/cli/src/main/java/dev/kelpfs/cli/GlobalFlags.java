package dev.kelpfs.cli;

import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import java.util.List;

/** Flags that precede the subcommand. Source: docs/protocol/command-line.md, Global flags and logging. */
final class GlobalFlags {
    static final FlagTable TABLE = FlagTable.global(List.of(
            Flag.integer("v", 0, "log verbosity, 0 to 4"),
            Flag.text("vmodule", "", "log verbosity per source file, such as Topology=2,Volume*=4"),
            Flag.toggle("logtostderr", false, "log to stderr instead of files"),
            Flag.toggle("alsologtostderr", true, "log to stderr as well as to files"),
            Flag.text("stderrthreshold", "ERROR", "always log messages of this severity or higher to stderr"),
            Flag.text("logdir", "", "directory for log files; empty disables file logging"),
            Flag.text("log_backtrace_at", "", "dump a stack trace when logging from this file:line")
                    .ignored("stack traces at a given line; -v=1 adds stack traces to all errors"),
            Flag.unsigned("log_max_size_mb", 1800, "rotate a log file when it reaches this size"),
            Flag.integer("log_max_files", 5, "number of log files to keep per severity"),
            Flag.integer("log_rotate_hours", 168, "rotate a log file when it reaches this age"),
            Flag.toggle("log_json", false, "log one JSON object per line"),
            Flag.toggle("log_compress", false, "gzip rotated log files")
                    .ignored("compression of rotated log files; they are left uncompressed"),
            Flag.text("memory", "", "memory limit of a server, such as 512m or 4g; the default is that of its cgroup"),
            Flag.text("config_dir", "", "directory to search first for .toml files")));

    private GlobalFlags() {}
}
