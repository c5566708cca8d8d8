package dev.kelpfs.cli.benchmark;

import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.tool.ClusterFlags;
import dev.kelpfs.cli.tool.InvalidArgumentsException;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.flags.FlagValues;
import java.nio.file.Path;

/**
 * Settings for one benchmark run.
 *
 * @param requests number of files to write, and to read
 * @param fileBytes minimum file size; 0 to 63 bytes are added
 * @param list file that receives the written ids, one per line
 */
record BenchmarkPlan(
        int concurrency,
        long requests,
        int fileBytes,
        Path list,
        int deletePercent,
        boolean write,
        boolean read,
        boolean sequential,
        boolean fsync,
        Placement placement,
        boolean showIds) {
    private static final long MAX_WORKERS = 100_000;
    private static final long MAX_FILE_BYTES = 1L << 30;

    static BenchmarkPlan of(Invocation invocation) throws InvalidArgumentsException {
        FlagValues flags = invocation.flags();
        boolean readOnly = flags.isOn("readOnly");
        boolean writeOnly = flags.isOn("writeOnly");
        if (readOnly && writeOnly)
            throw new InvalidArgumentsException("-readOnly and -writeOnly are mutually exclusive");
        return new BenchmarkPlan(
                (int) inRange(flags, "c", 1, MAX_WORKERS),
                inRange(flags, "n", 0, Integer.MAX_VALUE),
                (int) inRange(flags, "size", 0, MAX_FILE_BYTES),
                list(invocation),
                (int) inRange(flags, "deletePercent", 0, 100),
                !readOnly,
                !writeOnly,
                flags.isOn("readSequentially"),
                flags.isOn("fsync"),
                ClusterFlags.placement(invocation),
                flags.isOn("debug"));
    }

    /** Returns the path of the id list. */
    static Path list(Invocation invocation) {
        String list = invocation.flags().text("list");
        return list.isEmpty()
                ? invocation.context().temporaryDirectory().resolve("benchmark_list.txt")
                : LocalPath.of(list);
    }

    private static long inRange(FlagValues flags, String name, long from, long to) throws InvalidArgumentsException {
        long value = flags.integer(name);
        if (value >= from && value <= to) return value;
        throw new InvalidArgumentsException("-" + name + " must be between " + from + " and " + to + ", got " + value);
    }
}
