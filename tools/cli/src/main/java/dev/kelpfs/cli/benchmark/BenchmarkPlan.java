package dev.kelpfs.cli.benchmark;

import dev.kelpfs.cli.command.ClusterFlags;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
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
                (int) flags.integer("c", 1, MAX_WORKERS, InvalidArgumentsException::new),
                flags.integer("n", 0, Integer.MAX_VALUE, InvalidArgumentsException::new),
                (int) flags.integer("size", 0, MAX_FILE_BYTES, InvalidArgumentsException::new),
                list(invocation),
                (int) flags.integer("deletePercent", 0, 100, InvalidArgumentsException::new),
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
}
