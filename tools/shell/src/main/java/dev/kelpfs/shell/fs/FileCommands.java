package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.files.Edit;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Commands that browse and edit the filer's tree, like their Unix namesakes. */
public final class FileCommands {
    private FileCommands() {}

    public static List<ShellCommand> all() {
        return List.of(
                ShellCommand.named("fs.cd", "change the current directory")
                        .description(
                                "Changes the directory that relative paths resolve against. Without a path, changes to the root."
                                        + "\nExample: fs.cd /pictures")
                        .takesArguments()
                        .runs(FileCommands::cd),
                ShellCommand.named("fs.pwd", "print the current directory")
                        .description("Prints the directory that relative paths resolve against.")
                        .runs(FileCommands::pwd),
                ShellCommand.named("fs.ls", "list a directory")
                        .description("""
                Lists a directory, or the entries whose names start with the last path segment. Names that start
                with a dot are hidden unless -a is given.
                Example: fs.ls -l /pictures/2026""")
                        .flags(
                                Flag.toggle(
                                        "l", false, "long format: mode, number of chunks, owner, group, size and path"),
                                Flag.toggle("a", false, "include names that start with a dot"),
                                CommandRun.FORMAT)
                        .takesArguments()
                        .runs(FileCommands::ls),
                ShellCommand.named("fs.tree", "print a directory as a tree")
                        .description("""
                Prints all entries under a directory as a tree, including hidden ones, and counts them. Only the current branch is
                held in memory.
                Example: fs.tree /pictures""")
                        .takesArguments()
                        .runs(FileCommands::tree),
                ShellCommand.named("fs.du", "show the disk usage of a directory")
                        .description("""
                Counts the chunks and bytes of all files under a directory. If the path is not a directory, it is treated
                as a prefix, and each matching entry is counted.
                Example: fs.du /pictures""")
                        .flags(CommandRun.FORMAT)
                        .takesArguments()
                        .runs(FileCommands::du),
                ShellCommand.named("fs.cat", "print a file's contents")
                        .description("""
                Prints the contents of files exactly as stored.
                Example: fs.cat /etc/seaweedfs/filer.conf""")
                        .takesArguments()
                        .runs(FileCommands::cat),
                ShellCommand.named("fs.mkdir", "create directories")
                        .description("""
                Creates directories and any missing parents. It is not an error if a directory already exists.
                Example: fs.mkdir /pictures/2026""")
                        .takesArguments()
                        .runs(FileCommands::mkdir),
                ShellCommand.named("fs.mv", "move or rename a file or directory")
                        .description("""
                Moves the source into the destination if that is a directory, otherwise renames it. A directory is moved
                atomically with all its contents.
                Example: fs.mv /pictures/new /pictures/2026""")
                        .takesArguments()
                        .runs(FileCommands::mv),
                ShellCommand.named("fs.rm", "delete files and directories")
                        .description("""
                Deletes entries and their data. A failed deletion is reported and does not stop the others.
                Example: fs.rm -r /pictures/old /pictures/draft.jpg""")
                        .flags(
                                Flag.toggle("r", false, "delete directories recursively"),
                                Flag.toggle("f", false, "continue if an entry cannot be deleted"))
                        .takesArguments()
                        .runs(FileCommands::rm));
    }

    private static void cd(CommandRun run) throws CommandException, IOException {
        String path = run.arguments().isEmpty() ? "/" : Paths.one(run);
        if (!Selection.isDirectory(run.filer(), path)) throw new CommandException(path + " is not a directory");
        run.session().cwd().changeDirectory(path);
    }

    private static void pwd(CommandRun run) throws CommandException, IOException {
        run.out().println(run.session().cwd().directory());
    }

    private static void ls(CommandRun run) throws CommandException, IOException {
        boolean json = run.wantsJson();
        boolean isLong = run.flags().isOn("l");
        FilerClient filer = run.filer();
        Selection selection = Selection.of(filer, Paths.oneOrCurrent(run));
        long[] count = new long[1];
        new EntryWalk(filer).children(selection.directory(), selection.prefix(), (directory, entry) -> {
            if (entry.getName().startsWith(".") && !run.flags().isOn("a")) return;
            count[0]++;
            ListedEntry row = ListedEntry.of(directory, entry);
            if (json) run.json(row);
            else run.out().println(isLong ? row : entry.getName() + (entry.getIsDirectory() ? "/" : ""));
        });
        if (isLong && !json) run.out().println("total " + count[0]);
    }

