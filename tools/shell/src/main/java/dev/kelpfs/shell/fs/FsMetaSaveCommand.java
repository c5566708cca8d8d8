package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.CurrentFiler;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.admin.files.MetadataFile;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.progress.Progress;
import dev.kelpfs.wire.filer.FullEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;

/** The {@code fs.meta.save} command. */
public final class FsMetaSaveCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.text(
                    "o",
                    "",
                    "output file, compressed if it ends in .gz; defaults to a name based on the filer address and"
                            + " time"),
            Flag.toggle("v", false, "print each path"),
            Flag.toggle("chunks", true, "include chunk ids")
                    .unneeded("chunk ids are always saved, because files are unreadable without them"),
            Flag.toggle(
                    "obfuscate",
                    false,
                    "obfuscate file names and omit contents, so the file can be shared for debugging")));
    /**
     * Directory in which SeaweedFS filers keep their change log. Excluded from the dump because it holds no user files.
     */
    private static final String SYSTEM_LOG = "/topics/.system/log";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    @Override
    public String name() {
        return "fs.meta.save";
    }

    @Override
    public String summary() {
        return "save a directory's metadata to a file";
    }

    @Override
    public String description() {
        return """
                Writes the metadata of a path and everything under it to a local file. fs.meta.load restores it, even to a
                filer with a different store, as long as the data is still on the volume servers. The file contains
                encryption keys and gateway secrets, so protect it accordingly. It is readable only by its owner.
                Example: fs.meta.save -o=pictures.meta.gz /pictures""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, IOException {
        CurrentFiler current = run.admin().filer();
        FilerClient filer = current.client();
        String path = Paths.oneOrCurrent(run);
        String given = run.flags().text("o");
        Path file = LocalPath.of(
                given.isEmpty()
                        ? current.address().http() + "-"
                                + TIME.format(run.admin().clock().instant()) + ".meta.gz"
                        : given);
        long[] count = new long[2];
        try (Progress progress = run.progress("saving", "entries")) {
            save(run, filer, path, file, count, progress);
        }
        run.out().println("total " + count[0] + " directories, " + count[1] + " files");
        run.out().println("meta data for " + path + " is saved to " + file);
    }

    /**
     * Writes the metadata file.
     *
     * @param count receives the directory and file counts
     */
    private static void save(CommandRun run, FilerClient filer, String path, Path file, long[] count, Progress progress)
            throws IOException {
        boolean obfuscate = run.flags().isOn("obfuscate");
        EntryAnonymizer anonymizer = new EntryAnonymizer(run.admin().random());
        MetadataFile.write(file, sink -> {
            EntryWalk.Visitor save = (directory, entry) -> {
                if (directory.equals(SYSTEM_LOG) || directory.startsWith(SYSTEM_LOG + "/")) return;
                sink.accept(FullEntry.newBuilder()
                        .setDir(directory)
                        .setEntry(obfuscate ? anonymizer.anonymize(entry) : entry)
                        .build());
                count[entry.getIsDirectory() ? 0 : 1]++;
                if (run.flags().isOn("v")) run.out().println(EntryWalk.join(directory, entry.getName()));
            };
            if (!path.equals("/")) {
                save.visit(
                        Selection.parent(path),
                        filer.find(path).orElseThrow(() -> new IOException(path + " not found")));
            }
            if (Selection.isDirectory(filer, path)) new EntryWalk(filer, progress).below(path, save);
        });
    }
}
