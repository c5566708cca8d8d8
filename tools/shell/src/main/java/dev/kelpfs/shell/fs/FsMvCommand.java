package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.io.IOException;

/** The {@code fs.mv} command. */
public final class FsMvCommand implements ShellCommand {
    @Override
    public String name() {
        return "fs.mv";
    }

    @Override
    public String summary() {
        return "move or rename a file or directory";
    }

    @Override
    public String description() {
        return """
                Moves the source into the destination if that is a directory, otherwise renames it. A directory is moved
                atomically with all its contents.
                Example: fs.mv /pictures/new /pictures/2026""";
    }

    @Override
    public void run(CommandRun run) throws CommandException, IOException {
        if (run.arguments().size() != 2) throw new CommandException("expected two paths: source and destination");
        FilerClient filer = run.admin().filer().client();
        String from = Paths.resolve(run, run.arguments().getFirst());
        String to = Paths.resolve(run, run.arguments().getLast());
        if (Selection.isDirectory(filer, to)) to = EntryWalk.join(to, Selection.name(from));
        try {
            filer.rename(from, to);
        } catch (FilerException e) {
            if (e.reason() != FilerException.Reason.NOT_FOUND
                    || filer.find(from).isPresent()) throw e;
            throw Paths.missing(filer, from);
        }
        run.out().println("move: " + from + " => " + to);
    }
}
