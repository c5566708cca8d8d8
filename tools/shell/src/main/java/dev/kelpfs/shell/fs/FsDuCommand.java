package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.progress.Progress;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** The {@code fs.du} command. */
public final class FsDuCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(CommandRun.FORMAT));

    @Override
    public String name() {
        return "fs.du";
    }

    @Override
    public String summary() {
        return "show the disk usage of a directory";
    }

    @Override
    public String description() {
        return """
                Counts the chunks and bytes of all files under a directory. If the path is not a directory, it is treated
                as a prefix, and each matching entry is counted.
                Example: fs.du /pictures""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, IOException {
        boolean json = run.wantsJson();
        FilerClient filer = run.admin().filer().client();
        String path = Paths.oneOrCurrent(run);
        Selection selection = Selection.of(filer, path);
        try (Progress progress = run.progress("scanning", "entries")) {
            print(run, json, path, selection, new EntryWalk(filer, progress));
        }
    }

    private static void print(CommandRun run, boolean json, String path, Selection selection, EntryWalk walk)
            throws IOException {
        if (selection.prefix().isEmpty()) {
            print(run, json, Usage.below(walk, path));
            return;
        }
        walk.children(selection.directory(), selection.prefix(), (directory, entry) -> {
            String childPath = EntryWalk.join(directory, entry.getName());
            print(
                    run,
                    json,
                    entry.getIsDirectory()
                            ? Usage.below(walk, childPath)
                            : new Usage(childPath, entry.getChunksCount(), EntryContent.size(entry)));
        });
    }

    private static void print(CommandRun run, boolean json, Usage usage) {
        if (json) run.json(usage);
        else run.out().println(usage);
    }

    /** Disk usage of a path, including everything under it. */
    record Usage(String path, long chunks, long bytes) {
        static Usage below(EntryWalk walk, String path) throws IOException {
            long[] sum = new long[2];
            walk.below(path, (directory, entry) -> {
                if (entry.getIsDirectory()) return;
                sum[0] += entry.getChunksCount();
                sum[1] += EntryContent.size(entry);
            });
            return new Usage(path, sum[0], sum[1]);
        }

        @Override
        public String toString() {
            return String.format(Locale.ROOT, "block:%4d\tlogical size:%10d\t%s", chunks, bytes, path);
        }
    }
}
