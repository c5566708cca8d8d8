package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.Deque;

/** The {@code fs.tree} command. */
public final class FsTreeCommand implements ShellCommand {
    @Override
    public String name() {
        return "fs.tree";
    }

    @Override
    public String summary() {
        return "print a directory as a tree";
    }

    @Override
    public String description() {
        return """
                Prints all entries under a directory as a tree, including hidden ones, and counts them. Only the current branch is
                held in memory.
                Example: fs.tree /pictures""";
    }

    @Override
    public void run(CommandRun run) throws CommandException, IOException {
        FilerClient filer = run.admin().filer().client();
        String path = Paths.oneOrCurrent(run);
        if (!Selection.isDirectory(filer, path)) throw new CommandException(path + " is not a directory");
        run.out().println(path);
        Count count = new Count();
        count.directories++;
        draw(new EntryWalk(filer), path, "", run.out(), count);
        run.out().println(count.directories + " directories, " + count.files + " files");
    }

    private static final class Count {
        private long directories;
        private long files;
    }

    /**
     * Prints the entries of one directory. Reads one entry ahead, because the last entry is drawn with a different
     * connector.
     */
    private static void draw(EntryWalk walk, String directory, String indent, PrintStream out, Count count)
            throws IOException {
        Deque<Entry> pending = new ArrayDeque<>();
        walk.children(directory, "", (parent, entry) -> {
            if (!pending.isEmpty()) draw(walk, parent, pending.poll(), false, indent, out, count);
            pending.add(entry);
        });
        if (!pending.isEmpty()) draw(walk, directory, pending.poll(), true, indent, out, count);
    }

    private static void draw(
            EntryWalk walk, String directory, Entry entry, boolean isLast, String indent, PrintStream out, Count count)
            throws IOException {
        out.println(indent + (isLast ? "└── " : "├── ") + entry.getName());
        if (entry.getIsDirectory()) {
            count.directories++;
            draw(walk, EntryWalk.join(directory, entry.getName()), indent + (isLast ? "    " : "│   "), out, count);
        } else {
            count.files++;
        }
    }
}
