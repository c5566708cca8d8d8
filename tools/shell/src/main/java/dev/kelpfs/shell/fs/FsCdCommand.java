package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.io.IOException;

/** The {@code fs.cd} command. */
public final class FsCdCommand implements ShellCommand {
    @Override
    public String name() {
        return "fs.cd";
    }

    @Override
    public String summary() {
        return "change the current directory";
    }

    @Override
    public String description() {
        return "Changes the directory that relative paths resolve against. Without a path, changes to the root.";
    }

    @Override
    public void run(CommandRun run) throws CommandException, IOException {
        String path = run.arguments().isEmpty() ? "/" : Paths.one(run);
        if (!Selection.isDirectory(run.admin().filer().client(), path))
            throw new CommandException(path + " is not a directory");
        run.session().cwd().changeDirectory(path);
    }
}
