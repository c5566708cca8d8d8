package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.io.IOException;
import java.util.List;

/** The {@code fs.meta.load} command. */
public final class FsMetaLoadCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.text("dirPrefix", "", "load only entries whose directory has this prefix"),
            Flag.toggle("v", true, "print each path"),
            Flag.toggle("check", true, "verify that each file's data exists on the volume servers"),
            Flag.integer("concurrency", 1, "number of files to create concurrently")));
    private static final int MAX_CONCURRENT = 256;

    @Override
    public String name() {
        return "fs.meta.load";
    }

    @Override
    public String summary() {
        return "restore entries from a metadata file";
    }

    @Override
    public String description() {
        return """
                Restores the entries in a file written by fs.meta.save, overwriting existing ones. Files that have since been
                modified or moved are skipped, because if two files shared data, deleting one would destroy both; to detect
                this, all of the filer's metadata is scanned first. Only metadata is restored; files whose data is no longer
                on the volume servers are reported. A failed entry is reported and does not stop the others.
                Example: fs.meta.load -dirPrefix=/pictures pictures.meta.gz""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, IOException {
        if (run.arguments().size() != 1) throw new CommandException("expected one argument: the metadata file");
        long concurrency = run.flags().integer("concurrency");
        if (concurrency < 1 || concurrency > MAX_CONCURRENT) {
            throw new CommandException("-concurrency must be between 1 and " + MAX_CONCURRENT + ", got " + concurrency);
        }
        new EntryLoader(run, (int) concurrency)
                .load(LocalPath.of(run.arguments().getFirst()), run.flags().text("dirPrefix"));
    }
}
