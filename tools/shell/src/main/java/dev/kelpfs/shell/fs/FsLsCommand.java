package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** The {@code fs.ls} command. */
public final class FsLsCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.toggle("l", false, "long format: mode, number of chunks, owner, group, size and path"),
            Flag.toggle("a", false, "include names that start with a dot"),
            CommandRun.FORMAT));

    @Override
    public String name() {
        return "fs.ls";
    }

    @Override
    public String summary() {
        return "list a directory";
    }

    @Override
    public String description() {
        return """
                Lists a directory, or the entries whose names start with the last path segment. Names that start
                with a dot are hidden unless -a is given.
                Example: fs.ls -l /pictures/2026""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, IOException {
        boolean json = run.wantsJson();
        boolean isLong = run.flags().isOn("l");
        FilerClient filer = run.admin().filer().client();
        Selection selection = Selection.of(filer, Paths.oneOrCurrent(run));
        long[] count = new long[1];
        new EntryWalk(filer).children(selection.directory(), selection.prefix(), (directory, entry) -> {
            if (entry.getName().startsWith(".") && !run.flags().isOn("a")) return;
            count[0]++;
            Row row = Row.of(directory, entry);
            if (json) run.json(row);
            else run.out().println(isLong ? row : entry.getName() + (entry.getIsDirectory() ? "/" : ""));
        });
        if (isLong && !json) run.out().println("total " + count[0]);
    }

    /** One entry in the listing. JSON output has one object per line. */
    record Row(
            String path,
            boolean isDirectory,
            String mode,
            int chunks,
            String owner,
            String group,
            long bytes,
            String modified) {
        static Row of(String directory, Entry entry) {
            FuseAttributes attributes = entry.getAttributes();
            String owner = attributes.getUserName().isEmpty()
                    ? Integer.toString(attributes.getUid())
                    : attributes.getUserName();
            String group = attributes.getGroupNameCount() == 0
                    ? Integer.toString(attributes.getGid())
                    : attributes.getGroupName(0);
            return new Row(
                    EntryWalk.join(directory, entry.getName()),
                    entry.getIsDirectory(),
                    EntryMode.text(attributes.getFileMode()),
                    entry.getChunksCount(),
                    owner,
                    group,
                    EntryContent.size(entry),
                    Instant.ofEpochSecond(attributes.getMtime()).toString());
        }

        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%s %3d %s %s %6d %s", mode, chunks, owner, group, bytes, path);
        }
    }
}