    /** One entry in the listing. JSON output has one object per line. */
    record ListedEntry(
            String path,
            boolean isDirectory,
            String mode,
            int chunks,
            String owner,
            String group,
            long bytes,
            String modified) {
        static ListedEntry of(String directory, Entry entry) {
            FuseAttributes attributes = entry.getAttributes();
            String owner = attributes.getUserName().isEmpty()
                    ? Integer.toString(attributes.getUid())
                    : attributes.getUserName();
            String group = attributes.getGroupNameCount() == 0
                    ? Integer.toString(attributes.getGid())
                    : attributes.getGroupName(0);
            return new ListedEntry(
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

    private static void tree(CommandRun run) throws CommandException, IOException {
        FilerClient filer = run.filer();
        String path = Paths.oneOrCurrent(run);
        if (!Selection.isDirectory(filer, path)) throw new CommandException(path + " is not a directory");
        run.out().println(path);
        TreeCount count = new TreeCount();
        count.directories++;
        draw(new EntryWalk(filer), path, "", run.out(), count);
        run.out().println(count.directories + " directories, " + count.files + " files");
    }

    private static final class TreeCount {
        private long directories;
        private long files;
    }

    /**
     * Prints the entries of one directory. Reads one entry ahead, because the last entry is drawn with a different
     * connector.
     */
    private static void draw(EntryWalk walk, String directory, String indent, PrintStream out, TreeCount count)
            throws IOException {
        Deque<Entry> pending = new ArrayDeque<>();
        walk.children(directory, "", (parent, entry) -> {
            if (!pending.isEmpty()) draw(walk, parent, pending.poll(), false, indent, out, count);
            pending.add(entry);
        });
        if (!pending.isEmpty()) draw(walk, directory, pending.poll(), true, indent, out, count);
    }

    private static void draw(
            EntryWalk walk,
            String directory,
            Entry entry,
            boolean isLast,
            String indent,
            PrintStream out,
            TreeCount count)
            throws IOException {
        out.println(indent + (isLast ? "└── " : "├── ") + entry.getName());
        if (entry.getIsDirectory()) {
            count.directories++;
            draw(walk, EntryWalk.join(directory, entry.getName()), indent + (isLast ? "    " : "│   "), out, count);
        } else {
            count.files++;
        }
    }

    private static void du(CommandRun run) throws CommandException, IOException {
        boolean json = run.wantsJson();
        FilerClient filer = run.filer();
        String path = Paths.oneOrCurrent(run);
        Selection selection = Selection.of(filer, path);
        try (Progress progress = run.progress("scanning", "entries")) {
            printUsage(run, json, path, selection, new EntryWalk(filer, progress));
        }
    }

    private static void printUsage(CommandRun run, boolean json, String path, Selection selection, EntryWalk walk)
            throws IOException {
        if (selection.prefix().isEmpty()) {
            printUsage(run, json, Usage.below(walk, path));
            return;
        }
        walk.children(selection.directory(), selection.prefix(), (directory, entry) -> {
            String childPath = EntryWalk.join(directory, entry.getName());
            printUsage(
                    run,
                    json,
                    entry.getIsDirectory()
                            ? Usage.below(walk, childPath)
                            : new Usage(childPath, entry.getChunksCount(), EntryContent.size(entry)));
        });
    }

    private static void printUsage(CommandRun run, boolean json, Usage usage) {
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

    private static void cat(CommandRun run) throws CommandException, IOException {
        if (run.arguments().isEmpty()) throw new CommandException("a file path is required");
        for (String argument : run.arguments()) {
            String path = Paths.resolve(run, argument);
            Entry entry = Paths.entry(run, path);
            // A file that was turned into a directory by creating entries under it still has its data.
            boolean hasData = entry.getChunksCount() > 0 || !entry.getContent().isEmpty();
            if (entry.getIsDirectory() && !hasData) throw new CommandException(path + " is a directory");
            if (EntryContent.isEncryptedByGateway(EntryContent.withSseTypes(entry))) {
                throw new CommandException(path + " is encrypted by the S3 gateway and can only be read through S3");
            }
            FilerClient filer = run.filer();
            try (InputStream in = filer.data().open(filer.withContent(path, entry))) {
                in.transferTo(run.out());
            }
        }
    }

    private static void mkdir(CommandRun run) throws CommandException, IOException {
        if (run.arguments().isEmpty()) throw new CommandException("a directory path is required");
        FilerClient filer = run.filer();
        for (String argument : run.arguments()) {
            String path = Paths.resolve(run, argument);
            Optional<Entry> existing = path.equals("/") ? Optional.empty() : filer.find(path);
            if (existing.isEmpty()) requireNoFileAncestor(filer, path);
            if (path.equals("/") || existing.map(Entry::getIsDirectory).orElse(false)) continue;
            if (existing.isPresent()) throw new CommandException(path + " is a file");

            // Keep a directory that a client has created in the meantime, since it may be a bucket with settings.
            Entry directory = NewEntries.of(
                            EntryMode.DIRECTORY | 0777, run.admin().clock().instant())
                    .build();
            EntryPath at = EntryPath.parseStored(path);
            Edit.apply(filer, at, entries -> {
                Optional<Entry> current = entries.find(at);
                if (current.isEmpty()) entries.put(at, directory);
                else if (!current.get().getIsDirectory()) throw new CommandException(path + " is a file");
                return path;
            });
        }
    }

    /** Rejects a path under a file, since creating it would turn the file into a directory. */
    private static void requireNoFileAncestor(FilerClient filer, String path) throws CommandException, IOException {
        for (String ancestor = EntryName.of(path).directory();
                !ancestor.equals("/");
                ancestor = EntryName.of(ancestor).directory()) {
            Optional<Entry> entry = filer.find(ancestor);
            if (entry.isEmpty()) continue;
            if (!entry.get().getIsDirectory())
                throw new CommandException("cannot create " + path + ": " + ancestor + " is a file");
            return;
        }
    }

    private static void mv(CommandRun run) throws CommandException, IOException {
        if (run.arguments().size() != 2) throw new CommandException("expected two paths: source and destination");
        FilerClient filer = run.filer();
        String from = Paths.resolve(run, run.arguments().getFirst());
        String to = Paths.resolve(run, run.arguments().getLast());
        if (Selection.isDirectory(filer, to))
            to = EntryWalk.join(to, EntryName.of(from).name());
        try {
            filer.rename(from, to);
        } catch (FilerException e) {
            if (e.reason() != FilerException.Reason.NOT_FOUND
                    || filer.find(from).isPresent()) throw e;
            throw Paths.missing(filer, from);
        }
        run.out().println("move: " + from + " => " + to);
    }

    private static void rm(CommandRun run) throws CommandException, IOException {
        if (run.arguments().isEmpty()) throw new CommandException("at least one path is required");
        FilerClient filer = run.filer();
        List<String> failures = new ArrayList<>();
        for (String argument : run.arguments()) {
            String path = Paths.resolve(run, argument);
            try {
                if (path.equals("/")) throw new CommandException("cannot delete the root directory");
                Entry entry = Paths.entry(run, path);
                if (entry.getIsDirectory()
                        && !run.flags().isOn("r")
                        && !filer.list(path, "", "", 1).isEmpty()) {
                    throw new CommandException("directory " + path + " is not empty; use -r to delete it recursively");
                }
                filer.delete(EntryName.of(path)
                        .deletion()
                        .setIsRecursive(run.flags().isOn("r"))
                        .setIgnoreRecursiveError(run.flags().isOn("f"))
                        .build());
            } catch (CommandException | IOException e) {
                failures.add(e.getMessage());
            }
        }
        CommandException.throwIfAny(failures);
    }
}
